// Selects requests by path, URL, method, address, header, staff pass or query. Pure functions.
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
struct request_pattern {
  std::vector<std::string> paths; // each with everything below it
  std::vector<std::string> urls;  // a path and its whole query, in which a segment or a value "*" stands for any
  std::vector<std::string> methods;
  std::vector<net::address_range> addresses;
  std::vector<std::pair<std::string, std::string>> fields; // name and value
  std::vector<std::string> parameters;                     // "NAME=VALUE", or "NAME" for any value
  std::vector<std::string> passes;                         // secrets, of which the staff cookie must have one
};

/// Reads "path=/hooks method=POST address=192.0.2.0/24 header=X-Staff:secret query=do=logout". Empty: `why` says what is
/// wrong.
std::optional<request_pattern> read_pattern(std::string_view text, std::string& why);

bool accepts_pass(const request_pattern& e, std::string_view secret);

/// `field` returns the value of one of the request's header fields. Every reading of the path must match.
bool matches(const request_pattern& e, std::string_view method, std::string_view origin_form,
             const net::client_address& client, const std::function<std::string(const std::string&)>& field);

} // namespace sluice::gate
