#include "platform/auth/login.hpp"

#include "base/core/assert.hpp"
#include "base/core/wire/packed_bytes.hpp"
#include "base/crypto/crypto.hpp"

#include <cstring>
#include <utility>

namespace sluice::auth {

namespace {

constexpr std::size_t claims_bytes_max = 2'000; // a cookie has at most 4 096 bytes, in base64
constexpr std::size_t unpacked_claims_bytes_max = 32'000;

std::string packed_claims(std::string_view claims) {
  return crypto::base64url(pack(claims));
}

std::string random_text() {
  std::string bytes(32, '\0');
  crypto::fill_random(bytes.data(), bytes.size());
  return crypto::base64url(bytes);
}

std::string tag_of(char kind, login_use use) {
  return {kind, static_cast<char>(use)};
}

std::int64_t sealed_number(const json::document& sealed, std::string_view name) {
  const auto* number = sealed.find(name);
  return number != nullptr ? number->integer : 0;
}

wall_time end_in(const json::document& sealed) {
  return wall_time_from_ms(sealed_number(sealed, "exp"));
}

} // namespace

login_attempt login_attempt::begin(std::string provider, std::string return_to, wall_time now) {
  constexpr std::chrono::minutes life{30};
  return {std::move(provider), random_text(), random_text(), random_text(), std::move(return_to), now + life};
}

login_ref new_login_ref(wall_time expires) {
  login_ref ref{0, std::chrono::time_point_cast<std::chrono::seconds>(expires)}; // as a token has it
  while (ref.id == 0)
    crypto::fill_random(&ref.id, sizeof(ref.id));
  return ref;
}

login_sealer::login_sealer(const credentials& secrets) {
  SLUICE_ASSERT(!secrets.cluster_keys.empty(), "logins are to be sealed without a secret");
  for (const auto& from : secrets.cluster_keys) {
    auto key = crypto::hmac_sha256{from}.sign("sluice: logins of epoch " + std::to_string(secrets.epoch));
    keys_.emplace_back(key.data(), key.size());
  }
}

bool fit_into_cookie(const json::document& claims, bool may_compress) {
  auto text = json::canonical_json(claims);
  return text.size() <= claims_bytes_max ||
         (may_compress && text.size() <= unpacked_claims_bytes_max && packed_claims(text).size() <= claims_bytes_max);
}

std::string login_sealer::seal(login_use use, const login& who) const {
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("id", who.ref.text()).field("exp", to_ms(who.ref.expires)).field("by", who.provider);
  w.field("sub", who.user).field("name", who.name).field("email", who.email);
  w.field("rvn", who.ref.serial).field("verified", who.is_email_verified ? 1 : 0);
  auto claims = json::canonical_json(who.claims);
  if (claims.size() > claims_bytes_max)
    w.field("packed", packed_claims(std::exchange(claims, "{}")));
  w.key("claims").raw(claims).end_object();
  return seal_json(tag_of('L', use), text);
}

std::optional<login> login_sealer::open(login_use use, std::string_view sealed) const {
  auto found = open_json(tag_of('L', use), sealed);
  const auto* claims = found ? found->find("claims") : nullptr;
  if (claims == nullptr)
    return std::nullopt;
  auto text = [&](std::string_view name) { return std::string{found->text_of(name)}; };
  auto packed = crypto::from_base64url(text("packed"));
  auto unpacked = json::parse_json(packed ? unpack(*packed, unpacked_claims_bytes_max).value_or("") : "");
  claims = unpacked ? &*unpacked : claims;
  login_ref ref{login_ref::id_from(text("id")), end_in(*found)};
  ref.serial = static_cast<std::uint32_t>(sealed_number(*found, "rvn"));
  ref.is_of_provider = !text("by").empty();
  return login{
      ref, text("by"), text("sub"), text("name"), text("email"), *claims, sealed_number(*found, "verified") == 1};
}

std::string login_sealer::seal_attempt(login_use use, const login_attempt& attempt) const {
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("by", attempt.provider).field("state", attempt.state).field("nonce", attempt.nonce);
  w.field("verifier", attempt.verifier)
      .field("to", attempt.return_to)
      .field("exp", to_ms(attempt.expires))
      .end_object();
  return seal_json(tag_of('A', use), text);
}

std::optional<login_attempt> login_sealer::open_attempt(login_use use, std::string_view sealed, wall_time now) const {
  auto found = open_json(tag_of('A', use), sealed);
  if (!found || end_in(*found) <= now)
    return std::nullopt;
  auto text = [&](std::string_view name) { return std::string{found->text_of(name)}; };
  return login_attempt{text("by"), text("state"), text("nonce"), text("verifier"), text("to"), end_in(*found)};
}

std::uint32_t login_sealer::person_of(std::string_view user) const {
  std::uint32_t person = 0;
  std::memcpy(&person, crypto::hmac_sha256{"person " + keys_.front()}.sign(user).data(), sizeof(person));
  return person;
}

std::string login_sealer::seal_json(std::string tag, const std::string& text) const {
  return crypto::base64url(crypto::seal(keys_.front(), tag.append(text)));
}

std::optional<json::document> login_sealer::open_json(const std::string& tag, std::string_view sealed) const {
  auto bytes = crypto::from_base64url(sealed);
  for (std::size_t i = 0; bytes && i < keys_.size(); ++i)
    if (auto plain = crypto::unseal(keys_[i], *bytes); plain && plain->starts_with(tag))
      if (auto parsed = json::parse_json(std::string_view{*plain}.substr(tag.size())))
        return std::move(*parsed);
  return std::nullopt;
}

} // namespace sluice::auth
