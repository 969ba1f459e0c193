// The request for an exchange, which buyers, the shop and operators send alike.
#pragma once

#include "api/http/requests/change_request.hpp"
#include "api/http/routes.hpp"

namespace sluice::http::routes {

/// The command for c->event, without its hold or reservation. Empty: the call was answered.
std::optional<domain::exchange_items> exchange_in_request(bridge& b, const call_ptr& c, domain::refund_source source);

} // namespace sluice::http::routes
