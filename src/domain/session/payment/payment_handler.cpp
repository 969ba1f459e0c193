#include "domain/session/payment/payment_handler.hpp"

#include "base/core/assert.hpp"
#include "domain/model/idempotency/request_keys.hpp"
#include "domain/session/rebooking/pin_rules.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

const char* why_not_pinned(errc why, payment_method method, std::uint32_t level) {
  if (why == errc::sale_stopped)
    return sale_stopped_text;
  if (why != errc::method_not_accepted)
    return level >= accounts_level ? "the event is cancelled" : "the sale is over";
  return method == payment_method::external
             ? "the event does not use external checkout; set `payment: external` in its file"
             : "the event does not take this payment; read the event again for its payment method";
}

} // namespace

void payment_handler::on(const pay_hold& c) {
  if (pins_.is_running(c) || (c.method == payment_method::redirect && pins_.defer(ctx_, c)))
    return;
  execute(c);
}

void payment_handler::execute(const pay_hold& c) {
  if (auto before = keys_.replay(ctx_.now.log, c.once, buyer_))
    return ctx_.respond(std::move(*before));
  // A second click or tab gets the same page.
  if (const auto* open = c.method == payment_method::redirect ? checkout_.open_page_of(c.hold) : nullptr) {
    const auto& key = keys_.remember_payment(ctx_.now.log, c.once, *open, reservations_.at(*open).state);
    return ctx_.respond(first_answer(key, reservations_));
  }
  if (auto why = why_not_pay(c))
    return ctx_.respond(std::move(*why));
  pins_.start(ctx_, c, {}, holds_.at(c.hold).parts);
}

std::optional<refusal> payment_handler::why_not_pay(const pay_hold& c) const {
  const auto* h = holds_.find(c.hold);
  if (h == nullptr)
    return buyer_.unknown_hold(c.hold);
  if (!buyer_.visit.admits(ctx_.now.log, c.admission) && buyer_.needs_visit(c.hold))
    return not_admitted_refusal();
  if (pins_.contains(c.hold))
    return payment_running_refusal();
  if (c.method == payment_method::external)
    return refusal{errc::method_not_accepted, "only the shop's server can book with external checkout", {}};
  if (c.method == payment_method::box_office)
    return refusal{errc::method_not_accepted, "only an operator can book at the box office", {}};
  bool free = h->amount == 0;
  if (free != (c.method == payment_method::free))
    return refusal{errc::method_not_accepted,
                   free ? "nothing is to be paid; use the method \"free\"" : "this amount needs a payment method",
                   {}};
  if (reservations_.contains(c.reservation))
    return refusal{errc::bad_value, "the reservation id was used before", {}};
  if (c.method != payment_method::redirect)
    return std::nullopt;
  if (!c.checkout || c.checkout->window <= milliseconds{} || c.checkout->window > std::chrono::hours{1})
    return refusal{errc::bad_value, "a payment by redirect needs a time to pay of at most an hour", {}};
  for (const auto* text :
       {&c.checkout->return_url, &c.checkout->continue_url, &c.checkout->title, &c.checkout->language})
    if (text->size() > url_max)
      return refusal{errc::bad_value, "a checkout's URLs must be at most " + std::to_string(url_max) + " bytes", {}};
  return std::nullopt;
}

keyed_refusal payment_handler::settle(pending_pin&& pin) {
  SLUICE_ASSERT(holds_.contains(pin.request.hold), "a hold vanished while it was pinned");
  if (pin.why != errc::ok)
    return refuse(pin);
  auto r = reserve(pin);
  r->pay.give_up = ctx_.now.log + saga_.payment_window();
  bool is_external = r->pay.method == payment_method::external;
  if (is_external ? !r->order_id.empty() : r->amount == 0) {
    r.confirm_seats();
    saga_.confirm(r);
  } else if (is_external || r->pay.method == payment_method::redirect) {
    checkout_.start(r, std::move(*pin.request.checkout));
  } else {
    saga_.authorise(r);
  }
  if (!is_external)
    keys_.remember_payment(ctx_.now.log, pin.request.once, r.id(), r->state);
  r.respond();
  return std::nullopt;
}

keyed_refusal payment_handler::refuse(const pending_pin& pin) {
  // The seats may be somebody else's, or the event is cancelled: the hold ends.
  const auto& hold = pin.request.hold;
  bool is_stopped =
      pin.why == errc::sale_stopped || (pin.why == errc::event_closed && ctx_.now.level >= accounts_level);
  for (const auto& part : holds_.at(hold).parts)
    if (std::find(pin.pinned.begin(), pin.pinned.end(), part.block) != pin.pinned.end())
      ctx_.tell_stock(part, release_hold_part{hold, ctx_.index});
    else if (is_stopped)
      ctx_.tell_stock(part, release_hold_part{hold, 0});
  if (!pin.pinned.empty() || is_stopped) {
    if (auto ended = holds_.take(hold); ended.replaces)
      unpin_items(ctx_, *ended.replaces);
    end_visit_if_done(ctx_, buyer_);
  }
  return refuse_keyed(ctx_, key_of(pin.request),
                      {pin.why, why_not_pinned(pin.why, pin.request.method, ctx_.now.level), {}});
}

reservation_handle payment_handler::reserve(pending_pin& pin) {
  auto& c = pin.request;
  auto h = holds_.take(c.hold);
  kept_hold kept{h.deadline, h.expires, std::move(h.extended_by), h.declined};
  auto r = reservations_.add_pinned(ctx_, c.reservation, c.hold, std::move(h));
  r->state = reservation_state::paying;
  r->changed = ctx_.now.wall;
  r->pay.method = c.method;
  r->pay.card = std::move(c.card);
  r->pay.account = std::move(c.account);
  r->order_id = std::move(pin.order_id);
  r->contact = clipped(c.contact);
  if (ctx_.now.level >= payment_recovery_level)
    r->pay.hold = std::move(kept);
  return r;
}

} // namespace sluice::domain
