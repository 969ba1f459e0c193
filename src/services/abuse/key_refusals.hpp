// Counts the API keys that a node refuses, and decides which refusals are logged and rate-limited.
#pragma once

#include "base/net/client_address.hpp"
#include "services/abuse/spending.hpp"

#include <array>
#include <chrono>
#include <cstdint>
#include <mutex>
#include <string_view>

namespace sluice::abuse {

enum class key_refusal : std::uint8_t { unknown, role, tls };

inline constexpr auto key_refusal_words = std::to_array<std::string_view>({"unknown", "role", "tls"});

/// Hears only of keys that were already refused, so no number of attempts can lock out a valid one. The caller passes the
/// time. Its memory is fixed. Thread-safe.
class key_refusals {
public:
  /// Unknown keys from one client. One more fits every second, which is the Retry-After of a 429.
  static constexpr spending::terms attempts_per_client{60, 60, domain::limit_method::bucket};
  static constexpr spending::terms lines_per_client{1, 60, domain::limit_method::bucket}; // for each reason
  static constexpr spending::terms lines_per_node{20, 60, domain::limit_method::bucket};

  struct verdict {
    bool is_limited = false;
    bool is_logged = false;
    std::uint64_t unlogged = 0; // with `is_logged`: the refusals since the previous line
  };

  /// A client is an IPv4 address, or an IPv6 network of 64 bits.
  verdict record(key_refusal why, const net::client_address& from, std::chrono::nanoseconds now);

  std::uint64_t total(key_refusal why) const;

private:
  mutable std::mutex lock_;
  spending clients_{std::size_t{1} << 13};
  spending lines_{4}; // a table of its own, so that a flood of addresses cannot evict the node's counter
  std::array<std::uint64_t, key_refusal_words.size()> totals_{};
  std::uint64_t unlogged_ = 0;
};

} // namespace sluice::abuse
