#include "domain/session/payment/checkout_handler.hpp"

#include "domain/session/payment/provider_calls.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

constexpr std::chrono::seconds check_retry_delay{5}; // after a read that failed
constexpr std::chrono::seconds noticeable_wait{5};   // for the link; from then on the hold gets that time back

/// Between two reads, however many hints come. It grows, because a buyer can send hints, and reads count against the account's
/// rate limit.
std::chrono::seconds check_interval(std::uint32_t checks) {
  constexpr std::uint32_t quick_checks = 5;
  return std::chrono::seconds{1 << (std::clamp<std::uint32_t>(checks, quick_checks, quick_checks + 5) - quick_checks)};
}

bool is_usable_link(const std::string& url) {
  return (url.starts_with("https://") || url.starts_with("http://")) && url.size() <= url_max &&
         std::none_of(url.begin(), url.end(), [](unsigned char c) { return c <= ' ' || c == 0x7F; });
}

/// How a buyer's return differs from the payment; empty: it does not.
std::string mismatch_of(const payment_approval& approval, const reservation& r) {
  if (approval.payment.empty() || approval.payment != r.pay.ref.payment)
    return "the buyer's return names another payment than this reservation's";
  if (approval.amount != r.amount)
    return "the buyer's return has the amount " + std::to_string(approval.amount) + " instead of " +
           std::to_string(r.amount);
  return {};
}

} // namespace

const reservation_id* checkout_handler::open_page_of(const hold_id& hold) const {
  for (const auto& [id, r] : reservations_)
    if (r.hold == hold && r.pay.method == payment_method::redirect &&
        (r.pay.is_at(checkout_stage::opening) || r.pay.is_at(checkout_stage::waiting)))
      return &id;
  return nullptr;
}

void checkout_handler::start(reservation_handle r, checkout_terms terms) {
  r->pay.checkout = checkout_progress{};
  r->pay.checkout->terms = std::move(terms);
  r->pay.checkout->began = ctx_.now.log;
  r->pay.checkout->names_buyer = !r->contact.email.empty() && ctx_.now.level >= billing_level;
  if (r->pay.method == payment_method::external) {
    start_buyer_time(*r);
    ctx_.tell_event(charges_changed{.checkouts = 1, .begun = 1});
  } else {
    r->pay.give_up = ctx_.now.log + link_wait;
    call_provider(r, charge_step::open);
    ctx_.tell_event(charges_changed{.by = 1, .begun = 1});
  }
  r.move_to(reservation_state::paying);
}

void checkout_handler::start_buyer_time(reservation& r) const {
  auto& checkout = *r.pay.checkout;
  auto deadline = ctx_.now.log + checkout.terms.window;
  // The time counts once per hold: a later checkout ends with the first one, or with the hold if that lasts longer.
  auto hold_ends = r.pay.hold ? r.pay.hold->deadline : ctx_.now.log;
  for (const auto& [id, earlier] : reservations_)
    if (earlier.hold == r.hold && earlier.pay.checkout && earlier.pay.checkout->deadline)
      deadline = std::min(deadline, std::max(*earlier.pay.checkout->deadline, hold_ends));
  deadline = std::max(deadline, ctx_.now.log + milliseconds{1});
  checkout.stage = checkout_stage::waiting;
  checkout.deadline = deadline;
  checkout.pay_before = ctx_.now.wall + (deadline - ctx_.now.log);
}

void checkout_handler::credit_link_wait(reservation& r) const {
  auto waited = ctx_.now.log - r.pay.checkout->began;
  if (waited < noticeable_wait || !r.pay.hold || !buyer_.visit || buyer_.offers.contains(r.hold))
    return;
  auto& kept = *r.pay.hold;
  auto more = std::min(waited, std::max(buyer_.visit->expires - kept.deadline, milliseconds{}));
  kept.deadline += more;
  kept.expires += more;
}

void checkout_handler::on_opened(reservation_handle r, const charge_settled& c) {
  if (c.outcome != charge_outcome::done) {
    if (c.fault == call_fault::busy)
      return retry_later(r);
    bool is_silent = c.outcome == charge_outcome::unknown && c.fault == call_fault::none;
    return fail(r, is_silent ? "PROVIDER_UNREACHABLE" : "PAYMENT_UNAVAILABLE");
  }
  bool has_link = c.report && is_usable_link(c.report->redirect_url);
  if (!has_link)
    r.record_note("rejected", "the provider returned no usable link");
  if (!has_link || reject_mismatch(r, c))
    return fail(r, "PAYMENT_MISMATCH");
  close_call(r);
  credit_link_wait(*r);
  start_buyer_time(*r);
  auto& checkout = *r->pay.checkout;
  checkout.redirect_url = c.report->redirect_url;
  checkout.half_time = ctx_.now.log + (*checkout.deadline - ctx_.now.log) / 2;
  r->changed = ctx_.now.wall;
  ctx_.tell_event(charges_changed{.by = -1, .checkouts = 1});
  r.record_note("redirected");
  r.announce();
}

void checkout_handler::on(const payment_hint& c) {
  auto r = reservations_.open_or_refuse(ctx_, c.reservation);
  if (!r)
    return;
  bool applies = r->pay.method == payment_method::redirect && c.account == r->pay.account.name;
  if (applies && r->pay.is_at(checkout_stage::waiting)) {
    auto& checkout = *r->pay.checkout;
    if (!c.approval) {
      if (!checkout.check_at)
        checkout.check_at = checkout.checks == 0 ? ctx_.now.log : checkout.checked_at + check_interval(checkout.checks);
      advance(r);
    } else if (auto wrong = mismatch_of(*c.approval, *r); wrong.empty()) {
      capture(r);
    } else if (!std::exchange(checkout.return_rejected, true)) {
      r.record_note("rejected", std::move(wrong));
    }
  }
  r.respond();
}

