#include "base/crypto/crypto.hpp"
#include "platform/auth/user_token.hpp"
#include "support/jwt_signer.hpp"

#include <catch2/catch.hpp>

namespace user_token_test {

using namespace sluice;
using namespace sluice::auth;
using namespace sluice::crypto;

TEST_CASE("user_token: the organiser's site names the user", "[http][user_token]") {
  auto now = wall_time_from_ms(1'800'000'000'000);
  for (const char* algorithm : {"RS256", "ES256", "EdDSA"}) {
    CAPTURE(algorithm);
    auto shop = test::new_jwt_signer(algorithm);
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
    auto other = test::new_jwt_signer(algorithm);
    auto foreign = read_user_token(other.sign(R"({"sub":"ada","exp":1800000060})", algorithm), keys, {}, "show", now);
    CHECK_THAT(foreign.wrong, Catch::Contains("not signed"));
  }
  for (const char* nonsense : {"", ".", "..", "a.b.c", "e30.e30.", "...."})
    CHECK_FALSE(read_user_token(nonsense, {}, {}, "show", now).wrong.empty());
  CHECK_FALSE(verification_key::from_pem("secret"));
}

TEST_CASE("user_token: an identity provider's claims are checked", "[http][user_token]") {
  auto shop = test::new_jwt_signer("EdDSA");
  std::vector keys{*verification_key::from_pem(test::new_jwt_signer("EdDSA").pem()),
                   *verification_key::from_pem(shop.pem())};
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
