// "host:port", as in options and as nodes tell each other.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace sluice {

struct host_port {
  std::string host; // a name or an address, IPv6 without brackets
  std::uint16_t port = 0;

  std::string text() const;

  friend bool operator==(const host_port&, const host_port&) = default;
};

/// Reads "127.0.0.1:8080", "[::1]:8080" and "example.com:80". Empty on anything else.
std::optional<host_port> host_port_from(std::string_view text);

} // namespace sluice
