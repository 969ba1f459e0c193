// Problems that share a code have a cause.
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace problem_cause_test {

using namespace sluice::test;

TEST_CASE("causes: a wrong access code differs from other bad values", "[http]") {
  test_node node;
  node.put_event("show", {}, R"("lanes":[{"id":"club","weight":1,"codes":["CLUB-2030"]}])");
  auto wrong = node.post("/api/v1/events/show/queue", R"({"userId":"ann","accessCode":"OTHER"})");
  CHECK(wrong.text("/code") == "BAD_VALUE");
  CHECK(wrong.text("/cause") == "ACCESS_CODE");
  CHECK_FALSE(node.post("/api/v1/events/show/queue", R"({"userId":7})").has("/cause"));
}

TEST_CASE("causes: only a deletion that force would allow says that seats are owned", "[http]") {
  test_node node;
  node.put_event("show");
  customer ann{node, "show", "ann"};
  ann.enter();
  auto hold = ann.hold({"A-1-1"});
  auto remove = [&node] { return node.send("DELETE", "/admin/v1/events/show", {}, test_node::admin_key); };
  CHECK(remove().problem() == "409 EVENT_IN_SALE");
  CHECK_FALSE(remove().has("/cause"));
  ann.pay(hold);
  node.pass(std::chrono::seconds{5});
  CHECK(remove().text("/cause") == "SEATS_OWNED");
}

} // namespace problem_cause_test
