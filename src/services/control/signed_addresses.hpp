// Address claims as they are sent and stored. Without TLS, a handshake proves only that its sender knows values that are
// in every backup, so claims carry a signature that needs cluster.key.
#pragma once

#include "services/control/policy/address_book.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::control {

/// Returns a SignedAddresses message.
std::string sign_addresses(const std::vector<address_claim>& claims, std::string_view cluster_key);

/// Empty if the bytes are malformed or were signed with another key.
std::optional<std::vector<address_claim>> verify_addresses(const std::string& bytes, std::string_view cluster_key);

} // namespace sluice::control
