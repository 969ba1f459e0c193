// Says in JSON which ticket is meant, for the API and the feed.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/tickets/ticket_ledger.hpp"
#include "platform/views/read_models.hpp"

#include <string>

namespace sluice::views {

/// Writes `ticketId`, the seat or area, and the ticket type. `plan` is null once the event is deleted.
void write_ticket_names(json::json_writer& w, const plan_view* plan, const reservation_id& reservation,
                        const domain::ticket_key& key, const std::string& ticket_type);

/// The same, and the ticket's `status` and `checkIn`. Only staff see who scanned it.
void write_ticket_fields(json::json_writer& w, const plan_view& plan, const reservation_id& reservation,
                         const domain::issued_ticket& ticket, bool is_for_staff);

} // namespace sluice::views
