// Finds the ticket and its session for what was scanned or typed at the door.
#pragma once

#include "api/http/public/ticket_access.hpp"

#include <functional>
#include <string>

namespace sluice::http::routes {

struct found_ticket {
  std::string owner;
  tickets::ticket_ref ticket;
};

/// Calls `then` with a ticket of c->event, or answers the call with the reason why there is none. It writes nothing to the log.
void find_ticket(bridge& b, const call_ptr& c, const std::string& code, std::function<void(const found_ticket&)> then);

/// `id`, `name`, `venue`, `startsAt` and `timeZone`.
void write_door_event_fields(json::json_writer& w, const domain::event_definition& event);

} // namespace sluice::http::routes
