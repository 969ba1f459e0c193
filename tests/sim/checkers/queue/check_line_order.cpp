// Who may join, and the order of admission: by number, past those who are away, with lanes taking turns.
#include "sim/checkers/queue/check_line.hpp"

#include <algorithm>

namespace sluice::simulation {

using domain::ticket_state;

void line_checker::on(const entry_stamp& at, event_number event, const domain::user_joined& f) {
  auto* l = known(at, event, "a join");
  if (l == nullptr)
    return;
  ++run_.counts[deed::joined];
  if (!asked_.joined(event, f.user))
    return fail(at, event, f.user + " joined without asking");
  if (is_changing(*l, at.wall))
    return fail(at, event, f.user + " joined between two phases", "phases");
  if (l->flags.draining)
    return fail(at, event, f.user + " joined while it drains");
  if (l->definition->admission.mode == domain::admission_mode::reject)
    return fail(at, event, f.user + " joined while nobody is taken");
  if (f.ticket.value != l->tickets.size() + 1)
    return fail(at, event, "ticket " + std::to_string(f.ticket.value) + " after " + std::to_string(l->tickets.size()));
  auto before = l->latest.find(f.user);
  if (before != l->latest.end() && !domain::is_terminal(l->at(before->second)->state))
    return fail(at, event, f.user + " has two live tickets");
  check_party(at, event, *l, f);
  l->had_overflow = l->had_overflow || domain::is_overflow_lane(f.lane);
  if (f.lane > l->definition->lanes.size() && !domain::is_overflow_lane(f.lane)) // see client_checker
    return fail(at, event, f.user + " joined a lane that there is not");
  run_.counts[deed::in_a_lane] += f.lane > 0 ? 1 : 0;
  if (has_lanes(*l) || f.lane > 0)
    begin_lane(*l, f.lane);
  l->in_lanes += f.lane > 0 ? 1 : 0;
  run_.counts[deed::came_together] += f.party.empty() ? 0 : 1;
  l->latest[f.user] = f.ticket;
  auto present_before = present(*l);
  l->tickets.push_back({f.user, ticket_state::waiting, at.log, {}, false, {}, f.party, f.lane});
  l->tickets.back().joined_at = at.index;
  l->tickets.back().found_waiting = present_before;
  ++l->waiting;
}

/// Nobody has two places. At level 4, members also stay bound to their leader after the visit.
void line_checker::check_party(const entry_stamp& at, event_number event, line& l, const domain::user_joined& f) {
  bool stays_bound = at.level < queue_rules_level;
  auto ticket_in = [&l](const std::map<std::string, ticket_number>& index, const std::string& user) {
    auto found = index.find(user);
    return found == index.end() ? nullptr : l.at(found->second);
  };
  auto is_live = [](const ticket* k) { return k != nullptr && !domain::is_terminal(k->state); };
  if (const auto* shared = ticket_in(l.shares, f.user)) {
    if (stays_bound || is_live(shared))
      return fail(at, event, f.user + " joined, and shares a place already");
  }
  run_.counts[deed::member_joined] += !stays_bound && l.shares.erase(f.user) > 0 ? 1 : 0;
  if (!f.party.empty() && f.party.size() >= l.definition->party_size)
    return fail(at, event, "a party that is too large");
  for (const auto& other : f.party) {
    const auto* own = ticket_in(l.latest, other);
    const auto* shared = ticket_in(l.shares, other);
    bool is_bound =
        (own != nullptr && own->state == ticket_state::completed) || (shared != nullptr && shared->user != f.user);
    if (other == f.user || is_live(own) || is_live(shared) || (stays_bound && is_bound))
      return fail(at, event, other + " is in a party, and has a place already");
  }
  for (const auto& other : f.party)
    l.shares.insert_or_assign(other, f.ticket);
}

void line_checker::on(const entry_stamp& at, event_number event, const domain::users_admitted& f) {
  auto* l = known(at, event, "an admission");
  if (l == nullptr)
    return;
  if (!may_pass(*l, at.wall))
    return fail(at, event, "people were let through while it is paused or not on sale");
  if (available(event) == 0)
    l->called_without_stock_at = at.index;
  for (auto t : f.tickets) {
    auto* k = l->at(t);
    if (k == nullptr || k->state != ticket_state::waiting)
      return fail(at, event, "ticket " + std::to_string(t.value) + " was let through, but does not wait");
    check_order(at, event, *l, t);
    bool is_in_order = !domain::is_overflow_lane(k->lane) || at.level < domain::share_level;
    for (std::uint32_t before = 1; is_in_order && l->away > 0 && before < t.value; ++before)
      if (auto& other = *l->at({before}); other.is_away && other.awaits_turn && other.lane == k->lane)
        pass(at, *l, other);
    const auto& a = l->definition->admission;
    if (a.admit_by_stock && !l->is_free && at.level < queue_rules_level)
      check_stock_at_level_4(at, event, *l, t);
    if (!l->returning.empty())
      return fail(at, event,
                  "ticket " + std::to_string(t.value) + " has passed somebody who is back for a missed turn");
    --l->waiting;
    l->in_lanes -= k->lane > 0 ? 1 : 0;
    ++l->admitted_total;
    ++run_.counts[deed::admitted];
    k->state = ticket_state::admitted;
    if (at.level >= domain::missed_turn_level)
      k->kept_until = at.log + kept_time(a);
    take_slot(at, event, *l, *k);
  }
}

void line_checker::take_slot(const entry_stamp& at, event_number event, line& l, ticket& k) {
  const auto& a = l.definition->admission;
  if (++l.active > a.max_active_users && !l.is_free)
    return fail(at, event, std::to_string(l.active) + " inside, the cap is " + std::to_string(a.max_active_users));
  k.since = at.log;
  k.deadline = at.log + std::chrono::seconds{a.claim_window_seconds};
  k.admitted_at = at.index;
  if (l.is_free)
    return;
  l.admissions.push_back(at.log);
  check_rate(at, event, l);
}

void line_checker::on(const entry_stamp& at, event_number event, const domain::presence_changed& f) {
  auto* l = known(at, event, "somebody's silence");
  if (l == nullptr)
    return;
  const auto& a = l->definition->admission;
  for (auto t : f.away) {
    auto* k = l->at(t);
    if (k == nullptr || k->state != ticket_state::waiting || k->is_away || a.away_after_seconds == 0 ||
        !asked_.fell_silent(event, t))
      return fail(at, event, "ticket " + std::to_string(t.value) + " cannot be away");
    ++run_.counts[deed::went_away];
    k->deadline = std::min(at.log + std::chrono::seconds{a.away_ttl_seconds}, earliest_expiry(*l, *k));
    k->is_away = true;
    k->left_at = at.log;
    k->awaits_turn = at.level >= domain::kept_turn_level;
    if (k->awaits_turn && k->lane == 0 && t < l->now_serving)
      pass(at, *l, *k);
    l->first.erase(t);
    ++l->away;
  }
  for (auto t : f.back) {
    auto* k = l->at(t);
    if (k == nullptr || k->state != ticket_state::waiting || !k->is_away)
      return fail(at, event, "ticket " + std::to_string(t.value) + " came back, but was not away");
    ++run_.counts[deed::came_back];
    bool was_passed = t < l->now_serving && k->lane == 0;
    if (has_lanes(*l) && !was_passed)
      begin_lane(*l, k->lane);
    k->is_away = false;
    --l->away;
    if (was_passed)
      l->first.insert(t);
  }
}

void line_checker::pass(const entry_stamp& at, const line& l, ticket& k) {
  const auto& a = l.definition->admission;
  std::chrono::seconds kept{std::max(a.away_ttl_seconds, a.claim_window_seconds)};
  k.deadline = std::min(at.log + kept, earliest_expiry(l, k));
  k.awaits_turn = false;
}

ticket_number line_checker::first_in(const line& l, std::uint32_t lane) {
  for (std::uint32_t t = 1; t <= l.tickets.size(); ++t)
    if (const auto& k = l.tickets[t - 1];
        k.state == ticket_state::waiting && !k.is_away && k.lane == lane && !l.first.contains({t}))
      return {t};
  return {};
}

std::uint32_t line_checker::present(const line& l) {
  auto is_slowed = [](const ticket& k) {
    return k.state == ticket_state::waiting && !k.is_away && domain::is_overflow_lane(k.lane);
  };
  auto slowed = l.had_overflow ? std::ranges::count_if(l.tickets, is_slowed) : 0;
  return l.waiting - l.away - static_cast<std::uint32_t>(slowed);
}

std::uint64_t line_checker::weight_of(const line& l, std::uint32_t lane) {
  return lane == 0 || lane > l.definition->lanes.size() ? 1 : l.definition->lanes[lane - 1].weight;
}

bool line_checker::has_lanes(const line& l) {
  return !l.definition->lanes.empty() || l.in_lanes > 0;
}

/// An empty lane begins where the others are: with as many turns for its weight as the one that had fewest, or one round more.
void line_checker::begin_lane(line& l, std::uint32_t lane) {
  l.turns.resize(std::max<std::size_t>(l.turns.size(), 16));
  if (domain::is_overflow_lane(lane) || first_in(l, lane))
    return;
  std::optional<std::uint64_t> level;
  for (std::uint32_t other = 0; other < l.turns.size(); ++other)
    if (other != lane && first_in(l, other)) {
      auto reached = l.turns[other] * weight_of(l, lane) / weight_of(l, other);
      level = std::min(level.value_or(reached), reached);
    }
  if (level)
    l.turns[lane] = std::clamp(l.turns[lane], *level, *level + weight_of(l, lane));
}

/// By number, past those who ended or are away; who came back after that goes first. Lanes take turns by their weights.
void line_checker::check_order(const entry_stamp& at, event_number event, line& l, ticket_number t) {
  if (l.at(t)->is_away)
    return fail(at, event, "ticket " + std::to_string(t.value) + " was let through while it is away");
  auto lane = l.at(t)->lane;
  if (domain::is_overflow_lane(lane)) {
    auto first = first_in(l, 0); // client_checker has the rest of the later rule
    if (at.level >= domain::share_level ? first && first < t : present(l) > 0 || first_in(l, lane) != t)
      fail(at, event, "ticket " + std::to_string(t.value) + " of an overflow lane has overtaken somebody");
    return;
  }
  if (has_lanes(l)) {
    l.turns.resize(std::max<std::size_t>(l.turns.size(), 16));
    std::optional<std::uint32_t> due;
    for (std::uint32_t other = 0; other < l.turns.size(); ++other)
      if (first_in(l, other) && (!due || l.turns[other] * weight_of(l, *due) < l.turns[*due] * weight_of(l, other)))
        due = other;
    ++l.turns[lane];
    if (l.first.empty() && (due != lane || first_in(l, lane) != t))
      return fail(at, event,
                  "ticket " + std::to_string(t.value) + " of lane " + std::to_string(lane) +
                      " was let through, and it was the turn of lane " + std::to_string(due.value_or(99)));
  }
  if (!l.first.empty()) {
    if (*l.first.begin() != t)
      fail(at, event,
           "ticket " + std::to_string(t.value) + " was let through before " + std::to_string(l.first.begin()->value) +
               ", who is back");
    l.first.erase(t);
    return;
  }
  if (lane > 0)
    return;
  if (t <= l.now_serving)
    return fail(at, event, "the line went backwards to ticket " + std::to_string(t.value));
  for (auto skipped = l.now_serving.value + 1; skipped < t.value; ++skipped)
    if (const auto& k = *l.at({skipped}); k.lane == 0 && !domain::is_terminal(k.state) && !k.is_away)
      return fail(at, event, "ticket " + std::to_string(skipped) + " was skipped while it waits");
  l.now_serving = t;
}

} // namespace sluice::simulation
