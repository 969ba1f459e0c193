// The plan of the hall, its state and stream, and the routes for seats kept off sale.
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

#include <chrono>
#include <utility>

namespace seating_routes_test {

using namespace sluice::test;
using namespace std::chrono_literals;
using Catch::Contains;

namespace {

const std::string plan = "/api/v1/events/show/plan";
const std::string seats = "/admin/v1/events/show/seats/";

struct small_theatre {
  small_theatre() { put(); }

  void put(const std::string& more_rows = {}, const std::string& query = {}) {
    node.admin(
        "PUT", "/events/show" + query,
        R"({"id":"show","name":"Show","timeZone":"UTC","identity":"trusted","startsAt":"2031-05-01T20:00","currency":"EUR",
      "categories":[{"id":"seat","name":"Seat","price":5000}],"admission":{"usersPerMinute":600000},
      "offSale":[{"id":"house","name":"House seats","seats":["A-1-3","A-1-4"]}],
      "areas":[{"id":"floor","name":"Floor","category":"seat","capacity":0}],
      "sections":[{"id":"s","name":"Stalls","blocks":[{"id":"A","name":"Block A","category":"seat","rows":[
        {"id":"1","seats":"1-4","aisleAfter":[2],"wheelchair":[1],"companion":[2]},{"id":"2","seats":"1-2"})" +
            more_rows + "]}]}]}");
  }

  http_response post(const std::string& action, const std::string& body) {
    return node.post(seats + action, body, test_node::admin_key);
  }

  test_node node;
};

} // namespace

TEST_CASE_METHOD(small_theatre, "plan: it has every seat with its position and kind", "[http][seating]") {
  auto r = node.get(plan);
  CHECK(r.number("/seats") == 6);
  CHECK(r.text("/blocks/0/rows/0/idPrefix") == "A-1-");
  CHECK(r.text("/blocks/0/rows/0/numbers/3") == "4");
  CHECK(r.number("/blocks/0/rows/0/steps/2") == r.number("/seatSize"));
  CHECK(r.number("/blocks/0/rows/0/steps/4") == 2 * r.number("/seatSize"));
  CHECK(r.number("/blocks/0/rows/0/wheelchair/0") == 0);
  CHECK(r.number("/blocks/0/rows/0/companion/0") == 1);
  CHECK(node.get("/api/v1/events/show/blocks/A").text("/seats/0/kind") == "wheelchair");

  CHECK(node.get(plan, {}, {{"If-None-Match", r.field("ETag")}}).status == 304);
  CHECK(node.get(plan + "?tag=" + r.text("/tag")).field("Cache-Control") == "public, max-age=86400");
  CHECK(node.get(plan + "?tag=1").field("Cache-Control") == "public, max-age=1");
  auto packed = node.get(plan, {}, {{"Accept-Encoding", "gzip, br"}});
  CHECK(packed.field("Content-Encoding") == "gzip");
  CHECK(packed.body.starts_with("\x1f\x8b"));

  post("release", R"({"group":"house"})");
  CHECK(node.get(plan).text("/tag") == r.text("/tag"));
  put(R"(,{"id":"3","seats":"1-2"})");
  CHECK(node.get(plan).text("/tag") != r.text("/tag"));
}

TEST_CASE_METHOD(small_theatre, "plan: a stream sends the state, and then only changes", "[http][seating]") {
  auto state = node.get(plan + "/state");
  CHECK(state.text("/statuses") == "0f00");
  CHECK(state.number("/places/0/blocked") == 2);
  CHECK(state.text("/places/1/id") == "floor");
  auto stream = node.begin("GET", plan + "/stream");
  std::size_t read = 0;
  auto news = [&] {
    node.pass(400ms);
    auto all = stream->response().value().body;
    return all.substr(std::exchange(read, all.size()));
  };
  CHECK_THAT(news(), Contains("event: state") && Contains(state.body));
  CHECK(news().empty());

  customer ann{node, "show", "ann"};
  ann.enter();
  ann.hold({"A-2-2"});
  CHECK_THAT(news(), Contains("event: changes") && Contains(R"("available":[],"held":[5])") && !Contains("floor"));
  auto later = node.begin("GET", plan + "/stream");
  CHECK_THAT(later->response().value().body, Contains(R"("statuses":"0f10")") && !Contains("event: changes"));

  put(R"(,{"id":"3","seats":"1-4"})");
  CHECK_THAT(news(), Contains(R"("plan":")" + node.get(plan).text("/tag")) && Contains(R"("statuses":"0f1000")"));
}

TEST_CASE_METHOD(small_theatre, "off sale: an operator releases and withholds seats", "[http][seating]") {
  customer ann{node, "show", "ann"};
  ann.enter();
  CHECK(node.get("/api/v1/events/show/availability").number("/categories/0/blocked") == 2);
  CHECK(ann.try_hold({"A-1-3"}).problem() == "409 SEAT_NOT_AVAILABLE");
  CHECK_THAT(post("release", R"({"group":"house"})").body, Contains(R"("changed":true)"));
  ann.hold({"A-1-3"});
  CHECK(post("withhold", R"({"seats":["A-1-3","A-2-1"]})").status == 200);
  auto listed = node.get(seats + "off-sale", test_node::admin_key);
  CHECK_THAT(listed.body, Contains(R"({"id":"A-1-3","block":"A","offSale":true,"status":"HELD","group":"house"})") &&
                              Contains(R"({"id":"A-1-4","block":"A","offSale":false,"status":"AVAILABLE")") &&
                              Contains(R"({"id":"A-2-1","block":"A","offSale":true,"status":"BLOCKED"})"));
  CHECK(listed.number("/groups/0/seats") == 2);
  CHECK(listed.number("/groups/0/offSale") == 1);
}

TEST_CASE_METHOD(small_theatre, "plan: a held seat that a forced file renumbers is not available", "[http][seating]") {
  put(R"(,{"id":"3","seats":[{"id":"box","number":"1"}]})");
  customer ann{node, "show", "ann"};
  ann.enter();
  ann.hold({"box"});
  put(R"(,{"id":"3","seats":[{"id":"box","number":"2"}]})", "?force=true");
  CHECK(node.get(plan).text("/blocks/0/rows/2/ids/0") == "box");
  CHECK(node.get(plan + "/state").text("/statuses") == "0f04");
  CHECK(node.get(seats + "off-sale", test_node::admin_key).number("/groups/0/seats") == 2);
}

TEST_CASE_METHOD(small_theatre, "off sale: a wrong request is refused", "[http][seating]") {
  CHECK(post("release", "{}").problem() == "422 MISSING_FIELD");
  CHECK(post("release", R"({"seats":[1]})").problem() == "422 BAD_VALUE");
  CHECK(post("release", R"({"group":"press"})").problem() == "422 BAD_VALUE");
  CHECK(post("withhold", R"({"seats":["A-2-1","Z-1"]})").problem() == "422 SEAT_UNKNOWN");
  CHECK(node.post(seats + "release", R"({"group":"house"})").problem() == "401 UNAUTHENTICATED");
  CHECK(node.get(plan + "/state").text("/statuses") == "0f00");
}

} // namespace seating_routes_test
