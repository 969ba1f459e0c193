// Claims, visits and the end of tickets. Nothing expires early or late, or while its owner could not have entered.
#include "sim/checkers/queue/check_line.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace sluice::simulation {

using domain::ticket_state;

bool line_checker::is_postponed(event_number event, const line& l, wall_time now) const {
  using enum domain::event_phase;
  auto p = phase(event, l, now);
  return p == scheduled || p == prequeue ||
         (p == paused && ((has_raffle(l) && l.raffle == raffle_stage::awaits_draw) || l.unfinished_draw));
}

void line_checker::follow_suspensions(const entry_stamp& at, event_number event, line& l) {
  if (at.level < queue_rules_level || l.removed)
    return;
  allow_for_suspension(at, event, l);
  auto now = phase(event, l, at.wall);
  bool postponed = is_postponed(event, l, at.wall);
  bool waits_end = std::exchange(l.waits.is_on, postponed || now == domain::event_phase::paused) && !l.waits.is_on;
  bool visits_end = std::exchange(l.visits.is_on, postponed) && !l.visits.is_on;
  if ((waits_end || visits_end) && now != domain::event_phase::closed)
    restart_timeouts(at, event, l, waits_end, visits_end);
}

void line_checker::allow_for_suspension(const entry_stamp& at, event_number event, line& l) {
  if (at.level < queue_rules_level || !l.definition)
    return;
  const auto& a = l.definition->admission;
  auto now = phase(event, l, at.wall);
  bool postponed = is_postponed(event, l, at.wall);
  auto allow = [&at](log_time& grace, std::uint32_t timeout) {
    grace = std::max(grace, at.log + std::chrono::seconds{timeout});
  };
  if (l.waits.is_on || l.may_be_cold || postponed || now == domain::event_phase::paused)
    l.waits.last_possible = at.log;
  if (l.visits.is_on || l.may_be_cold || postponed) {
    l.visits.last_possible_at = at.index;
    l.visits.last_possible = at.log;
    allow(l.claim_grace, a.claim_window_seconds);
    allow(l.visit_grace, a.active_ttl_seconds);
    l.kept_grace = std::max(l.kept_grace, at.log + kept_time(a));
  }
}

void line_checker::restart_timeouts(const entry_stamp& at, event_number event, line& l, bool waits, bool visits) {
  if (waits)
    l.waits.restarted = at.log;
  auto definitions = in_force(event, at.index);
  for (auto& k : l.tickets) {
    bool is_waiting = k.state == ticket_state::waiting;
    if (domain::is_terminal(k.state) || !(is_waiting ? waits : visits))
      continue;
    ++run_.counts[is_waiting ? deed::wait_restarted : deed::visit_restarted];
    if (is_waiting || k.back_since)
      continue;
    auto kept_for = [](const auto* d) { return kept_time(d->admission); };
    if (k.state == ticket_state::admitted && k.kept_until != log_time{})
      k.kept_until = std::max(k.kept_until, at.log + kept_for(std::ranges::min(definitions, {}, kept_for)));
    auto shortest = std::numeric_limits<std::uint32_t>::max();
    for (const auto* d : definitions)
      shortest = std::min(shortest, k.state == ticket_state::admitted ? d->admission.claim_window_seconds
                                                                      : d->admission.visit_seconds());
    k.deadline = std::max(k.deadline, at.log + std::chrono::seconds{shortest});
  }
}

void line_checker::check_expiry(const entry_stamp& at, event_number event, line& l, ticket_number t) {
  time_raffle(at, l);               // whoever waited when this entry opened the sale has entered the raffle
  follow_suspensions(at, event, l); // tickets expire at the beginning of a superstep
  const auto& k = *l.at(t);
  auto complain = [&](const std::string& how) {
    fail(at, event, "ticket " + std::to_string(t.value) + " expired " + how, "timeouts");
  };
  if (is_suspended(l, k))
    return complain("while it could not have entered");
  if (k.ended_at && *k.ended_at < at.index)
    return complain("instead of completing");
  if (auto due = earliest_expiry(l, k); at.log < due)
    return complain(std::to_string((due - at.log).count()) + " ms early");
  auto due = std::max(latest_expiry(l, k), l.rates.back().from); // settings may have made it due at once
  if (due + line_patience(run_, event) < at.log)
    complain(std::to_string((at.log - due).count()) + " ms late");
}

log_time line_checker::waiting_deadline(const line& l, const ticket& k, std::optional<log_time> restarted) {
  const auto& a = l.definition->admission;
  if (!k.is_away || k.awaits_turn)
    return std::max(k.since, restarted.value_or(k.since)) + std::chrono::seconds{a.waiting_ttl_seconds};
  std::chrono::seconds timeout{std::min(a.away_ttl_seconds, a.waiting_ttl_seconds)};
  return restarted ? std::max(k.deadline, *restarted + timeout) : k.deadline;
}

