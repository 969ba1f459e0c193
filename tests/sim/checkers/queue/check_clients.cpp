#include "sim/checkers/queue/check_clients.hpp"

#include "base/core/text/text_id.hpp"

#include <algorithm>

namespace sluice::simulation {

namespace {

constexpr std::size_t household = 3; // entries that every address may have, and a third of what a network may

} // namespace

void client_checker::fail(const entry_stamp& at, event_number event, const std::string& what) {
  run_.fail("clients", "event " + std::to_string(event.value) + ", " + to_string(at) + ": " + what);
}

std::size_t client_checker::taken_by(event_number event, const domain::client_id& client,
                                     const std::set<ticket_number>& holders) const {
  std::size_t taken = 0;
  for (ticket_number t{1}; const auto& k : lines_.tickets(event)) {
    bool is_slowed = k.state == domain::ticket_state::waiting && domain::is_overflow_lane(k.lane);
    bool counts = holders.contains(t) || (!domain::is_terminal(k.state) && !is_slowed);
    taken += counts && client.covers(asked_.client_of(event, k.user)) ? 1 : 0;
    ++t.value;
  }
  return taken;
}

void client_checker::on(const entry_stamp& at, event_number event, const domain::user_joined& f) {
  const auto* d = lines_.definition(event);
  auto address = asked_.client_of(event, f.user);
  bool is_slowed = domain::is_overflow_lane(f.lane);
  run_.counts[deed::slowed] += is_slowed ? 1 : 0;
  if (d == nullptr || (!address && !is_slowed))
    return;
  if (at.level >= domain::share_level)
    return check_share(at, event, f);
  const auto& known = holds_[event];
  if (is_slowed) {
    if (!d->fair_share || (taken_by(event, address, known.tried) < household &&
                           taken_by(event, {address.network}, known.tried) < 3 * household))
      fail(at, event, f.user + " is slowed, although its address and network have taken little");
  } else if (d->fair_share && d->sells()) {
    auto taken = taken_by(event, address, known.granted);
    if (taken >= household && (taken + 1) * d->limit_per_user * 20 > d->capacity())
      fail(at, event, "the address of " + f.user + " can take over a twentieth of the stock without being slowed");
  }
}

bool client_checker::is_surely_over(event_number event, const domain::client_id& address) {
  const auto& d = *lines_.definition(event);
  std::uint64_t order = d.limit_per_user;
  auto live = taken_by(event, address, {});
  auto seats = (live + 1) * order + taken_by(event, address, holds_[event].granted) - live;
  return d.sells() && d.party_size < 2 && seats > order && seats * 50 > d.capacity();
}

void client_checker::check_share(const entry_stamp& at, event_number event, const domain::user_joined& f) {
  const auto& d = *lines_.definition(event);
  auto& known = holds_[event];
  auto address = asked_.client_of(event, f.user);
  if (domain::is_overflow_lane(f.lane)) {
    std::size_t neighbours = 0;
    bool may_be_over = false;
    for (ticket_number t{1}; const auto& k : lines_.tickets(event)) {
      auto client = asked_.client_of(event, k.user);
      bool has_held = known.tried.contains(t) || known.listed.contains(k.user); // perhaps under a higher limit
      if (client.network == address.network && (has_held || !domain::is_terminal(k.state)))
        may_be_over = may_be_over || has_held || client == address || ++neighbours > 1;
      ++t.value;
    }
    if (!d.fair_share || !may_be_over)
      fail(at, event, f.user + " is slowed, although an address has one order and a network two");
  } else if (d.fair_share) {
    known.in_share.insert(f.ticket);
    if (is_surely_over(event, address))
      fail(at, event, "the address of " + f.user + " can take more than its share without being slowed");
  }
}

void client_checker::check_admission(const entry_stamp& at, event_number event, ticket_number t,
                                     const domain::users_admitted& f) {
  const auto& known = holds_[event];
  const auto& entry = *lines_.find(event, t);
  auto address = asked_.client_of(event, entry.user);
  bool others_wait = false;
  bool passes_neighbour = false;
  for (ticket_number other{1}; const auto& k : lines_.tickets(event)) {
    bool waits = k.state == domain::ticket_state::waiting && !k.is_away && !std::ranges::contains(f.tickets, other);
    if (waits && !domain::is_overflow_lane(k.lane))
      others_wait = true;
    else if (waits && other < t && k.left_at == log_time{} && asked_.client_of(event, k.user) == address)
      passes_neighbour = true;
    ++other.value;
  }
  auto name = "ticket " + std::to_string(t.value);
  if (domain::is_overflow_lane(entry.lane)) {
    bool may_have_spare = !others_wait && at.log >= known.created.value() + std::chrono::minutes{2};
    bool has_same_share = entry.joined_at > known.defined_at;
    if (!may_have_spare && has_same_share && is_surely_over(event, address))
      fail(at, event, name + " has left its overflow lane beyond its share, although no stock is spare");
  } else if (passes_neighbour && known.in_share.contains(t) && entry.lane == 0 && entry.left_at == log_time{}) {
    fail(at, event, name + " has passed somebody who was slowed at the same address");
  }
}

void client_checker::on(const entry_stamp&, event_number event, const domain::waiting_entry_moved& f) {
  holds_[event].listed.insert(f.user);
}

void client_checker::on(const entry_stamp& at, event_number event, const domain::event_changed& f) {
  auto& known = holds_[event];
  known.created = known.created.value_or(at.log);
  if (f.what == "defined")
    known.defined_at = at.index;
}

void client_checker::on(const entry_stamp& at, event_number event, const domain::users_admitted& f) {
  const auto* d = lines_.definition(event);
  if (d == nullptr || !d->fair_share || !d->sells() || d->admission.mode == domain::admission_mode::off)
    return;
  for (auto t : f.tickets) {
    const auto* k = lines_.find(event, t);
    if (k != nullptr && at.level >= domain::share_level)
      check_admission(at, event, t, f);
    else if (k != nullptr && domain::is_overflow_lane(k->lane) && at.log < k->since + std::chrono::minutes{1})
      fail(at, event, "ticket " + std::to_string(t.value) + " has left its overflow lane within a minute");
  }
}

void client_checker::on(const entry_stamp& at, event_number event, const domain::stock_moved& f) {
  const auto* asked = asked_.hold(f.hold);
  const auto* k = lines_.find(event, f.hold.queue_entry());
  if (f.move != domain::stock_move::held || asked == nullptr || k == nullptr)
    return;
  holds_[event].tried.insert(f.hold.queue_entry());
  if (asked->purpose == domain::hold_purpose::hold && !asked->is_restore && k->user == asked->user)
    holds_[event].begun.try_emplace(f.hold, at.index);
}

void client_checker::end_entry(event_number event) {
  auto& known = holds_[event];
  std::erase_if(known.begun, [this](const auto& hold) { return !stock_.stage_of(hold.first); });
  for (const auto& [hold, index] : known.begun)
    known.granted.insert(hold.queue_entry());
}

void client_checker::removed(const entry_stamp& at, event_number event, const domain::remove_client& c) {
  if (lines_.definition(event) == nullptr || lines_.removed(event))
    return;
  ++run_.counts[deed::client_removed];
  auto before = not_before_.at(c.request_id);
  for (const auto& k : lines_.tickets(event))
    if (!domain::is_terminal(k.state) && k.joined_at <= before && c.client.covers(asked_.client_of(event, k.user)))
      return fail(at, event, k.user + " is still in the queue after its client was removed");
  for (const auto& [hold, index] : holds_[event].begun)
    if (index <= before && stock_.stage_of(hold) == hold_stage::held && asked_.payments_for(hold) == 0 &&
        c.client.covers(asked_.client_of(event, asked_.hold(hold)->user)))
      return fail(at, event, "hold " + to_text(hold) + " has outlasted the removal of its client");
}

} // namespace sluice::simulation
