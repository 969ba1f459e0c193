// The steps of a request to pay, shared by the payment of a hold and the purchase in one call. See routes_payment.cpp.
#pragma once

#include "api/http/public/payment_request.hpp"
#include "api/http/routes.hpp"

#include <optional>
#include <string>

namespace sluice::http::routes {

/// A payment that lacks only its hold.
struct prepared_payment {
  domain::pay_hold command;
  std::string card_number; // empty: there is none
};

/// Matches the request with the event's payment account. Empty: the call is answered, or will be.
std::optional<prepared_payment> prepare_payment(bridge& b, const call_ptr& c, domain::idempotency once,
                                                payment_request request);

/// Proposes the payment of `hold`. `done` gets the reservation or a refusal.
void begin_payment(bridge& b, const call_ptr& c, prepared_payment payment, const hold_id& hold,
                   rpc::requester::on_reply done);

/// Answers with the reservation in its current state. `proposed`: the id in this request's command, if it has sent one.
/// `status`: without `Prefer: wait`.
void answer_begun(bridge& b, const call_ptr& c, const domain::reservation_reply& r, const reservation_id& proposed,
                  unsigned status = 202);

/// The event or this node's accounts may have changed since a payment began. Its retry must still get the reservation.
void refuse_unless_repeated(bridge& b, const call_ptr& c, const std::string& key, const std::function<void()>& refuse);

} // namespace sluice::http::routes
