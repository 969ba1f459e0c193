// Whose tokens name the users of an event with `identity: signed`, beyond the single `identityKey`.
#pragma once

#include "domain/model/feature_level.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace sluice::domain {

constexpr std::size_t report_claims_max = 6;
constexpr std::size_t claim_value_bytes_max = 200;

/// One of a user's `report_claims`. It is personal data.
struct claim_value {
  std::string claim;
  std::string value;

  static void fields(auto& m, auto& f) { f(1, m.claim)(2, m.value); }

  friend bool operator==(const claim_value&, const claim_value&) = default;
};

struct identity_provider {
  std::string issuer = {};                     // what `iss` must be; empty: anything
  std::vector<std::string> audiences = {};     // `aud` must name one; none: it names the event, or is absent
  std::string jwks_url = {};                   // where the provider publishes its keys
  std::vector<std::string> keys = {};          // PEM
  std::string user_claim = {};                 // the claim with the user id; empty: `sub`
  std::string login = {};                      // the nodes' OpenID Connect client that buyers sign in with
  std::vector<std::string> report_claims = {}; // stored with a user's bookings; since `registration_level`

  std::string claim_of_user() const { return user_claim.empty() ? "sub" : user_claim; }

  bool is_set() const { return *this != identity_provider{}; }

  static void fields(auto& m, auto& f) {
    f(1, m.issuer)(2, m.audiences)(3, m.jwks_url)(4, m.keys)(5, m.user_claim)(6, m.login)(7, m.report_claims);
  }

  friend bool operator==(const identity_provider&, const identity_provider&) = default;
};

} // namespace sluice::domain
