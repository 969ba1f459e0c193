// Requests that skip the queue, such as a provider's call-backs, monitors and staff. Pure functions.
#pragma once

#include "base/net/client_address.hpp"

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace sluice::gate {

/// A request must match every kind of condition that is given, and one value of each.
struct exemption {
  std::vector<std::string> paths; // each with everything below it
  std::vector<std::string> methods;
  std::vector<net::address_range> addresses;
  std::vector<std::pair<std::string, std::string>> fields; // name and value
};

/// Reads "path=/hooks method=POST address=192.0.2.0/24 header=X-Staff:secret". Empty: `why` says what is wrong.
std::optional<exemption> read_exemption(std::string_view text, std::string& why);

/// `field` returns the value of one of the request's header fields. Every reading of the path must match.
bool is_exempt(const exemption& e, std::string_view method, std::string_view origin_form,
               const net::client_address& client, const std::function<std::string(const std::string&)>& field);

} // namespace sluice::gate
