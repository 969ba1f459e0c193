#include "domain/schedule/sale_schedule.hpp"

#include "base/core/planted.hpp"
#include "domain/feature_level.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

std::optional<wall_time> queue_opens_at(const event_definition& d) {
  return d.sale_opens_at ? std::optional{*d.sale_opens_at - std::chrono::seconds{d.pre_queue_seconds}} : std::nullopt;
}

bool opens_after(const event_definition& d, wall_time now) {
  return d.sale_opens_at && now < *d.sale_opens_at;
}

bool has_closed_by(const event_definition& d, wall_time now) {
  return d.sale_closes_at && *d.sale_closes_at <= now;
}

} // namespace

event_phase sale_schedule::phase(const event_definition& d, wall_time now, const phase_factors& factors) const {
  if (factors.is_cancelled || state_.closed_by_hand || has_closed_by(d, now))
    return event_phase::closed;
  if (!has_opened(d, now, factors.awaits_warm_up))
    return d.sale_opens_at && d.pre_queue_seconds > 0 && now >= *queue_opens_at(d) ? event_phase::prequeue
                                                                                   : event_phase::scheduled;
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
  return state_.opened_by_hand || (!opens_after(d, now) && !awaits_warm_up);
}

log_time sale_schedule::earliest_resumption(const event_definition& d, const entry_time& now) const {
  return opens_after(d, now.wall) && !state_.opened_by_hand ? now.log + (*d.sale_opens_at - now.wall) : now.log;
}

std::optional<log_time> sale_schedule::next_deadline(const event_definition& d, const entry_time& now) const {
  std::optional<log_time> next;
  auto consider = [&](const std::optional<wall_time>& at) {
    if (!at || *at <= now.wall)
      return;
    auto due = now.log + std::max(*at - now.wall, milliseconds{1});
    next = next ? std::min(*next, due) : due;
  };
  if (!state_.opened_by_hand) {
    consider(queue_opens_at(d));
    consider(d.sale_opens_at);
  }
  if (!state_.closed_by_hand)
    consider(d.sale_closes_at);
  return next;
}

std::string sale_schedule::control(const event_context& ctx, const control_event& c, const phase_factors& factors) {
  const auto& d = ctx.definition();
  auto now = ctx.now().wall;
  auto current = phase(d, now, factors);
  switch (c.action) {
  case event_action::open:
    if (factors.is_cancelled)
      return "the event is cancelled and cannot be opened again; create a new event";
    if (has_closed_by(d, now))
      return "the sale window is over; move sale.closesAt first";
    clear_overrides();
    state_.opened_by_hand = true;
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
    if (!has_opened(d, now, factors.awaits_warm_up) && current == event_phase::prequeue)
      return "the sale has not opened yet; drain rejects new joins, and sale.opensAt sets when it opens";
    state_.closed_by_hand = true;
    if (ctx.is_active(schedule_level) && opens_after(d, now) && !is_planted(planted::closed_for_good))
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
  const auto& d = ctx.definition();
  if (ctx.is_active(schedule_level) && !is_planted(planted::opened_for_good) &&
      before.sale_opens_at != d.sale_opens_at && opens_after(d, ctx.now().wall))
    clear_overrides();
}

void sale_schedule::clear_overrides() {
  state_.opened_by_hand = state_.closed_by_hand = state_.paused = state_.draining = false;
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

} // namespace sluice::domain
