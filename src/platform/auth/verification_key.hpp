// Public keys that verify the signatures of other people's JWTs, read from PEM or from a JSON Web Key Set.
#pragma once

#include "base/core/result.hpp"

#include <memory>
#include <string>
#include <string_view>
#include <vector>

struct evp_pkey_st;

namespace sluice::auth {

/// RSA of 2048 bits or more, P-256, P-384, P-521 or Ed25519. Immutable, so threads may share one.
class verification_key {
public:
  /// The error's detail says what is wrong with the key.
  static result<verification_key> from_pem(std::string_view pem);
  /// The usable signature keys of a key set (RFC 7517); others are skipped. An error if there is none.
  static result<std::vector<verification_key>> from_key_set(std::string_view json);

  /// The `kid`; empty for a key from PEM.
  const std::string& id() const { return id_; }

  /// Whether this key signs with the JWS algorithm. Never true for `none` or an HMAC.
  bool supports(std::string_view algorithm) const;
  bool verifies(std::string_view algorithm, std::string_view text, std::string_view signature) const;

private:
  verification_key(std::shared_ptr<evp_pkey_st> key, std::string id, std::string algorithm)
      : key_{std::move(key)}, id_{std::move(id)}, algorithm_{std::move(algorithm)} {}

  bool is_usable() const;

  std::shared_ptr<evp_pkey_st> key_;
  std::string id_;
  std::string algorithm_; // the only one that its owner allows; empty: any that suits the key
};

} // namespace sluice::auth
