#include "services/login/login_claims.hpp"

#include "base/core/hash/sha256.hpp"
#include "base/core/text/letters.hpp"
#include "base/core/text/text_id.hpp"
#include "platform/auth/claim_groups.hpp"
#include "platform/auth/user_token.hpp"

#include <algorithm>
#include <array>

namespace sluice::login {

namespace {

using json_kind = json::document::kind;

constexpr std::size_t claims_bytes_max = 2'000; // a cookie has at most 4 096 bytes, in base64
constexpr auto protocol_claims = std::to_array<std::string_view>(
    {"iss", "aud", "azp", "exp", "iat", "nbf", "jti", "sid", "nonce", "at_hash", "c_hash", "s_hash", "auth_time",
     "session_state", "picture", "email", "email_verified"});

json::document text_value(std::string text) {
  json::document value;
  value.is = json_kind::string;
  value.text = std::move(text);
  return value;
}

bool fits(const json::document& claims) {
  return json::canonical_json(claims).size() <= claims_bytes_max;
}

json::document only_used(const json::document& claims, const claims_in_use& in_use) {
  json::document kept;
  kept.is = json_kind::object;
  for (const auto& [claim, values] : in_use.values) {
    json::document own;
    own.is = json_kind::array;
    for (const auto& value : values)
      if (auth::has_claim_value(claims, claim, {value}) &&
          std::ranges::find(own.items, value, &json::document::text) == own.items.end())
        own.items.push_back(text_value(value));
    if (!own.items.empty())
      kept.fields.push_back({claim, std::move(own)});
  }
  for (auto& [claim, text] : auth::claim_values(claims, in_use.reported)) {
    if (kept.find(claim) != nullptr)
      continue;
    kept.fields.push_back({claim, text_value(std::move(text))});
    if (!fits(kept)) // a report's column is no reason to refuse the login
      kept.fields.pop_back();
  }
  return kept;
}

/// The first of these that can stand in a page's header.
std::string name_among(std::initializer_list<std::string_view> names) {
  constexpr std::size_t name_bytes_max = 128;
  for (auto name : names)
    if (!name.empty() && name.size() <= name_bytes_max && !control_in(name))
      return std::string{name};
  return {};
}

} // namespace

result<auth::login> login_from(const provider_settings& provider, json::document claims, wall_time now,
                               const std::function<claims_in_use()>& in_use) {
  auth::login who{auth::new_login_ref(now + provider.lifetime), provider.name};
  who.user = auth::user_id_in(claims, provider.user_claim);
  constexpr std::size_t user_bytes_max = 128;
  if (provider.user_claim == "sub" && who.user.size() > user_bytes_max) // OpenID Connect allows 255
    who.user = "sha256-" + hex(sha256(who.user));
  if (!is_valid_user(who.user))
    return {errc::token_invalid, "the claim `" + provider.user_claim +
                                     "` is missing, not verified, or no user id of 1 to 128 bytes; check the options "
                                     "`user-claim` and `scope`"};
  who.email = name_among({auth::verified_email_in(claims)});
  who.name = name_among({claims.text_of("name"), claims.text_of("preferred_username"), who.email, who.user});
  std::erase_if(claims.fields, [](const auto& field) {
    return std::ranges::find(protocol_claims, field.name) != protocol_claims.end();
  });
  if (!who.email.empty())
    claims.fields.push_back({"email", text_value(who.email)});
  who.claims = fits(claims) ? std::move(claims) : only_used(claims, in_use());
  if (!fits(who.claims))
    return {errc::token_invalid, "the user has so many of the claim values that buyer groups or staff name that they "
                                 "do not fit into a cookie"};
  return who;
}

} // namespace sluice::login