log_time line_checker::earliest_expiry(const line& l, const ticket& k) {
  if (k.state == ticket_state::admitted && !k.back_since)
    return std::max(k.deadline, k.kept_until);
  bool left_after_restart = k.is_away && !k.awaits_turn && l.waits.restarted < k.left_at;
  return k.state == ticket_state::waiting && !left_after_restart ? waiting_deadline(l, k, l.waits.restarted)
                                                                 : k.deadline;
}

log_time line_checker::latest_expiry(const line& l, const ticket& k) {
  if (k.state == ticket_state::waiting)
    return waiting_deadline(l, k, l.waits.last_possible);
  if (k.back_since) // a restart may have used the longest `waitingTtlSeconds` that a run has
    return std::max(k.deadline, std::max(l.waits.last_possible, l.visits.last_possible).value_or(log_time{}) +
                                    std::chrono::seconds{std::max(l.definition->admission.waiting_ttl_seconds, 30U)});
  if (k.is_missed)
    return std::max({k.deadline, k.kept_until, l.kept_grace + k.waited_again});
  if (k.state == ticket_state::admitted)
    return std::max(k.deadline, l.claim_grace);
  bool may_have_restarted = l.visits.last_possible >= k.since;
  return std::max(
      {k.deadline + k.background_time, may_have_restarted ? k.unlimited_deadline : log_time{}, l.visit_grace});
}

void line_checker::extend(ticket& k, const domain::admission_settings& a, log_time now) {
  auto deadline = now + std::chrono::seconds{a.active_ttl_seconds};
  if (a.max_visit_seconds > 0)
    k.limit = std::min(k.limit, now + std::chrono::seconds{a.max_visit_seconds});
  k.deadline = std::max(k.deadline, std::min(deadline, k.limit));
  k.unlimited_deadline = std::max(k.unlimited_deadline, deadline);
}

bool line_checker::is_suspended(const line& l, const ticket& k) {
  return k.state == ticket_state::waiting || k.back_since ? l.waits.is_on : l.visits.is_on;
}

void line_checker::on(const entry_stamp& at, event_number event, const domain::user_called& f) {
  const auto* k = find(event, f.ticket);
  if (k == nullptr || k->user != f.user || k->state != ticket_state::admitted)
    fail(at, event, f.user + " was told that it is their turn, but is not admitted");
}

void line_checker::on(const entry_stamp& at, event_number event, const domain::turn_claimed& f) {
  auto* l = known(at, event, "a claim");
  if (l == nullptr)
    return;
  ++run_.counts[deed::claimed];
  auto* k = l->at(f.ticket);
  bool was_asked = k != nullptr && asked_with(*l, f.ticket, [&](auto t) { return asked_.claimed(event, t, k->user); });
  if (k == nullptr || k->state != ticket_state::admitted || k->is_missed || !was_asked)
    return fail(at, event,
                "ticket " + std::to_string(f.ticket.value) + " was claimed, but not admitted or not asked for");
  if (l->visits.is_on && is_postponed(event, *l, at.wall))
    return fail(at, event, "ticket " + std::to_string(f.ticket.value) + " was claimed before the opening", "timeouts");
  if (at.log >= latest_expiry(*l, *k))
    return fail(at, event, "ticket " + std::to_string(f.ticket.value) + " was claimed after its window");
  const auto& d = *l->definition;
  bool is_background = asked_.claims_in_background(event, k->user);
  auto begins = is_background ? std::max(k->deadline, at.log) : at.log;
  k->background_time = is_background ? latest_expiry(*l, *k) - begins : milliseconds{};
  k->state = ticket_state::active;
  k->since = at.log;
  k->deadline = at.log;
  extend(*k, d.admission, begins);
  k->set_aside_until = at.log + std::chrono::seconds{d.hold_ttl_seconds};
  k->chooses_until = std::min(k->set_aside_until, at.log + std::chrono::seconds{30});
  k->claimed_at = at.index;
  k->claim_level = at.level;
  l->last_visit[k->user] = f.ticket;
  if (!k->party.empty())
    l->party_leaders.insert(k->user);
  l->limits[k->user] = d.limit_per_user;
  l->visit_changed[k->user] = at.index;
}

