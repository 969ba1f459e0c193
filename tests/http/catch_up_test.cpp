// Which requests wait for derived state.
#include "support/fake_services.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace catch_up_test {

using namespace sluice::test;

TEST_CASE("catching up: staff read what is current, and their changes hold everywhere", "[http]") {
  test_node node;
  node.put_event("show");
  auto& derived = node.fakes().derived;
  derived.is_behind = true;
  auto release = [&node](std::function<void()>& waiter) {
    std::exchange(waiter, nullptr)();
    node.pass(std::chrono::milliseconds{1});
  };
  SECTION("a read waits for this node") {
    auto read = node.begin("GET", "/admin/v1/events/show/stats", {}, test_node::admin_key);
    CHECK_FALSE(read->response());
    release(derived.awaits_here);
    CHECK(read->response().value().status == 200);
  }
  SECTION("a change also waits for the others") {
    auto change = node.begin("POST", "/admin/v1/keys", R"({"name":"night","role":"viewer"})", test_node::admin_key);
    release(derived.awaits_here);
    CHECK_FALSE(change->response());
    release(derived.awaits_everywhere);
    CHECK(change->response().value().status == 201);
  }
  SECTION("buyers and unknown keys cause no calls between nodes") {
    customer{node, "show", "ann"}.enter();
    CHECK(node.get("/admin/v1/keys", "slk_unknown").status == 401);
  }
  CHECK_FALSE(derived.awaits_here);
  CHECK_FALSE(derived.awaits_everywhere);
}

} // namespace catch_up_test
