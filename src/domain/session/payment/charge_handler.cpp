#include "domain/session/payment/charge_handler.hpp"

#include "domain/session/payment/provider_calls.hpp"
#include "domain/session/payment/refund_ledger.hpp"

#include <utility>

namespace sluice::domain {

namespace {

/// Providers drop an authorisation that nobody captured for a week, so nothing is awaited for longer.
constexpr std::chrono::hours provider_horizon{7 * 24};

/// Keeps the provider's ids of the payment, unless the report is about another checkout.
void note_ids(provider_ref& known, const provider_ref& reported) {
  constexpr std::size_t id_max = 255;
  if (reported.checkout.size() > id_max || reported.payment.size() > id_max)
    return;
  if (known.checkout.empty())
    known.checkout = reported.checkout;
  if (!reported.payment.empty() && (reported.checkout.empty() || reported.checkout == known.checkout))
    known.payment = reported.payment;
}

/// Whether the provider has nothing of a payment that was given up, but may still get it. Nothing comes from a closed page,
/// unless a capture was sent: a provider without a separate authorisation calls that payment expired until it is captured.
bool may_still_come(const reservation& r, const charge_settled& c) {
  if (r.pay.checkout)
    return r.pay.is_at(checkout_stage::authorised) &&
           (c.payment == payment_state::none || c.payment == payment_state::expired);
  return c.payment == payment_state::none;
}

/// An earlier leader got an authorisation after the payment was given up, perhaps after the void had found nothing.
void void_again(reservation_handle r) {
  auto& pay = r->pay;
  bool was_resting = std::exchange(pay.resting, false);
  if (pay.step && pay.retry_at && !was_resting)
    return; // a retry is scheduled already
  if (pay.step)
    r.context().out.emplace_back(charge_closed{r.id(), *pay.step});
  if (was_resting)
    count_charges(r, 1, -1);
  else if (!pay.step)
    count_charges(r, 1);
  pay.step = charge_step::cancel; // continues the attempts, so that a late answer to the last one is ignored
  call_provider(r, charge_step::cancel);
}

} // namespace

void charge_handler::on(const charge_settled& c) {
  if (ctx_.now.level >= accounts_level && c.reason.size() > reason_max) {
    auto shorter = c;
    shorter.reason = clipped(c.reason, reason_max);
    return on(shorter);
  }
  ctx_.respond(done{}); // the dispatcher only needs to know that it was logged
  auto r = reservations_.open(ctx_, c.reservation);
  if (!r)
    return;
  auto& pay = r->pay;
  if (r->state == reservation_state::failed && c.step == charge_step::authorise && c.outcome == charge_outcome::done)
    return void_again(r);
  if (pay.is_at(checkout_stage::ended) && c.step == charge_step::open && c.report && pay.ref == provider_ref{}) {
    note_ids(pay.ref, c.report->ref); // the page was created after the payment had failed
    if (pay.ref == provider_ref{})
      return;
    pay.given_up = ctx_.now.log;
    return void_again(r);
  }
  if (pay.step != c.step || pay.attempt != c.attempt || pay.retry_at)
    return;                                                 // late, repeated, or for a settled step
  bool is_unchanged = pay.resting && may_still_come(*r, c); // polled for a week
  if (c.report)
    note_ids(pay.ref, c.report->ref);
  // Checks stay out of the feed, since anybody can cause one.
  if (ctx_.now.level >= payment_recovery_level && !is_unchanged && c.step != charge_step::check)
    ctx_.record(payment_stepped{c.reservation, c.step, c.attempt, c.outcome, c.reason});
  switch (c.step) {
  case charge_step::authorise:
    return saga_.on_authorised(r, c);
  case charge_step::capture:
    return saga_.on_captured(r, c);
  case charge_step::cancel:
    return on_voided(r, c);
  case charge_step::refund:
    return settle_refund(r, c);
  case charge_step::open:
    return checkout_.on_opened(r, c);
  case charge_step::check:
    return checkout_.on_checked(r, c);
  }
}

void charge_handler::on_voided(reservation_handle r, const charge_settled& c) {
  if (c.outcome == charge_outcome::unknown && c.fault == call_fault::stored_error && retry_with_new_key(r))
    return;
  auto& pay = r->pay;
  // After a refusal, the provider still has the money.
  bool is_refused = c.outcome == charge_outcome::refused && ctx_.now.level >= payment_recovery_level;
  bool is_over = pay.given_up && ctx_.now.log - *pay.given_up >= provider_horizon;
  bool knows_of_money = c.payment && c.payment != payment_state::none;
  if ((c.outcome == charge_outcome::unknown && (knows_of_money || !is_over)) || is_refused)
    return retry_later(r);
  if (pay.is_at(checkout_stage::closing))
    checkout_.finish_closing(r, true);
  bool may_come = pay.given_up && may_still_come(*r, c);
  if (may_come && !is_over) {
    if (!std::exchange(pay.resting, true))
      count_charges(r, -1, 1);
    return retry_later(r);
  }
  close_call(r);
  if (std::exchange(pay.resting, false))
    count_charges(r, 0, -1);
  else
    count_charges(r, -1);
}

void charge_handler::on(const retry_charge& c) {
  auto r = reservations_.open_or_refuse(ctx_, c.reservation);
  if (!r)
    return;
  if (r->pay.step && r->pay.retry_at) // otherwise it is settled, or a call is open
    call_provider(r, *r->pay.step);
  ctx_.respond(done{});
}

void charge_handler::advance() {
  reservations_.open_each(ctx_, [this](reservation_handle r) {
    const auto& pay = r->pay;
    if (pay.checkout)
      checkout_.advance(r);
    if (!pay.step)
      return;
    // Nothing is captured unless Sluice asks for it, so the seats need not wait for the provider.
    if (*pay.step == charge_step::authorise && pay.give_up <= ctx_.now.log)
      saga_.abort(r, "PAYMENT_TIMED_OUT");
    else if (pay.retry_at && *pay.retry_at <= ctx_.now.log)
      call_provider(r, *pay.step);
  });
}

void charge_handler::on_event_cancelled(reservation_handle r) {
  r->pay.hold.reset();
  if (r->state != reservation_state::paying || r->pay.step == charge_step::capture)
    return; // if the capture succeeds, the event sends its message again
  if (r->pay.is_at(checkout_stage::closing))
    checkout_.finish_closing(r, false);
  else if (r->pay.checkout)
    checkout_.fail(r, "EVENT_CANCELLED");
  else
    saga_.abort(r, "EVENT_CANCELLED");
}

} // namespace sluice::domain
