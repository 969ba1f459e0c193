#include "domain/session/payment/provider_calls.hpp"

#include "domain/model/billing/tax_statement.hpp"
#include "domain/session/session_context.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace sluice::domain {

namespace {

using std::chrono::minutes;

/// Before asking the provider again after an unknown outcome; the last one repeats.
constexpr std::array<milliseconds, 11> retry_delays{
    milliseconds{500}, milliseconds{2'000}, milliseconds{5'000}, milliseconds{15'000}, milliseconds{30'000}, minutes{1},
    minutes{2},        minutes{5},          minutes{15},         minutes{30},          minutes{60}};

/// How many of them there are for a step. Somebody waits for a booking or for money; nobody for a payment given up.
std::size_t delays_of(charge_step step, std::uint32_t level) {
  constexpr std::size_t before_recovery = 5;
  constexpr std::size_t up_to_5_minutes = 8;
  constexpr std::size_t up_to_5_seconds = 3;
  if (level < payment_recovery_level)
    return before_recovery;
  if (step == charge_step::open)
    return up_to_5_seconds;
  return step == charge_step::cancel ? retry_delays.size() : up_to_5_minutes;
}

charge_details details_of(const reservation& r, charge_step step, std::uint32_t level) {
  charge_details details{r.pay.account, r.pay.ref, r.pay.method, r.pay.generation, r.hold, r.created};
  if (step == charge_step::open)
    details.checkout = r.pay.checkout->terms;
  if (step == charge_step::refund) {
    auto call = r.pay.refunding.value_or(refund_call{0, 0, true, 0}); // one from below feature level 5 has no record
    details.refund_number = call.number;
    details.paid = r.amount;
    details.refunded_before = call.refunded_before;
    details.is_rest = call.is_rest;
    details.refunded_at_most = call.refunded_at_most;
    details.earlier_attempts = call.refunded_at_most ? call.earlier_attempts : 0;
  }
  bool is_payment = step == charge_step::open || (step == charge_step::capture && level >= accounting_level);
  if (r.pay.checkout && r.pay.checkout->terms.states_tax && (is_payment || details.refund_number != 0)) {
    auto statement = statement_of(r.bought.empty() ? r.parts : r.bought, r.amount, r.refunds);
    const auto& charged = is_payment ? statement.payment : statement.refunds.at(details.refund_number - 1);
    details.tax_free = std::clamp<std::int64_t>(charged.gross_by_rate()[0], 0, charged.gross());
  }
  return details;
}

} // namespace

void call_provider(reservation_handle r, charge_step step) {
  const auto& ctx = r.context();
  auto& pay = r->pay;
  if (step != charge_step::authorise)
    pay.card.clear(); // the provider has it, and nobody else needs it
  // Checks and refunds recur. Their attempts keep counting, so that a late answer to one is not taken for the next one's.
  const auto* refund =
      step == charge_step::refund && pay.refunding ? &r->refunds.at(pay.refunding->number - 1) : nullptr;
  if (step == charge_step::check)
    pay.attempt = ++pay.checkout->checks;
  else if (refund != nullptr)
    pay.attempt = ++pay.refund_attempts;
  else
    pay.attempt = pay.step == step ? pay.attempt + 1 : 1;
  pay.step = step;
  pay.retry_at.reset();
  charge call{r.id(), step, pay.attempt, refund != nullptr ? refund->amount : r->amount, r->currency, pay.card};
  if ((step == charge_step::authorise && ctx.now.level >= listed_payments_level) || step == charge_step::open)
    call.parts = r->parts;
  if (ctx.now.level >= accounts_level)
    call.details = details_of(*r, step, ctx.now.level);
  if (step == charge_step::open && r->pay.checkout->names_buyer)
    call.details->email = r->contact.email;
  ctx.out.emplace_back(std::move(call));
}

void close_call(reservation_handle r) {
  r.context().out.emplace_back(charge_closed{r.id(), *r->pay.step});
  r->pay.step.reset();
  r->pay.retry_at.reset();
}

void retry_later(reservation_handle r) {
  const auto& now = r.context().now;
  auto& pay = r->pay;
  auto tries = pay.attempt - (pay.refunding ? pay.refunding->earlier_attempts : 0);
  auto nth = std::min<std::size_t>(tries, delays_of(*pay.step, now.level)) - 1;
  auto wait = retry_delays[nth];
  // Each late report of an authorisation restarts the void with a new attempt, so its delay depends on time alone.
  if (*pay.step == charge_step::cancel && pay.given_up)
    wait = std::clamp(now.log - *pay.given_up, retry_delays.front(), retry_delays.back());
  pay.retry_at = now.log + wait;
  // No call is open until then, so that a new leader does not send one.
  r.context().out.emplace_back(charge_closed{r.id(), *pay.step});
  bool is_awaited = r->state == reservation_state::paying || r->state == reservation_state::refund_pending;
  if (is_awaited && now.log >= pay.give_up)
    r.move_to(reservation_state::stuck);
}

bool retry_with_new_key(reservation_handle r) {
  if (++r->pay.generation > key_generations_max)
    return false;
  call_provider(r, *r->pay.step);
  return true;
}

void void_payment(reservation_handle r) {
  if (const auto& now = r.context().now; now.level >= payment_recovery_level)
    r->pay.given_up = now.log;
  r->pay.generation = 0;
  call_provider(r, charge_step::cancel);
}

void note_silence(reservation_handle r, bool is_silent) {
  const auto& now = r.context().now;
  if (now.level < payment_recovery_level || is_silent == r->pay.silent_since.has_value())
    return;
  r->pay.silent_since = is_silent ? std::make_optional(now.wall) : std::nullopt;
  r.announce();
}

void count_charges(reservation_handle r, std::int32_t open, std::int32_t resting) {
  r.context().tell_event(charges_changed{open, resting});
}

} // namespace sluice::domain
