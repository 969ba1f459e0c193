// Cross-origin resource sharing: pages of the origins that an event's file lists may call the public API.
#pragma once

#include "base/net/request.hpp"
#include "base/net/response.hpp"
#include "platform/views/read_models.hpp"

#include <optional>
#include <string>

namespace sluice::http {

bool lists_origin(const domain::event_definition& event, std::string_view origin);

/// Whether any event lists the origin. With `login`: any event with that login, where "" is the one by mail.
bool is_listed_origin(const views::read_models& models, std::string_view origin,
                      std::optional<std::string_view> login = {});

/// Whether a page on a listed origin has sent the request, and not one of Sluice's own pages.
bool is_from_listed_origin(const views::read_models& models, const net::request& r);

/// The CORS header lines of a response. `event`: the one that it is about; without one, every event's origins may read it.
std::string cors_fields(const views::read_models& models, const views::plan_view* event, const net::request& r);

/// The response to a preflight request. Empty if its origin may not call that path.
std::optional<net::response> cors_preflight(const views::read_models& models, const net::request& r);

} // namespace sluice::http
