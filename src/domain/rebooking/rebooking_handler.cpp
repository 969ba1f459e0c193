#include "domain/rebooking/rebooking_handler.hpp"

#include "base/core/planted.hpp"
#include "domain/payment/refund_ledger.hpp"
#include "domain/payment/refund_rules.hpp"
#include "domain/rebooking/rebooking_rules.hpp"
#include "domain/session/session_context.hpp"

#include <algorithm>
#include <array>

namespace sluice::domain {

namespace {

/// `detail`: the failure, or the operator's reason.
void move_rebooking(reservation_handle r, rebooking_state state, std::string detail = {}, std::string by = {}) {
  constexpr std::array<const char*, 4> records{"", "rebooked", "rebooking_failed", "rebooking_resolved"};
  const auto& ctx = r.context();
  auto& own = r->replaces.value();
  if (bool has_failed = state == rebooking_state::failed; has_failed != (own.state == rebooking_state::failed))
    ctx.tell_event(charges_changed{.rebookings = has_failed ? 1 : -1});
  if (state != rebooking_state::resolved)
    own.failure = detail;
  own.state = state;
  own.due.reset();
  r->changed = ctx.now.wall;
  payment_noted noted{r.id(), ctx.user, records.at(static_cast<std::size_t>(state)), std::move(detail), std::move(by)};
  noted.replaces = own.old.reservation;
  ctx.record(std::move(noted));
  r.announce();
}

void ask_for_old_items(reservation_handle r) {
  const auto& ctx = r.context();
  begin_replacement begin{{r.id(), ctx.event, r->replaces.value().old}, {}};
  for (const auto& part : r->parts)
    begin.blocks.push_back(part.block);
  r->replaces.value().due = ctx.now.log + rebooking_handler::answer_timeout;
  ctx.tell_event(std::move(begin));
}

} // namespace

void rebooking_handler::advance() {
  reservations_.open_each(ctx_, [this](reservation_handle r) {
    const auto& own = r->replaces;
    if (!own)
      return;
    bool is_booked = r->state == reservation_state::confirmed ||
                     (r->state == reservation_state::paying && is_planted(planted::replaces_before_paid));
    if (own->due && *own->due <= ctx_.now.log)
      move_rebooking(r, rebooking_state::failed, std::string{code_of(errc::timed_out)});
    if (own->due || own->state == rebooking_state::done || own->state == rebooking_state::resolved)
      return;
    if (r->cancelled_by != 0)
      move_rebooking(r, rebooking_state::resolved);
    else if (is_booked && own->state == rebooking_state::pending)
      ask_for_old_items(r);
  });
}

void rebooking_handler::on(const return_replaced& t) {
  auto why = return_items(t);
  send_to_event(ctx_.out, ctx_.event, t.request.event,
                replacement_settled{t.request.booking, why == errc::ok ? std::string{} : std::string{code_of(why)}});
}

errc rebooking_handler::return_items(const return_replaced& t) {
  const auto& [booking, event, old] = t.request;
  auto r = reservations_.open(ctx_, old.reservation);
  if (!r)
    return errc::reservation_unknown;
  auto is_repeat = [id = booking](const refund_record& refund) { return refund.rebooked_to == id; };
  if (std::ranges::any_of(r->refunds, is_repeat))
    return errc::ok;
  // A cancellation has returned them. That is no success if another rebooking made it, or if a clerk would now pay out its refund.
  if (r->cancelled_by != 0)
    return old.is_paid_out || r->refunds.at(r->cancelled_by - 1).rebooked_to ? errc::item_not_owned : errc::ok;
  auto source = old.by.empty() ? refund_source::buyer : refund_source::admin;
  if (auto why = old.by.empty() ? why_buyer_cannot_return(*r, old.parts) : std::nullopt)
    return why->why;
  auto planned = plan_refund(*r, {.reservation = old.reservation, .key = {}, .parts = old.parts, .amount = old.amount});
  if (const auto* why = std::get_if<refusal>(&planned))
    return why->why == errc::bad_value ? errc::item_not_owned : why->why;
  auto& plan = std::get<refund_plan>(planned);
  if (t.is_frozen && plan.amount > 0 && r->pays_out(source))
    return errc::reservation_frozen;
  auto refund = refund_by(source, {}, old.by);
  refund.amount = plan.amount;
  refund.state = first_state(*r, old.is_paid_out);
  refund.rebooked_to = booking;
  make_refund(r, std::move(refund), std::move(plan.parts));
  return errc::ok;
}

void rebooking_handler::on(const finish_rebooking& t) {
  auto r = reservations_.open(ctx_, t.outcome.booking);
  if (!r || !r->replaces || r->replaces->state == rebooking_state::done)
    return;
  if (t.outcome.failure.empty())
    move_rebooking(r, rebooking_state::done);
  else if (r->replaces->state != rebooking_state::resolved)
    move_rebooking(r, rebooking_state::failed, clipped(t.outcome.failure, reason_max));
}

void rebooking_handler::on(const resolve_rebooking& c) {
  auto r = reservations_.open_or_refuse(ctx_, c.reservation);
  if (!r)
    return;
  if (!r->replaces || r->replaces->state == rebooking_state::pending)
    return ctx_.refuse(errc::action_not_allowed, "the reservation has no rebooking that has failed");
  if (r->replaces->state == rebooking_state::failed)
    move_rebooking(r, rebooking_state::resolved, clipped(c.reason, reason_max), clipped(c.by, reason_max));
  r.respond();
}

} // namespace sluice::domain
