// The time that a buyer spends on the provider's page or in the shop's checkout. The seats stay pinned, and no call is open
// unless the payment is being read. A hold never has two pages on which it can be paid.
#include "domain/session/session.hpp"

#include "base/core/planted.hpp"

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
  if (approval.amount != r.amount && !is_planted(planted::captures_wrong_amount))
    return "the buyer's return has the amount " + std::to_string(approval.amount) + " instead of " +
           std::to_string(r.amount);
  return {};
}

} // namespace

const reservation_id* session::open_checkout_of(const hold_id& hold) const {
  for (const auto& [id, r] : state_.reservations)
    if (r.hold == hold && r.pay.method == payment_method::redirect &&
        (r.pay.is_at(checkout_stage::opening) || r.pay.is_at(checkout_stage::waiting)))
      return &id;
  return nullptr;
}

void session::begin_checkout(const moment& at, const reservation_id& id, reservation& r, checkout_terms terms,
                             effects& out) {
  r.pay.checkout = checkout_progress{};
  r.pay.checkout->terms = std::move(terms);
  r.pay.checkout->began = at.now.log;
  if (r.pay.method == payment_method::external) {
    start_buyer_time(at, r);
    count({.checkouts = 1, .begun = 1}, out);
  } else {
    r.pay.give_up = at.now.log + link_wait;
    ask_provider(at, id, r, charge_step::open, out);
    count({.by = 1, .begun = 1}, out);
  }
  move_to(at, id, r, reservation_state::paying, out);
}

void session::start_buyer_time(const moment& at, reservation& r) const {
  auto& checkout = *r.pay.checkout;
  auto deadline = at.now.log + checkout.terms.window;
  // The time counts once per hold: a later checkout ends with the first one, or with the hold if that lasts longer.
  auto hold_ends = r.pay.hold ? r.pay.hold->deadline : at.now.log;
  for (const auto& [id, earlier] : state_.reservations)
    if (earlier.hold == r.hold && earlier.pay.checkout && earlier.pay.checkout->deadline)
      deadline = std::min(deadline, std::max(*earlier.pay.checkout->deadline, hold_ends));
  deadline = std::max(deadline, at.now.log + milliseconds{1});
  checkout.stage = checkout_stage::waiting;
  checkout.deadline = deadline;
  checkout.pay_before = at.now.wall + (deadline - at.now.log);
}

void session::credit_link_wait(const moment& at, reservation& r) const {
  auto waited = at.now.log - r.pay.checkout->began;
  if (waited < noticeable_wait || !r.pay.hold || !state_.admission || state_.offers.contains(r.hold))
    return;
  auto& kept = *r.pay.hold;
  auto more = std::min(waited, std::max(state_.admission->expires - kept.deadline, milliseconds{}));
  kept.deadline += more;
  kept.expires += more;
}

void session::on_opened(const moment& at, const reservation_id& id, reservation& r, const charge_settled& c,
                        effects& out) {
  if (c.outcome != charge_outcome::done) {
    if (c.fault == call_fault::busy)
      return retry_later(at, id, r, out);
    bool is_silent = c.outcome == charge_outcome::unknown && c.fault == call_fault::none;
    return end_checkout(at, id, r, is_silent ? "PROVIDER_UNREACHABLE" : "PAYMENT_UNAVAILABLE", out);
  }
  auto wrong = c.report && is_usable_link(c.report->redirect_url) ? r.mismatch_with(*c.report)
                                                                  : "the provider returned no usable link";
  if (!wrong.empty()) {
    note_rejected(id, r, std::move(wrong), out);
    return end_checkout(at, id, r, "PAYMENT_MISMATCH", out);
  }
  close_charge(id, r, out);
  credit_link_wait(at, r);
  start_buyer_time(at, r);
  auto& checkout = *r.pay.checkout;
  checkout.redirect_url = c.report->redirect_url;
  checkout.half_time = at.now.log + (*checkout.deadline - at.now.log) / 2;
  r.changed = at.now.wall;
  count({.by = -1, .checkouts = 1}, out);
  out.push_back(fact{payment_noted{id, user_, "redirected", {}, {}, r.pay.ref}});
  announce(id, r, out);
}

