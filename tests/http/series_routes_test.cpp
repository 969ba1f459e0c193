// Series and the settings of a sale through the admin API, and what buyers see of them.
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace series_routes_test {

using namespace sluice::test;
using namespace std::chrono_literals;
using Catch::Contains;

namespace {

struct theatre {
  static std::string file(const std::string& dates, int seats = 4) {
    return R"({"id":"hamlet","name":"Hamlet","timeZone":"Europe/Berlin","identity":"trusted",
      "admission":{"usersPerMinute":600000},"categories":[{"id":"seat","price":5000}],"dates":[)" +
           dates + R"(],"sections":[{"id":"s","blocks":[{"id":"A","category":"seat","rows":1,"seatsPerRow":)" +
           std::to_string(seats) + "}]}]}";
  }

  http_response put(const std::string& body, const std::string& query = {}) {
    return node.send("PUT", "/admin/v1/series/hamlet" + query, body, test_node::admin_key);
  }

  const std::string two_dates = R"("2031-05-01T20:00","2031-05-02T20:00")";
  test_node node;
};

} // namespace

TEST_CASE_METHOD(theatre, "series: applying is idempotent, and a dropped date is reported and kept", "[http][series]") {
  node.put_event("other");
  auto plan = node.admin("POST", "/series/hamlet/plan", file(two_dates));
  CHECK(plan.number("/usersPerMinute") == 1'200'000);
  CHECK(plan.text("/dates/1/id") == "hamlet-2031-05-02");
  CHECK_FALSE(node.get("/api/v1/events?series=hamlet").has("/events/0"));
  CHECK(put(file(two_dates)).number("/dates/1/revision") == 1);
  CHECK_THAT(put(file(two_dates)).body, !Contains(R"("changed":true)"));
  node.pass(200ms);
  CHECK(put(file(R"("2031-05-02T20:00")")).text("/errors/0/cause") == "NEEDS_CONFIRMATION");
  CHECK(put(file(R"("2031-05-02T20:00")"), "?confirm=true").text("/dropped/0") == "hamlet-2031-05-01");
  auto listed = node.get("/api/v1/events?series=hamlet");
  CHECK(listed.text("/events/1/series/name") == "Hamlet");
  CHECK_FALSE(listed.has("/events/2"));
}

TEST_CASE_METHOD(theatre, "series: if one date would be refused, none changes", "[http][series]") {
  put(file(two_dates));
  customer ann{node, "hamlet-2031-05-02", "ann"};
  ann.enter();
  ann.hold({"A-1-4"});
  node.pass(200ms);
  auto refused = put(file(two_dates, 3));
  CHECK(refused.status == 409);
  CHECK_THAT(refused.text("/detail"), Contains("hamlet-2031-05-02") && Contains("no date was changed"));
  CHECK(node.get("/api/v1/events/hamlet-2031-05-01").number("/capacity") == 4);
}

TEST_CASE_METHOD(theatre, "series: a matinee that would rename the evening does not sell its seats twice",
                 "[http][series]") {
  put(file(two_dates));
  node.pass(200ms);
  auto refused = put(file(two_dates + R"(,"2031-05-02T15:00")"));
  CHECK(refused.problem() == "422 DEFINITION_INVALID");
  CHECK(refused.text("/errors/0/pointer") == "/dates/1");
  CHECK_THAT(refused.text("/errors/0/detail"), Contains("add `id: hamlet-2031-05-02`"));
  auto applied =
      put(file(R"({"startsAt":"2031-05-02T20:00","id":"hamlet-2031-05-02"},"2031-05-02T15:00","2031-05-01T20:00")"));
  CHECK_THAT(applied.body, Contains(R"("id":"hamlet-2031-05-02-1500")"));
}

TEST_CASE("sale settings: buyers see prices and rules, but no codes", "[http][series]") {
  test_node node;
  node.put_event("show", {}, R"("buyerGroups":[{"id":"club","codes":["SECRET"]}],"creditsPerUser":6,
    "ticketTypes":[{"id":"adult"},{"id":"member","price":900,"eligible":["club"]}],
    "areas":[{"id":"lab","category":"seat","capacity":0,"credits":3,"slots":["2031-05-04 23:00-01:00"]}])");
  auto event = node.get("/api/v1/events/show");
  CHECK_THAT(event.body, !Contains("SECRET") && Contains(R"("accessCodes":true)"));
  CHECK(event.number("/ticketTypes/0/prices/seat") == event.number("/categories/0/price"));
  CHECK(event.number("/ticketTypes/1/prices/seat") == 900);
  CHECK(event.number("/areas/0/slots/0/weekday") == 6);
  CHECK(event.number("/areas/0/slots/0/until") == 25 * 60);
  CHECK(node.get("/api/v1/events/show/availability").number("/areas/0/capacity") == 0);

  auto viewer = node.admin("POST", "/keys", R"({"name":"eye","role":"viewer"})").text("/key");
  node.pass(200ms);
  auto hidden = node.get("/admin/v1/events/show", viewer);
  CHECK_THAT(hidden.body, Contains("codesHidden") && !Contains("SECRET"));
  auto guess = node.admin("GET", "/events/show").body;
  guess.replace(guess.find("SECRET"), 6, "GUESS");
  CHECK(node.admin("POST", "/events/show/plan", guess).text("/changes/0/pointer") == "/buyerGroups/club/codes");
  auto viewers_plan = node.post("/admin/v1/events/show/plan", guess, viewer);
  CHECK(viewers_plan.status == 200);
  CHECK_FALSE(viewers_plan.has("/changes/0"));
}

TEST_CASE("sale settings: a dry run warns about house seats that are held already", "[http][series]") {
  test_node node;
  node.put_event("show");
  customer ann{node, "show", "ann"};
  ann.enter();
  ann.hold({"A-1-2"});
  node.pass(200ms);
  auto plan = [&node](const std::string& seats) {
    auto file = node.admin("GET", "/events/show").body.insert(1, R"("offSale":[{"id":"h","seats":")" + seats + "\"}],");
    return node.admin("POST", "/events/show/plan", file).body;
  };
  CHECK_THAT(plan("A-1-1..A-1-3"), Contains("held or sold seats (A-1-2)"));
  CHECK_THAT(plan("A-1-3"), !Contains("held or sold"));
}

