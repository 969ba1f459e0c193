#pragma once

#include "platform/auth/tokens.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace sluice::auth {

/// The cluster's identity and secrets. The node takes them from the catalogue once, after the cluster is founded.
struct credentials {
  std::string cluster_id;
  std::uint32_t epoch = 0;
  std::shared_ptr<const key_ring> keys;
  std::vector<std::string> cluster_keys; // secrets that request_seal derives its own from, newest first
};

} // namespace sluice::auth
