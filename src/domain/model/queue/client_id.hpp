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

/// What the queue table keeps of an entry's client, in `bytes` bytes, one for `seats`, and `address_bytes` for a login.
struct client_row {
  static constexpr std::uint32_t bytes = 7;
  static constexpr std::uint32_t address_bytes = 6;
  static constexpr std::uint8_t seats_max = 255; // or more

  enum flag : std::uint8_t {
    user = 1,
    live = 2,
    slowed = 4, // waits in an overflow lane, and has not been released
    has_held = 8,
    has_bought = 16,
    listed = 32,           // has a live entry on a waiting list
    proxy = 64,            // the address is probably a proxy's, and has no allowance
    listed_in_share = 128, // that entry on a list counts against the client's share
  };

  std::uint32_t network = 0;
  std::uint16_t host = 0;
  std::uint8_t flags = 0;
  std::uint8_t seats = 0;       // the most that it has had at once, held and bought; 0: none, or unknown
  std::uint16_t login_host = 0; // where a login has joined from, for staff; no share applies to it
  std::uint32_t login_network = 0;

  explicit operator bool() const { return network != 0; }

  client_id client() const { return {network, host, has(user)}; }

  /// It may be unknown for a login.
  client_id address() const { return has(user) ? client_id{login_network, login_host} : client(); }

  bool has(flag f) const { return (flags & f) != 0; }

  void set(flag f, bool is_on = true) { flags = static_cast<std::uint8_t>(is_on ? flags | f : flags & ~f); }

  /// Once its queue entry is no longer live.
  client_row ended() const {
    auto row = *this;
    row.set(live, false);
    row.set(slowed, false);
    return row;
  }

  friend bool operator==(const client_row&, const client_row&) = default;
};

} // namespace sluice::domain
