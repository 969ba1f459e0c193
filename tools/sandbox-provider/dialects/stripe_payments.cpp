#include "sandbox-provider/dialects/stripe_payments.hpp"

#include "sandbox-provider/dialects/stripe_objects.hpp"
#include "sandbox-provider/dialects/stripe_params.hpp"
#include "sandbox-provider/dialects/webhooks.hpp"

namespace sluice::sandbox::dialects::stripe {

namespace {

constexpr std::chrono::days authorisation_lifetime{7};

void emit(store& state, std::string_view type, const object_ref& object, wall_time now) {
  event e{0, dialect::stripe, state.new_id("evt_"), std::string{type}, object.of->reference, {}, now};
  e.body = event_json(state, e, object);
  publish(state, std::move(e));
}

/// Throws a 400 that an idempotency key stores.
[[noreturn]] void conflict(const error_body& e) {
  throw api_error{error_reply(400, e)};
}

void require_capturable(const checkout& c, const std::string& verb) {
  if (c.phase != checkout_phase::authorised)
    conflict({"This PaymentIntent could not be " + verb + " because it has a status of " +
                  std::string{intent_status(c)} + ".",
              "payment_intent_unexpected_state"});
}

void take_money(checkout& c, std::int64_t amount) {
  c.phase = checkout_phase::captured;
  c.captured += amount;
  ++c.captures;
}

void authorise_card(store& state, const checkout& c, wall_time now) {
  const auto& behaviour = state.behaviour();
  auto changed = c;
  changed.phase = checkout_phase::authorised;
  changed.charge_id = state.new_id("ch_");
  changed.charged = now;
  changed.lapses = now + authorisation_lifetime;
  changed.amount = std::max<std::int64_t>(1, c.amount + behaviour.amount_off_by);
  changed.livemode = behaviour.livemode;
  if (!behaviour.currency.empty())
    changed.currency = behaviour.currency;
  if (!c.manual_capture)
    take_money(changed, changed.amount);
  state.put(std::move(changed));
  emit(state, "charge.succeeded", {&c, object_kind::charge}, now);
  emit(state, c.manual_capture ? "payment_intent.amount_capturable_updated" : "payment_intent.succeeded",
       {&c, object_kind::intent}, now);
  emit(state, "checkout.session.completed", {&c, object_kind::session}, now);
}

} // namespace

void submit_card(store& state, const checkout& c, checkout_phase outcome, wall_time now) {
  if (c.payment_id.empty()) {
    auto with_intent = c;
    with_intent.payment_id = state.new_id("pi_");
    with_intent.submitted = now;
    state.put(std::move(with_intent));
    emit(state, "payment_intent.created", {&c, object_kind::intent}, now);
  }
  if (outcome == checkout_phase::authorised)
    return authorise_card(state, c, now);
  auto changed = c;
  changed.phase = outcome;
  state.put(std::move(changed));
  emit(state, outcome == checkout_phase::retrying ? "payment_intent.payment_failed" : "payment_intent.requires_action",
       {&c, object_kind::intent}, now);
}

void expire_session(store& state, const checkout& c, wall_time now) {
  if (!c.is_open())
    conflict({R"(Only Checkout Sessions with a status in ["open"] can be expired. This one has a status of )" +
              std::string{session_status(c)} + "."});
  auto changed = c;
  changed.phase = checkout_phase::expired;
  changed.canceled = now;
  changed.cancellation_reason = "automatic";
  state.put(std::move(changed));
  if (!c.payment_id.empty())
    emit(state, "payment_intent.canceled", {&c, object_kind::intent}, now);
  emit(state, "checkout.session.expired", {&c, object_kind::session}, now);
}

void capture_intent(store& state, const checkout& c, std::optional<std::int64_t> amount, wall_time now) {
  require_capturable(c, "captured");
  if (amount.value_or(c.amount) > c.amount)
    conflict({"The amount to capture exceeds the amount capturable.", "amount_too_large", "amount_to_capture"});
  auto changed = c;
  take_money(changed, amount.value_or(c.amount));
  state.put(std::move(changed));
  emit(state, "charge.captured", {&c, object_kind::charge}, now);
  emit(state, "payment_intent.succeeded", {&c, object_kind::intent}, now);
}

void cancel_intent(store& state, const checkout& c, std::string reason, wall_time now) {
  if (c.is_open())
    conflict({"You cannot perform this action on PaymentIntents created by Checkout. Try expiring the Checkout Session "
              "instead."});
  require_capturable(c, "canceled");
  auto changed = c;
  changed.phase = checkout_phase::voided;
  changed.canceled = now;
  changed.cancellation_reason = std::move(reason);
  state.put(std::move(changed));
  emit(state, "payment_intent.canceled", {&c, object_kind::intent}, now);
}

void add_refund(store& state, const checkout& c, refund wanted, wall_time now) {
  if (c.phase != checkout_phase::captured)
    conflict({"This PaymentIntent does not have a captured charge to refund."});
  if (!c.dispute_id.empty() && !c.dispute_allows_refunds())
    conflict({"Charge " + c.charge_id + " has been charged back; cannot issue a refund.", "charge_disputed"});
  if (c.refundable() == 0)
    conflict({"Charge " + c.charge_id + " has already been refunded.", "charge_already_refunded"});
  if (wanted.amount > c.refundable())
    conflict({"Refund amount (" + std::to_string(wanted.amount) + ") is greater than unrefunded amount on charge (" +
                  std::to_string(c.refundable()) + ")",
              {},
              "amount"});
  if (state.behaviour().refunds == refund_habit::refuse)
    conflict({"Charge " + c.charge_id + " cannot be refunded.", "charge_not_refundable"});
  wanted.id = state.new_id("re_");
  wanted.amount = wanted.amount == 0 ? c.refundable() : wanted.amount;
  wanted.status =
      state.behaviour().refunds == refund_habit::pending ? refund_status::pending : refund_status::succeeded;
  wanted.created = now;
  auto changed = c;
  changed.refunds.push_back(std::move(wanted));
  state.put(std::move(changed));
  emit(state, "refund.created", {&c, object_kind::refund, c.refunds.size() - 1}, now);
  emit(state, "charge.refunded", {&c, object_kind::charge}, now);
}

void settle_refund(store& state, const checkout& c, std::size_t index, refund_status status, wall_time now) {
  if (index >= c.refunds.size() || status <= c.refunds[index].status)
    conflict({"The refund must exist. A pending one can succeed or fail, and a succeeded one can fail."});
  auto changed = c;
  changed.refunds[index].status = status;
  state.put(std::move(changed));
  object_ref settled{&c, object_kind::refund, index};
  emit(state, "refund.updated", settled, now);
  emit(state, "charge.refund.updated", settled, now);
  if (status == refund_status::failed)
    emit(state, "refund.failed", settled, now);
}

void set_dispute(store& state, const checkout& c, const std::string& status, wall_time now) {
  if (c.phase != checkout_phase::captured || c.dispute_status == "won")
    conflict({"Only a captured payment can be disputed, and a dispute that is won cannot change."});
  if (c.dispute_id.empty()) {
    auto opened = c;
    opened.dispute_id = state.new_id("du_");
    opened.dispute_status = status.starts_with("warning_") ? "warning_needs_response" : "needs_response";
    opened.disputed = now;
    state.put(std::move(opened));
    emit(state, "charge.dispute.created", {&c, object_kind::dispute}, now);
  }
  if (status == c.dispute_status)
    return;
  auto changed = c;
  changed.dispute_status = status;
  state.put(std::move(changed));
  bool is_closed = status == "won" || status == "lost" || status == "warning_closed";
  emit(state, is_closed ? "charge.dispute.closed" : "charge.dispute.updated", {&c, object_kind::dispute}, now);
}

} // namespace sluice::sandbox::dialects::stripe
