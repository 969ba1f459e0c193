// Cross-origin resource sharing: pages of the origins that an event's file lists may call the public API.
#pragma once

#include "base/net/request.hpp"
#include "base/net/response.hpp"
#include "platform/views/read_models.hpp"

#include <optional>
#include <string>

namespace sluice::http {

/// The CORS header lines of a response about this event. Empty if the event lists no origins.
std::string cors_fields(const domain::event_definition& event, const std::string& origin);

/// The response to a preflight request. Empty if the event in the path does not list the request's origin; for a path
/// without an event, if no event does.
std::optional<net::response> cors_preflight(const views::read_models& models, const net::request& r);

} // namespace sluice::http
