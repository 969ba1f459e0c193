// Requests to a gate's site for which no person waits. They take no place. Pure functions.
#pragma once

#include "base/net/request.hpp"

#include <string_view>

namespace sluice::http {

/// A browser sends it by itself, or the proxy's rules say so. It neither begins nor renews a visit.
bool is_background(const net::request& check);

/// A search engine, a link preview or a monitor that says what it is.
bool is_robot(std::string_view user_agent);

/// One of those two. A robot that shows a token knows the queue, and counts as an API client.
bool is_unattended(const net::request& check);

} // namespace sluice::http
