// The JWT with which the organiser's site or identity provider names a user.
#pragma once

#include "base/core/time/time.hpp"
#include "base/json/document.hpp"
#include "domain/model/definition/identity_provider.hpp"
#include "domain/model/definition/sale_settings.hpp"
#include "platform/auth/tokens.hpp"
#include "platform/auth/verification_key.hpp"

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::auth {

struct user_claim {
  std::string user = {};
  std::string wrong = {};                       // set: the token is not accepted, and why
  bool is_key_unknown = false;                  // a newer key set might verify it
  std::vector<std::string> groups = {};         // ids of buyer groups
  login_ref login = {};                         // if the user has signed in at Sluice
  std::vector<domain::claim_value> claims = {}; // for reports
  std::optional<double> issued = {};            // `iat`
};

struct checked_jwt {
  json::document claims = {};
  std::string wrong = {};      // set: why it is not accepted, to follow the token's name
  bool is_key_unknown = false; // a newer key set might verify it
};

/// Verifies the signature with one of `keys`, and the times. A key verifies only the algorithms of its type, and a key with an
/// id only tokens that have no other `kid`.
checked_jwt check_jwt(std::string_view token, std::span<const verification_key> keys, wall_time now);

/// The address in lower case. Empty if there is none, or the provider says that it has not verified it.
std::string verified_email_in(const json::document& claims);
/// The user id in this claim; empty if there is none.
std::string user_id_in(const json::document& claims, std::string_view claim);

/// Checks the token, and then its claims against `provider`.
user_claim read_user_token(std::string_view token, std::span<const verification_key> keys,
                           const domain::identity_provider& provider, std::string_view event, wall_time now,
                           std::span<const domain::buyer_group_definition> groups = {});

} // namespace sluice::auth
