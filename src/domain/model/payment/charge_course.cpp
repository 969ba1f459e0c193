#include "domain/model/payment/charge_course.hpp"

#include "base/core/hash/hash.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace sluice::domain {

namespace {

constexpr std::array<std::string_view, 8> payment_words{"NONE",   "AUTHORISED", "DECLINED", "CAPTURED",
                                                        "VOIDED", "REFUNDED",   "OPEN",     "EXPIRED"};

constexpr std::uint32_t step_refusals_max = 3;
constexpr std::uint32_t step_acts_max = 4;
constexpr std::uint32_t deferrals_per_key = 3;
constexpr std::uint32_t refund_keys_max = 30; // about five minutes

bool did_nothing(call_fault fault) {
  return fault == call_fault::busy || fault == call_fault::key_refused || fault == call_fault::invalid;
}

/// In Sluice's protocol a refund of the whole rest is part of the total, but is not listed.
std::int64_t unlisted_amount(const payment_report& report) {
  auto unlisted = report.refunded.value_or(0);
  for (const auto& refund : report.refunds)
    unlisted -= refund.state == refund_state::failed ? 0 : refund.amount;
  return std::max<std::int64_t>(unlisted, 0);
}

/// Such a refund shows only in that nothing is left. Once an earlier refund has failed, money is left again.
bool hides_whole_refund(const payment_report& report) {
  auto has_failed = [](const refund_report& refund) { return refund.state == refund_state::failed; };
  return unlisted_amount(report) > 0 && std::ranges::any_of(report.refunds, has_failed);
}

} // namespace

void classify_by_status(provider_answer& a) {
  a.is_final = a.status == 402 && a.payment;
  if (a.status == 429)
    a.fault = call_fault::busy;
  else if (a.status == 500)
    a.fault = call_fault::stored_error;
  else if ((a.status == 401 || a.status == 403) && !a.payment)
    a.fault = call_fault::key_refused;
}

std::string_view word_of(payment_state s) {
  return payment_words[static_cast<std::size_t>(s)];
}

std::optional<payment_state> payment_state_from(std::string_view word) {
  auto known = std::find(payment_words.begin(), payment_words.end(), word);
  if (known == payment_words.end())
    return std::nullopt;
  return static_cast<payment_state>(known - payment_words.begin());
}

std::optional<charge_outcome> judge(charge_step step, payment_state found) {
  using s = payment_state;
  switch (step) {
  case charge_step::authorise:
    if (found == s::none)
      return std::nullopt;
    return found == s::authorised || found == s::captured ? charge_outcome::done : charge_outcome::refused;
  case charge_step::capture:
    if (found == s::none || found == s::open || found == s::authorised)
      return std::nullopt;
    return found == s::captured || found == s::refunded ? charge_outcome::done : charge_outcome::refused;
  case charge_step::cancel:
    if (found == s::none || found == s::open || found == s::authorised || found == s::captured)
      return std::nullopt;
    return charge_outcome::done;
  case charge_step::refund:
    if (found == s::refunded)
      return charge_outcome::done;
    if (found == s::voided || found == s::declined || found == s::expired)
      return charge_outcome::refused;
    return std::nullopt;
  case charge_step::open:
    return found == s::open ? charge_outcome::done : charge_outcome::refused;
  case charge_step::check:
    return charge_outcome::done;
  }
  return std::nullopt;
}

bool supersedes(charge_step next, charge_step running) {
  return next == charge_step::cancel || running == charge_step::check;
}

// Each late report of an authorisation starts another void, and the session heeds only the last one.
bool makes_obsolete(const charge& next, const charge& queued) {
  return next.step == charge_step::cancel && queued.step == charge_step::cancel && queued.attempt < next.attempt;
}

charge_settled for_later_leader(charge_settled outcome) {
  if (outcome.step == charge_step::authorise && !outcome.payment && did_nothing(outcome.fault))
    outcome.outcome = charge_outcome::unknown;
  return outcome;
}

