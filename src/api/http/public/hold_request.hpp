// The command for a hold, from the body of a request.
#pragma once

#include "api/http/bridge.hpp"

#include <optional>
#include <vector>

namespace sluice::http::routes {

/// `mistakes`: those found in other parts of the body, which are reported with the hold's. `payment_key`: of a
/// purchase, which may have been made under an earlier event file. Empty: the call was answered.
std::optional<domain::request_hold> prepare_hold(bridge& b, const call_ptr& c, const json::document& body,
                                                 domain::idempotency once,
                                                 std::vector<json::document_error> mistakes = {},
                                                 const std::string& payment_key = {});

/// Answers with the refusal of a hold. Where the buyer's unpaid holds may be the cause, it names them.
void refuse_hold(bridge& b, const call_ptr& c, const domain::refusal& why);

} // namespace sluice::http::routes
