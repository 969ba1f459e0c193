// What a gate is told on its command line.
#pragma once

#include "gate/line_rules.hpp"
#include "net/client_address.hpp"

#include <chrono>
#include <cstddef>
#include <string>
#include <vector>

namespace sluice::gate {

struct settings {
  std::string listen;
  std::string certificate; // PEM; empty: plain HTTP
  std::string key;
  std::vector<host_port> nodes; // of Sluice, for HTTP
  std::vector<line_rule> rules;
  web_address site; // of what no rule covers
  std::vector<http::address_range> trusted_proxies;
  std::chrono::seconds site_patience{60}; // until a site begins to answer
  std::size_t connections_max = 10'000;
  unsigned threads = 1;
};

/// Where people find the waiting page, and pages the node's files and its API.
inline constexpr std::string_view line_path = "/line/";

} // namespace sluice::gate
