// The file with which the owner of a data folder asks for a new admin key. sluicectl writes it, and the node consumes it.
#pragma once

#include <string>
#include <string_view>

namespace sluice::control {

/// In the data folder. One line: the key's SHA-256 in hex. The key itself is never stored there.
constexpr const char* key_request_file = "admin-key.request";

/// The name under which the cluster lists the key with this hash.
inline std::string recovered_key_name(std::string_view hash) {
  return "recovered-" + std::string{hash.substr(0, 8)};
}

} // namespace sluice::control
