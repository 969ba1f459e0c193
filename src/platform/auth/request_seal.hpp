// Computes the fingerprint of a request that the log keeps with its Idempotency-Key. It is an HMAC with a cluster
// secret: the body may hold a card number, and a plain hash would reveal it to anyone who tries all possible numbers.
#pragma once

#include "base/crypto/crypto.hpp"
#include "domain/model/session/session_messages.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::auth {

/// Not thread-safe.
class request_seal {
public:
  /// Derives one secret from each of the cluster's keys, newest first. The first secret seals new requests; a repeated
  /// request is compared under all of them.
  explicit request_seal(const std::vector<std::string>& cluster_keys);

  domain::idempotency seal(const std::string& key, std::string_view request);

  /// The fingerprints with every secret and the one without, to find a remembered request. Never put them into the log.
  std::vector<domain::idempotency> all_forms(const std::string& key, std::string_view request);

private:
  struct secret {
    std::uint32_t number; // identifies the secret without revealing it; never 0
    crypto::hmac_sha256 key;
  };

  std::vector<secret> secrets_;
};

/// A hash without a secret, for a request that has no card number, and as logs from below feature level 4 have it.
domain::idempotency plain_fingerprint(const std::string& key, std::string_view request);

} // namespace sluice::auth
