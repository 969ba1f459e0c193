// The routes of exchanges, returns, waiting lists and cancelled areas, on real state machines.
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace exchange_routes_test {

using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

/// Ann has paid for A-1-1, A-1-2 and the only place on the tour, at 50.00 EUR each.
struct toured_show {
  toured_show() {
    node.put_event("show", R"("activeTtlSeconds":60)",
                   R"("areas":[{"id":"tour","name":"Tour","category":"seat","capacity":1,"waitingList":true}])");
    ann.enter();
    auto items = R"({"items":[{"seat":"A-1-1"},{"seat":"A-1-3"},{"area":"tour"}]})";
    auto hold = post(ann.base + "/holds", items, ann.admission).field("Location");
    auto held = post(hold + "/exchange", R"({"give":[{"seat":"A-1-3"}],"take":[{"seat":"A-1-2"}]})", ann.admission);
    REQUIRE(held.text("/seats/1/id") == "A-1-2");
    own = ann.pay(hold);
    REQUIRE(node.within(5s, [&] { return node.get(own, ann.token).text("/state") == "CONFIRMED"; }));
  }

  http_response post(const std::string& path, const std::string& body, const std::string& token,
                     const std::string& key = {}) {
    return node.post(path, body, token, {{"Idempotency-Key", key.empty() ? "k" + std::to_string(++keys) : key}});
  }

  test_node node;
  customer ann{node, "show", "ann"};
  customer bob{node, "show", "bob"};
  std::string own;
  std::string list = ann.base + "/waiting-list";
  unsigned keys = 0;
};

} // namespace

