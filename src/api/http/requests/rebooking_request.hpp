// The `replaces` of a buyer's hold or an operator's booking.
#pragma once

#include "api/http/bridge.hpp"
#include "domain/model/changes/change_terms.hpp"
#include "domain/model/rebooking/rebooking_types.hpp"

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

/// Makes the request pin the old items for this purchase in the call's event, if the feature level allows that.
void add_pin(bridge& b, const call_ptr& c, replacement_request& request, const reservation_id& purchase,
             std::uint64_t digest);

struct replacement_handlers {
  std::function<void(replacement_request, const domain::change_preview&)> on_accepted; // the request has its refund
  std::function<void(const error&)> on_refused;
};

/// Has the session of `owner` check the return, and pin the items if the request has a pin.
void prepare_replacement(bridge& b, const call_ptr& c, replacement_request request, const std::string& owner,
                         replacement_handlers then, int tries = 5);

} // namespace sluice::http::routes
