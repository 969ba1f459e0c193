// What a request wants to hold: {seats}, {area, quantity} or {items}.
#pragma once

#include "base/core/result.hpp"
#include "base/json/document.hpp"
#include "domain/model/session/session_messages.hpp"
#include "platform/views/json/wanted_items.hpp"
#include "platform/views/read_models.hpp"

#include <vector>

namespace sluice::views {

/// The seats or places by block. Mistakes in the body's form are added to `mistakes`; then the result says only that.
result<std::vector<domain::wanted_part>> wanted_parts(const plan_view& plan, const json::document& body,
                                                      std::vector<json::document_error>& mistakes,
                                                      removed_areas removed = {});

} // namespace sluice::views
