#include "services/login/login_claims.hpp"

#include "base/core/hash/sha256.hpp"
#include "base/core/text/letters.hpp"
#include "base/core/text/text_id.hpp"
#include "platform/auth/claim_groups.hpp"
#include "platform/auth/user_token.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <sstream>

namespace sluice::login {

namespace {

using json_kind = json::document::kind;

constexpr auto protocol_claims = std::to_array<std::string_view>(
    {"iss", "aud", "azp", "exp", "iat", "nbf", "jti", "sid", "nonce", "at_hash", "c_hash", "s_hash", "auth_time",
     "session_state", "picture", "email", "email_verified"});

json::document text_value(std::string text) {
  json::document value;
  value.is = json_kind::string;
  value.text = std::move(text);
  return value;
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
  bool is_compressed = !auth::fit_into_cookie(kept, false); // only if need be
  for (auto& [claim, text] : auth::claim_values(claims, in_use.reported)) {
    if (kept.find(claim) != nullptr)
      continue;
    kept.fields.push_back({claim, text_value(std::move(text))});
    if (!auth::fit_into_cookie(kept, is_compressed)) // a report's column is no reason to refuse the login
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

std::vector<std::string> words_of_claim(std::string_view text) {
  std::istringstream words{std::string{text}};
  return {std::istream_iterator<std::string>{words}, {}};
}

/// A directory's attribute may come as a list of one, and a list as one text.
void normalise_lists(const provider_settings& provider, json::document& claims) {
  for (auto& field : claims.fields) {
    auto& value = field.value;
    if ((field.name == "email" || field.name == "name") && value.items.size() == 1)
      value = text_value(value.items.front().text);
    if (value.is != json_kind::string || std::ranges::count(provider.list_claims, field.name) == 0)
      continue;
    value.is = json_kind::array;
    std::ranges::transform(words_of_claim(std::exchange(value.text, {})), std::back_inserter(value.items), text_value);
  }
}

/// Entra ID has `xms_edov` instead of `email_verified`.
bool vouches_for_email(const json::document& claims) {
  return auth::has_claim_value(claims, "email_verified", {"true"}) ||
         auth::has_claim_value(claims, "xms_edov", {"true", "1"});
}

} // namespace

std::string why_claims_are_ignored(const provider_settings& provider, const json::document& claims,
                                   const claims_in_use& in_use) {
  const auto* elsewhere = claims.find("_claim_names");
  for (const auto& [claim, values] : in_use.values) {
    bool is_left_out = (elsewhere != nullptr && elsewhere->find(claim) != nullptr) ||
                       (claim == "groups" && claims.find("hasgroups") != nullptr);
    if (is_left_out && claims.find(claim) == nullptr)
      return "the provider left out the claim `" + claim +
             "`, as Entra ID does for a person with more than 200 groups; have it send only the groups that are assigned to the application, or use app roles";
    auto words = words_of_claim(claims.text_of(claim));
    if (words.size() > 1 && std::ranges::count(provider.list_claims, claim) == 0 &&
        !auth::has_claim_value(claims, claim, values) && std::ranges::find_first_of(words, values) != words.end())
      return "the claim `" + claim +
             "` matches only if it is split at its spaces; if it is a list, name it in the login's option `list-claims`";
  }
  return {};
}

result<auth::login> login_from(const provider_settings& provider, json::document claims, wall_time now,
                               const std::function<claims_in_use()>& in_use) {
  auth::login who{auth::new_login_ref(now + provider.lifetime), provider.name};
  normalise_lists(provider, claims);
  who.is_email_verified = provider.trusts_email || vouches_for_email(claims);
  if (provider.trusts_email)
    std::erase_if(claims.fields, [](const auto& field) { return field.name == "email_verified"; });
  who.user = auth::user_id_in(claims, provider.user_claim);
  constexpr std::size_t user_bytes_max = 128;
  if (provider.user_claim == "sub" && who.user.size() > user_bytes_max) // OpenID Connect allows 255
    who.user = "sha256-" + hex(sha256(who.user));
  if (!is_valid_user(who.user))
    return {errc::token_invalid, "the claim `" + provider.user_claim +
                                     "` is missing, not verified, or no user id of 1 to 128 bytes; check the options "
                                     "`user-claim` and `scope`"};
  who.email = name_among({auth::verified_email_in(claims)});
  who.name = name_among(
      {claims.text_of("name"), claims.text_of("preferred_username"), claims.text_of("nickname"), who.email, who.user});
  std::erase_if(claims.fields, [](const auto& field) {
    return std::ranges::find(protocol_claims, field.name) != protocol_claims.end();
  });
  if (!who.email.empty())
    claims.fields.push_back({"email", text_value(who.email)});
  who.claims = auth::fit_into_cookie(claims, false) ? std::move(claims) : only_used(claims, in_use());
  if (!auth::fit_into_cookie(who.claims, true))
    return {errc::token_invalid, "the user has so many of the claim values that buyer groups or staff name that they "
                                 "do not fit into a cookie"};
  return who;
}

bool may_predate(const json::document& claims, wall_time moment, wall_time now) {
  const auto* began = claims.find("auth_time");
  if (began == nullptr || began->is != json::document::kind::integer)
    return now - moment < std::chrono::days{30};
  return began->integer <= std::chrono::floor<std::chrono::seconds>(moment.time_since_epoch()).count();
}

} // namespace sluice::login