charge_course::charge_course(const charge_patience& patience, charge what, bool again)
    : patience_{patience}, charge_{std::move(what)}, details_{charge_.details.value_or(charge_details{})},
      acting_{charge_.step},
      may_have_acted_{again || charge_.attempt > details_.earlier_attempts + 1}, amount_{charge_.amount} {
  if (charge_.step == charge_step::check)
    patience_.silence = patience_.busy = patience_.check;
}

charge_move charge_course::begin() {
  if (charge_.step != charge_step::cancel)
    return call(may_have_acted_ || charge_.step == charge_step::check || is_recorded_refund(), {});
  if (!is_redirect())
    return call(true, patience_.before_cancel);
  if (details_.ref != provider_ref{})
    return call(true, {});
  // The page's id was never logged, so nobody got its link.
  provider_answer closed;
  closed.payment = payment_state::expired;
  return settle(charge_outcome::done, closed);
}

charge_move charge_course::on(milliseconds now, const provider_answer& a) {
  auto said = a;
  if (!has_details() && said.fault != call_fault::busy)
    said.fault = call_fault::none; // a session below level 5 knows no faults
  learn(said);
  if (!asking_ && said.fault == call_fault::busy && said.may_be_replayed && is_recorded_refund())
    return on_refund_deferred(said);
  if (!said.payment && (said.come_back.count() > 0 || said.fault == call_fault::busy))
    return on_sent_away(said);
  if (!said.payment)
    return on_no_state(now, said);
  silent_since_.reset();
  if (auto last = decided_by(said))
    return std::move(*last);
  return go_on(said);
}

std::optional<charge_move> charge_course::on_look(const provider_answer& a) const {
  return a.payment ? decided_by(a) : std::nullopt;
}

provider_request charge_course::request(const charge_move& next) const {
  provider_request r;
  r.reservation = charge_.reservation;
  r.step = next.step;
  r.inquire = next.what == charge_move::kind::ask;
  r.amount = amount_;
  r.currency = charge_.currency;
  r.card = charge_.card;
  r.deadline = next.deadline;
  r.parts = charge_.parts;
  r.details = details_;
  r.found = found_;
  r.is_partial = is_partial_;
  return r;
}

provider_request charge_course::look_request(const charge_move& next) const {
  auto r = request(next);
  r.inquire = true;
  r.deadline = next.look;
  return r;
}

charge_settled charge_course::settled(const charge_move& last) const {
  return {charge_.reservation, charge_.step, charge_.attempt, last.outcome,
          last.reason,         last.payment, last.report,     last.fault};
}

bool charge_course::is_conclusive(const charge_move& next) const {
  return next.what == charge_move::kind::settle && for_later_leader(settled(next)).outcome != charge_outcome::unknown;
}

// ---- answers --------------------------------------------------------------------------------------------------------

void charge_course::learn(const provider_answer& a) {
  queued_ += a.queued;
  if (a.payment) {
    found_ = a.payment;
    if (details_.ref.checkout.empty())
      details_.ref.checkout = a.report.ref.checkout;
    if (details_.ref.payment.empty())
      details_.ref.payment = a.report.ref.payment;
  }
  if (asking_ || a.fault == call_fault::busy)
    return;
  may_have_acted_ = may_have_acted_ || !did_nothing(a.fault);
  stored_errors_ = a.fault == call_fault::stored_error ? stored_errors_ + 1 : 0;
  rejected_ = {a.fault, a.is_final, a.reason};
}

charge_move charge_course::on_sent_away(const provider_answer& a) {
  bool is_busy = a.fault == call_fault::busy;
  auto wait = a.come_back;
  // Retry-After counts whole seconds. Without it, all callers would come back at the same moment.
  if (is_busy && (wait.count() == 0 || (has_details() && wait < std::chrono::seconds{1})))
    wait = std::max(wait, next_busy_wait());
  sent_away_ += wait;
  if (sent_away_ > patience_.busy)
    return settle(charge_outcome::unknown, a, is_busy ? call_fault::busy : call_fault::none);
  if (is_busy && (is_redirect() || a.queued.count() > 0))
    queued_ += wait;
  silent_since_.reset();
  acts_ -= asking_ ? 0 : 1;               // it does not count
  return call(asking_ || !is_busy, wait); // a busy provider did nothing: the same call again
}

