#include "check_line.hpp"

#include "core/sha256.hpp"
#include "core/wall_correction.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

namespace sluice::simulation {

using domain::ticket_state;

std::string to_string(const entry_stamp& at) {
  return "partition " + std::to_string(at.partition.value) + " index " + std::to_string(at.index) + " log time " +
         std::to_string(to_ms(at.log));
}

void line_checker::fail(const entry_stamp& at, event_number event, const std::string& what) {
  run_.fail("line", "event " + std::to_string(event.value) + ", " + to_string(at) + ": " + what);
}

line_checker::line* line_checker::known(const entry_stamp& at, event_number event, const char* what) {
  auto found = lines_.find(event);
  if (found == lines_.end() || !found->second.definition) {
    fail(at, event, std::string{what} + " at an event nobody defined");
    return nullptr;
  }
  auto& l = found->second;
  if (l.removed && l.removed_at != at.index) {
    fail(at, event, std::string{what} + " at an event that was removed");
    return nullptr;
  }
  if (std::exchange(l.timed_at, at.index) != at.index)
    time_raffle(at, l);
  return &l;
}

void line_checker::time_raffle(const entry_stamp& at, line& l) {
  using raffle = decltype(l.raffle);
  const auto& d = *l.definition;
  bool has_opened = l.flags.opened || !d.sale_opens_at || at.wall >= *d.sale_opens_at;
  if (!has_opened)
    l.raffle = l.raffle == raffle::drawn ? raffle::drawn : raffle::gathering;
  else if (l.raffle == raffle::awaits_draw && !d.raffle)
    l.raffle = raffle::over;
  else if (l.raffle == raffle::gathering)
    l.raffle = d.raffle && l.waiting > 0 ? raffle::awaits_draw : raffle::over;
}

/// Computed again: those who took part by the hash of seed and ticket, the others behind them as they came.
void line_checker::on(const entry_stamp& at, event_number event, const domain::places_drawn& f) {
  auto* l = known(at, event, "a draw");
  if (l == nullptr)
    return;
  if (l->raffle != decltype(l->raffle)::awaits_draw)
    return fail(at, event, "lots were drawn, though the event has no raffle, or people can still enter it");
  ++run_.counts[deed::drawn];
  std::vector<std::pair<std::string, ticket_number>> lots;
  for (std::uint32_t t = 1; t <= l->tickets.size(); ++t)
    if (l->at({t})->state == ticket_state::waiting)
      lots.emplace_back(t <= f.entrants.value ? hex_of(sha256(f.seed + ":" + std::to_string(t))) : "later",
                        ticket_number{t});
  std::sort(lots.begin(), lots.end());
  if (lots.size() != f.tickets.size())
    return fail(at, event,
                "lots were drawn for " + std::to_string(f.tickets.size()) + " people, but " +
                    std::to_string(lots.size()) + " wait");
  if (!lots.empty())
    l->now_serving = {static_cast<std::uint32_t>(l->tickets.size())};
  for (std::size_t i = 0; i < lots.size(); ++i) {
    auto t = f.tickets[i];
    if (lots[i].second != t)
      return fail(at, event, "the lot of ticket " + std::to_string(t.value) + " is not place " + std::to_string(i + 1));
    auto anew = *l->at(t);
    anew.since = at.log;
    anew.former = t;
    l->at(t)->state = ticket_state::drawn;
    l->tickets.push_back(anew);
    ticket_number given{static_cast<std::uint32_t>(l->tickets.size())};
    l->latest[anew.user] = given;
    for (const auto& other : anew.party)
      l->shares[other] = given;
  }
  l->first.clear();
  l->raffle = decltype(l->raffle)::drawn;
}

void line_checker::on(const entry_stamp& at, event_number event, const domain::event_changed& f) {
  auto& l = lines_[event];
  if (l.removed && l.removed_at != at.index)
    return fail(at, event, "'" + f.what + "' after it was removed");
  if (f.what == "checked")
    return; // by itself, when the feature level rose
  if (f.what == "steered") {
    if (!l.definition || !l.definition->admission.adaptive || f.detail != "trouble" ||
        f.users_per_minute < l.definition->admission.slowest() ||
        f.users_per_minute > l.definition->admission.users_per_minute)
      return fail(at, event, "a rate of " + std::to_string(f.users_per_minute) + " that the event does not allow");
    l.steered = f.users_per_minute == l.definition->admission.users_per_minute ? 0 : f.users_per_minute;
    return settings_changed(at, l);
  }
  if (f.what == "capped")
    return capped(at, event, l, f);
  if (f.by != "operator")
    return fail(at, event, "'" + f.what + "' does not say who did it");
  if (f.what == "defined") {
    const auto* defined = asked_.defined(event, f.users_per_minute);
    if (defined == nullptr || defined->admission.max_active_users != f.max_active_users)
      return fail(at, event, "a definition nobody asked for");
    ++run_.counts[l.definition ? deed::redefined : deed::defined];
    if (l.defined_at != at.index)
      l.replaced.clear();
    if (l.definition) {
      if (std::exchange(l.timed_at, at.index) != at.index)
        time_raffle(at, l);
      if (defined->warm_up == domain::warm_up_policy::require && is_selling(event, l, at.wall) != l.was_selling)
        l.may_be_cold = l.was_selling = true;
      l.replaced.push_back(*l.definition);
      auto opens = defined->sale_opens_at;
      if (opens != l.definition->sale_opens_at && opens && at.wall < *opens)
        back_to_schedule(l);
    }
    l.definition = *defined;
    l.is_warm = false;
    l.defined_at = at.index;
    l.is_forced = l.is_forced || !f.detail.empty();
    return settings_changed(at, l);
  }
  if (!l.definition)
    return fail(at, event, "'" + f.what + "' before it was defined");
  if (f.what == "admission") {
    const auto* patch = asked_.patched(event, f.users_per_minute);
    if (patch == nullptr)
      return fail(at, event, "admission settings nobody asked for");
    l.definition->admission = domain::patched(l.definition->admission, *patch);
    if (l.definition->admission.max_active_users != f.max_active_users)
      return fail(at, event, "another cap than asked for");
    return settings_changed(at, l);
  }
  if (std::exchange(l.timed_at, at.index) != at.index)
    time_raffle(at, l);
  if (f.what == "cancellation_finished") {
    if (!l.cancelled_at || std::exchange(l.cancellation_finished, true))
      fail(at, event, "a cancellation finished twice, or never began");
    return;
  }
  if (!asked_.controlled(event, f.what))
    return fail(at, event, "'" + f.what + "', which nobody asked for");
  ++run_.counts[deed::controlled];
  if (f.what == "open")
    l.flags = {true, false, false, false};
  else if (f.what == "pause")
    l.flags.paused = true;
  else if (f.what == "resume")
    (l.flags.paused ? l.flags.paused : l.flags.draining) = false;
  else if (f.what == "drain")
    l.flags.draining = true;
  else if (f.what == "close") {
    l.flags.closed = true;
    if (auto opens = l.definition->sale_opens_at; opens && at.wall < *opens)
      back_to_schedule(l);
  } else if (f.what == "cancelled") {
    if (std::exchange(l.cancelled_at, at.index))
      return fail(at, event, "it was cancelled twice");
    ++run_.counts[deed::event_cancelled];
  } else if (f.what == "removed") {
    l.removed = true;
    l.removed_at = at.index;
    ++run_.counts[deed::removed];
  }
}

void line_checker::capped(const entry_stamp& at, event_number event, line& l, const domain::event_changed& f) {
  constexpr std::string_view before_cap = "at most ";
  l.cap = 0;
  if (f.detail.starts_with(before_cap))
    std::from_chars(f.detail.data() + before_cap.size(), f.detail.data() + f.detail.size(), l.cap);
  if (!l.definition || !asked_.capped(event, l.cap))
    return fail(at, event, "a cap on the rate that nobody asked for");
  ++run_.counts[deed::capped];
  settings_changed(at, l);
  if (l.cap > 0 && f.users_per_minute > l.cap)
    fail(at, event, "a rate of " + std::to_string(f.users_per_minute) + " under a cap of " + std::to_string(l.cap));
}

void line_checker::on(const entry_stamp&, event_number event, const domain::sale_checked& f) {
  if (f.what == "warmed_up" || f.what == "warm_up_failed")
    lines_[event].is_warm = f.what == "warmed_up";
}

bool line_checker::is_cold(const line& l) {
  return l.definition->warm_up == domain::warm_up_policy::require && !l.is_warm && !l.was_selling && !l.flags.opened;
}

bool line_checker::is_selling(event_number event, const line& l, wall_time now) const {
  using enum domain::event_phase;
  auto p = phase(event, l, now);
  return p != scheduled && p != prequeue && p != closed;
}

/// What was done by hand counts no more.
void line_checker::back_to_schedule(line& l) {
  if (run_.settings.level_4_from > 0)
    l.is_unclear = true;
  else
    l.flags = {};
}

void line_checker::settings_changed(const entry_stamp& at, line& l) {
  const auto& a = l.definition->admission;
  if (a.mode == domain::admission_mode::off || l.is_free) { // neither rate nor cap counted
    l.admissions.clear();
    l.could_pass_since.reset();
  }
  l.is_free = a.mode == domain::admission_mode::off;
  auto rate = a.users_per_minute;
  if (a.adaptive && l.steered > 0)
    rate = std::clamp(l.steered, a.slowest(), rate);
  if (l.cap > 0)
    rate = std::min(rate, l.cap);
  auto batch = (std::uint64_t{rate} * a.batch_ms + 59'999) / 60'000;
  l.rates.push_back({at.log, rate, static_cast<std::uint32_t>(std::max<std::uint64_t>(batch, 1))});
}

void line_checker::on(const entry_stamp& at, event_number event, const domain::user_joined& f) {
  auto* l = known(at, event, "a join");
  if (l == nullptr)
    return;
  ++run_.counts[deed::joined];
  if (!asked_.joined(event, f.user))
    return fail(at, event, f.user + " joined without asking");
  if (l->flags.draining)
    return fail(at, event, f.user + " joined while it drains");
  if (l->definition->admission.mode == domain::admission_mode::reject)
    return fail(at, event, f.user + " joined while nobody is taken");
  if (f.ticket.value != l->tickets.size() + 1)
    return fail(at, event, "ticket " + std::to_string(f.ticket.value) + " after " + std::to_string(l->tickets.size()));
  auto before = l->latest.find(f.user);
  if (before != l->latest.end() && !domain::is_terminal(l->at(before->second)->state))
    return fail(at, event, f.user + " has two live tickets");
  if (l->shares.contains(f.user))
    return fail(at, event, f.user + " joined, and shares a place already");
  if (!f.party.empty() && f.party.size() >= l->definition->party_size)
    return fail(at, event, "a party that is too large");
  for (const auto& other : f.party) {
    auto own = l->latest.find(other);
    auto state = own == l->latest.end() ? ticket_state::left : l->at(own->second)->state;
    bool counts = !domain::is_terminal(state) || state == ticket_state::completed;
    auto share = l->shares.find(other);
    bool is_free = share == l->shares.end() ||
                   (l->at(share->second)->user == f.user && domain::is_terminal(l->at(share->second)->state));
    if (counts || !is_free)
      return fail(at, event, other + " is in a party, and has a place already");
    l->shares.insert_or_assign(other, f.ticket);
  }
  if (f.lane > l->definition->lanes.size())
    return fail(at, event, f.user + " joined a lane that there is not");
  run_.counts[deed::in_a_lane] += f.lane > 0 ? 1 : 0;
  if (has_lanes(*l) || f.lane > 0)
    begin_lane(*l, f.lane);
  l->in_lanes += f.lane > 0 ? 1 : 0;
  run_.counts[deed::came_together] += f.party.empty() ? 0 : 1;
  l->latest[f.user] = f.ticket;
  l->tickets.push_back({f.user, ticket_state::waiting, at.log, {}, false, {}, f.party, f.lane});
  ++l->waiting;
}

void line_checker::on(const entry_stamp& at, event_number event, const domain::users_admitted& f) {
  auto* l = known(at, event, "an admission");
  if (l == nullptr)
    return;
  if (std::exchange(l->is_unclear, false) && !may_pass(*l, at.wall))
    l->flags = {}; // so the schedule does count again
  if (!may_pass(*l, at.wall))
    return fail(at, event, "people were let through while it is paused or not on sale");
  for (auto t : f.tickets) {
    auto* k = l->at(t);
    if (k == nullptr || k->state != ticket_state::waiting)
      return fail(at, event, "ticket " + std::to_string(t.value) + " was let through, but does not wait");
    check_order(at, event, *l, t);
    const auto& a = l->definition->admission;
    if (a.admit_by_stock && !l->is_free) {
      auto without = std::count_if(l->tickets.begin(), l->tickets.end(), [&](const auto& other) {
        bool is_inside = other.state == ticket_state::admitted || other.state == ticket_state::active;
        return is_inside && !has_any(event, other.user);
      });
      if (static_cast<std::uint64_t>(without) >= std::max(l->available, available(event)))
        return fail(at, event,
                    "ticket " + std::to_string(t.value) + " was let in, and there are no seats for it beside " +
                        std::to_string(without) + " people inside");
    }
    if (++l->active > a.max_active_users && !l->is_free)
      return fail(at, event, std::to_string(l->active) + " inside, the cap is " + std::to_string(a.max_active_users));
    --l->waiting;
    l->in_lanes -= k->lane > 0 ? 1 : 0;
    ++l->admitted_total;
    ++run_.counts[deed::admitted];
    *k = {k->user,  ticket_state::admitted,
          at.log,   at.log + std::chrono::seconds{a.claim_window_seconds},
          false,    k->former,
          k->party, k->lane};
    if (l->is_free)
      continue;
    l->admissions.push_back(at.log);
    check_rate(at, event, *l);
  }
}

ticket_number line_checker::first_in(const line& l, std::uint32_t lane) {
  for (std::uint32_t t = 1; t <= l.tickets.size(); ++t)
    if (const auto& k = l.tickets[t - 1];
        k.state == ticket_state::waiting && !k.is_away && k.lane == lane && !l.first.contains({t}))
      return {t};
  return {};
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
  if (first_in(l, lane))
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
    k->is_away = true;
    k->deadline = std::min(at.log + std::chrono::seconds{a.away_ttl_seconds},
                           k->since + std::chrono::seconds{a.waiting_ttl_seconds});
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

void line_checker::on(const entry_stamp& at, event_number event, const domain::visits_renewed& f) {
  auto* l = known(at, event, "a visit that goes on");
  if (l == nullptr)
    return;
  ++run_.counts[deed::renewed];
  for (auto t : f.tickets) {
    auto* k = l->at(t);
    if (k == nullptr || k->state != ticket_state::active || l->definition->gate != domain::gate_mode::renewed ||
        !asked_.used(event, t))
      return fail(at, event, "the visit of ticket " + std::to_string(t.value) + " cannot go on");
    k->is_renewed = true;
    k->deadline = at.log + std::chrono::seconds{l->definition->admission.active_ttl_seconds};
  }
}

/// A new leader tells changes at once, and all there is a little later.
void line_checker::tell_gates(const domain::board_update& board, log_term term) {
  auto& l = lines_[board.event];
  auto& inside = l.inside;
  if (board.full || !std::exchange(l.has_board, true)) {
    inside.clear();
    l.gates_from = term;
  } else if (l.gates_from != term) {
    l.gates_from.reset();
  }
  inside.insert(board.entered.begin(), board.entered.end());
  for (auto t : board.exited)
    inside.erase(t);
}

/// In every window that ends now: at most rate × window + one batch.
void line_checker::check_rate(const entry_stamp& at, event_number event, const line& l) {
  auto rate = l.rates.rbegin();
  auto end = at.log;
  std::int64_t allowed = 0; // in 1 / 60 000 user
  std::int64_t batch = rate->batch;
  std::int64_t count = 0;
  for (auto first = l.admissions.rbegin(); first != l.admissions.rend(); ++first) {
    ++count;
    // Down to where the window begins, through every rate that was in force meanwhile.
    while (std::next(rate) != l.rates.rend() && rate->from >= *first) {
      allowed += (end - rate->from).count() * std::int64_t{rate->users_per_minute};
      end = rate->from;
      ++rate;
      batch = std::max<std::int64_t>(batch, rate->batch);
    }
    allowed += (end - *first).count() * std::int64_t{rate->users_per_minute};
    end = *first;
    if (count * 60'000 > allowed + batch * 60'000)
      return fail(at, event,
                  std::to_string(count) + " were let through within " + std::to_string((at.log - *first).count()) +
                      " ms, beyond the rate and one batch");
    if (count > 400)
      return;
  }
}

void line_checker::on(const entry_stamp& at, event_number event, const domain::turn_claimed& f) {
  auto* l = known(at, event, "a claim");
  if (l == nullptr)
    return;
  ++run_.counts[deed::claimed];
  auto* k = l->at(f.ticket);
  bool was_asked = k != nullptr && asked_with(*l, f.ticket, [&](auto t) { return asked_.claimed(event, t, k->user); });
  if (k == nullptr || k->state != ticket_state::admitted || !was_asked)
    return fail(at, event,
                "ticket " + std::to_string(f.ticket.value) + " was claimed, but not admitted or not asked for");
  if (at.log >= k->deadline)
    return fail(at, event, "ticket " + std::to_string(f.ticket.value) + " was claimed after its window");
  const auto& d = *l->definition;
  *k = {k->user,  ticket_state::active,
        at.log,   at.log + std::chrono::seconds{d.admission.active_ttl_seconds},
        false,    k->former,
        k->party, k->lane};
  l->limits[k->user] = d.limit_per_user;
  l->visit_changed[k->user] = at.index;
}

void line_checker::on(const entry_stamp& at, event_number event, const domain::ticket_ended& f) {
  auto* l = known(at, event, "an end of a ticket");
  if (l == nullptr)
    return;
  auto name = "ticket " + std::to_string(f.ticket.value);
  auto* k = l->at(f.ticket);
  if (k == nullptr || domain::is_terminal(k->state) || !domain::is_terminal(f.state))
    return fail(at, event, name + " ended, but does not live");
  if (f.state == ticket_state::left &&
      !asked_with(*l, f.ticket, [&](auto t) { return asked_.left(event, t, k->user); }))
    return fail(at, event, name + " left without asking");
  if (f.state == ticket_state::expired) {
    auto due = k->state == ticket_state::waiting && !k->is_away
                   ? k->since + std::chrono::seconds{l->definition->admission.waiting_ttl_seconds}
                   : k->deadline;
    if (at.log < due)
      return fail(at, event, name + " expired " + std::to_string((due - at.log).count()) + " ms early");
    due = std::max(due, l->rates.back().from); // settings may have made it due at once
    if (due + line_patience < at.log)
      return fail(at, event, name + " expired " + std::to_string((at.log - due).count()) + " ms late");
  }
  if (f.state == ticket_state::completed) {
    ++l->completed_total;
    ++run_.counts[deed::completed];
    if (k->state == ticket_state::waiting)
      return fail(at, event, name + " completed without having been inside");
  }
  if (f.state == ticket_state::left)
    ++run_.counts[deed::left];
  --(k->state == ticket_state::waiting ? l->waiting : l->active);
  l->in_lanes -= k->state == ticket_state::waiting && k->lane > 0 ? 1 : 0;
  l->away -= k->is_away ? 1 : 0;
  l->first.erase(f.ticket);
  k->is_away = false;
  if (k->state != ticket_state::active) // their share of seats may be gone
    for (const auto& other : k->party)
      if (auto share = l->shares.find(other); share != l->shares.end() && share->second == f.ticket)
        l->shares.erase(share);
  k->state = f.state;
  k->since = at.log;
  l->visit_changed[k->user] = at.index;
}

void line_checker::addressed(const entry_stamp& at, event_number event) {
  if (auto& l = lines_[event]; at.index > l.begun_at)
    l.addressed.emplace(at.index, at);
}

void line_checker::begin_entry(const entry_stamp& at, event_number event) {
  auto& l = lines_[event];
  l.begun_at = std::max(l.begun_at, at.index);
  while (!l.addressed.empty() && l.addressed.begin()->first < at.index) {
    auto earlier = l.addressed.extract(l.addressed.begin()).mapped();
    if (!l.definition)
      continue;
    l.seen = earlier.wall;
    time_raffle(earlier, l);
    follow_schedule(earlier, event, l);
  }
}

void line_checker::follow_schedule(const entry_stamp& at, event_number event, line& l) {
  l.was_selling = is_selling(event, l, at.wall);
  l.awaited_draw = l.raffle == decltype(l.raffle)::awaits_draw;
  if (!may_pass(l, at.wall))
    l.could_pass_since.reset();
}

bool line_checker::fits_schedule(event_number event, domain::event_phase shown, wall_time now) const {
  using enum domain::event_phase;
  const auto& l = lines_.at(event);
  if (l.removed || !l.definition || l.is_unclear || l.definition->warm_up == domain::warm_up_policy::require)
    return true;
  auto is_off_sale = [](domain::event_phase p) { return p == scheduled || p == prequeue || p == closed; };
  for (auto offset = -2 * wall_lead_max; offset <= 2 * wall_lead_max; ++offset)
    if (auto counted = phase(event, l, now + offset);
        counted == shown || (!is_off_sale(counted) && !is_off_sale(shown)))
      return true;
  return false;
}

void line_checker::end_entry(const entry_stamp& at, event_number event) {
  auto found = lines_.find(event);
  if (found == lines_.end() || !found->second.definition)
    return;
  auto& l = found->second;
  time_raffle(at, l); // the entry may have opened the sale
  check_progress(at, event, l);
  follow_schedule(at, event, l);
  l.flags_before = l.flags;
  l.was_cancelled = l.cancelled_at.has_value();
  l.opens_before = l.definition->sale_opens_at;
  l.closes_before = l.definition->sale_closes_at;
  l.available = available(event);
}

/// Whoever can pass passes: as soon as the rate allows, give or take a batch.
void line_checker::check_progress(const entry_stamp& at, event_number event, line& l) {
  const auto& a = l.definition->admission;
  auto first = l.could_pass_since;
  if (first && !l.admissions.empty())
    first = std::max(*first, l.admissions.back());
  if (l.closes_before && *l.closes_before <= at.wall)
    first.reset(); // the hour came meanwhile, which no fact tells
  auto enough = milliseconds{60'000 / l.rates.back().users_per_minute + 1 + 2 * a.batch_ms} + line_patience;
  if (first && *first + enough < at.log)
    return fail(at, event,
                "nobody was let through for " + std::to_string((at.log - *first).count()) +
                    " ms, though there is room");
  bool can_pass = l.waiting > l.away && l.active < a.max_active_users && may_pass(l, at.wall) && !l.removed &&
                  !sold_out(event) && !a.admit_by_stock && !l.may_be_cold;
  if (!can_pass)
    l.could_pass_since.reset();
  else if (!l.could_pass_since)
    l.could_pass_since = at.log;
}

bool line_checker::may_pass(const line& l, wall_time now) const {
  if (l.is_unclear)
    return false; // as far as is known
  const auto& d = *l.definition;
  bool closed = l.cancelled_at || l.flags.closed || (d.sale_closes_at && *d.sale_closes_at <= now);
  bool scheduled = !l.flags.opened && d.sale_opens_at && now < *d.sale_opens_at;
  bool awaits_draw = d.raffle && l.raffle == decltype(l.raffle)::awaits_draw;
  return !closed && !scheduled && !l.flags.paused && !awaits_draw && !is_cold(l);
}

domain::event_phase line_checker::phase(event_number event, const line& l, wall_time now) const {
  using domain::event_phase;
  const auto& d = *l.definition;
  if (l.cancelled_at || l.flags.closed || (d.sale_closes_at && *d.sale_closes_at <= now))
    return event_phase::closed;
  if (!l.flags.opened && d.sale_opens_at && now < *d.sale_opens_at)
    return now < *d.sale_opens_at - std::chrono::seconds{d.pre_queue_seconds} ? event_phase::scheduled
                                                                              : event_phase::prequeue;
  if (is_cold(l))
    return event_phase::scheduled;
  if (l.flags.paused)
    return event_phase::paused;
  if (d.raffle && l.raffle == decltype(l.raffle)::awaits_draw)
    return event_phase::prequeue;
  if (sold_out(event))
    return event_phase::sold_out;
  if (l.flags.draining)
    return event_phase::draining;
  return l.waiting > l.away ? event_phase::queueing : event_phase::open;
}

bool line_checker::sale_open(event_number event, wall_time now, bool before) const {
  auto found = lines_.find(event);
  if (found == lines_.end() || !found->second.definition)
    return false;
  const auto& l = found->second;
  if (before ? l.was_cancelled : l.cancelled_at.has_value())
    return false;
  if (l.is_unclear)
    return true;
  const auto& flags = before ? l.flags_before : l.flags;
  auto opens = before ? l.opens_before : l.definition->sale_opens_at;
  auto closes = before ? l.closes_before : l.definition->sale_closes_at;
  // Blocks hear of a closing hour from the event, hence when it is next addressed: `seen` is when it last was.
  bool closed = flags.closed || (closes && *closes <= std::min(l.seen, now));
  bool scheduled = !flags.opened && opens && std::max(l.seen, now) < *opens; // the same after wall time fell
  bool awaits_draw = l.definition->raffle && (before ? l.awaited_draw : l.raffle == decltype(l.raffle)::awaits_draw);
  return !closed && !scheduled && !awaits_draw && !is_cold(l);
}

void line_checker::compare(const entry_stamp& at, const domain::board_update& board) {
  auto found = lines_.find(board.event);
  if (found == lines_.end() || !found->second.definition || found->second.removed)
    return;
  auto& l = found->second;
  begin_entry(at, board.event);
  time_raffle(at, l);
  if (std::exchange(l.may_be_cold, false) && board.phase == domain::event_phase::scheduled)
    l.was_selling = false;
  // Before the sale opens both look the same.
  bool tells = board.phase != domain::event_phase::scheduled && board.phase != domain::event_phase::prequeue;
  if (l.is_unclear) {
    bool counts_again = board.phase != phase(board.event, l, at.wall);
    if (counts_again)
      l.flags = {};
    l.is_unclear = !counts_again && !tells;
  }
  if (auto counted = phase(board.event, l, at.wall); board.phase != counted)
    fail(at, board.event,
         "the board says " + std::string{word_of(board.phase)} + ", it is " + std::string{word_of(counted)});
  follow_schedule(at, board.event, l);
  auto differs = [&](const char* what, std::uint64_t told, std::uint64_t counted) {
    if (told != counted)
      fail(at, board.event,
           std::string{"the board says "} + what + " " + std::to_string(told) + ", counted are " +
               std::to_string(counted));
  };
  if (l.definition->gate != domain::gate_mode::off && l.gates_from) {
    std::set<ticket_number> inside;
    for (std::uint32_t t = 1; t <= l.tickets.size(); ++t)
      if (l.at({t})->state == ticket_state::active)
        inside.insert({t});
    if (l.inside != inside)
      fail(at, board.event,
           "gates let " + std::to_string(l.inside.size()) + " people pass, inside are " +
               std::to_string(inside.size()));
  }
  differs("waiting", board.waiting, board.phase == domain::event_phase::closed ? 0 : l.waiting);
  differs("active", board.active, l.active);
  differs("last ticket", board.last_ticket.value, l.tickets.size());
  differs("now serving", board.now_serving.value, l.now_serving.value);
  differs("admitted", board.admitted_total, l.admitted_total);
  differs("completed", board.completed_total, l.completed_total);
  differs("the cap on the rate is", board.admission_cap, l.cap);
  differs("cancelled", board.cancellation ? 1 : 0, l.cancelled_at ? 1 : 0);
}

const line_checker::ticket* line_checker::find(event_number event, ticket_number t) const {
  auto found = lines_.find(event);
  if (found == lines_.end() || t.value < 1 || t.value > found->second.tickets.size())
    return nullptr;
  return &found->second.tickets[t.value - 1];
}

std::optional<ticket_number> line_checker::ticket_of(event_number event, const std::string& user) const {
  auto found = lines_.find(event);
  if (found == lines_.end())
    return std::nullopt;
  auto latest = found->second.latest.find(user);
  return latest == found->second.latest.end() ? std::nullopt : std::make_optional(latest->second);
}

bool line_checker::visit_changed(event_number event, const std::string& user, log_index index) const {
  auto found = lines_.find(event);
  if (found == lines_.end())
    return false;
  auto changed = found->second.visit_changed.find(user);
  return changed != found->second.visit_changed.end() && changed->second == index;
}

std::uint32_t line_checker::people_with(event_number event, const std::string& user) const {
  auto ticket = ticket_of(event, user);
  const auto* known = ticket ? find(event, *ticket) : nullptr;
  return known == nullptr ? 1 : static_cast<std::uint32_t>(known->party.size()) + 1;
}

std::uint32_t line_checker::limit_of(event_number event, const std::string& user) const {
  auto found = lines_.find(event);
  if (found == lines_.end())
    return 0;
  auto limit = found->second.limits.find(user);
  return limit == found->second.limits.end() ? 0 : limit->second;
}

bool line_checker::removed(event_number event) const {
  auto found = lines_.find(event);
  return found != lines_.end() && found->second.removed;
}

std::optional<log_index> line_checker::cancelled_at(event_number event) const {
  auto found = lines_.find(event);
  return found == lines_.end() ? std::nullopt : found->second.cancelled_at;
}

log_index line_checker::defined_at(event_number event) const {
  auto found = lines_.find(event);
  return found == lines_.end() ? 0 : found->second.defined_at;
}

const domain::event_definition* line_checker::definition(event_number event) const {
  auto found = lines_.find(event);
  return found == lines_.end() || !found->second.definition ? nullptr : &*found->second.definition;
}

bool line_checker::was_forced(event_number event) const {
  auto found = lines_.find(event);
  return found != lines_.end() && found->second.is_forced;
}

std::vector<const domain::event_definition*> line_checker::in_force(event_number event, log_index index) const {
  std::vector<const domain::event_definition*> all;
  auto found = lines_.find(event);
  if (found == lines_.end() || !found->second.definition)
    return all;
  const auto& l = found->second;
  all.push_back(&*l.definition);
  if (l.defined_at == index)
    for (const auto& d : l.replaced)
      all.push_back(&d);
  return all;
}

std::uint64_t line_checker::completed(event_number event) const {
  auto found = lines_.find(event);
  return found == lines_.end() ? 0 : found->second.completed_total;
}

void line_checker::at_the_end(const std::function<std::optional<log_time>(event_number)>& now_of) {
  for (auto& [event, l] : lines_) {
    auto clock = l.removed || !l.definition ? std::nullopt : now_of(event);
    if (!clock)
      continue;
    if (l.cancelled_at && !l.cancellation_finished)
      run_.fail("liveness", "the cancellation of event " + std::to_string(event.value) + " has not finished");
    auto now = *clock;
    for (std::size_t i = 0; i < l.tickets.size(); ++i) {
      const auto& k = l.tickets[i];
      if (domain::is_terminal(k.state))
        continue;
      auto due = k.state == ticket_state::waiting && !k.is_away
                     ? k.since + std::chrono::seconds{l.definition->admission.waiting_ttl_seconds}
                     : k.deadline;
      if (due + std::chrono::seconds{2} <= now)
        run_.fail("liveness", "event " + std::to_string(event.value) + ": ticket " + std::to_string(i + 1) +
                                  " should have expired " + std::to_string((now - due).count()) + " ms ago");
    }
  }
}

} // namespace sluice::simulation
