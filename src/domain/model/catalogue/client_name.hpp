// How the block list and the audit log name a client that is not an address: "user:ann", "device:d-…" or "hash:…".
#pragma once

#include <string>
#include <string_view>

namespace sluice::domain {

inline constexpr std::string_view user_client_prefix = "user:";
inline constexpr std::string_view device_client_prefix = "device:";
inline constexpr std::string_view hashed_client_prefix = "hash:"; // see queue/client_id.hpp

inline std::string user_client(std::string_view user) {
  return std::string{user_client_prefix}.append(user);
}

inline std::string device_client(std::string_view device) {
  return std::string{device_client_prefix}.append(device);
}

inline bool is_user_client(std::string_view client) {
  return client.starts_with(user_client_prefix);
}

/// Empty: the client is not a user.
inline std::string user_of_client(std::string_view client) {
  return std::string{is_user_client(client) ? client.substr(user_client_prefix.size()) : ""};
}

} // namespace sluice::domain