/// The provider asks to try again later, and may replay that answer for this key forever. A refund of all that is left cannot
/// be paid twice, so it gets a new key. A partial one keeps its key: a call of an earlier leader may still be running.
charge_move charge_course::on_refund_deferred(const provider_answer& a) {
  silent_since_.reset();
  --acts_;
  if (++deferrals_ >= deferrals_per_key * refund_keys_max)
    return settle(charge_outcome::refused, a, call_fault::invalid);
  if (deferrals_ % deferrals_per_key == 0 && !is_partial_)
    ++details_.generation;
  return call(true, next_busy_wait());
}

charge_move charge_course::on_no_state(milliseconds now, const provider_answer& a) {
  bool opens = charge_.step == charge_step::open;
  if (did_nothing(a.fault)) {
    // A page from an earlier call is harmless, since nobody has its link. An earlier authorisation is not.
    if (opens || (charge_.step == charge_step::authorise && !may_have_acted_))
      return settle(charge_outcome::refused, a, a.fault);
    if (asking_ || a.fault == call_fault::key_refused || charge_.step == charge_step::authorise)
      return settle(charge_outcome::unknown, a, a.fault);
  }
  if (opens && is_key_spent())
    return settle(charge_outcome::unknown, a, call_fault::stored_error);
  if (!silent_since_)
    silent_since_ = now;
  if ((asking_ || opens) && now - *silent_since_ >= patience_.silence)
    return settle(charge_outcome::unknown, a);
  return call(true, next_wait()); // it may or may not have taken effect
}

std::optional<charge_move> charge_course::decided_by(const provider_answer& a) const {
  if (is_recorded_refund())
    return refund_decided_by(a);
  auto outcome = judge(charge_.step, *a.payment);
  return outcome ? std::make_optional(settle(*outcome, a)) : std::nullopt;
}

/// The provider is there, and the step is still to be done.
charge_move charge_course::go_on(const provider_answer& a) {
  bool cancels = charge_.step == charge_step::cancel;
  // If the capture was late, or its answer, the money goes back.
  auto needed = cancels && a.payment == payment_state::captured ? charge_step::refund : charge_.step;
  bool closes_page = cancels && a.payment == payment_state::open;
  if (needed != acting_ || closes_page != closes_page_) {
    acting_ = needed;
    closes_page_ = closes_page;
    acts_ = refusals_ = stored_errors_ = 0;
    rejected_ = {};
  }
  if (cancels && a.payment == payment_state::none && (!asking_ || is_redirect()))
    return settle(charge_outcome::done, a); // nothing there yet; whoever gave the payment up looks again
  if (!asking_)
    return a.is_final ? settle(charge_outcome::refused, a) : on_refusal(a);
  if (auto last = after_error(a))
    return std::move(*last);
  if (!can_act_on(*a.payment))
    return on_refusal(a);
  if (auto last = acting_ == charge_step::refund && has_details() ? size_refund(a) : std::nullopt)
    return std::move(*last);
  return acts_ < step_acts_max ? call(false, {}) : settle(charge_outcome::unknown, a);
}

bool charge_course::can_act_on(payment_state found) const {
  if (is_recorded_refund())
    return found == payment_state::captured;
  // An unknown card payment can be neither captured nor refunded. Toss need not know a payment before its capture.
  return found != payment_state::none || is_redirect() || charge_.step == charge_step::authorise ||
         charge_.step == charge_step::cancel;
}

/// A provider of Sluice's protocol may or may not store its errors, so it gets every try.
bool charge_course::is_key_spent() const {
  return stored_errors_ >= (is_redirect() ? 2 : step_acts_max);
}

