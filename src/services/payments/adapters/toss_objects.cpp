#include "services/payments/adapters/toss_objects.hpp"

#include "base/core/text/letters.hpp"
#include "base/core/text/text_id.hpp"

#include <algorithm>
#include <initializer_list>

namespace sluice::payments::adapters::toss {

namespace {

using domain::call_fault;
using domain::payment_state;

constexpr std::string_view refund_reason = "예매 환불 (Sluice #";

bool is_one_of(std::string_view code, std::initializer_list<std::string_view> codes) {
  return std::find(codes.begin(), codes.end(), code) != codes.end();
}

std::uint32_t refund_number_in(std::string_view reason) {
  if (!reason.starts_with(refund_reason) || !reason.ends_with(')'))
    return 0;
  return refund_number_of(number_in(reason.substr(refund_reason.size(), reason.size() - refund_reason.size() - 1)));
}

void read_cancels(json_view cancels, domain::payment_report& report) {
  for (const auto& item : cancels.items()) {
    json_view cancel{item};
    auto amount = cancel["cancelAmount"].amount();
    if (!amount || report.refunds.size() == refunds_read_max)
      continue;
    auto status = cancel["cancelStatus"].text(); // older API versions have none
    auto state = status.empty() || status == "DONE" ? domain::refund_state::succeeded
                 : status == "ABORTED"              ? domain::refund_state::failed
                                                    : domain::refund_state::pending;
    report.refunds.push_back({cancel["transactionKey"].id(), refund_number_in(cancel["cancelReason"].text()), *amount,
                              state, state == domain::refund_state::failed ? "ABORTED" : ""});
  }
}

/// A payment that was refunded in parts stays PARTIAL_CANCELED when nothing is left, so the balance decides.
std::optional<payment_state> state_in(std::string_view status, std::optional<std::int64_t> balance) {
  if (status == "READY")
    return payment_state::open;
  if (status == "IN_PROGRESS")
    return payment_state::authorised;
  if (status == "ABORTED")
    return payment_state::declined;
  if (status == "EXPIRED")
    return payment_state::expired;
  if (status == "DONE")
    return payment_state::captured;
  if (status == "CANCELED")
    return payment_state::refunded;
  if (status == "PARTIAL_CANCELED" && balance)
    return *balance > 0 ? payment_state::captured : payment_state::refunded;
  return std::nullopt;
}

/// Toss's messages are in Korean.
std::string with_message(const std::string& code, json_view body) {
  constexpr std::size_t message_max = 500;
  auto message = body["message"].text();
  if (message.empty() || !is_utf8(message) || control_in(message))
    return code;
  return code + ": " + domain::clipped(message, message_max);
}

} // namespace

std::string cancel_reason(std::uint32_t refund_number) {
  return refund_number == 0 ? "예매 실패 (Sluice)" : std::string{refund_reason} + std::to_string(refund_number) + ")";
}

domain::provider_answer payment_in(const http_reply& reply, json_view payment) {
  auto total = payment["totalAmount"].amount();
  auto balance = payment["balanceAmount"].amount();
  auto state = total ? state_in(payment["status"].text(), balance) : std::nullopt;
  auto a = state ? domain::provider_answer{} : unusable(reply, "the payment's state or amount is not understood");
  a.status = reply.status;
  a.payment = state;
  if (!state)
    a.state_text = state_text_of(payment["status"]);
  a.reason = payment["failure"]["code"].code();
  a.reservation = reservation_id_from(payment["orderId"].text());
  a.metadata = joined_metadata(payment["metadata"]);
  a.whole_refunds_only = payment["isPartialCancelable"].boolean() == false;
  a.report.ref.payment = payment["paymentKey"].id();
  a.report.amount = total;
  a.report.currency = payment["currency"].currency();
  if (total && balance && *balance <= *total && (state == payment_state::captured || state == payment_state::refunded))
    a.report.refunded = *total - *balance;
  read_cancels(payment["cancels"], a.report);
  return a;
}

std::vector<domain::listed_payment> changed_payments_in(json_view transactions) {
  std::vector<domain::listed_payment> payments;
  std::map<reservation_id, std::size_t> positions;
  for (const auto& item : transactions.items()) {
    json_view transaction{item};
    auto reservation = reservation_id_from(transaction["orderId"].text());
    if (!reservation)
      continue;
    auto [position, is_new] = positions.try_emplace(*reservation, payments.size());
    if (!is_new) {
      payments[position->second].state.reset(); // a second transaction is a cancellation
      continue;
    }
    auto& p = payments.emplace_back();
    p.reservation = reservation;
    p.is_complete = false;
    p.report.ref.payment = transaction["paymentKey"].id();
    if (transaction["status"].text() == "DONE")
      p.state = payment_state::captured;
  }
  return payments;
}

domain::provider_answer error_in(const actors::provider_request& r, const http_reply& reply, json_view body,
                                 wall_time now) {
  auto code = body["code"].code();
  if (reply.status == 429) {
    auto a = unusable(reply, "Toss's rate limit is exceeded");
    a.fault = call_fault::busy;
    a.come_back = retry_after(reply, now);
    return a;
  }
  if (code.empty() || reply.status < 400)
    return unusable(reply, "the answer is not Toss's");
  bool opens = !r.inquire && r.step == domain::charge_step::open;
  auto a = unusable(reply, opens && reply.status != 401 ? with_message(code, body) : code);
  a.reason = code;
  if (code == "IDEMPOTENT_REQUEST_PROCESSING" || reply.status > 500)
    return a; // the first call with this key is still running, or the call did not arrive
  bool confirms = !r.inquire && r.step == domain::charge_step::capture;
  bool is_read = r.inquire || r.step == domain::charge_step::check;
  bool is_unknown = is_one_of(code, {"NOT_FOUND_PAYMENT", "NOT_FOUND_PAYMENT_SESSION"});
  if (reply.status == 401 ||
      is_one_of(code, {"INVALID_API_KEY", "INCORRECT_BASIC_AUTH_FORMAT", "API_KEY_ACCESS_DENIED"})) {
    a.fault = call_fault::key_refused;
  } else if (is_unknown && (r.inquire || confirms)) {
    a.payment = confirms ? payment_state::expired : payment_state::none;
  } else if (code == "FORBIDDEN_CONSECUTIVE_REQUEST" && (is_read || r.details.refund_number > 0)) {
    a.fault = call_fault::busy; // "try again shortly"
    a.may_be_replayed = !is_read;
  } else if (reply.status == 500 ||
             is_one_of(code, {"PROVIDER_ERROR", "ALREADY_PROCESSED_PAYMENT", "ALREADY_PROCESSING_REQUEST",
                              "ALREADY_REFUNDING_PAYMENT", "FORBIDDEN_CONSECUTIVE_REQUEST"})) {
    a.fault = call_fault::stored_error; // Toss replays these too, and money may have moved
  } else if (confirms && !is_one_of(code, {"INVALID_REQUEST", "FORBIDDEN_REQUEST", "INVALID_IDEMPOTENCY_KEY"})) {
    a.payment = payment_state::declined;
  } else {
    a.fault = call_fault::invalid;
  }
  return a;
}

} // namespace sluice::payments::adapters::toss
