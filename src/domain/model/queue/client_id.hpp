// Where a queue entry comes from, as a keyed hash that a bridge computes. The state machines never see an address.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>

namespace sluice::domain {

struct client_id {
  std::uint32_t network = 0;                        // of a /24, a /48 or a user id; 0: the client is unknown
  std::optional<std::uint32_t> host = std::nullopt; // the address within it, in 16 bits; empty: the whole network
  bool is_user = false;

  explicit operator bool() const { return network != 0; }

  /// Whether `other` is this client, or an address of this network.
  bool covers(const client_id& other) const {
    return network != 0 && network == other.network && is_user == other.is_user && (!host || host == other.host);
  }

  static void fields(auto& m, auto& f) { f(1, m.network)(2, m.host)(3, m.is_user); }

  friend auto operator<=>(const client_id&, const client_id&) = default;
};

/// What the queue table keeps of an entry's client, in `bytes` bytes.
struct client_row {
  static constexpr std::uint32_t bytes = 7;

  enum flag : std::uint8_t {
    user = 1,
    live = 2,
    slowed = 4, // waits in an overflow lane
    has_held = 8,
    has_bought = 16,
    listed = 32, // has a live entry on a waiting list
    proxy = 64,  // the address is probably a proxy's, and has no allowance
  };

  std::uint32_t network = 0;
  std::uint16_t host = 0;
  std::uint8_t flags = 0;

  explicit operator bool() const { return network != 0; }

  client_id client() const { return {network, host, has(user)}; }

  bool has(flag f) const { return (flags & f) != 0; }

  void set(flag f, bool is_on = true) { flags = static_cast<std::uint8_t>(is_on ? flags | f : flags & ~f); }

  /// Once its queue entry is no longer live.
  client_row ended() const { return {network, host, static_cast<std::uint8_t>(flags & ~(live | slowed))}; }

  friend bool operator==(const client_row&, const client_row&) = default;
};

} // namespace sluice::domain
