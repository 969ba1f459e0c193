// Cross-origin resource sharing: pages of the origins that an event's file lists may call the public API.
#pragma once

#include "api/http/origin_index.hpp"
#include "base/net/request.hpp"
#include "base/net/response.hpp"
#include "platform/views/read_models.hpp"

#include <optional>
#include <string>

namespace sluice::http {

bool lists_origin(const domain::event_definition& event, std::string_view origin);

/// Whether a page on a listed origin has sent the request, and not one of Sluice's own pages.
bool is_from_listed_origin(const origin_index& origins, const net::request& r);

/// The CORS header lines of a response. `event`: the one that it is about; without one, every event's origins may read it.
std::string cors_fields(const origin_index& origins, const views::plan_view* event, const net::request& r);

/// The response to a preflight request. Empty if its origin may not call that path.
std::optional<net::response> cors_preflight(const views::read_models& models, const origin_index& origins,
                                            const net::request& r);

} // namespace sluice::http