/// The last call failed, and this read shows that it had no effect. Empty: try again.
std::optional<charge_move> charge_course::after_error(const provider_answer& read) {
  bool is_invalid = rejected_.fault == call_fault::invalid;
  if (rejected_.is_final || (is_invalid && charge_.step != charge_step::cancel))
    return refuse(read, rejected_.reason, rejected_.fault);
  if ((!is_key_spent() && !is_invalid) || charge_.step == charge_step::authorise)
    return std::nullopt;
  // The failed call may still take effect. Capture and cancel cannot happen twice, so the session may use a new key for them.
  if (charge_.step != charge_step::refund)
    return settle(charge_outcome::unknown, read, call_fault::stored_error);
  // An operator decides. Only a whole refund in Sluice's protocol is retried, since its error may be a passing one.
  return settle(charge_outcome::unknown, read,
                is_partial_ || is_redirect() ? call_fault::stored_error : call_fault::none);
}

/// The answer leaves the payment as it was. The same step may be under way from an earlier call; or the refusal is final, and
/// does not say so.
charge_move charge_course::on_refusal(const provider_answer& a) {
  bool is_error = !asking_ && a.fault == call_fault::stored_error; // bounded by the number of acts
  if (is_error || ++refusals_ < step_refusals_max)
    return call(true, next_wait());
  // A refund record that is refused is never sent again, so only a certain refusal counts.
  if (is_recorded_refund())
    return a.payment == payment_state::captured ? settle(charge_outcome::unknown, a) : refuse(a, nothing_captured);
  // A capture that may be under way is never taken for refused.
  bool may_come = (a.status < 300 && a.payment != payment_state::none) || charge_.step == charge_step::capture;
  return settle(may_come ? charge_outcome::unknown : charge_outcome::refused, a);
}

// ---- refunds --------------------------------------------------------------------------------------------------------

std::int64_t charge_course::left_by_session() const {
  auto paid = details_.paid > 0 ? details_.paid : charge_.amount;
  return std::max<std::int64_t>(paid - details_.refunded_before, 0);
}

std::int64_t charge_course::left_by(const provider_answer& a) const {
  if (a.payment == payment_state::refunded)
    return 0;
  if (!a.report.amount)
    return left_by_session();
  if (!a.report.refunded) // then the amount may be before or after refunds
    return std::min(*a.report.amount, left_by_session());
  return std::max<std::int64_t>(*a.report.amount - *a.report.refunded, 0);
}

std::optional<charge_move> charge_course::refund_decided_by(const provider_answer& a) const {
  for (const auto& refund : a.report.refunds)
    if (refund.number != 0 && refund.number == details_.refund_number)
      return refund.state == refund_state::failed ? refuse(a, refund.failure) : settle(charge_outcome::done, a);
  if (judge(charge_step::refund, *a.payment) == charge_outcome::refused)
    return refuse(a, nothing_captured);
  bool was_captured = a.payment == payment_state::captured || a.payment == payment_state::refunded;
  if (auto stop = was_captured && asking_ ? stop_for_unknown_refund(a) : std::nullopt)
    return stop;
  if (!was_captured || left_by(a) > 0)
    return std::nullopt;
  // Nothing is left, and the provider does not name this refund. Either somebody else has refunded the payment, or this is a
  // refund of the whole rest in Sluice's protocol, which carries no number.
  std::int64_t refunded = 0;
  if (!is_redirect() && acts_ > 0 && !is_partial_)
    refunded = amount_;
  else if (!is_redirect() && charge_.amount >= left_by_session())
    refunded = left_by_session();
  if (!a.report.refunds.empty() && a.report.refunded) // a listed refund gets a record of its own
    refunded = std::min(refunded, unlisted_amount(a.report));
  auto last = settle(charge_outcome::done, a);
  last.report->refunds.push_back({{}, details_.refund_number, refunded, refund_state::succeeded});
  return last;
}

/// The provider has refunded more than the session knows, which may be the same money. The session decides what is still due.
std::optional<charge_move> charge_course::stop_for_unknown_refund(const provider_answer& read) const {
  if (!details_.refunded_at_most || read.report.refunded <= details_.refunded_at_most)
    return std::nullopt;
  if (may_have_acted_ && left_by(read) > 0) // an earlier call may still arrive
    return settle(charge_outcome::unknown, read, call_fault::stored_error);
  if (may_have_acted_ && !is_redirect()) // it can be this refund, without its number
    return std::nullopt;
  return refuse(read, maybe_refunded_failure);
}

