#include "api/gate/access/public_routes.hpp"

#include "api/gate/access/request_path.hpp"
#include "api/gate/access/rule_path.hpp"

#include <algorithm>
#include <array>

namespace sluice::gate {

namespace {

constexpr auto public_files = std::to_array<std::string_view>(
    {"/", "/healthz", "/readyz", "/docs", "/door", "/openapi.json", "/embed.js", "/.well-known/jwks.json"});

/// Each with everything below it.
constexpr auto public_folders =
    std::to_array<std::string_view>({"/pages", "/plain", "/api/v1/events", "/api/v1/reservations", "/api/v1/payments",
                                     "/api/v1/door", "/api/v1/concerts", "/api/v1/me", "/api/v1/logins"});

bool is_public_path(std::string_view path) {
  auto contains_path = [path](std::string_view folder) { return is_within(folder, path); };
  return std::find(public_files.begin(), public_files.end(), path) != public_files.end() ||
         std::any_of(public_folders.begin(), public_folders.end(), contains_path);
}

} // namespace

bool is_public_route(std::string_view origin_form) {
  // Nodes read paths literally, but a load balancer between the gate and the nodes may not.
  auto readings = path_readings(origin_form);
  return !readings.empty() && std::all_of(readings.begin(), readings.end(), is_public_path);
}

} // namespace sluice::gate
