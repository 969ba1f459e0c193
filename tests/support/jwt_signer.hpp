// Signs JSON Web Tokens with OpenSSL, as an organiser's site or an identity provider would.
#pragma once

#include "base/crypto/crypto.hpp"

#include <memory>
#include <string>

#include <openssl/ec.h>
#include <openssl/ecdsa.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/rsa.h>

namespace sluice::test {

struct jwt_signer {
  std::shared_ptr<EVP_PKEY> key;
  std::string algorithm;

  std::string pem() const {
    auto* out = BIO_new(BIO_s_mem());
    PEM_write_bio_PUBKEY(out, key.get());
    char* text = nullptr;
    auto size = BIO_get_mem_data(out, &text);
    std::string made{text, static_cast<std::size_t>(size)};
    BIO_free(out);
    return made;
  }

  /// Only of an EdDSA key.
  std::string key_set() const {
    std::string raw(32, '\0');
    auto size = raw.size();
    EVP_PKEY_get_raw_public_key(key.get(), reinterpret_cast<unsigned char*>(raw.data()), &size);
    return R"({"keys":[{"kty":"OKP","crv":"Ed25519","x":")" + crypto::base64url(raw) + R"("}]})";
  }

  std::string sign(const std::string& claims, const std::string& alg) const {
    auto text = crypto::base64url(R"({"alg":")" + alg + R"(","typ":"JWT"})") + "." + crypto::base64url(claims);
    auto* context = EVP_MD_CTX_new();
    std::string signature(512, '\0');
    auto size = signature.size();
    auto* to = reinterpret_cast<unsigned char*>(signature.data());
    EVP_DigestSignInit(context, nullptr, algorithm == "EdDSA" ? nullptr : EVP_sha256(), nullptr, key.get());
    EVP_DigestSign(context, to, &size, reinterpret_cast<const unsigned char*>(text.data()), text.size());
    EVP_MD_CTX_free(context);
    signature.resize(size);
    if (algorithm == "ES256") { // a JWT has the two numbers side by side
      const auto* at = reinterpret_cast<const unsigned char*>(signature.data());
      auto* pair = d2i_ECDSA_SIG(nullptr, &at, static_cast<long>(size));
      std::string raw(64, '\0');
      BN_bn2binpad(ECDSA_SIG_get0_r(pair), reinterpret_cast<unsigned char*>(raw.data()), 32);
      BN_bn2binpad(ECDSA_SIG_get0_s(pair), reinterpret_cast<unsigned char*>(raw.data()) + 32, 32);
      ECDSA_SIG_free(pair);
      signature = raw;
    }
    return text + "." + crypto::base64url(signature);
  }
};

inline jwt_signer new_jwt_signer(const std::string& algorithm) {
  auto* key = algorithm == "RS256"   ? EVP_RSA_gen(2048)
              : algorithm == "ES256" ? EVP_EC_gen("P-256")
                                     : EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519");
  return {{key, EVP_PKEY_free}, algorithm};
}

} // namespace sluice::test
