#include "base/crypto/crypto.hpp"
#include "platform/auth/user_token.hpp"

#include <catch2/catch.hpp>

#include <memory>

#include <openssl/ec.h>
#include <openssl/ecdsa.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/rsa.h>

namespace user_token_test {

using namespace sluice;
using namespace sluice::auth;
using namespace sluice::crypto;

namespace {

/// The organiser's half.
struct signer {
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

  std::string sign(const std::string& claims, const std::string& alg) const {
    auto text = base64url(R"({"alg":")" + alg + R"(","typ":"JWT"})") + "." + base64url(claims);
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
    return text + "." + base64url(signature);
  }
};

signer made(const std::string& algorithm) {
  auto* key = algorithm == "RS256"   ? EVP_RSA_gen(2048)
              : algorithm == "ES256" ? EVP_EC_gen("P-256")
                                     : EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519");
  return {{key, EVP_PKEY_free}, algorithm};
}

} // namespace

TEST_CASE("user_token: the organiser's site names the user", "[http][user_token]") {
  auto now = wall_time_from_ms(1'800'000'000'000);
  for (const char* algorithm : {"RS256", "ES256", "EdDSA"}) {
    CAPTURE(algorithm);
    auto shop = made(algorithm);
    std::vector keys{*verification_key::from_pem(shop.pem())};
    auto read = [&](const std::string& claims, const std::string& alg) {
      return read_user_token(shop.sign(claims, alg), keys, {}, "show", now);
    };
    CHECK(read(R"({"sub":"ada","exp":1800000060})", algorithm).user == "ada");
    CHECK(read(R"({"sub":"ada","exp":1800000060.5,"aud":["other","show"]})", algorithm).user == "ada");
    auto refused = [&](const std::string& claims, const std::string& alg) {
      auto claim = read(claims, alg);
      return claim.user.empty() ? claim.wrong : "accepted";
    };
    CHECK_THAT(refused(R"({"sub":"ada","exp":1799999000})", algorithm), Catch::Contains("expired"));
    CHECK_THAT(refused(R"({"sub":"ada"})", algorithm), Catch::Contains("no exp"));
    CHECK_THAT(refused(R"({"sub":"ada","exp":1800000060,"nbf":1800000500})", algorithm),
               Catch::Contains("not valid yet"));
    CHECK_THAT(refused(R"({"sub":"ada","exp":1800000060,"aud":"other"})", algorithm), Catch::Contains("audience"));
    CHECK_THAT(refused(R"({"sub":"ada","exp":1800000060})", "none"), Catch::Contains("algorithm"));
    CHECK_THAT(refused(R"({"sub":"ada","exp":1800000060})", "HS256"), Catch::Contains("algorithm"));
    auto other = made(algorithm);
    auto foreign = read_user_token(other.sign(R"({"sub":"ada","exp":1800000060})", algorithm), keys, {}, "show", now);
    CHECK_THAT(foreign.wrong, Catch::Contains("not signed"));
  }
  for (const char* nonsense : {"", ".", "..", "a.b.c", "e30.e30.", "...."})
    CHECK_FALSE(read_user_token(nonsense, {}, {}, "show", now).wrong.empty());
  CHECK_FALSE(verification_key::from_pem("secret"));
}

TEST_CASE("user_token: an identity provider's claims are checked", "[http][user_token]") {
  auto shop = made("EdDSA");
  std::vector keys{*verification_key::from_pem(made("EdDSA").pem()), *verification_key::from_pem(shop.pem())};
  domain::identity_provider provider{.issuer = "https://id.example", .audiences = {"web", "app"}};
  auto read = [&](const std::string& claims, const std::string& alg = "EdDSA") {
    auto claim = read_user_token(shop.sign(R"({"exp":1800000060,)" + claims + "}", alg), keys, provider, "show",
                                 wall_time_from_ms(1'800'000'000'000));
    return claim.wrong.empty() ? "user " + claim.user : claim.wrong;
  };
  const std::string ours = R"("iss":"https://id.example","aud":["other","app"],"sub":"ada")";
  CHECK(read(ours) == "user ada");
  CHECK_THAT(read(R"("iss":"https://id.example/","aud":"app","sub":"ada")"), Catch::Contains("issuer"));
  CHECK_THAT(read(R"("iss":"https://id.example","aud":"show","sub":"ada")"), Catch::Contains("audience"));
  CHECK_THAT(read(R"("iss":"https://id.example","sub":"ada")"), Catch::Contains("audience"));
  CHECK_THAT(read(ours + R"(,"nbf":"1900000000")"), Catch::Contains("as numbers"));
  CHECK_THAT(read(ours, R"(EdDSA","crit":["x"],"x":"1)"), Catch::Contains("crit"));
  provider.user_claim = "student";
  CHECK(read(ours + R"(,"student":20260042)") == "user 20260042");
  provider.user_claim = "email";
  CHECK(read(ours + R"(,"email":"A@b.example","email_verified":"true")") == "user a@b.example");
  CHECK_THAT(read(ours + R"(,"email":"a@b.example","email_verified":false)"), Catch::Contains("not verified"));
}

} // namespace user_token_test
