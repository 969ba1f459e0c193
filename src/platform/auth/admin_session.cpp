#include "platform/auth/admin_session.hpp"

#include "base/core/assert.hpp"

#include <algorithm>
#include <charconv>

namespace sluice::auth {

namespace {

std::string signed_session(crypto::hmac_sha256& secret, const admin_session& s) {
  auto text = s.key.name + ':' + std::to_string(to_ms(s.began)) + ':' + std::to_string(to_ms(s.expires)) + ':';
  auto mac = secret.sign(text + s.key.hash + ':' + s.csrf_token);
  crypto::append_base64url(text, {mac.data(), mac.size()});
  return text;
}

std::string_view take_cookie_part(std::string_view& rest) {
  auto part = rest.substr(0, rest.find(':'));
  rest.remove_prefix(std::min(rest.size(), part.size() + 1));
  return part;
}

/// A malformed time needs no check, since the cookie is compared with one that is made anew.
wall_time take_cookie_time(std::string_view& rest) {
  auto digits = take_cookie_part(rest);
  std::int64_t ms = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), ms);
  return wall_time_from_ms(ms);
}

} // namespace

admin_session admin_session::begin(domain::key_entry key, wall_time now) {
  std::string random(24, '\0');
  crypto::fill_random(random.data(), random.size());
  return {std::move(key), crypto::base64url(random), now, now + cookie_life};
}

void admin_session::renew(wall_time now) {
  expires = std::min<wall_time>(now + cookie_life, began + life_max);
}

login_ref admin_session::ref() const {
  return {login_ref::id_from(crypto::sha256_hex(csrf_token).substr(48)), began + life_max};
}

std::string session_cookie_name(std::string_view csrf_token) {
  return "sluice_session_" + crypto::sha256_hex(csrf_token).substr(0, 8);
}

session_cookie_signer::session_cookie_signer(const credentials& secrets) {
  SLUICE_ASSERT(!secrets.cluster_keys.empty(), "sessions are to be signed without a secret");
  for (const auto& from : secrets.cluster_keys) {
    auto key = crypto::hmac_sha256{from}.sign("sluice: console sessions of epoch " + std::to_string(secrets.epoch));
    secrets_.emplace_back(std::string_view{key.data(), key.size()});
  }
}

std::string session_cookie_signer::cookie_value(const admin_session& session) {
  return signed_session(secrets_.front(), session);
}

std::optional<admin_session> session_cookie_signer::verify(std::string_view cookie, std::string_view csrf_token,
                                                           std::span<const domain::key_entry> keys, wall_time now) {
  auto rest = cookie;
  auto name = take_cookie_part(rest);
  auto key = std::ranges::find_if(keys, [name](const auto& k) { return k.name == name; });
  if (key == keys.end() && !name.starts_with(admin_session::login_mark))
    return std::nullopt;
  auto began = take_cookie_time(rest);
  admin_session session{key != keys.end() ? *key : domain::key_entry{std::string{name}, {}}, std::string{csrf_token},
                        began, take_cookie_time(rest)};
  auto has_signed = [&](crypto::hmac_sha256& secret) {
    return crypto::equal_secrets(signed_session(secret, session), cookie);
  };
  if (session.expires <= now || std::ranges::none_of(secrets_, has_signed))
    return std::nullopt;
  return session;
}

} // namespace sluice::auth
