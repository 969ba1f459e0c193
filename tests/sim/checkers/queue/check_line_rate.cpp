// Admission is never faster than the rate allows, and does not stop while there is room.
#include "sim/checkers/queue/check_line.hpp"

#include <algorithm>
#include <charconv>

namespace sluice::simulation {

using domain::ticket_state;

void line_checker::steered(const entry_stamp& at, event_number event, line& l, const domain::event_changed& f) {
  const auto& a = l.definition->admission;
  if (!a.adaptive || f.detail != "trouble" || f.users_per_minute < a.slowest() ||
      f.users_per_minute > a.users_per_minute)
    return fail(at, event, "a rate of " + std::to_string(f.users_per_minute) + " that the event does not allow");
  l.steered = f.users_per_minute == a.users_per_minute ? 0 : f.users_per_minute;
  settings_changed(at, l);
}

void line_checker::capped(const entry_stamp& at, event_number event, line& l, const domain::event_changed& f) {
  constexpr std::string_view before_cap = "at most ";
  l.cap = 0;
  if (f.detail.starts_with(before_cap))
    std::from_chars(f.detail.data() + before_cap.size(), f.detail.data() + f.detail.size(), l.cap);
  if (!asked_.capped(event, l.cap))
    return fail(at, event, "a cap on the rate that nobody asked for");
  ++run_.counts[deed::capped];
  settings_changed(at, l);
  if (l.cap > 0 && f.users_per_minute > l.cap)
    fail(at, event, "a rate of " + std::to_string(f.users_per_minute) + " under a cap of " + std::to_string(l.cap));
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

/// standby_checker has the rule of later levels.
void line_checker::check_stock_at_level_4(const entry_stamp& at, event_number event, const line& l, ticket_number t) {
  auto without = std::ranges::count_if(l.tickets, [&](const auto& other) {
    bool is_inside = other.state == ticket_state::admitted || other.state == ticket_state::active;
    return is_inside && !has_any(event, other.user);
  });
  if (static_cast<std::uint64_t>(without) >= std::max(l.available, available(event)))
    fail(at, event,
         "ticket " + std::to_string(t.value) + " was let in, and there are no seats for it beside " +
             std::to_string(without) + " people inside");
}

/// In one entry, a definition adds a place, somebody is called, its block reports it, and the next definition removes it.
void line_checker::on(const entry_stamp&, event_number event, const domain::stock_defined&) {
  if (auto l = lines_.find(event); l != lines_.end() && available(event) > 0)
    l->second.called_without_stock_at = 0;
}

/// Nobody is called to a sale that was sold out and still is, with no place free in between.
void line_checker::check_sold_out(const entry_stamp& at, event_number event, line& l) {
  bool was_sold_out = std::exchange(l.was_sold_out, l.definition->sells() && sold_out(event));
  if (was_sold_out && l.was_sold_out && at.level >= domain::passing_hold_level && l.called_without_stock_at == at.index)
    fail(at, event, "somebody was let through while it is sold out");
}

/// Whoever can pass passes: as soon as the rate allows, give or take a batch.
void line_checker::check_progress(const entry_stamp& at, event_number event, line& l) {
  const auto& a = l.definition->admission;
  auto first = l.could_pass_since;
  if (first && !l.admissions.empty())
    first = std::max(*first, l.admissions.back());
  auto has_ended = [&](const auto& p) { return p.id == l.phase_id_before && p.has_closed_by(at.wall); };
  if (std::ranges::any_of(l.phases_before, has_ended))
    first.reset(); // the hour came meanwhile, which no fact tells
  auto enough =
      milliseconds{60'000 / l.rates.back().users_per_minute + 1 + 2 * a.batch_ms} + line_patience(run_, event);
  if (first && *first + enough < at.log)
    return fail(at, event,
                "nobody was let through for " + std::to_string((at.log - *first).count()) +
                    " ms, though there is room");
  auto has_stock = [&] { return !a.admit_by_stock || (at.level >= queue_rules_level && has_spare_stock(event)); };
  bool is_paced = l.definition->fair_share && !l.is_free; // overflow lanes take minutes
  bool is_awaited = !l.returning.empty() || (is_paced ? present(l) > 0 : l.waiting > l.away);
  bool can_pass = is_awaited && l.active < a.max_active_users && may_pass(l, at.wall) && !l.removed &&
                  !may_be_sold_out(event) && !l.may_be_cold && has_stock();
  if (!can_pass)
    l.could_pass_since.reset();
  else if (!l.could_pass_since)
    l.could_pass_since = at.log;
}

} // namespace sluice::simulation
