// Where a request comes from, also behind proxies.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace sluice::net {

/// IPv4 as IPv6 has it, ::ffff:192.0.2.1.
struct client_address {
  std::array<std::uint8_t, 16> bytes{};

  /// Also with a port, as some proxies write it. Empty: not an address.
  static std::optional<client_address> from(std::string_view text);
  std::string text() const;

  bool is_v4() const;
  bool is_loopback() const;
  /// All but the first `bits` zero; of IPv4, the first `v4_bits`.
  client_address network(unsigned v4_bits, unsigned bits) const;

  friend auto operator<=>(const client_address&, const client_address&) = default;
};

/// "192.0.2.1", "10.0.0.0/8" or "2001:db8::/32".
struct address_range {
  client_address first;
  unsigned bits = 128; // of the 128

  static std::optional<address_range> from(std::string_view text);
  std::string text() const;
  bool has(const client_address& a) const;

  /// How many bits people write behind the slash.
  unsigned written_bits() const { return first.is_v4() ? bits - 96 : bits; }

  friend bool operator==(const address_range&, const address_range&) = default;
};

/// False for loopback, private, link-local, shared, reserved and multicast addresses, also within IPv6's forms of IPv4.
bool is_public(const client_address& address);

/// Each proxy adds the address it was called from to X-Forwarded-For. Those of `trusted` proxies are believed, from the last one on.
client_address real_client(const client_address& peer, std::string_view forwarded_for,
                           std::span<const address_range> trusted);

} // namespace sluice::net

namespace sluice::net {

/// Whether an outbound call may connect to an address, such as `is_public`. Empty: to any.
using address_filter = std::function<bool(const client_address&)>;

} // namespace sluice::net
