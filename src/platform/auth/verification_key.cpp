#include "platform/auth/verification_key.hpp"

#include "base/crypto/crypto.hpp"
#include "base/json/document.hpp"

#include <algorithm>
#include <array>

#include <openssl/bio.h>
#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>
#include <openssl/pem.h>
#include <openssl/rsa.h>

namespace sluice::auth {

namespace {

constexpr std::size_t set_keys_max = 100;
constexpr int rsa_bits_min = 2048;
constexpr int rsa_bits_max = 8192; // bounds the cost of one verification

/// A JWS algorithm (RFC 7518, 3.1; RFC 8037, 3.1; RFC 9864).
struct jws_algorithm {
  std::string_view name;
  int key_type = 0;
  const char* digest = nullptr;
  std::string_view curve = {};  // OpenSSL's name
  std::size_t number_bytes = 0; // of each half of an ECDSA signature
  bool has_pss_padding = false;
};

constexpr std::array<jws_algorithm, 11> jws_algorithms{{
    {"RS256", EVP_PKEY_RSA, "SHA256"},
    {"RS384", EVP_PKEY_RSA, "SHA384"},
    {"RS512", EVP_PKEY_RSA, "SHA512"},
    {"PS256", EVP_PKEY_RSA, "SHA256", {}, 0, true},
    {"PS384", EVP_PKEY_RSA, "SHA384", {}, 0, true},
    {"PS512", EVP_PKEY_RSA, "SHA512", {}, 0, true},
    {"ES256", EVP_PKEY_EC, "SHA256", "prime256v1", 32},
    {"ES384", EVP_PKEY_EC, "SHA384", "secp384r1", 48},
    {"ES512", EVP_PKEY_EC, "SHA512", "secp521r1", 66},
    {"EdDSA", EVP_PKEY_ED25519},
    {"Ed25519", EVP_PKEY_ED25519},
}};

const jws_algorithm* algorithm_named(std::string_view name) {
  const auto* found = std::ranges::find(jws_algorithms, name, &jws_algorithm::name);
  return found == jws_algorithms.end() ? nullptr : found;
}

template <class T>
std::unique_ptr<T, void (*)(T*)> owned(T* object, void (*release)(T*)) {
  return {object, release};
}

const unsigned char* unsigned_bytes(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

BIGNUM* big_number(std::string_view bytes) {
  return BN_bin2bn(unsigned_bytes(bytes), static_cast<int>(bytes.size()), nullptr);
}

bool suits(const jws_algorithm& algorithm, EVP_PKEY* key) {
  if (EVP_PKEY_base_id(key) != algorithm.key_type)
    return false;
  if (algorithm.key_type == EVP_PKEY_RSA)
    return EVP_PKEY_bits(key) >= rsa_bits_min && EVP_PKEY_bits(key) <= rsa_bits_max;
  std::array<char, 32> curve{};
  return algorithm.curve.empty() ||
         (EVP_PKEY_get_group_name(key, curve.data(), curve.size(), nullptr) == 1 && algorithm.curve == curve.data());
}

/// OpenSSL reads a DER sequence of the two numbers that a JWT has side by side (RFC 7518, 3.4).
std::string as_der(std::string_view signature, std::size_t number_bytes) {
  if (signature.size() != 2 * number_bytes)
    return {};
  auto pair = owned(ECDSA_SIG_new(), ECDSA_SIG_free);
  ECDSA_SIG_set0(pair.get(), big_number(signature.substr(0, number_bytes)), big_number(signature.substr(number_bytes)));
  unsigned char* der = nullptr;
  auto size = i2d_ECDSA_SIG(pair.get(), &der);
  std::string made{reinterpret_cast<char*>(der), size > 0 ? static_cast<std::size_t>(size) : 0};
  OPENSSL_free(der);
  return made;
}

/// Some providers pad their base64url.
std::string member_bytes(const json::document& jwk, std::string_view name) {
  auto text = jwk.text_of(name);
  return crypto::from_base64url(text.substr(0, text.find('='))).value_or("");
}

EVP_PKEY* key_from(const char* type, OSSL_PARAM_BLD* builder) {
  auto parameters = owned(OSSL_PARAM_BLD_to_param(builder), OSSL_PARAM_free);
  auto context = owned(EVP_PKEY_CTX_new_from_name(nullptr, type, nullptr), EVP_PKEY_CTX_free);
  EVP_PKEY* key = nullptr;
  if (parameters && context && EVP_PKEY_fromdata_init(context.get()) == 1)
    EVP_PKEY_fromdata(context.get(), &key, EVP_PKEY_PUBLIC_KEY, parameters.get());
  return key;
}

/// Null for an unknown type, or damaged numbers.
EVP_PKEY* key_in(const json::document& jwk) {
  auto type = jwk.text_of("kty");
  std::string curve{jwk.text_of("crv")};
  auto x = member_bytes(jwk, "x");
  auto builder = owned(OSSL_PARAM_BLD_new(), OSSL_PARAM_BLD_free);
  if (type == "OKP" && curve == "Ed25519")
    return EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, nullptr, unsigned_bytes(x), x.size());
  if (type == "EC") {
    auto point = '\x04' + x + member_bytes(jwk, "y"); // uncompressed
    OSSL_PARAM_BLD_push_utf8_string(builder.get(), OSSL_PKEY_PARAM_GROUP_NAME, curve.c_str(), 0);
    OSSL_PARAM_BLD_push_octet_string(builder.get(), OSSL_PKEY_PARAM_PUB_KEY, point.data(), point.size());
    return key_from("EC", builder.get());
  }
  if (type != "RSA")
    return nullptr;
  auto modulus = owned(big_number(member_bytes(jwk, "n")), BN_free);
  auto exponent = owned(big_number(member_bytes(jwk, "e")), BN_free);
  if (BN_num_bits(exponent.get()) < 2) // with 1, every text is its own signature
    return nullptr;
  OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_RSA_N, modulus.get());
  OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_RSA_E, exponent.get());
  return key_from("RSA", builder.get());
}

} // namespace

