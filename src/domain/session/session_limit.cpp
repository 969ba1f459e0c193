// What counts against a user's limit, alone or in a party, and how much stock the event must still reserve for the visit.
#include "domain/session/session.hpp"

#include "base/core/planted.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

/// A member's seats until their session reports them, later in the entry of the claim: more than any limit.
constexpr std::uint64_t not_counted = std::uint64_t{1} << 40;

} // namespace

// ---- counting -------------------------------------------------------------------------------------------------------

bool session::counts_against_limit(const reservation& r) {
  bool is_paid = r.state == reservation_state::confirmed && !is_planted(planted::limit_forgets_paid);
  // STUCK can also be a cancelled booking whose refund is unanswered. Below feature level 5, that has no `cancelled_by`.
  return is_paid || r.state == reservation_state::paying ||
         (r.state == reservation_state::stuck && r.cancelled_by == 0);
}

template <class Visitor>
void session::each_taken(Visitor&& take) const {
  for (const auto& [id, h] : state_.holds)
    take(id, h.count());
  for (const auto& [id, asked] : asking_)
    take(id, asked.wish.growth());
  for (const auto& [id, r] : state_.reservations)
    if (counts_against_limit(r))
      take(r.hold, r.count());
}

std::uint64_t session::seats_taken() const {
  std::uint64_t taken = 0;
  each_taken([&](const hold_id&, std::uint64_t seats) { taken += seats; });
  return taken;
}

std::map<hold_id, std::uint64_t> session::seats_by_hold() const {
  std::map<hold_id, std::uint64_t> taken;
  each_taken([&](const hold_id& id, std::uint64_t seats) { taken[id] += seats; });
  return taken;
}

std::uint64_t session::seats_taken_with(const hold_spec& wish) const {
  return seats_taken() + wish.count();
}

std::uint64_t session::seats_charged(std::string_view except_by) const {
  return seats_taken() - state_.shares.share_of_others(user_) + state_.shares.charged(except_by);
}

std::vector<std::uint64_t> session::seats_of_party() const {
  std::vector<std::uint64_t> had{seats_charged()};
  for (const auto& member : state_.admission->members)
    had.push_back(member.seats + state_.shares.share_of(member.user));
  return had;
}

user_total session::charge_hold(const hold_spec& wish) {
  const auto& visit = *state_.admission;
  auto limit = visit.terms.limit_per_user;
  settle_shares();
  if (visit.members.empty() && visit.terms.others > 0) // a party's visit from feature level 4
    return {seats_taken_with(wish) + state_.shares.charged(), limit, 1 + visit.terms.others};
  if (visit.members.empty())
    return {seats_charged() + wish.count(), limit, 1};
  auto had = seats_of_party();
  auto gets = spread_seats(had, wish.count());
  std::uint64_t most = 0;
  for (std::size_t i = 0; i < gets.size(); ++i)
    if (gets[i] > 0) {
      add_share(wish.hold, i == 0 ? user_ : visit.members[i - 1].user, gets[i]);
      most = std::max(most, had[i] + gets[i]);
    }
  return {most, limit, 1};
}

user_total session::total_alone(const hold_spec& wish) {
  settle_shares();
  auto seats = seats_charged() + wish.count();
  return {seats - std::min<std::uint64_t>(seats, count_of(wish.gives)), 0, 1};
}

void session::add_share(const hold_id& hold, const std::string& user, std::uint64_t seats) {
  if (seats == 0)
    return;
  state_.shares.holds[hold].shares.push_back({user, seats});
  shares_changed_.insert(user);
}

void session::settle_shares() {
  auto& shared = state_.shares.holds;
  if (shared.empty())
    return;
  auto taken = seats_by_hold();
  for (auto& [id, hold] : shared)
    if (shrink_shares(hold, taken[id])) {
      for (const auto& share : hold.shares)
        shares_changed_.insert(share.user);
      // A member without a share forgets the leader, and an erasure could then not find the name here.
      std::erase_if(hold.shares, [&](const user_seats& share) { return share.seats == 0 && share.user != user_; });
    }
  std::erase_if(shared, [&](const auto& hold) { return taken[hold.first] == 0; });
}

