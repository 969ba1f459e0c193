// The `replaces` of a buyer's hold or an operator's booking.
#pragma once

#include "api/http/bridge.hpp"
#include "domain/changes/change_terms.hpp"
#include "domain/rebooking/rebooking_types.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace sluice::http::routes {

struct replacement_request {
  domain::replaced_items old;
  std::shared_ptr<const views::plan_view> plan; // of the old booking's event
  std::string token = {};                       // a buyer's, for that event
};

/// A buyer must name the items; an operator who names none means all. Empty: the call was answered.
std::optional<replacement_request> read_replacement(bridge& b, const call_ptr& c, const json::document& given,
                                                    domain::refund_source source);

/// Previews the return in the session of `owner`. `then` gets the request with its refund, unless the call was answered.
void preview_replacement(bridge& b, const call_ptr& c, replacement_request request, const std::string& owner,
                         std::function<void(replacement_request, const domain::change_preview&)> then);

} // namespace sluice::http::routes
