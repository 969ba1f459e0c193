// Matching requests to routes, and what the rows of the real table declare.
#include "api/http/router.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace router_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

using net::method;

TEST_CASE("router: matches method and path", "[http][router]") {
  const std::vector<http::route> table{
      {method::get, "/a/fixed", http::body_kind::none, {}},
      {method::get, "/a/{x}", http::body_kind::none, {}},
      {method::post, "/b/{x}/{y}", http::body_kind::none, {}},
      {method::get, "/b/{x}/{y}", http::body_kind::none, {}},
  };
  http::router router{table};
  SECTION("the first matching row wins, and HEAD is GET") {
    CHECK(router.find(method::get, "/a/fixed").found == &table.at(0));
    CHECK(router.find(method::head, "/a/other").found == &table.at(1));
  }
  SECTION("parameters are decoded after the path is split") {
    CHECK(router.find(method::get, "/b/1%2F2/%41").parameters == std::vector<std::string>{"1/2", "A"});
  }
  SECTION("a wrong method gets the allowed ones") {
    auto match = router.find(method::put, "/b/1/2");
    CHECK(match.found == nullptr);
    CHECK(match.allowed == "POST, GET, HEAD");
  }
  SECTION("a malformed escape matches the path but no route") {
    auto match = router.find(method::get, "/a/%zz");
    CHECK(match.found == nullptr);
    CHECK(match.path_known);
    CHECK(match.allowed.empty());
  }
  SECTION("the number of segments must be equal") {
    for (const auto* path : {"/", "/a", "/a/fixed/", "//a/fixed"})
      CHECK_FALSE(router.find(method::get, path).path_known);
  }
}

TEST_CASE("router: every row's preconditions can be checked", "[http][router]") {
  for (const auto& r : http::all_routes()) {
    INFO(r.pattern);
    bool has_token = r.needs.token != http::token_need::none;
    CHECK((!r.needs.event || r.pattern.find('{') == r.pattern.find("{event}")));
    CHECK((!r.needs.limit || (r.needs.event && has_token)));
    CHECK((!r.needs.may_be_expired || has_token));
  }
}

TEST_CASE("router: event, token, rate limit and body are checked in this order", "[http][router]") {
  test_node node;
  node.put_event("show", {}, R"("limits":[{"call":"hold","per":"identity","most":1,"seconds":600}])");
  node.put_event("other");
  customer ann{node, "show", "ann"};
  ann.enter();
  auto hold = [&](const std::string& event, const std::string& token) {
    return node.post("/api/v1/events/" + event + "/holds", "[", token).problem();
  };
  CHECK(hold("none", {}) == "404 EVENT_UNKNOWN");
  CHECK(hold("show", {}) == "401 UNAUTHENTICATED");
  CHECK(hold("other", ann.token) == "403 NOT_ADMITTED");
  CHECK(hold("other", ann.admission) == "401 TOKEN_INVALID");
  CHECK(hold("show", ann.admission) == "400 BAD_JSON");
  CHECK(hold("show", ann.admission) == "429 TOO_MANY_REQUESTS");
}

} // namespace router_test
