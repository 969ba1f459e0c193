// Moves an event's description and picture between its file and the catalogue.
#pragma once

#include "api/http/routes.hpp"

namespace sluice::http::routes {

/// Sends each content only if the catalogue lacks it. `then` gets `done` or a refusal.
void store_assets(bridge& b, std::vector<domain::asset_ref> assets,
                  const std::function<void(const domain::reply&)>& then);

/// Calls `then` with the definition of the call's event and its assets' contents, or answers the call.
void with_assets(bridge& b, const call_ptr& c, const std::function<void(const domain::event_definition&)>& then);

} // namespace sluice::http::routes
