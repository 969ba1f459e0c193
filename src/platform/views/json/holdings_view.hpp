// A buyer's bookings, offers, waiting lists and saved selection in one event, as JSON.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/session/buyer_holdings.hpp"
#include "platform/views/read_models.hpp"

namespace sluice::views {

/// Drops what has ended without a record, or before the record was indexed. False: nothing is left.
bool keep_current(domain::buyer_holdings& own, const event_view& event, wall_time now);

void write_holdings(json::json_writer& w, const event_view& event, const plan_view& plan,
                    const domain::buyer_holdings& own, std::string_view token);

} // namespace sluice::views
