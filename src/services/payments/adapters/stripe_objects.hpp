// Reads the objects of Stripe's API: sessions, payment intents, refunds, disputes, events and errors.
#pragma once

#include "services/payments/adapters/answer_reading.hpp"

#include <array>

namespace sluice::payments::adapters::stripe {

/// The metadata that Sluice puts on its objects, beside the pieces of its description of the sale.
constexpr std::string_view reservation_key = "sluice_reservation";
constexpr std::string_view refund_key = "sluice_refund";

/// The events that the change feed is asked for.
constexpr std::array<std::string_view, 11> change_types{"payment_intent.amount_capturable_updated",
                                                        "payment_intent.succeeded",
                                                        "payment_intent.canceled",
                                                        "charge.refunded",
                                                        "refund.updated",
                                                        "refund.failed",
                                                        "charge.dispute.created",
                                                        "charge.dispute.closed",
                                                        "charge.dispute.updated",
                                                        "charge.dispute.funds_withdrawn",
                                                        "charge.dispute.funds_reinstated"};

std::optional<reservation_id> reservation_in(json_view object);
domain::account_mode mode_in(json_view object);

/// Reads a Checkout Session or a PaymentIntent, with whatever is expanded in it. Empty for any other object.
std::optional<domain::listed_payment> payment_in(json_view object);
/// Empty if it is no refund with an id and an amount.
std::optional<domain::refund_report> refund_in(json_view refund, std::string_view currency);
/// The state of a payment that has both disputes: open before lost, lost before an inquiry, and that before won.
domain::dispute_state gravest(domain::dispute_state a, domain::dispute_state b);
/// These two give an incomplete entry; none if the object is plainly not about a payment of Sluice's.
std::optional<domain::listed_payment> disputed_payment_in(json_view dispute);
std::optional<domain::listed_payment> changed_payment_in(json_view event);

/// Reads an answer whose status is not 2xx. It never has a state: a replayed error describes the payment as it was then.
domain::provider_answer error_in(const http_reply& reply, json_view body, std::string_view secret, wall_time now);

} // namespace sluice::payments::adapters::stripe