void session::on(const moment& at, const payment_hint& c, effects& out) {
  auto* found = find_or_refuse(c.reservation, out);
  if (found == nullptr)
    return;
  auto& r = *found;
  bool applies = r.pay.method == payment_method::redirect && c.account == r.pay.account.name;
  if (applies && is_planted(planted::captures_after_expiry) && r.pay.step == charge_step::cancel &&
      r.state == reservation_state::failed) {
    close_charge(c.reservation, r, out);
    ask_provider(at, c.reservation, r, charge_step::capture, out);
  }
  if (applies && r.pay.is_at(checkout_stage::waiting)) {
    auto& checkout = *r.pay.checkout;
    if (!c.approval) {
      if (!checkout.check_at)
        checkout.check_at = checkout.checks == 0 ? at.now.log : checkout.checked_at + check_interval(checkout.checks);
      advance_checkout(at, c.reservation, r, out);
    } else if (auto wrong = mismatch_of(*c.approval, r); wrong.empty()) {
      capture_checkout(at, c.reservation, r, out);
    } else if (!std::exchange(checkout.return_rejected, true)) {
      note_rejected(c.reservation, r, std::move(wrong), out);
    }
  }
  out.push_back(answer{describe(c.reservation, r)});
}

void session::on(const moment& at, const abandon_payment& c, effects& out) {
  auto* r = find_or_refuse(c.reservation, out);
  if (r == nullptr)
    return;
  auto refuse = [&](errc why, const char* detail) { out.push_back(answer{refusal{why, detail, {}}}); };
  if (r->pay.method != payment_method::redirect)
    return refuse(errc::method_not_accepted, "only a payment on the provider's page can be abandoned");
  if (r->pay.checkout && r->pay.checkout->stage < checkout_stage::closing)
    end_checkout(at, c.reservation, *r, "PAYMENT_ABANDONED", out);
  else if (r->pay.step == charge_step::capture)
    return refuse(errc::payment_running, "the payment was authorised and is being completed");
  else if (r->state != reservation_state::paying && r->state != reservation_state::failed)
    return refuse(errc::not_cancellable, "the payment is complete; cancel the reservation instead");
  out.push_back(answer{describe(c.reservation, *r)});
}

void session::advance_checkout(const moment& at, const reservation_id& id, reservation& r, effects& out) {
  auto& checkout = *r.pay.checkout;
  auto is_due = [&](const std::optional<log_time>& time) { return time && *time <= at.now.log; };
  switch (checkout.stage) {
  case checkout_stage::opening:
    if (is_due(r.pay.give_up))
      end_checkout(at, id, r, "PAYMENT_UNAVAILABLE", out);
    return;
  case checkout_stage::waiting:
    if (!is_due(checkout.deadline))
      break;
    if (r.pay.method == payment_method::external)
      return end_checkout(at, id, r, "PAYMENT_TIMED_OUT", out);
    checkout.stage = checkout_stage::last_check;
    r.pay.give_up = at.now.log + closing_wait;
    announce(id, r, out);
    return check_payment(at, id, r, out); // a read that is under way may be from before the deadline
  case checkout_stage::last_check:
    if (is_due(r.pay.give_up))
      return end_checkout(at, id, r, "PAYMENT_TIMED_OUT", out);
    break;
  case checkout_stage::closing:
    if (is_due(r.pay.give_up))
      finish_closing(at, id, r, false, out);
    return;
  case checkout_stage::authorised:
  case checkout_stage::ended:
    return;
  }
  if (!r.pay.step && (is_due(checkout.check_at) || is_due(checkout.half_time)))
    check_payment(at, id, r, out);
}