TEST_CASE("sale settings: buyer groups can be reordered and removed after people have joined", "[http][series]") {
  test_node node;
  node.put_event("show", {}, R"("buyerGroups":[{"id":"a","codes":["A"]},{"id":"b","codes":["B"]}])");
  customer{node, "show", "ann"}.enter();
  node.put_event("show", {}, R"("buyerGroups":[{"id":"c","codes":["C"]},{"id":"b"},{"id":"a"}])");
  node.pass(200ms);
  auto file = node.admin("GET", "/events/show");
  CHECK(file.text("/buyerGroups/0/id") + file.text("/buyerGroups/1/id") + file.text("/buyerGroups/2/id") == "cba");
  auto renamed = file.body;
  renamed.replace(renamed.find(R"("id":"b")"), 8, R"("id":"x")");
  CHECK_THAT(node.admin("POST", "/events/show/plan?confirm=true", renamed).body, !Contains("refusal"));
  CHECK(node.send("PUT", "/admin/v1/events/show?confirm=true", renamed, test_node::admin_key).status == 200);
}

TEST_CASE_METHOD(theatre, "series: a date that is over is left alone, and admits only on request", "[http][series]") {
  auto season = [](const std::string& more, const std::string& first = "2027-01-15T10:00") {
    return R"({"tickets":true,)" + more +
           file(R"({"id":"first","startsAt":")" + first + R"("},"2031-05-02T20:00")").substr(1);
  };
  REQUIRE(put(season(R"("venue":"Old",)")).status == 200);
  customer ann{node, "first", "ann"};
  ann.enter();
  auto booking = ann.pay(ann.hold({"A-1-1"}));
  REQUIRE(node.within(10s, [&] { return node.get(booking, ann.token).text("/state") == "CONFIRMED"; }));
  auto scan = R"({"scanId":"s","code":")" + node.get(booking + "/tickets", ann.token).text("/tickets/0/code") + "\"}";
  node.pass(4h, 1min); // three hours after its start
  CHECK_FALSE(node.admin("POST", "/series/hamlet/plan", season(R"("venue":"New",)")).has("/dates/0/over"));
  node.pass(2h, 1min);

  CHECK(put(season(R"("venue":"New","retention":"400d",)")).has("/dates/0/over"));
  CHECK(node.admin("GET", "/events/first").text("/venue") == "Old");
  CHECK(node.admin("GET", "/events/first").has("/retention"));
  CHECK(node.admin("GET", "/events/hamlet-2031-05-02").text("/venue") == "New");

  std::string door = "/api/v1/door/events/first";
  CHECK(node.get(door, test_node::admin_key).has("/over"));
  CHECK(node.post(door + "/check-ins?unlessOver=true", scan, test_node::admin_key).problem() == "409 EVENT_CLOSED");
  CHECK(node.post(door + "/check-ins", scan, test_node::admin_key).status == 200);

  CHECK_FALSE(put(season(R"("venue":"New",)", "2031-05-01T20:00"), "?confirm=true").has("/dates/0/over")); // postponed
  CHECK(node.admin("GET", "/events/first").text("/venue") == "New");
}

} // namespace series_routes_test
