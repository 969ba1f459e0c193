#include "domain/session/payment/payment_saga.hpp"

#include "domain/model/payment/charge_course.hpp"
#include "domain/session/payment/provider_calls.hpp"
#include "domain/session/rebooking/pin_rules.hpp"

#include <utility>

namespace sluice::domain {

namespace {

/// The account or the rate limit stopped the call. No bank has decided anything.
bool is_unavailable(const charge_settled& c) {
  return c.fault == call_fault::key_refused || c.fault == call_fault::invalid || c.fault == call_fault::busy;
}

} // namespace

milliseconds payment_saga::payment_window() const {
  if (visit_)
    return visit_->terms.payment_window;
  if (!holds_.detached().empty())
    return holds_.detached().begin()->second.payment_window;
  return buyer_.offers.empty() ? milliseconds{120'000} : buyer_.offers.begin()->second.payment_window;
}

void payment_saga::authorise(reservation_handle r) const {
  r.move_to(reservation_state::paying);
  call_provider(r, charge_step::authorise);
  ctx_.tell_event(charges_changed{.by = 1, .begun = ctx_.now.level >= accounts_level ? 1U : 0U});
}

void payment_saga::on_authorised(reservation_handle r, const charge_settled& c) const {
  close_call(r);
  switch (c.outcome) {
  case charge_outcome::done:
    if (reject_mismatch(r, c)) {
      fail(r, "PAYMENT_MISMATCH");
      return void_payment(r);
    }
    // Seats first, money second: capture leaves only after this entry is complete.
    r.confirm_seats();
    return call_provider(r, charge_step::capture);
  case charge_outcome::refused:
    if (c.reason != card_needed_again && !is_unavailable(c))
      count_decline(*r);
    fail(r, is_unavailable(c) ? "PAYMENT_UNAVAILABLE" : c.reason.empty() ? "PAYMENT_DECLINED" : c.reason);
    // A payment that the provider has not decided may still be authorised.
    if (ctx_.now.level >= payment_recovery_level && c.payment == payment_state::none)
      return void_payment(r);
    return count_charges(r, -1);
  case charge_outcome::unknown:
    fail(r, is_unavailable(c) && c.fault != call_fault::busy ? "PAYMENT_UNAVAILABLE" : "PROVIDER_UNREACHABLE");
    return void_payment(r);
  }
}

void payment_saga::on_captured(reservation_handle r, const charge_settled& c) const {
  bool is_stored = c.outcome == charge_outcome::unknown && c.fault == call_fault::stored_error;
  if (is_stored && retry_with_new_key(r))
    return;
  // Every key met an error, and the provider says that it has captured nothing.
  bool is_hopeless = is_stored && c.payment == payment_state::authorised;
  // A provider that still knows nothing of it when the time to pay is over has lost the payment. One with a checkout page
  // may know a payment only once it is captured, and gets an hour more.
  auto lost_at = r->pay.give_up + std::chrono::minutes{r->pay.checkout ? 60 : 0};
  bool is_lost =
      ctx_.now.level >= payment_recovery_level && c.payment == payment_state::none && ctx_.now.log >= lost_at;
  if (c.outcome == charge_outcome::unknown && !is_lost && !is_hopeless) {
    note_silence(r, !c.payment);
    return retry_later(r); // never compensate blindly: the money may have moved
  }
  r->pay.silent_since.reset();
  close_call(r);
  if (c.outcome == charge_outcome::done) {
    confirm(r);
    return count_charges(r, -1);
  }
  bool is_declined = !is_stored && !is_unavailable(c);
  if (is_declined)
    count_decline(*r);
  if (r->pay.checkout && c.payment == payment_state::declined)
    r->pay.checkout->stage = checkout_stage::ended;
  if (!restore_hold(*r))
    r.return_seats(r->parts, {});
  r->reason = !is_declined ? "PAYMENT_UNAVAILABLE" : c.reason.empty() ? "CAPTURE_REFUSED" : c.reason;
  r.move_to(reservation_state::failed);
  void_payment(r);
  end_visit_if_done(ctx_, buyer_);
}

void payment_saga::abort(reservation_handle r, std::string reason) const {
  close_call(r);
  fail(r, std::move(reason));
  void_payment(r);
}

void payment_saga::confirm(reservation_handle r) const {
  r->pay.card.clear();
  r.record_contact();
  r.move_to(reservation_state::confirmed);
  auto people = visit_ && ctx_.now.level >= queue_rules_level ? 1 + visit_->terms.others : 1;
  r->counts_as_test = ctx_.now.level >= recount_level && r->pay.account.mode == account_mode::test;
  r.report_sale({std::int64_t{r->count()}, r->amount, ctx_.user, people, false,
                 r->count() - count_of(r->parts, buyer_.extras())});
  if (visit_ && buyer_.needs_visit(r->hold))
    visit_.mark_booked();
  end_visit_if_done(ctx_, buyer_);
}

void payment_saga::fail(reservation_handle r, std::string reason) const {
  if (!restore_hold(*r))
    r.release_seats();
  r->pay.card.clear();
  r->reason = std::move(reason);
  r.move_to(reservation_state::failed);
  end_visit_if_done(ctx_, buyer_);
}

bool payment_saga::can_restore_hold(const reservation& r) const {
  const auto& kept = r.pay.hold;
  return kept && (visit_ || !buyer_.needs_visit(r.hold)) && kept->declined < declines_max &&
         ctx_.now.log < kept->deadline;
}

void payment_saga::forfeit_hold(reservation& r) const {
  r.pay.hold.reset();
  holds_.remember_lapsed(r.hold);
}

bool payment_saga::restore_hold(reservation& r) const {
  auto kept = std::exchange(r.pay.hold, std::nullopt);
  bool may_hold = visit_ || !buyer_.needs_visit(r.hold);
  bool is_kept = kept && may_hold && kept->declined < declines_max;
  if (!is_kept || kept->deadline <= ctx_.now.log) {
    if (is_kept)
      holds_.remember_lapsed(r.hold);
    if (r.replaces)
      unpin_items(ctx_, r.replaces->old);
    return false;
  }
  for (const auto& part : in_all_blocks(r.own_stock(r.parts), r.parts))
    ctx_.tell_stock(part, unpin_hold{r.hold, r.fence, kept->deadline, ctx_.user, part.seats, part.quantity});
  holds_.add(r.hold, {r.parts, r.amount, r.currency, kept->deadline, kept->expires, std::move(kept->extended_by),
                      kept->declined, r.replaces ? std::optional{r.replaces->old} : std::nullopt});
  return true;
}

void count_decline(reservation& r) {
  if (r.pay.hold)
    ++r.pay.hold->declined;
}

bool reject_mismatch(reservation_handle r, const charge_settled& c) {
  auto wrong = c.report ? r->mismatch_with(*c.report) : std::string{};
  if (wrong.empty())
    return false;
  r.record_note("rejected", std::move(wrong));
  return true;
}

} // namespace sluice::domain