/// Sets the amount of the next refund call from a read of a captured payment. Empty: the call can be made.
std::optional<charge_move> charge_course::size_refund(const provider_answer& read) {
  auto left = left_by(read);
  if (charge_.step == charge_step::cancel) {
    amount_ = left;
    return left > 0 ? std::nullopt : std::make_optional(settle(charge_outcome::done, read));
  }
  if (!is_redirect() && may_have_acted_ && hides_whole_refund(read.report))
    return settle(charge_outcome::unknown, read, call_fault::stored_error); // an operator decides
  if (charge_.amount > left && !details_.is_rest)
    return refuse(read, refund_exceeds_rest);
  // An earlier refund has failed since this one was sent as the whole rest. That call has no number, and may still arrive.
  if (!is_redirect() && acts_ > 0 && !is_partial_ && charge_.amount < left)
    return settle(charge_outcome::unknown, read, call_fault::stored_error);
  amount_ = std::min(charge_.amount, left);
  // If a listed refund fails later, a delayed duplicate of a call without a number would refund that money too.
  bool needs_number =
      is_recorded_refund() && !is_redirect() && (acts_ > 0 ? is_partial_ : !read.report.refunds.empty());
  is_partial_ = amount_ < left || needs_number;
  if (is_partial_ && read.whole_refunds_only)
    return refuse(read, partial_refund_unsupported);
  return std::nullopt;
}

// ---- moves ----------------------------------------------------------------------------------------------------------

/// A page cannot be read without its id, so `open` is repeated where another step would be asked about.
charge_move charge_course::call(bool asks, milliseconds wait) {
  asking_ = asks && charge_.step != charge_step::open;
  charge_move next;
  next.what = asking_ ? charge_move::kind::ask : charge_move::kind::act;
  next.step = acting_;
  next.wait = wait;
  if (asking_) {
    next.deadline = patience_.ask;
    return next;
  }
  ++acts_;
  bool is_capture_elsewhere = acting_ == charge_step::capture && is_redirect();
  next.deadline = acting_ == charge_step::authorise ? patience_.authorise
                  : is_capture_elsewhere            ? patience_.capture
                                                    : patience_.act;
  if (!is_redirect() && charge_.step != charge_step::open) // every look would count against the provider's rate limit
    next.look = patience_.look;
  return next;
}

charge_move charge_course::settle(charge_outcome outcome, const provider_answer& a, call_fault fault) const {
  charge_move last;
  last.what = charge_move::kind::settle;
  last.step = charge_.step;
  last.outcome = outcome;
  last.payment = a.payment;
  last.reason = a.reason;
  if (!has_details())
    return last;
  last.fault = fault;
  if (a.payment && (is_redirect() || is_recorded_refund() || charge_.step == charge_step::check)) {
    last.report = a.report;
    last.report->ref = details_.ref;
  }
  return last;
}

charge_move charge_course::refuse(const provider_answer& a, std::string_view reason, call_fault fault) const {
  auto last = settle(charge_outcome::refused, a, fault);
  last.reason = reason;
  return last;
}

milliseconds charge_course::next_wait() {
  auto wait = patience_.first_wait * (1 << std::min(waits_++, 10u));
  return std::min(wait, patience_.last_wait);
}

/// Between half of a doubling limit and all of it. The jitter comes from the reservation's id, which is random.
milliseconds charge_course::next_busy_wait() {
  auto limit = std::min(patience_.first_wait * (4 << std::min(busy_waits_++, 10u)), patience_.last_wait * 2);
  auto seed = std::uint64_t{charge_.attempt} << 32 | busy_waits_;
  for (auto byte : charge_.reservation.bytes)
    seed = mix(seed + byte);
  auto half = limit.count() / 2;
  return limit - milliseconds{static_cast<std::int64_t>(seed % static_cast<std::uint64_t>(half + 1))};
}

} // namespace sluice::domain
