// The OpenAPI description as a node serves it. README.md says what is written by hand and what is generated.
#pragma once

#include "api/http/route.hpp"

#include <cstdint>
#include <span>
#include <string>

namespace sluice::http {

/// `shop`: the operations below /api and /.well-known, with only the components that they use.
enum class described_operations : std::uint8_t { all, shop };

/// Throws if openapi.json lacks a route of the table, or names a problem or a field that does not exist.
std::string api_description(std::span<const route> table, described_operations which);

} // namespace sluice::http
