// The buyer groups in a portal's token count before its user has joined.
#include "support/jwt_signer.hpp"
#include "support/test_node.hpp"

#include "base/json/document.hpp"

#include <catch2/catch.hpp>

namespace portal_groups_test {

using namespace sluice;
using namespace sluice::test;

TEST_CASE("portal: a buyer token gives its user the groups of the portal's token", "[http][access]") {
  test_node node;
  auto portal = new_jwt_signer("EdDSA");
  std::string pem;
  json::json_writer{pem}.string(portal.pem());
  node.admin(
      "PUT", "/events/term",
      R"({"id":"term","name":"Term","timeZone":"UTC","startsAt":"2040-06-22T20:00","currency":"EUR","identity":"signed",
    "buyerGroups":[{"id":"seniors","claim":"year","values":["4"]}],"categories":[{"id":"free","price":0}],
    "areas":[{"id":"art","category":"free","capacity":2,"eligible":["seniors"]}],"identityKey":)" +
          pem + "}");
  auto sell = [&] {
    return node.send("POST", "/admin/v1/events/term/reservations",
                     R"({"userId":"ann","payment":"cash","items":[{"area":"art"}]})", test_node::admin_key,
                     {{"Idempotency-Key", std::to_string(node.now())}});
  };
  CHECK(sell().text("/code") == "NOT_ELIGIBLE");
  node.pass(std::chrono::seconds{1});
  auto jwt = portal.sign(R"({"sub":"ann","exp":4000000000,"year":"4"})", "EdDSA");
  REQUIRE(node.post("/api/v1/events/term/buyer-token", "{}", {}, {{"X-User-Token", jwt}}).status == 200);
  CHECK(sell().status == 201);
  node.pass(std::chrono::seconds{1});
  jwt = portal.sign(R"({"sub":"ann","exp":4000000000,"year":"3"})", "EdDSA");
  REQUIRE(node.post("/api/v1/events/term/buyer-token", "{}", {}, {{"X-User-Token", jwt}}).status == 200);
  CHECK(sell().text("/code") == "NOT_ELIGIBLE");

  SECTION("a join may name the token's user, or as a gate does, its own key") {
    const std::string key(32, 'k');
    auto join = [&](const std::string& user) {
      return node
          .post("/api/v1/events/term/queue", R"({"userId":")" + user + "\"}", {},
                {{"X-User-Token", jwt}, {"Idempotency-Key", key}})
          .status;
    };
    CHECK(join("bob") == 422);
    CHECK(join(key) < 300);
    CHECK(join("ann") < 300);
  }
}

} // namespace portal_groups_test
