#include "domain/event/schedule/sale_schedule.hpp"

#include "base/core/time/earliest.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/rules/rule_check.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

event_phase sale_schedule::phase(const event_definition& d, wall_time now, const phase_factors& factors) const {
  auto due = phase_at(d, now);
  if (factors.is_cancelled || state_.closed_by_hand || due->has_closed_by(now))
    return event_phase::closed;
  if (!has_opened(*due, now, factors.awaits_warm_up)) {
    bool has_pre_queue = due->opens_at && due->pre_queue_seconds > 0 && now >= *due->queue_opens_at();
    return has_pre_queue && !is_changing_to(*due) ? event_phase::prequeue : event_phase::scheduled;
  }
  if (state_.paused)
    return event_phase::paused;
  if (factors.awaits_draw)
    return event_phase::prequeue;
  if (factors.is_sold_out)
    return event_phase::sold_out;
  if (state_.draining)
    return event_phase::draining;
  return factors.has_queue ? event_phase::queueing : event_phase::open;
}

bool sale_schedule::has_opened(const event_definition& d, wall_time now, bool awaits_warm_up) const {
  return has_opened(*phase_at(d, now), now, awaits_warm_up);
}

bool sale_schedule::has_opened(const sale_phase& due, wall_time now, bool awaits_warm_up) const {
  return !is_changing_to(due) && (state_.opened_by_hand || (!due.opens_after(now) && !awaits_warm_up));
}

std::optional<std::string> sale_schedule::follow_clock(event_context& ctx) {
  auto due = phase_at(ctx.definition(), ctx.now().wall);
  if (due->id == state_.phase_id)
    return std::nullopt;
  state_.opened_by_hand = state_.draining = false;
  state_.is_clearing = true;
  ctx.record_change("phase", {}, due->id);
  ctx.mark_board_changed();
  return std::exchange(state_.phase_id, due->id);
}

log_time sale_schedule::earliest_resumption(const event_definition& d, const entry_time& now) const {
  auto due = phase_at(d, now.wall);
  return due->opens_after(now.wall) && !state_.opened_by_hand ? now.log + (*due->opens_at - now.wall) : now.log;
}

std::optional<log_time> sale_schedule::next_deadline(const event_definition& d, const entry_time& now) const {
  auto phase = phase_at(d, now.wall);
  if (is_changing_to(*phase))
    return now.log;
  std::optional<log_time> next;
  auto consider = [&](const std::optional<wall_time>& at) {
    if (at && *at > now.wall)
      keep_earliest(next, now.log + std::max(*at - now.wall, milliseconds{1}));
  };
  if (!state_.opened_by_hand) {
    consider(phase->queue_opens_at());
    consider(phase->opens_at);
  }
  if (!state_.closed_by_hand || !d.phases.empty())
    consider(phase->closes_at);
  return next;
}

std::string sale_schedule::control(const event_context& ctx, const control_event& c, const phase_factors& factors) {
  const auto& d = ctx.definition();
  auto now = ctx.now().wall;
  auto current = phase(d, now, factors);
  auto due = phase_at(d, now);
  switch (c.action) {
  case event_action::open:
    if (factors.is_cancelled)
      return "the event is cancelled and cannot be opened again; create a new event";
    if (due->has_closed_by(now))
      return "the sale window is over; move sale.closesAt first";
    // Reopening a sale before its time, or between two phases, must not skip the wait and the pre-queue.
    if (!state_.closed_by_hand || (d.phases.empty() && !ctx.is_active(lasting_close_level)) || !due->opens_after(now))
      state_.opened_by_hand = true;
    state_.closed_by_hand = state_.paused = state_.draining = false;
    break;
  case event_action::pause:
    if (current == event_phase::closed)
      return "the event is closed";
    state_.paused = true;
    break;
  case event_action::resume:
    if (ctx.is_active(schedule_level) && current == event_phase::closed)
      return "the event is closed; open it instead";
    if (state_.paused)
      state_.paused = false; // a drain continues after the pause
    else
      state_.draining = false;
    break;
  case event_action::drain:
    if (current == event_phase::closed)
      return "the event is closed";
    state_.draining = true;
    break;
  case event_action::close:
    if (d.phases.empty() && !has_opened(d, now, factors.awaits_warm_up) && current == event_phase::prequeue)
      return "the sale has not opened yet; drain rejects new joins, and sale.opensAt sets when it opens";
    state_.closed_by_hand = true;
    if (ctx.is_active(schedule_level) && !ctx.is_active(lasting_close_level) && d.phases.empty() &&
        due->opens_after(now))
      clear_overrides(); // closed until the schedule opens it
    break;
  case event_action::say:
    state_.text = c.text;
    break;
  case event_action::draw:
  case event_action::remove:
    break;
  }
  return {};
}

void sale_schedule::follow_definition(const event_context& ctx, const event_definition& before) {
  if (!ctx.is_active(schedule_level) || !schedules_opening(before, ctx.definition(), ctx.now().wall))
    return;
  // No status shows a pause between phases, so no dry run could warn that it ends.
  bool stays_paused = state_.paused && !ctx.definition().phases.empty();
  bool stays_closed = state_.closed_by_hand && ctx.is_active(lasting_close_level);
  clear_overrides();
  state_.paused = stays_paused;
  state_.closed_by_hand = stays_closed;
}

void sale_schedule::clear_overrides() {
  state_.opened_by_hand = state_.closed_by_hand = state_.paused = state_.draining = false;
}

bool schedules_opening(const event_definition& before, const event_definition& after, wall_time now) {
  auto due = phase_at(after, now);
  auto former = phase_named(before, due->id);
  return due->opens_after(now) && (former->id != due->id || former->opens_at != due->opens_at);
}

std::optional<refusal> why_needs_visit(const event_definition& d, event_phase phase) {
  if (phase == event_phase::closed)
    return refusal{errc::event_closed, "the sale is over", {}};
  if (is_before_opening(phase))
    return refusal{errc::event_not_open, "the sale has not opened yet", {}};
  bool is_open = phase == event_phase::open && d.admission.mode != admission_mode::reject;
  if (is_open || phase == event_phase::sold_out)
    return std::nullopt;
  return refusal{errc::not_admitted, "while people queue, this needs a visit: join the queue, and claim your turn", {}};
}

bool has_a_phase(const event_definition& d, const std::vector<std::string>& groups) {
  return d.phases.empty() ||
         std::ranges::any_of(d.phases, [&](const auto& phase) { return is_eligible(phase.eligible, groups); });
}

std::optional<refusal> why_not_their_phase(const event_definition& d, wall_time now, event_phase state,
                                           const std::vector<std::string>& groups) {
  if (d.phases.empty() || state == event_phase::closed)
    return std::nullopt;
  auto remaining = remaining_phases(d, now);
  auto own = std::ranges::find_if(remaining, [&](const auto& phase) { return is_eligible(phase.eligible, groups); });
  if (own == remaining.end())
    return refusal{errc::not_eligible, "none of the remaining phases of the sale is open to this buyer", {}};
  if (own == remaining.begin() && !is_before_opening(state))
    return std::nullopt;
  const auto& name = own->name.empty() ? own->id : own->name;
  return refusal{errc::event_not_open,
                 "this buyer's phase has not begun: " + name,
                 {},
                 broken_rule{rule_kind::phase, own->id, name}};
}

} // namespace sluice::domain
