// A payment account, as the node's configuration names it.
#pragma once

#include "domain/payment_types.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace sluice::payments {

enum class provider_kind : std::uint8_t {
  sluice, // Sluice's own protocol
  stripe,
  toss,
};

struct account_settings {
  std::string name; // empty: the default account
  provider_kind provider{};
  std::string url;                          // scheme, host, port and any path prefix, without a final slash
  std::string secret;                       // the API key or bearer token; empty: none
  std::vector<std::string> webhook_secrets; // several during a rotation
  std::string ca_file;                      // empty: the system's certificate authorities
  std::string proxy;                        // empty: connect directly
  domain::account_mode mode{};              // from the key's prefix or, for Sluice's protocol, from the configuration
  // The provider's rate limits, for all nodes together. Sluice uses four fifths of them. 0: no limit.
  std::uint32_t calls_per_second = 0;
  std::uint32_t endpoint_calls_per_second = 0;
  milliseconds list_lag{}; // how long a payment may take to appear in the provider's list

  /// Whether buyers pay on the provider's page.
  bool redirects() const { return provider != provider_kind::sluice; }
};

} // namespace sluice::payments
