#include "platform/auth/claim_groups.hpp"

#include <catch2/catch.hpp>

namespace claim_groups_test {

using namespace sluice;

TEST_CASE("claim groups: a claim matches as text, number, flag, list or path", "[http][user_token]") {
  auto claims = json::parse_json(R"({"year":4,"staff":true,"dept":"maths","none":null,"https://uni.example/tier":"gold",
                                      "realm":{"roles":["tutor",7,["nested"]]}})");
  REQUIRE(claims);
  auto matches = [&](const char* claim, const char* value) {
    const std::vector<domain::buyer_group_definition> groups{{"g", {}, {}, claim, {"other", value}}};
    return !auth::groups_by_claims(*claims, groups).empty();
  };
  CHECK(matches("year", "4"));
  CHECK(matches("staff", "true"));
  CHECK(matches("dept", "maths"));
  CHECK(matches("https://uni.example/tier", "gold"));
  CHECK(matches("realm.roles", "tutor"));
  CHECK(matches("realm.roles", "7"));
  CHECK_FALSE(matches("realm.roles", "nested"));
  CHECK_FALSE(matches("dept", "Maths"));
  CHECK_FALSE(matches("dept.x", "maths"));
  CHECK_FALSE(matches("none", ""));
  CHECK_FALSE(matches("realm", ""));
  CHECK_FALSE(matches("", "4"));
}

} // namespace claim_groups_test
