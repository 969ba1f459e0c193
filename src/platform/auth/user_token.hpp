// The JWT with which the organiser's site or identity provider names a user.
#pragma once

#include "base/core/time/time.hpp"
#include "domain/definition/identity_provider.hpp"
#include "domain/definition/sale_settings.hpp"
#include "platform/auth/verification_key.hpp"

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::auth {

struct user_claim {
  std::string user = {};
  std::string wrong = {};               // set: the token is not accepted, and why
  bool is_key_unknown = false;          // a newer key set might verify it
  std::vector<std::string> groups = {}; // ids of buyer groups
};

/// Verifies the signature with one of `keys`, and then the claims against `provider`. A key verifies only the algorithms of its
/// type, and a key with an id only tokens that have no other `kid`.
user_claim read_user_token(std::string_view token, std::span<const verification_key> keys,
                           const domain::identity_provider& provider, std::string_view event, wall_time now,
                           std::span<const domain::buyer_group_definition> groups = {});

} // namespace sluice::auth
