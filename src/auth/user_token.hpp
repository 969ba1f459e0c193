// A token by which the organiser's own site says who somebody is: a JWT, signed with the private half of the event's
// `identityKey`.
#pragma once

#include "core/time.hpp"

#include <string>
#include <string_view>

namespace sluice::http {

struct user_claim {
  std::string user;  // the token's `sub`
  std::string wrong; // set: the token is not accepted, and why
};

/// Takes RS256, ES256 and EdDSA, as the key demands; the token's own `alg` chooses nothing. `event`: what `aud` has to name, if
/// it is there.
user_claim read_user_token(std::string_view token, const std::string& key_pem, std::string_view event, wall_time now);

/// Why this is no public key for such tokens; empty: it is one.
std::string complaint_about_key(const std::string& pem);

} // namespace sluice::http
