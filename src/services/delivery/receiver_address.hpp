// Which receivers may be called, and by which route.
#pragma once

#include "base/net/client_address.hpp"

#include <string>
#include <vector>

namespace sluice::delivery {

struct outbound_settings {
  std::vector<std::string> allowed = {}; // hosts that may have loopback or private addresses
  std::string proxy = {};
  std::string proxy_login = {};
  std::vector<std::string> direct = {}; // hosts that are called without the proxy; "*": all
  bool is_test = false;                 // the subject of each mail says so
};

struct receiver_route {
  std::string host;
  net::address_filter may_connect; // empty for an allowed host
  bool uses_proxy = false;
};

receiver_route route_to(const std::string& url, const outbound_settings& settings);

/// What is wrong with a receiver's URL, as far as can be told without calling it; empty: nothing.
std::string complaint_about_receiver(const std::string& url, const std::vector<std::string>& allowed);
/// Completes "the address …" for a host that is neither public nor allowed.
std::string private_host_text(const std::string& host);

} // namespace sluice::delivery
