// Reads bodies, query parameters and header fields of a request. Pure functions.
#pragma once

#include "base/core/result.hpp"
#include "base/json/document.hpp"
#include "base/net/limits.hpp"
#include "base/net/request.hpp"
#include "base/net/response.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace sluice::http {

/// The body as a JSON object.
result<json::document> json_body(const net::request& r, const net::server_limits& limits);
/// The same, but an absent body, or null, reads as {}.
result<json::document> optional_json_body(const net::request& r, const net::server_limits& limits);

/// The problem response that lists up to 100 of a body's `mistakes`, of which there must be at least one.
net::response validation_problem(std::span<const json::document_error> mistakes, std::string_view request_id,
                                 std::string_view path, std::string_view summary = {});

/// A whole number from the query, at most 2^53; `otherwise` if the parameter is absent.
result<std::uint64_t> query_number(const net::request& r, std::string_view name, std::uint64_t otherwise);
/// The query parameter `waitMs`, reduced to `most`; 0 if it is absent.
result<std::chrono::milliseconds> query_wait(const net::request& r, std::chrono::milliseconds most);
/// The wait from `Prefer: wait=<seconds>`, reduced to `most`. Empty if the client asks for none.
std::optional<std::chrono::milliseconds> preferred_wait(const net::request& r, std::chrono::milliseconds most);

/// The Idempotency-Key without quotes. A missing one is an error.
result<std::string> idempotency_key(const net::request& r);

/// What follows "Bearer ", in any letter case, in the Authorization field; empty for other schemes.
std::string_view bearer_token(const net::request& r);
/// The visitor's token, from Authorization or else X-Queue-Token; empty if there is none.
std::string_view visitor_token(const net::request& r);

} // namespace sluice::http
