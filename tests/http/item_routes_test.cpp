// Holds, intents and refunds with items, ticket types and rules.
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace item_routes_test {

using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

constexpr const char* settings = R"(
  "buyerGroups":[{"id":"club","codes":["CLUB-27"]}],
  "ticketTypes":[{"id":"adult"},{"id":"child","name":"Child","price":1500,"quota":3},
                 {"id":"member","price":2000,"eligible":["club"]}],
  "areas":[{"id":"talk","name":"Talk","category":"seat","capacity":9,"slots":["Mon 09:00-10:00"]},
           {"id":"tour","name":"Tour","category":"seat","capacity":9,"slots":["Mon 09:30-11:00"],"limitPerUser":1},
           {"id":"terrace","name":"Terrace","category":"seat","capacity":1}])";

struct item_sale {
  test_node node;
  customer ann{node, "show", "ann"};

  explicit item_sale(const char* more = settings) {
    node.put_event("show", {}, more);
    ann.enter();
  }

  http_response hold(const std::string& body) {
    return node.post(ann.base + "/holds", body, ann.admission, {{"Idempotency-Key", std::to_string(++ann.keys)}});
  }
};

} // namespace

TEST_CASE("items: a hold lists them beside the released fields, and one is refunded at its price", "[http][rules]") {
  item_sale s;
  auto h = s.hold(R"({"items":[{"area":"terrace"},{"seat":"A-1-2","ticketType":"child"},{"seat":"A-1-1"},
                               {"area":"talk","ticketType":"child"},{"area":"talk","quantity":2}]})");
  REQUIRE(h.status == 201);
  CHECK(h.number("/amount") == 23'000);
  CHECK(h.text("/items/1/seat") == "A-1-2");
  CHECK(h.text("/items/1/ticketTypeName") == "Child");
  CHECK(h.number("/items/2/quantity") == 2);
  CHECK(h.text("/items/4/area") == "terrace");
  CHECK(h.number("/seats/1/price") == 1'500);
  CHECK(h.text("/area") == "talk");
  CHECK(h.number("/quantity") == 3);
  CHECK(s.node.get(s.ann.base + "/availability").number("/ticketTypes/0/available") == 1);

  auto path = s.ann.pay(h.field("Location"));
  REQUIRE(s.node.within(5s, [&] { return s.node.get(path, s.ann.admission).text("/state") == "CONFIRMED"; }));
  auto refund = [&](const char* key, const std::string& items) {
    return s.node.post("/admin/v1/reservations/" + path.substr(path.rfind('/') + 1) + "/refunds",
                       R"({"reason":"ill","items":)" + items + "}", test_node::admin_key, {{"Idempotency-Key", key}});
  };
  CHECK(refund("1", R"([{"area":"talk","ticketType":"child"},{"seat":"A-1-1"}])").status < 300);
  CHECK(refund("2", R"([{"area":"talk","ticketType":"child"}])").problem() == "422 BAD_VALUE");
  auto after = s.node.get(path, s.ann.admission);
  CHECK(after.number("/refunds/0/amount") == 6'500);
  CHECK(after.text("/refunds/0/items/1/ticketType") == "child");
  CHECK(s.node.get(s.ann.base + "/availability").number("/ticketTypes/0/available") == 2);
}

TEST_CASE("items: a refusal names the rule and the conflicting item", "[http][rules]") {
  item_sale s;
  auto limit = s.hold(R"({"area":"tour","quantity":2})");
  CHECK(limit.problem() == "422 LIMIT_PER_USER");
  CHECK(limit.text("/rule/kind") == "area");
  CHECK(limit.number("/rule/limit") == 1);
  auto clash = s.hold(R"({"items":[{"area":"talk"},{"area":"tour"}]})");
  CHECK(clash.problem() == "422 TIME_CLASH");
  CHECK(clash.text("/item/area") == "tour");
  CHECK(clash.text("/conflictsWith/name") == "Talk");
  auto full = s.hold(R"({"items":[{"seat":"A-1-1"},{"area":"terrace","quantity":2}]})");
  CHECK(full.problem() == "409 SEAT_NOT_AVAILABLE");
  CHECK(full.text("/item/area") == "terrace");
  CHECK_FALSE(full.has("/rule"));
  CHECK(s.hold(R"({"items":[{"seat":"A-1-1","ticketType":"member"}]})").problem() == "422 NOT_ELIGIBLE");
  CHECK(s.hold(R"({"best":{"quantity":4,"ticketTypes":{"child":4}}})").problem() == "409 TICKET_TYPE_SOLD_OUT");
}

TEST_CASE("items: mistakes in a request hold nothing", "[http][rules]") {
  item_sale s;
  const std::pair<const char*, const char*> mistakes[] = {
      {R"({"items":[]})", "422 TOO_MANY_SEATS"},
      {R"({"items":null})", "422 MISSING_FIELD"},
      {R"({"items":["A-1-1"]})", "422 BAD_VALUE"},
      {R"({"items":[{}]})", "422 MISSING_FIELD"},
      {R"({"items":[{"seat":"A-1-1"},{"seat":"A-1-1","ticketType":"child"}]})", "422 BAD_VALUE"},
      {R"({"items":[{"seat":"A-1-1","quantity":2}]})", "422 BAD_VALUE"},
      {R"({"items":[{"seat":"A-1-1","price":1}]})", "400 UNKNOWN_FIELD"},
      {R"({"items":[{"seat":"Z"}]})", "422 SEAT_UNKNOWN"},
      {R"({"items":[{"area":"A"}]})", "422 AREA_UNKNOWN"},
      {R"({"items":[{"area":"talk","quantity":1000},{"area":"talk"}]})", "422 TOO_MANY_SEATS"},
      {R"({"items":[{"area":"talk","ticketType":"dog"}]})", "422 TICKET_TYPE_UNKNOWN"},
      {R"({"items":[{"area":"talk"}],"seats":["A-1-1"]})", "422 BAD_VALUE"},
      {R"({"best":{}})", "422 MISSING_FIELD"},
      {R"({"best":{"quantity":1,"wheelchair":2}})", "422 BAD_VALUE"},
      {R"({"best":{"quantity":1,"category":"none"}})", "422 BAD_VALUE"},
      {R"({"best":{"quantity":2,"ticketTypes":{"child":1}}})", "422 BAD_VALUE"},
      {R"({"best":{"quantity":1,"ticketTypes":{"dog":1}}})", "422 TICKET_TYPE_UNKNOWN"},
  };
  for (const auto& [body, problem] : mistakes) {
    INFO(body);
    CHECK(s.hold(body).problem() == problem);
  }
  CHECK_FALSE(s.node.get(s.ann.base + "/holds", s.ann.token).has("/holds/0"));
}

TEST_CASE("items: an intent takes best seats and items, with the groups of its join", "[http][rules]") {
  item_sale s;
  auto claim = [&](const std::string& members) {
    s.node.pass(200ms);
    auto joined = s.node.post(s.ann.base + "/queue", "{" + members + "}");
    CHECK(joined.has("/buyerGroups/0") == (members.find("accessCode") != std::string::npos));
    return s.node.post(s.ann.base + "/queue/admission", {}, joined.text("/token"));
  };
  const std::string intent = R"("intent":{"best":{"quantity":2,"ticketTypes":{"member":2}},"items":[{"area":"talk"}]})";
  auto bob = claim(R"("userId":"bob","accessCode":"club-27",)" + intent);
  CHECK(bob.number("/hold/amount") == 9'000);
  CHECK(s.node.get(s.ann.base + "/holds", bob.text("/admissionToken")).text("/buyerGroups/0") == "club");
  auto cho = claim(R"("userId":"cho",)" + intent);
  CHECK(cho.text("/intentRefused") == "NOT_ELIGIBLE");
  CHECK(cho.text("/intentConflict/rule/id") == "member");
}

TEST_CASE("items: an unused intent and a null body count as absent", "[http]") {
  item_sale s;
  s.node.pass(200ms);
  auto joined =
      s.node.post(s.ann.base + "/queue", R"({"userId":"bob","intent":{"seats":null,"area":"","quantity":0}})");
  auto claimed = s.node.post(s.ann.base + "/queue/admission", {}, joined.text("/token"));
  CHECK(claimed.has("/admissionToken"));
  CHECK_FALSE(claimed.has("/intentRefused"));
  CHECK(s.node.post(s.ann.base + "/queue", "null").text("/errors/0/pointer") == "/userId");
}

TEST_CASE("items: an event without types or rules answers as it always did", "[http][rules]") {
  item_sale s{""};
  CHECK_FALSE(s.hold(R"({"seats":["A-1-1"]})").has("/items"));
  CHECK(s.hold(R"({"best":{"quantity":2}})").number("/amount") == 10'000);
  CHECK(s.hold(R"({"seats":["A-2-1"]})").status == 201);
  CHECK_FALSE(s.node.get(s.ann.base + "/availability").has("/ticketTypes"));
}

} // namespace item_routes_test
