#include "auth/user_token.hpp"

#include "codec/document.hpp"
#include "crypto/crypto.hpp"

#include <cstdlib>
#include <memory>
#include <optional>

#include <openssl/bio.h>
#include <openssl/ec.h>
#include <openssl/ecdsa.h>
#include <openssl/evp.h>
#include <openssl/pem.h>

namespace sluice::http {

namespace {

using public_key = std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)>;

public_key key_from(const std::string& pem) {
  auto* text = BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size()));
  public_key key{PEM_read_bio_PUBKEY(text, nullptr, nullptr, nullptr), EVP_PKEY_free};
  BIO_free(text);
  return key;
}

/// The `alg` of tokens signed with such a key; empty: none that is taken.
std::string_view algorithm_of(EVP_PKEY* key) {
  switch (EVP_PKEY_base_id(key)) {
  case EVP_PKEY_RSA:
    return EVP_PKEY_bits(key) >= 2048 ? "RS256" : "";
  case EVP_PKEY_EC: {
    char curve[32] = {};
    std::size_t size = 0;
    return EVP_PKEY_get_group_name(key, curve, sizeof curve, &size) == 1 && std::string_view{curve} == "prime256v1"
               ? "ES256"
               : "";
  }
  case EVP_PKEY_ED25519:
    return "EdDSA";
  default:
    return "";
  }
}

/// OpenSSL reads a DER sequence of the two numbers that a JWT has side by side (RFC 7518, 3.4).
std::string as_der(std::string_view signature) {
  if (signature.size() != 64)
    return {};
  const auto* bytes = reinterpret_cast<const unsigned char*>(signature.data());
  auto* pair = ECDSA_SIG_new();
  ECDSA_SIG_set0(pair, BN_bin2bn(bytes, 32, nullptr), BN_bin2bn(bytes + 32, 32, nullptr));
  unsigned char* der = nullptr;
  auto size = i2d_ECDSA_SIG(pair, &der);
  std::string made{reinterpret_cast<char*>(der), size > 0 ? static_cast<std::size_t>(size) : 0};
  OPENSSL_free(der);
  ECDSA_SIG_free(pair);
  return made;
}

bool is_signed_by(EVP_PKEY* key, std::string_view text, std::string signature) {
  if (EVP_PKEY_base_id(key) == EVP_PKEY_EC)
    signature = as_der(signature);
  const auto* digest = EVP_PKEY_base_id(key) == EVP_PKEY_ED25519 ? nullptr : EVP_sha256();
  auto* context = EVP_MD_CTX_new();
  auto bytes = [](std::string_view s) { return reinterpret_cast<const unsigned char*>(s.data()); };
  bool ok = EVP_DigestVerifyInit(context, nullptr, digest, nullptr, key) == 1 &&
            EVP_DigestVerify(context, bytes(signature), signature.size(), bytes(text), text.size()) == 1;
  EVP_MD_CTX_free(context);
  return ok;
}

std::optional<codec::document> part_of(std::string_view text) {
  auto bytes = from_base64url(text);
  if (!bytes)
    return std::nullopt;
  auto parsed = codec::parse_json(*bytes);
  if (!parsed || parsed->is != codec::document::kind::object)
    return std::nullopt;
  return std::move(*parsed);
}

std::string text_in(const codec::document& d, std::string_view name) {
  const auto* found = d.find(name);
  return found != nullptr && found->is == codec::document::kind::string ? found->text : std::string{};
}

/// Seconds since 1970, perhaps with a fraction.
std::optional<double> time_in(const codec::document& d, std::string_view name) {
  const auto* found = d.find(name);
  if (found == nullptr)
    return std::nullopt;
  if (found->is == codec::document::kind::integer)
    return static_cast<double>(found->integer);
  return found->is == codec::document::kind::real ? std::optional{std::strtod(found->text.c_str(), nullptr)}
                                                  : std::nullopt;
}

bool is_meant_for(const codec::document& claims, std::string_view event) {
  const auto* audience = claims.find("aud");
  if (audience == nullptr || audience->text == event)
    return true;
  for (const auto& one : audience->items)
    if (one.text == event)
      return true;
  return false;
}

} // namespace

std::string complaint_about_key(const std::string& pem) {
  auto key = key_from(pem);
  if (!key)
    return "cannot be read: a line is missing or damaged";
  return algorithm_of(key.get()).empty() ? "must be an RSA key of 2048 bits or more, a P-256 or an Ed25519 key" : "";
}

user_claim read_user_token(std::string_view token, const std::string& key_pem, std::string_view event, wall_time now) {
  auto refuse = [](std::string why) { return user_claim{{}, std::move(why)}; };
  auto second = token.find('.');
  auto third = token.find('.', second + 1);
  if (second == std::string_view::npos || third == std::string_view::npos)
    return refuse("X-User-Token must be a JWT that the organiser's site signed");
  auto header = part_of(token.substr(0, second));
  auto claims = part_of(token.substr(second + 1, third - second - 1));
  auto signature = from_base64url(token.substr(third + 1));
  if (!header || !claims || !signature)
    return refuse("X-User-Token is not a JWT");
  auto key = key_from(key_pem);
  if (!key || text_in(*header, "alg") != algorithm_of(key.get()))
    return refuse("X-User-Token is signed with another algorithm than the event's identityKey is for");
  if (!is_signed_by(key.get(), token.substr(0, third), std::move(*signature)))
    return refuse("X-User-Token is not signed with the event's identityKey");
  constexpr double clocks_differ = 60;
  auto seconds = static_cast<double>(to_ms(now)) / 1000;
  auto ends = time_in(*claims, "exp");
  if (!ends)
    return refuse("X-User-Token has no exp claim, so it would never expire");
  if (*ends + clocks_differ < seconds)
    return refuse("X-User-Token has expired");
  if (auto begins = time_in(*claims, "nbf"); begins && *begins - clocks_differ > seconds)
    return refuse("X-User-Token is not valid yet");
  if (!is_meant_for(*claims, event))
    return refuse("X-User-Token is for another audience than this event");
  return {text_in(*claims, "sub"), {}};
}

} // namespace sluice::http
