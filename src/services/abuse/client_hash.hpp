// Turns addresses and logins into the ids by which events know their clients.
#pragma once

#include "base/crypto/crypto.hpp"
#include "base/net/client_address.hpp"
#include "domain/model/queue/client_id.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace sluice::abuse {

/// Not thread-safe.
class client_hash {
public:
  /// The same `secret` on all nodes.
  explicit client_hash(std::string_view secret) : hash_{"client/" + std::string{secret}} {}

  /// An IPv6 address stands for its /64. The addresses of one network all have different ids.
  domain::client_id of_address(const net::client_address& address);
  domain::client_id of_user(std::string_view user);

  /// The addresses or networks that make up a client of the block list. None for a user or a device, and if they are over 256.
  std::vector<domain::client_id> of_listed(std::string_view client);

private:
  crypto::keyed_hash hash_;
};

} // namespace sluice::abuse
