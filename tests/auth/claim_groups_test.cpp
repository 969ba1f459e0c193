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

TEST_CASE("claim groups: a group with several claims needs all of them", "[http][user_token]") {
  const std::vector<domain::buyer_group_definition> groups{
      {"g", {}, {}, {}, {}, {{"dept", {"CS", "EE"}}, {"year", {"4"}}}}, {"by-staff"}};
  auto groups_of = [&](const char* claims) { return auth::groups_by_claims(*json::parse_json(claims), groups); };
  CHECK(groups_of(R"({"dept":"EE","year":4})") == std::vector<std::string>{"g"});
  CHECK(groups_of(R"({"dept":"EE","year":3})").empty());
  CHECK(groups_of(R"({"year":4})").empty());
}

} // namespace claim_groups_test
