// Reads the objects of Toss Payments' API: payments, transactions and errors.
#pragma once

#include "services/payments/adapters/answer_reading.hpp"

namespace sluice::payments::adapters::toss {

/// A cancellation has no metadata, so its reason carries the number of Sluice's refund record. 0: a payment that came too late.
std::string cancel_reason(std::uint32_t refund_number);

/// `report.ref.payment` stays empty if it is no Payment object.
domain::provider_answer payment_in(const http_reply& reply, json_view payment);
/// One incomplete entry for each of Sluice's payments in a list of transactions.
std::vector<domain::listed_payment> changed_payments_in(json_view transactions);
/// Reads an answer whose status is not 2xx.
domain::provider_answer error_in(const actors::provider_request& r, const http_reply& reply, json_view body,
                                 wall_time now);

} // namespace sluice::payments::adapters::toss