void session::check_payment(const moment& at, const reservation_id& id, reservation& r, effects& out) {
  auto& checkout = *r.pay.checkout;
  checkout.check_at.reset();
  if (checkout.half_time && *checkout.half_time <= at.now.log)
    checkout.half_time.reset();
  checkout.checked_at = at.now.log;
  if (r.pay.step)
    close_charge(id, r, out);
  ask_provider(at, id, r, charge_step::check, out);
}

void session::on_checked(const moment& at, const reservation_id& id, reservation& r, const charge_settled& c,
                         effects& out) {
  close_charge(id, r, out);
  auto& checkout = *r.pay.checkout;
  if (c.outcome != charge_outcome::done || !c.payment) {
    checkout.check_at = at.now.log + check_retry_delay;
    return;
  }
  switch (*c.payment) {
  case payment_state::authorised:
  case payment_state::captured:
    if (auto wrong = c.report ? r.mismatch_with(*c.report) : std::string{}; !wrong.empty()) {
      note_rejected(id, r, std::move(wrong), out);
      return end_checkout(at, id, r, "PAYMENT_MISMATCH", out);
    }
    return capture_checkout(at, id, r, out);
  case payment_state::declined:
    count_decline(r);
    return end_checkout(at, id, r, c.reason.empty() ? "PAYMENT_DECLINED" : c.reason, out);
  case payment_state::voided:
  case payment_state::refunded:
    return end_checkout(at, id, r, "PAYMENT_ABANDONED", out);
  case payment_state::expired:
    return end_checkout(at, id, r, "PAYMENT_TIMED_OUT", out);
  case payment_state::none:
  case payment_state::open:
    if (checkout.stage == checkout_stage::last_check)
      return end_checkout(at, id, r, "PAYMENT_TIMED_OUT", out);
    return advance_checkout(at, id, r, out); // a hint may have come during the read
  }
}

void session::capture_checkout(const moment& at, const reservation_id& id, reservation& r, effects& out) {
  if (r.pay.step)
    close_charge(id, r, out);
  r.pay.checkout->stage = checkout_stage::authorised;
  r.pay.checkout->redirect_url.clear();
  r.pay.give_up = at.now.log + payment_window();
  r.changed = at.now.wall;
  count({.by = 1, .checkouts = -1}, out);
  // Seats first, money second: capture leaves only after this entry is complete.
  if (!is_planted(planted::capture_first))
    confirm_parts(r, out);
  ask_provider(at, id, r, charge_step::capture, out);
  announce(id, r, out);
}

void session::end_checkout(const moment& at, const reservation_id& id, reservation& r, std::string reason,
                           effects& out) {
  auto& checkout = *r.pay.checkout;
  bool was_open = checkout.is_open(); // otherwise nobody has the link, and nobody can pay
  bool has_page = r.pay.method == payment_method::redirect && (was_open || r.pay.ref != provider_ref{});
  if (r.pay.step)
    close_charge(id, r, out);
  if (!was_open)
    credit_link_wait(at, r);
  checkout.redirect_url.clear();
  count({.by = (has_page ? 1 : 0) - (was_open ? 0 : 1), .checkouts = was_open ? -1 : 0}, out);
  if (has_page)
    give_up(at, id, r, out);
  if (has_page && was_open && can_keep_hold(at, r) && !is_planted(planted::two_open_pages)) {
    checkout.stage = checkout_stage::closing;
    checkout.failure = std::move(reason);
    r.pay.give_up = at.now.log + closing_wait;
    r.changed = at.now.wall;
    return announce(id, r, out);
  }
  checkout.stage = checkout_stage::ended;
  fail(at, id, r, std::move(reason), out);
}

void session::finish_closing(const moment& at, const reservation_id& id, reservation& r, bool is_closed, effects& out) {
  r.pay.checkout->stage = checkout_stage::ended;
  if (!is_closed) {
    r.pay.hold.reset();
    remember_lapsed(r.hold);
  }
  fail(at, id, r, std::exchange(r.pay.checkout->failure, {}), out);
}

} // namespace sluice::domain