result<verification_key> verification_key::from_pem(std::string_view pem) {
  auto text = owned(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())), BIO_free_all);
  verification_key key{{PEM_read_bio_PUBKEY(text.get(), nullptr, nullptr, nullptr), EVP_PKEY_free}, {}, {}};
  ERR_clear_error();
  if (!key.key_)
    return error{errc::bad_value, "cannot be read: a line is missing or damaged"};
  if (!key.is_usable())
    return error{errc::bad_value, "must be an RSA key of 2048 to 8192 bits, or a P-256, P-384, P-521 or Ed25519 key"};
  return key;
}

result<std::vector<verification_key>> verification_key::from_key_set(std::string_view json) {
  auto set = json::parse_json(json);
  if (!set)
    return error{errc::bad_value, "the response is not JSON"};
  if (auto url = set->text_of("jwks_uri"); !url.empty())
    return error{errc::bad_value, "the response is a discovery document; set jwksUrl to its jwks_uri"};
  const auto* listed = set->find("keys");
  if (listed == nullptr)
    return error{errc::bad_value, "the response is not a JSON Web Key Set: it has no `keys`"};
  std::vector<verification_key> keys;
  for (const auto& jwk : listed->items) {
    if (auto use = jwk.text_of("use"); (!use.empty() && use != "sig") || keys.size() == set_keys_max)
      continue;
    verification_key key{
        {key_in(jwk), EVP_PKEY_free}, std::string{jwk.text_of("kid")}, std::string{jwk.text_of("alg")}};
    if (key.key_ && key.is_usable())
      keys.push_back(std::move(key));
  }
  ERR_clear_error();
  if (keys.empty())
    return error{errc::bad_value, "the key set has no RSA, ECDSA or Ed25519 signature key"};
  return keys;
}

bool verification_key::is_usable() const {
  return std::ranges::any_of(jws_algorithms, [&](const jws_algorithm& a) { return supports(a.name); });
}

bool verification_key::supports(std::string_view algorithm) const {
  const auto* known = algorithm_named(algorithm);
  return known != nullptr && (algorithm_.empty() || algorithm_ == algorithm) && suits(*known, key_.get());
}

bool verification_key::verifies(std::string_view algorithm, std::string_view text, std::string_view signature) const {
  if (!supports(algorithm))
    return false;
  const auto& how = *algorithm_named(algorithm);
  auto encoded = how.key_type == EVP_PKEY_EC ? as_der(signature, how.number_bytes) : std::string{signature};
  auto context = owned(EVP_MD_CTX_new(), EVP_MD_CTX_free);
  EVP_PKEY_CTX* padding = nullptr; // belongs to `context`
  bool ok = EVP_DigestVerifyInit_ex(context.get(), &padding, how.digest, nullptr, nullptr, key_.get(), nullptr) == 1;
  if (ok && how.has_pss_padding)
    ok = EVP_PKEY_CTX_set_rsa_padding(padding, RSA_PKCS1_PSS_PADDING) == 1 &&
         EVP_PKEY_CTX_set_rsa_pss_saltlen(padding, RSA_PSS_SALTLEN_DIGEST) == 1;
  ok = ok &&
       EVP_DigestVerify(context.get(), unsigned_bytes(encoded), encoded.size(), unsigned_bytes(text), text.size()) == 1;
  ERR_clear_error(); // this thread's TLS connections read the same error queue
  return ok;
}

} // namespace sluice::auth
