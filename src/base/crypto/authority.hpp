// The cluster's certificate authority (CA), and the certificates with which nodes authenticate each other. All texts are PEM.
// Each function throws std::runtime_error if its input is unusable.
#pragma once

#include "base/core/time/time.hpp"

#include <string>

namespace sluice::crypto {

struct authority {
  std::string certificate;
  std::string key;

  friend bool operator==(const authority&, const authority&) = default;
};

std::string new_private_key();
std::string public_key_of(const std::string& private_key);

authority new_authority(wall_time now);
/// The CA in `certificate_file`, which may list several, whose key is in `key_file`. It must not have expired.
authority read_authority(const std::string& certificate_file, const std::string& key_file, wall_time now);

/// Valid as client and server. Its subject is the node's name, which nodes check against their list; the address does not matter.
std::string issue_certificate(const authority& by, const std::string& public_key, const std::string& name,
                              wall_time now);

/// Whether the node needs a new certificate: `certificate` is unreadable, has another name or issuer, or is half through its
/// lifetime. One that ends with its CA cannot be extended.
bool is_renewal_due(const std::string& certificate, const authority& by, const std::string& name, wall_time now);

/// The SHA-256 digest of its DER form, in hex.
std::string fingerprint_of(const std::string& certificate);

} // namespace sluice::crypto
