#include "domain/session/rebooking/rebooking_handler.hpp"

#include "domain/session/box_office/receivables.hpp"
#include "domain/session/buyer_view.hpp"
#include "domain/session/idempotency/refusal_memory.hpp"
#include "domain/session/payment/refund_ledger.hpp"
#include "domain/session/rebooking/pin_rules.hpp"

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
  if (state == rebooking_state::resolved)
    unpin_items(ctx, own.old);
}

bool has_timed_out(const rebooking& own) {
  return own.state == rebooking_state::failed && own.failure == code_of(errc::timed_out);
}

/// Both bookings stand, unless the new one is incomplete: it has lost items, or needs the old one's stock or money.
/// `are_items_gone`: a cancellation has refunded the old items, so only the new booking stands.
void fail_rebooking(reservation_handle r, const std::string& failure, bool are_items_gone = false) {
  auto& own = r->replaces.value();
  bool is_incomplete = r->shares_stock() || (own.old.moved && failure != code_of(errc::timed_out)) ||
                       (own.old.is_pinned && failure == code_of(errc::event_closed));
  if (!is_incomplete && !are_items_gone)
    return move_rebooking(r, rebooking_state::failed, failure);
  own.failure = failure;
  move_rebooking(r, rebooking_state::resolved, failure);
  if (is_incomplete && r->state == reservation_state::confirmed)
    cancel_booking(r, refund_by(refund_source::admin, "the rebooking could not be completed"));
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
    bool is_booked = r->state == reservation_state::confirmed;
    if (own->due && *own->due <= ctx_.now.log)
      fail_rebooking(r, std::string{code_of(errc::timed_out)});
    if (own->due || own->state == rebooking_state::done || own->state == rebooking_state::resolved)
      return;
    if (r->cancelled_by != 0)
      move_rebooking(r, rebooking_state::resolved);
    else if (is_booked && own->state == rebooking_state::pending)
      ask_for_old_items(r);
  });
}

bool rebooking_handler::is_in_use(const pin_ref& pin) const {
  auto has_it = [&](const auto& hold) { return hold.second.replaces && hold.second.replaces->pin == pin; };
  auto awaits_it = [&](const auto& entry) {
    const auto& r = entry.second;
    return r.replaces && r.replaces->old.pin == pin && r.state != reservation_state::failed &&
           (r.is_replacing() || has_timed_out(*r.replaces));
  };
  return std::any_of(buyer_.holds.begin(), buyer_.holds.end(), has_it) ||
         std::any_of(buyer_.requested.begin(), buyer_.requested.end(), has_it) ||
         std::any_of(reservations_.begin(), reservations_.end(), awaits_it);
}

void rebooking_handler::release_unused(const replaced_items& old, const refusal* why) const {
  bool is_settled =
      why == nullptr || is_final(why->why) || why->why == errc::idempotency_key_reused || why->why == errc::bad_value;
  if (old.pin && is_settled && !why_malformed(old) && !is_in_use(*old.pin))
    unpin_items(ctx_, old);
}

void rebooking_handler::on(const relayed<check_pin>& t) {
  const auto& m = t.message;
  for (const auto& [id, r] : reservations_) // a restore can lose the request, or its effect
    if (const auto& own = r.replaces;
        own && own->old.pin == m.pin && (own->state == rebooking_state::done || has_timed_out(*own)))
      return send_to_event(ctx_.out, ctx_.event, m.event, replace_items{id, ctx_.event, own->old});
  if (!is_in_use(m.pin))
    send_to_event(ctx_.out, ctx_.event, m.event, release_pin{m.reservation, m.pin.id});
}

void rebooking_handler::on(const relayed<replacement_settled>& t) {
  const auto& m = t.message;
  auto r = reservations_.open(ctx_, m.booking);
  if (!r || !r->replaces || r->replaces->state == rebooking_state::done)
    return;
  auto& own = *r->replaces;
  if (own.old.is_pinned && r->is_replacing() && !own.due)
    return; // it answers a request that a restore has lost; the session asks again
  if (!m.failure.empty()) {
    if (own.state != rebooking_state::resolved)
      fail_rebooking(r, clipped(m.failure, reason_max), m.are_items_gone);
    return;
  }
  own.refunded = m.refunded;
  if (own.old.moved && r->is_unpaid()) {
    r->box_office.value().original = m.original;
    receive_payment(r, {.reservation = m.booking, .amount = r->amount, .by = own.old.by});
  }
  move_rebooking(r, rebooking_state::done);
}

void rebooking_handler::on(const resolve_rebooking& c) {
  auto r = reservations_.open_or_refuse(ctx_, c.reservation);
  if (!r)
    return;
  if (!r->replaces || r->replaces->state == rebooking_state::pending)
    return ctx_.refuse(errc::action_not_allowed, "the reservation has no rebooking that has failed");
  if (r->replaces->old.moved && r->is_unpaid() && r->state == reservation_state::confirmed)
    return ctx_.refuse(errc::action_not_allowed,
                       "the old booking's value has not arrived; wait for its event, or cancel this booking");
  if (r->replaces->state == rebooking_state::failed)
    move_rebooking(r, rebooking_state::resolved, clipped(c.reason, reason_max), clipped(c.by, reason_max));
  r.respond();
}

} // namespace sluice::domain