TEST_CASE_METHOD(toured_show, "exchange routes: a buyer and an operator exchange and return", "[http][exchange]") {
  node.pass(2min); // the admission token has expired
  const auto* body = R"({"give":[{"seat":"A-1-1"},{"area":"tour"}],"best":{"quantity":1}})";
  for (int repeat = 0; repeat < 2; ++repeat) {
    auto after = post(own + "/exchange", body, ann.admission, "same");
    CHECK(after.number("/refunds/0/amount") == 5'000);
    CHECK_FALSE(after.has("/refunds/1"));
  }
  CHECK(node.seat_status("show", "A-1-1") == "AVAILABLE");
  auto admin = "/admin" + own.substr(4) + "/exchange";
  const std::string move = R"({"give":[{"seat":"A-1-2"}],"take":[{"seat":"A-2-1"}])";
  CHECK(post(admin, move + "}", test_node::admin_key).problem() == "422 MISSING_FIELD");
  CHECK(post(admin, move + R"(,"reason":"pillar"})", test_node::admin_key).text("/userId") == "ann");
  CHECK(post(own + "/returns", R"({"items":[{"seat":"A-2-1"}]})", ann.token).text("/refunds/1/source") == "buyer");
  auto stats = node.admin("GET", "/events/show/stats");
  CHECK(stats.number("/sold") == 1);
  CHECK(stats.number("/revenue") == 5'000);
}

TEST_CASE_METHOD(toured_show, "exchange routes: mistakes change nothing", "[http][exchange]") {
  const std::pair<const char*, const char*> mistakes[] = {
      {R"({"take":[{"seat":"A-2-1"}]})", "422 MISSING_FIELD"},
      {R"({"give":[{"seat":"A-1-1"}]})", "422 MISSING_FIELD"},
      {R"({"give":[],"take":[{"seat":"A-2-1"}]})", "422 TOO_MANY_SEATS"},
      {R"({"give":[{"seat":"Z"}],"take":[{"seat":"A-2-1"}]})", "422 SEAT_UNKNOWN"},
      {R"({"give":[{"seat":"A-1-1"}],"take":[{"area":"Z"}]})", "422 AREA_UNKNOWN"},
      {R"({"give":[{"seat":"A-1-1"}],"take":[{"seat":"A-2-1"}],"reason":"x"})", "400 UNKNOWN_FIELD"},
      {R"({"give":[{"seat":"A-1-9"}],"take":[{"seat":"A-2-1"}]})", "409 ITEM_NOT_OWNED"},
      {R"({"give":[{"seat":"A-1-1"}],"take":[{"area":"tour"}]})", "409 SEAT_NOT_AVAILABLE"},
      {R"({"give":[{"seat":"A-1-1"}],"best":{"quantity":2}})", "422 EXCHANGE_COSTS_MORE"},
  };
  auto before = node.get(own, ann.token).body;
  for (const auto& [body, problem] : mistakes) {
    INFO(body);
    CHECK(post(own + "/exchange", body, ann.token).problem() == problem);
  }
  const auto* back = R"({"items":[{"seat":"A-1-1"}]})";
  CHECK(node.post(own + "/returns", back, ann.token).problem() == "400 IDEMPOTENCY_KEY_MISSING");
  CHECK(post(own + "/returns", "{}", ann.token).problem() == "422 MISSING_FIELD");
  bob.join();
  CHECK(post(own + "/returns", back, bob.token).problem() == "404 RESERVATION_UNKNOWN");
  CHECK(node.get(own, ann.token).body == before);
}

TEST_CASE_METHOD(toured_show, "waiting-list routes: an offer is paid with the queue token", "[http][waitlist]") {
  bob.join();
  REQUIRE(node.send("DELETE", bob.base + "/queue", {}, bob.token).status == 204);
  CHECK(node.post(list, "{}", bob.token).problem() == "422 MISSING_FIELD");
  CHECK(node.post(list, R"({"category":"seat"})", bob.token).problem() == "422 NO_WAITING_LIST");
  CHECK(node.post(list, R"({"area":"tour"})", bob.token).status == 201);
  CHECK(node.post(list, R"({"area":"tour"})", bob.token).status == 200);
  CHECK(node.send("DELETE", list + "/1", {}, ann.token).problem() == "404 NOT_FOUND");
  CHECK_FALSE(node.get(list, ann.token).has("/entries/0"));
  CHECK(node.admin("GET", "/events/show/waiting-list?area=tour").text("/entries/0/userId") == "bob");
  CHECK(node.admin("GET", "/events/show/stats").number("/waitingList/waiting") == 1);

  post(own + "/returns", R"({"items":[{"area":"tour"}]})", ann.token);
  REQUIRE(node.within(1s, [&] { return node.get(list, bob.token).has("/entries/0/offer"); }));
  auto hold = bob.base + "/holds/" + node.get(list, bob.token).text("/entries/0/offer/holdId");
  CHECK(node.get(hold, bob.token).has("/offer"));
  CHECK(node.get(hold, ann.token).problem() == "404 HOLD_UNKNOWN");
  CHECK(post(bob.base + "/holds", R"({"seats":["A-2-1"]})", bob.token).problem() == "403 NOT_ADMITTED");
  bob.admission = bob.token;
  bob.pay(hold);
  CHECK(node.within(5s, [&] { return node.get(list, bob.token).text("/entries/0/state") == "ACCEPTED"; }));
}

TEST_CASE_METHOD(toured_show, "waiting-list routes: the queue token pays for no other hold", "[http][waitlist]") {
  bob.enter();
  auto hold = bob.hold({"A-2-1"});
  bob.admission = bob.token;
  CHECK(bob.try_pay(hold).problem() == "403 NOT_ADMITTED");
  CHECK(node.send("DELETE", hold, {}, bob.token).problem() == "403 NOT_ADMITTED");
}

TEST_CASE_METHOD(toured_show, "area routes: a cancelled area is refunded, and the seats stay", "[http][exchange]") {
  auto cancel = [&](const std::string& area) {
    return node.post("/admin/v1/events/show/areas/" + area + "/cancel", R"({"reason":"rain"})", test_node::admin_key);
  };
  CHECK(cancel("A").problem() == "404 BLOCK_UNKNOWN");
  CHECK(cancel("tour").status == 204);
  REQUIRE(node.within(5s, [&] { return node.get(own, ann.token).has("/refunds/0"); }));
  auto after = node.get(own, ann.token);
  CHECK(after.text("/state") == "CONFIRMED");
  CHECK(after.text("/refunds/0/area") == "tour");
  CHECK(node.get(ann.base).has("/areas/0/cancelled"));
  CHECK(node.get(ann.base + "/availability").number("/areas/0/capacity") == 0);
}

} // namespace exchange_routes_test
