// A payment account, as the node's configuration names it.
#pragma once

#include "domain/model/payment/payment_types.hpp"

#include <cstdint>
#include <string>
#include <string_view>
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
  milliseconds list_lag{};      // how long a payment may take to appear in the provider's list
  std::string proxy_login = {}; // "USER:PASSWORD"; empty: none

  /// Whether buyers pay on the provider's page.
  bool redirects() const { return provider != provider_kind::sluice; }
};

/// The name of the default account in URLs, commands and metrics. No named account can have it.
constexpr std::string_view default_account_label = "default";

inline std::string label_of_account(std::string_view name) {
  return std::string{name.empty() ? default_account_label : name};
}

inline std::string account_labelled(std::string_view label) {
  return std::string{label == default_account_label ? std::string_view{} : label};
}

/// As in the configuration.
constexpr std::string_view provider_word(provider_kind provider) {
  return provider == provider_kind::stripe ? "stripe" : provider == provider_kind::toss ? "toss" : "sluice";
}

} // namespace sluice::payments