void line_checker::on(const entry_stamp& at, event_number event, const domain::visits_renewed& f) {
  auto* l = known(at, event, "a visit that goes on");
  if (l == nullptr)
    return;
  ++run_.counts[deed::renewed];
  for (auto t : f.tickets) {
    auto* k = l->at(t);
    bool used_site = l->definition->gate == domain::gate_mode::renewed && asked_.used(event, t);
    if (k == nullptr || k->state != ticket_state::active || (!used_site && l->visits.last_possible_at != at.index))
      return fail(at, event, "the visit of ticket " + std::to_string(t.value) + " cannot go on");
    if (k->deadline >= k->limit && l->visits.last_possible < k->since)
      return fail(at, event, "the visit of ticket " + std::to_string(t.value) + " outlasts its limit", "timeouts");
    if (k->ended_at && *k->ended_at < at.index)
      return fail(at, event, "the visit of ticket " + std::to_string(t.value) + " goes on after its end", "timeouts");
    k->is_renewed = true;
    extend(*k, l->definition->admission, at.log);
  }
}

void line_checker::executed(const entry_stamp& at, event_number event, const domain::end_visits& c) {
  const auto* d = definition(event);
  if (d == nullptr || d->gate == domain::gate_mode::off)
    return;
  for (auto t : c.tickets)
    if (auto* k = lines_.at(event).at(t); k != nullptr && k->claimed_at > 0 && k->claimed_at < at.index && !k->ended_at)
      k->ended_at = at.index;
}

void line_checker::on(const entry_stamp& at, event_number event, const domain::ticket_ended& f) {
  auto* l = known(at, event, "an end of a ticket");
  if (l == nullptr)
    return;
  auto name = "ticket " + std::to_string(f.ticket.value);
  auto* k = l->at(f.ticket);
  if (k == nullptr || domain::is_terminal(k->state) || !domain::is_terminal(f.state))
    return fail(at, event, name + " ended, but does not live");
  bool is_listed = (k->state == ticket_state::waiting || k->is_missed) && l->listed_at[k->user] == at.index &&
                   may_be_sold_out(event);
  if (f.state == ticket_state::left && !is_listed &&
      !asked_with(*l, f.ticket, [&](auto t) { return asked_.left(event, t, k->user); }))
    return fail(at, event, name + " left without asking");
  if (f.state == ticket_state::expired && l->is_clearing)
    ++run_.counts[deed::ended_with_phase];
  else if (f.state == ticket_state::expired)
    check_expiry(at, event, *l, f.ticket);
  if (f.state == ticket_state::completed) {
    ++l->completed_total;
    ++run_.counts[deed::completed];
    if (k->state == ticket_state::waiting)
      return fail(at, event, name + " completed without having been inside");
  }
  if (f.state == ticket_state::left)
    ++run_.counts[deed::left];
  if (!std::exchange(k->is_missed, false))
    --(k->state == ticket_state::waiting ? l->waiting : l->active);
  k->back_since.reset();
  l->returning.erase(f.ticket);
  l->in_lanes -= k->state == ticket_state::waiting && k->lane > 0 ? 1 : 0;
  l->away -= k->is_away ? 1 : 0;
  l->first.erase(f.ticket);
  k->is_away = false;
  for (const auto& other : k->party)
    l->party_ended[other] = at.index;
  if (k->state != ticket_state::active) // their share of seats may be gone
    for (const auto& other : k->party)
      if (auto share = l->shares.find(other); share != l->shares.end() && share->second == f.ticket)
        l->shares.erase(share);
  k->state = f.state;
  k->since = at.log;
  l->visit_changed[k->user] = at.index;
  follow_clearing(at, *l);
}

void line_checker::at_the_end(const std::function<std::optional<log_time>(event_number)>& now_of) {
  for (auto& [event, l] : lines_) {
    auto clock = l.removed || !l.definition ? std::nullopt : now_of(event);
    if (!clock)
      continue;
    if (l.cancelled_at && !l.cancellation_finished)
      run_.fail("liveness", "the cancellation of event " + std::to_string(event.value) + " has not finished");
    if (l.unfinished_draw)
      run_.fail("liveness", "the draw of event " + std::to_string(event.value) + " has not finished");
    auto now = *clock;
    if (!l.addressed.empty())
      catch_up(event, l, l.addressed.rbegin()->first + 1);
    for (std::size_t i = 0; i < l.tickets.size(); ++i) {
      const auto& k = l.tickets[i];
      if (domain::is_terminal(k.state) || is_suspended(l, k))
        continue;
      auto due = latest_expiry(l, k);
      if (due + std::chrono::seconds{2} <= now)
        run_.fail("liveness", "event " + std::to_string(event.value) + ": ticket " + std::to_string(i + 1) +
                                  " should have expired " + std::to_string((now - due).count()) + " ms ago");
    }
  }
}

} // namespace sluice::simulation