void checkout_handler::on(const abandon_payment& c) {
  auto r = reservations_.open_or_refuse(ctx_, c.reservation);
  if (!r)
    return;
  if (r->pay.method != payment_method::redirect)
    return ctx_.refuse(errc::method_not_accepted, "only a payment on the provider's page can be abandoned");
  if (r->pay.checkout && r->pay.checkout->stage < checkout_stage::closing)
    fail(r, "PAYMENT_ABANDONED");
  else if (r->pay.step == charge_step::capture)
    return ctx_.refuse(errc::payment_running, "the payment was authorised and is being completed");
  else if (r->state != reservation_state::paying && r->state != reservation_state::failed)
    return ctx_.refuse(errc::not_cancellable, "the payment is complete; cancel the reservation instead");
  r.respond();
}

void checkout_handler::advance(reservation_handle r) {
  auto& checkout = *r->pay.checkout;
  auto is_due = [&](const std::optional<log_time>& time) { return time && *time <= ctx_.now.log; };
  switch (checkout.stage) {
  case checkout_stage::opening:
    if (is_due(r->pay.give_up))
      fail(r, "PAYMENT_UNAVAILABLE");
    return;
  case checkout_stage::waiting:
    if (!is_due(checkout.deadline))
      break;
    if (r->pay.method == payment_method::external)
      return fail(r, "PAYMENT_TIMED_OUT");
    checkout.stage = checkout_stage::last_check;
    r->pay.give_up = ctx_.now.log + closing_wait;
    r.announce();
    return check_payment(r); // a read that is under way may be from before the deadline
  case checkout_stage::last_check:
    if (is_due(r->pay.give_up))
      return fail(r, "PAYMENT_TIMED_OUT");
    break;
  case checkout_stage::closing:
    if (is_due(r->pay.give_up))
      finish_closing(r, false);
    return;
  case checkout_stage::authorised:
  case checkout_stage::ended:
    return;
  }
  if (!r->pay.step && (is_due(checkout.check_at) || is_due(checkout.half_time)))
    check_payment(r);
}

void checkout_handler::check_payment(reservation_handle r) {
  auto& checkout = *r->pay.checkout;
  checkout.check_at.reset();
  if (checkout.half_time && *checkout.half_time <= ctx_.now.log)
    checkout.half_time.reset();
  checkout.checked_at = ctx_.now.log;
  if (r->pay.step)
    close_call(r);
  call_provider(r, charge_step::check);
}

void checkout_handler::on_checked(reservation_handle r, const charge_settled& c) {
  close_call(r);
  auto& checkout = *r->pay.checkout;
  if (c.outcome != charge_outcome::done || !c.payment) {
    checkout.check_at = ctx_.now.log + check_retry_delay;
    return;
  }
  switch (*c.payment) {
  case payment_state::authorised:
  case payment_state::captured:
    if (reject_mismatch(r, c))
      return fail(r, "PAYMENT_MISMATCH");
    return capture(r);
  case payment_state::declined:
    count_decline(*r);
    return fail(r, c.reason.empty() ? "PAYMENT_DECLINED" : c.reason);
  case payment_state::voided:
  case payment_state::refunded:
    return fail(r, "PAYMENT_ABANDONED");
  case payment_state::expired:
    return fail(r, "PAYMENT_TIMED_OUT");
  case payment_state::none:
  case payment_state::open:
    if (checkout.stage == checkout_stage::last_check)
      return fail(r, "PAYMENT_TIMED_OUT");
    return advance(r); // a hint may have come during the read
  }
}

void checkout_handler::capture(reservation_handle r) {
  if (r->pay.step)
    close_call(r);
  r->pay.checkout->stage = checkout_stage::authorised;
  r->pay.checkout->redirect_url.clear();
  r->pay.give_up = ctx_.now.log + saga_.payment_window();
  r->changed = ctx_.now.wall;
  ctx_.tell_event(charges_changed{.by = 1, .checkouts = -1});
  // Seats first, money second: capture leaves only after this entry is complete.
  r.confirm_seats();
  call_provider(r, charge_step::capture);
  r.announce();
}

void checkout_handler::fail(reservation_handle r, std::string reason) {
  auto& checkout = *r->pay.checkout;
  bool was_open = checkout.is_open(); // otherwise nobody has the link, and nobody can pay
  bool has_page = r->pay.method == payment_method::redirect && (was_open || r->pay.ref != provider_ref{});
  if (r->pay.step)
    close_call(r);
  if (!was_open)
    credit_link_wait(*r);
  checkout.redirect_url.clear();
  ctx_.tell_event(charges_changed{.by = (has_page ? 1 : 0) - (was_open ? 0 : 1), .checkouts = was_open ? -1 : 0});
  if (has_page)
    void_payment(r);
  if (has_page && was_open && saga_.can_restore_hold(*r)) {
    checkout.stage = checkout_stage::closing;
    checkout.failure = std::move(reason);
    r->pay.give_up = ctx_.now.log + closing_wait;
    r->changed = ctx_.now.wall;
    return r.announce();
  }
  checkout.stage = checkout_stage::ended;
  saga_.fail(r, std::move(reason));
}

void checkout_handler::finish_closing(reservation_handle r, bool is_closed) {
  r->pay.checkout->stage = checkout_stage::ended;
  if (!is_closed)
    saga_.forfeit_hold(*r);
  saga_.fail(r, std::exchange(r->pay.checkout->failure, {}));
}

} // namespace sluice::domain