// ---- between the sessions of a party --------------------------------------------------------------------------------

void session::expect_members(const std::vector<std::string>& members) {
  for (const auto& member : members)
    state_.admission->members.push_back({member, not_counted});
}

void session::tell_shares(effects& out) {
  settle_shares();
  for (const auto& member : std::exchange(shares_changed_, {}))
    if (member != user_)
      out.push_back(tell{entity_ref::of_session(event_, member), share_changed{user_, state_.shares.share_of(member)}});
}

void session::on(const moment&, const count_member& t, effects& out) {
  settle_shares();
  auto seats = is_planted(planted::party_forgets_bought) ? 0 : seats_charged(t.leader);
  out.push_back(tell{entity_ref::of_session(event_, t.leader), member_counted{t.ticket, user_, seats}});
}

void session::on(const moment&, const member_counted& t, effects&) {
  if (!state_.admission || state_.admission->ticket != t.ticket)
    return;
  for (auto& member : state_.admission->members)
    if (member.user == t.user)
      member.seats = t.seats;
}

void session::on(const moment&, const share_changed& t, effects&) {
  if (!is_planted(planted::member_forgets_share))
    state_.shares.set_charged(t.leader, t.seats);
}

void session::on(const moment&, const share_excess& t, effects&) {
  settle_shares();
  auto charged = seats_charged();
  auto excess = charged - std::min<std::uint64_t>(charged, t.limit);
  std::vector<std::uint64_t> had(t.members.size());
  for (const auto& [id, seats] : seats_by_hold()) {
    if (excess == 0 || state_.shares.holds.contains(id))
      continue;
    auto moved = std::min(excess, seats);
    excess -= moved;
    add_share(id, user_, seats - moved);
    auto gets = spread_seats(had, moved);
    for (std::size_t i = 0; i < gets.size(); ++i) {
      add_share(id, t.members[i], gets[i]);
      had[i] += gets[i];
    }
  }
}

// ---- for admission by stock -----------------------------------------------------------------------------------------

void session::on(const moment&, const check_served& t, effects& out) {
  settle_shares();
  if (seats_charged() > 0)
    out.push_back(tell{entity_ref::of_event(event_), person_served{t.ticket}});
}

void session::tell_demand(const moment& at, effects& out) {
  if (!state_.admission || !state_.admission->terms.tells_holds || mid_entry())
    return;
  auto& visit = *state_.admission;
  // A payment can outlast its visit, and return its hold if it fails. Neither buys anything for the next visit's party.
  // The holds of a party's visit from feature level 4 may have ids that name no queue entry.
  bool is_older = at.now.level < queue_rules_level || (visit.members.empty() && visit.terms.others > 0);
  auto is_own = [&](const hold_id& id) { return is_older || !id.queue_entry() || id.queue_entry() == visit.ticket; };
  bool holds = std::any_of(state_.holds.begin(), state_.holds.end(), [&](const auto& h) { return is_own(h.first); });
  bool has_paid = false;
  for (const auto& [id, r] : state_.reservations) {
    if (!is_own(r.hold))
      continue;
    holds = holds || r.state == reservation_state::paying;
    has_paid = has_paid || r.state != reservation_state::failed;
  }
  if (at.now.level < queue_rules_level) {
    if (std::exchange(visit.told_holding, holds) != holds)
      out.push_back(tell{entity_ref::of_event(event_), holding_changed{visit.ticket, holds}});
    return;
  }
  auto served = 1 + visit.terms.others;
  if (!holds && is_planted(planted::reserves_for_sated)) {
    served = 0;
  } else if (!holds && !(visit.booked && has_paid)) {
    auto had = seats_of_party();
    served = static_cast<std::uint32_t>(std::count_if(had.begin(), had.end(), [](auto seats) { return seats > 0; }));
  }
  if (std::exchange(visit.told_served, served) != served)
    out.push_back(tell{entity_ref::of_event(event_), served_changed{visit.ticket, served}});
}

} // namespace sluice::domain
