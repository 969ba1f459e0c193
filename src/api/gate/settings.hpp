// What a gate is told on its command line.
#pragma once

#include "api/gate/access/line_rules.hpp"
#include "base/net/client_address.hpp"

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
  std::string lines;            // --lines
  std::string exemptions;       // --exempt
  std::string background;       // --background
  std::string ends;             // --end-visit
  std::string rules_file;       // empty: none
  rule_set rules;               // from those, at the start
  web_address site;             // of what no rule covers
  std::vector<net::address_range> trusted_proxies;
  std::chrono::seconds site_patience{60}; // until a site begins to answer
  std::string site_ca_file;               // PEM; empty: HTTPS sites are verified with the system's CAs
  std::string site_tls_name;              // in the certificate of `site`; empty: its host
  std::chrono::seconds drain_timeout{30}; // how long a stopping gate waits for requests in flight
  bool forwards_sluice_cookies = false;   // to the sites
  std::size_t connections_max = 10'000;
  unsigned threads = 1;
};

/// Reads the rules of the command line and of `rules_file`. Empty: `why` says what is wrong.
std::optional<rule_set> load_rules(const settings& s, std::string& why);

/// Where people find the waiting page, and pages the node's files and its API.
inline constexpr std::string_view line_path = "/line/";

} // namespace sluice::gate
