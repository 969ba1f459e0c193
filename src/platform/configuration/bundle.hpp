// What every node gets from its cluster: the shared settings and the CA. The catalogue stores it encrypted with cluster.key.
#pragma once

#include "base/crypto/authority.hpp"
#include "platform/configuration/shared_options.hpp"

namespace sluice::configuration {

struct bundle {
  std::string id = {}; // random; a node restarts when it changes
  configuration::values values = {};
  std::vector<crypto::authority> authorities = {}; // trusted; two while the CA is replaced, the old one first
  bool is_new_signing = false;                     // the second one issues the certificates

  const crypto::authority& signer() const { return is_new_signing ? authorities.back() : authorities.front(); }

  /// The content of ca.crt.
  std::string trusted() const;

  friend bool operator==(const bundle&, const bundle&) = default;
};

std::string new_bundle_id();

/// One of three steps, each of which all nodes must have before the next: trust a new CA, get certificates from it, and
/// distrust the old one. The last restarts the nodes, which closes the connections that the old one has authenticated.
bundle with_next_authority(bundle b, wall_time now);

/// Appends a signature, by which a node refuses an invented join token without asking the catalogue, and the CA's fingerprint.
std::string signed_token(const std::string& token, std::string_view key, const bundle& b);
bool is_signed_token(std::string_view token, std::string_view key);

/// JSON.
std::string to_text(const bundle& b);
std::optional<bundle> bundle_from(std::string_view text);
/// Empty if there is none, or if it was sealed with another key, as after the restore of a snapshot.
std::optional<bundle> unseal_bundle(std::string_view key, std::string_view sealed);

} // namespace sluice::configuration
