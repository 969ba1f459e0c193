// Rules between items: requirements, shared capacities, restricted groups and extras, and waiting lists that meet them.
#include "formats/codec/fact.hpp"
#include "support/machine_host.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace group_routes_test {

using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

constexpr const char* courses = R"(
  "identity":"keyed", "keepActiveAfterBooking":true, "buyerGroups":[{"id":"passed"}],
  "groups":[{"id":"lecture","requires":["labs"]},{"id":"labs","name":"Labs","requires":["lecture"],"limitPerUser":1},
            {"id":"room","name":"Room 1","capacity":2},{"id":"advanced","eligible":["passed"]}],
  "areas":[{"id":"bio","name":"Biology","category":"free","capacity":2,"groups":["lecture"],"waitingList":true},
           {"id":"lab1","category":"free","capacity":9,"groups":["labs"]},
           {"id":"lab2","category":"free","capacity":9,"groups":["labs"]},
           {"id":"art","category":"free","capacity":2,"groups":["room"],"waitingList":true,"slots":["Mon 09:00-10:00"]},
           {"id":"history","category":"free","capacity":2,"groups":["room"]},
           {"id":"design","category":"free","capacity":9,"slots":["Mon 09:30-10:30"]},
           {"id":"logic","category":"free","capacity":1,"groups":["advanced"],"waitingList":true}])";

constexpr const char* concert = R"(
  "identity":"keyed", "keepActiveAfterBooking":true, "tickets":true, "limitPerUser":1, "bookingFee":{"amount":100},
  "groups":[{"id":"cars","name":"Parking","extra":true,"requires":["admission"]}],
  "areas":[{"id":"hall","category":"free","capacity":2},{"id":"parking","category":"parking","capacity":9,"groups":["cars"]}])";

struct sale {
  test_node node;
  unsigned keys = 0;

  explicit sale(const std::string& settings, int parking_price = 0) { add_event("show", settings, parking_price); }

  void add_event(const std::string& id, const std::string& settings, int parking_price) {
    node.admin("PUT", "/events/" + id,
               R"({"id":")" + id + R"(","name":"Show","startsAt":"2040-06-22T20:00","timeZone":"UTC","currency":"EUR",
                   "categories":[{"id":"free","price":0},{"id":"parking","price":)" +
                   std::to_string(parking_price) + "}]," + settings + "}");
  }

  http_response send(const char* method, const std::string& path, const std::string& body,
                     const std::string& token = test_node::admin_key) {
    return node.send(method, path, body, token, {{"Idempotency-Key", std::to_string(++keys)}});
  }

  /// Such as "bio lab1".
  static std::string items(const std::string& areas) {
    std::string list = R"([{"area":")";
    for (char c : areas)
      list += c == ' ' ? R"("},{"area":")" : std::string(1, c);
    return list + R"("}])";
  }

  /// Returns the admission token.
  std::string enter(const std::string& user) {
    auto joined = send("POST", "/api/v1/events/show/queue", R"({"userId":")" + user + R"("})");
    node.pass(1s);
    return send("POST", "/api/v1/events/show/queue/admission", {}, joined.text("/token")).text("/admissionToken");
  }

  http_response hold(const std::string& token, const std::string& areas) {
    return send("POST", "/api/v1/events/show/holds", R"({"items":)" + items(areas) + "}", token);
  }

  /// Returns the reservation's id.
  std::string book(const std::string& token, const std::string& areas) {
    auto held = hold(token, areas);
    REQUIRE(held.status == 201);
    auto id = send("POST", held.field("Location") + "/payment", R"({"method":"free"})", token).text("/reservationId");
    REQUIRE(node.within(2s, [&] { return state(id) == "CONFIRMED"; }));
    return id;
  }

  std::string state(const std::string& id) { return node.admin("GET", "/reservations/" + id).text("/state"); }

  http_response drop(const std::string& token, const std::string& id, const std::string& areas, const char* step = "") {
    auto answer =
        send("POST", "/api/v1/reservations/" + id + "/returns" + step, R"({"items":)" + items(areas) + "}", token);
    node.pass(500ms);
    return answer;
  }

  http_response wait(const std::string& token, const std::string& body) {
    return send("POST", "/api/v1/events/show/waiting-list", body, token);
  }

  http_response entries(const std::string& token) { return node.get("/api/v1/events/show/waiting-list", token); }

  void grant(const std::string& user, bool is_granted) {
    node.admin("POST", "/events/show/group-grants",
               R"({"group":"passed","userId":")" + user + R"(","granted":)" + (is_granted ? "true}" : "false}"));
  }
};

} // namespace

TEST_CASE("groups: a lecture and its lab come and go together", "[http][rules]") {
  sale s{courses};
  auto ann = s.enter("ann");
  auto alone = s.hold(ann, "lab1");
  CHECK(alone.problem() == "422 REQUIREMENT_MISSING");
  CHECK(alone.text("/rule/id") == "lecture");
  auto id = s.book(ann, "bio lab1");
  auto exchange = [&](const char* give, const char* take) {
    return s.send("POST", "/api/v1/reservations/" + id + "/exchange",
                  R"({"give":)" + sale::items(give) + R"(,"take":)" + sale::items(take) + "}", ann);
  };
  CHECK(exchange("lab1", "design").problem() == "422 REQUIREMENT_MISSING");
  CHECK(exchange("lab1", "lab2").status == 200);

  SECTION("a drop takes both, and its preview says so") {
    CHECK(s.drop(ann, id, "lab2", "/preview").has("/gives/1"));
    CHECK(s.drop(ann, id, "lab2").text("/state") == "CANCELLED");
  }
  SECTION("a cancelled lab takes the lecture") {
    CHECK(s.send("POST", "/admin/v1/events/show/areas/lab2/cancel/preview", "{}").text("/requiredBy/0") == "lecture");
    s.node.admin("POST", "/events/show/areas/lab2/cancel", R"({"reason":"flooded"})");
    CHECK(s.node.within(2s, [&] { return s.state(id) == "CANCELLED"; }));
  }
  SECTION("staff can let the student keep one") {
    s.send("POST", "/admin/v1/reservations/" + id + "/refunds",
           R"({"reason":"passed last year","overrides":["limits"],"items":)" + sale::items("lab2") + "}");
    s.node.pass(1s);
    CHECK(s.node.admin("GET", "/reservations/" + id).text("/items/0/area") == "bio");
  }
}

TEST_CASE("groups: areas share a capacity, and so do their waiting lists", "[http][rules]") {
  sale s{courses};
  auto ann = s.enter("ann");
  auto bob = s.enter("bob");
  auto cat = s.enter("cat");
  s.book(ann, "art");
  auto id = s.book(bob, "history");
  auto full = s.hold(cat, "art");
  CHECK(full.problem() == "409 SEAT_NOT_AVAILABLE");
  CHECK(full.number("/rule/limit") == 2);
  CHECK(s.node.get("/api/v1/events/show/availability").number("/areas/3/available") == 0);
  REQUIRE(s.wait(cat, R"({"area":"art"})").status == 201);
  s.drop(bob, id, "history");
  CHECK(s.entries(cat).text("/entries/0/state") == "OFFERED");
  CHECK(s.hold(bob, "history").status == 409);
}

TEST_CASE("groups: a waiting entry shows its obstacle, and can give up the fallback without losing its position",
          "[http][rules]") {
  sale s{courses};
  auto ann = s.enter("ann");
  auto bob = s.enter("bob");
  auto cat = s.enter("cat");
  auto id = s.book(ann, "art history");
  auto entry = std::to_string(s.wait(bob, R"({"area":"art"})").number("/entryId"));
  s.wait(cat, R"({"area":"art"})");
  auto fallback = s.book(bob, "design");
  CHECK(s.entries(bob).text("/entries/0/blockedBy/code") == "TIME_CLASH");
  CHECK(s.entries(bob).text("/entries/0/blockedBy/conflictsWith/area") == "design");
  auto path = "/api/v1/events/show/waiting-list/" + entry;
  auto give = R"({"give":{"reservationId":")" + fallback + R"(","items":)" + sale::items("design") + "}}";
  CHECK(s.send("PUT", path, "{}", cat).problem() == "404 NOT_FOUND");
  CHECK(s.send("PUT", path, give, bob).number("/position") == 1);
  CHECK_FALSE(s.entries(bob).has("/entries/0/blockedBy"));
  s.drop(ann, id, "art");
  CHECK(s.entries(bob).text("/entries/0/state") == "EXCHANGED");
}

TEST_CASE("groups: an entry takes a lab with its lecture", "[http][rules]") {
  sale s{courses};
  auto ann = s.enter("ann");
  auto cat = s.enter("cat");
  auto id = s.book(ann, "bio lab1");
  s.book(s.enter("bob"), "bio lab1");
  REQUIRE(s.wait(cat, R"({"area":"bio","with":[{"area":"lab2"}]})").status == 201);
  s.drop(ann, id, "bio");
  auto offer = s.node.get("/api/v1/events/show/holds/" + s.entries(cat).text("/entries/0/offer/holdId"), cat);
  CHECK(offer.text("/items/1/area") == "lab2");
}

TEST_CASE("groups: a restriction holds for positions, and ends holds and turns when the grant ends", "[http][rules]") {
  sale s{courses};
  auto ann = s.enter("ann");
  auto bob = s.enter("bob");
  CHECK(s.hold(ann, "logic").problem() == "422 NOT_ELIGIBLE");
  s.grant("ann", true);
  auto held = s.hold(ann, "logic");
  REQUIRE(held.status == 201);
  CHECK(s.wait(bob, R"({"area":"logic"})").problem() == "422 NOT_ELIGIBLE");
  s.grant("bob", true);
  REQUIRE(s.wait(bob, R"({"area":"logic"})").status == 201);
  s.grant("bob", false);
  s.grant("ann", false);
  s.node.pass(1s);
  CHECK(s.send("POST", held.field("Location") + "/payment", R"({"method":"free"})", ann).status == 410);
  CHECK(s.entries(bob).text("/entries/0/skippedFor") == "NOT_ELIGIBLE");
}

TEST_CASE("groups: an offer that loses its lab ends with that reason", "[http][rules]") {
  sale s{courses};
  auto ann = s.enter("ann");
  auto booking = s.book(ann, "bio lab1");
  s.book(s.enter("bob"), "bio lab1");
  auto cat = s.enter("cat");
  REQUIRE(s.wait(cat, R"({"area":"bio","with":[{"area":"lab2"}]})").status == 201);
  s.drop(ann, booking, "bio lab1");
  REQUIRE(s.node.within(5s, [&] { return s.entries(cat).text("/entries/0/state") == "OFFERED"; }));
  auto reason = sluice::errc::ok;
  s.node.machines().feed = [&](auto, auto, const std::string& bytes) {
    auto fact = sluice::codec::decode_fact(bytes).value();
    if (const auto* moved = std::get_if<sluice::domain::waiting_entry_moved>(&fact))
      reason = moved->skipped_for;
  };
  s.node.admin("POST", "/events/show/areas/lab2/cancel", R"({"reason":"no assistant"})");
  s.node.pass(2s);
  CHECK(s.entries(cat).text("/entries/0/state") == "EXPIRED");
  CHECK(reason == sluice::errc::requirement_missing);
}

TEST_CASE("extras: parking needs a seat, counts as none, and is redeemed separately", "[http][rules]") {
  sale s{concert};
  auto ann = s.enter("ann");
  CHECK(s.hold(ann, "parking").problem() == "422 REQUIREMENT_MISSING");
  auto seat = s.book(ann, "hall");
  auto car = s.book(ann, "parking");
  CHECK(s.node.get("/api/v1/events/show/status").number("/availability/available") == 1);
  CHECK(s.node.admin("GET", "/events/show/stats").number("/extrasSold") == 1);

  auto scan = [&](const std::string& id, const std::string& more) {
    auto tickets = s.node.admin("GET", "/reservations/" + id + "/tickets");
    auto code = tickets.text(tickets.has("/tickets/0/code") ? "/tickets/0/code" : "/tickets/1/code");
    return s.send("POST", "/api/v1/door/events/show/check-ins",
                  R"({"scanId":"s)" + std::to_string(s.keys) + R"(","code":")" + code + '"' + more + "}");
  };
  CHECK(scan(car, "").text("/code") == "WRONG_ENTRANCE");
  CHECK(scan(seat, R"(,"redeem":"cars")").text("/code") == "WRONG_ENTRANCE");

  SECTION("it goes with the last seat") {
    CHECK(s.drop(ann, seat, "hall", "/preview").text("/alsoRemoves/0/area") == "parking");
    s.drop(ann, seat, "hall");
    CHECK(s.state(car) == "CANCELLED");
  }
  SECTION("once it is used, the seat cannot be returned") {
    CHECK(scan(car, R"(,"redeem":"cars")").text("/result") == "REDEEMED");
    auto door = s.node.get("/api/v1/door/events/show", test_node::admin_key);
    CHECK(door.number("/sold") == 1);
    CHECK(door.number("/checkedIn") == 0);
    CHECK(s.drop(ann, seat, "hall").problem() == "409 ALREADY_CHECKED_IN");
  }
  SECTION("a used one that staff exchange for a seat leaves that unused") {
    CHECK(scan(car, R"(,"redeem":"cars")").text("/result") == "REDEEMED");
    REQUIRE(s.send("POST", "/admin/v1/reservations/" + car + "/exchange",
                   R"({"give":[{"area":"parking"}],"take":[{"area":"hall"}],"overrides":["limits"],"reason":"gift"})")
                .status < 300);
    CHECK(scan(car, "").text("/result") == "ADMITTED");
  }
  SECTION("the event sells out without it") {
    s.book(s.enter("bob"), "hall");
    CHECK(s.node.get("/api/v1/events/show/status").text("/phase") == "SOLD_OUT");
  }
}

TEST_CASE("extras: a preview of staff names the parking that goes, and its money", "[http][rules]") {
  sale s{concert, 800};
  s.add_event("later", concert, 800);
  auto id = s.send("POST", "/admin/v1/events/show/reservations",
                   R"({"userId":"ann","payment":"cash","items":)" + sale::items("hall parking") + "}")
                .text("/reservationId");
  auto move = [&](const std::string& event, const std::string& step, const std::string& more) {
    auto call = s.node.begin("POST", "/admin/v1/events/" + event + "/reservations" + step,
                             R"({"payment":"cash","items":[{"area":"hall"}],"replaces":{"reservationId":")" + id +
                                 R"(","items":[{"area":"hall"}]})" + more + "}",
                             test_node::admin_key, {{"Idempotency-Key", std::to_string(++s.keys)}});
    s.node.pass(1s);
    return call->response().value();
  };
  SECTION("a refund with an amount") {
    auto preview = s.send("POST", "/admin/v1/reservations/" + id + "/refunds/preview",
                          R"({"items":[{"area":"hall"}],"amount":0,"reason":"ill"})");
    CHECK(preview.number("/alsoRefunds") == 800);
    CHECK_FALSE(preview.has("/keeps/0"));
  }
  SECTION("a move to another date") {
    auto preview = move("later", "/preview", "");
    CHECK(preview.text("/replaces/alsoRemoves/0/area") == "parking");
    CHECK(preview.number("/replaces/alsoRefunds") == 800);
    REQUIRE(move("later", "", R"(,"expect":")" + preview.text("/expect") + '"').status == 201);
    CHECK(s.state(id) != "CONFIRMED");
  }
  SECTION("a move that keeps it") {
    auto [event, more] =
        GENERATE(table<std::string, std::string>({{"later", R"(,"ignoreLimits":true)"}, {"show", ""}}));
    auto preview = move(event, "/preview", more);
    CHECK(preview.text("/replaces/keeps/0/area") == "parking");
    REQUIRE(move(event, "", more + R"(,"expect":")" + preview.text("/expect") + '"').status == 201);
    CHECK(s.state(id) == "CONFIRMED");
  }
}

TEST_CASE("extras: parking that is being rebooked goes with its seat, and so does the new one", "[http][rules]") {
  sale s{concert, 800};
  auto ann = s.enter("ann");
  auto seat = s.book(ann, "hall");
  auto pay = [&](const std::string& more) {
    auto held = s.send("POST", "/api/v1/events/show/holds", R"({"items":[{"area":"parking"}])" + more + "}", ann);
    INFO(held.body);
    REQUIRE(held.status == 201);
    return s.send("POST", held.field("Location") + "/payment", R"({"method":"card","card":"4242424242424242"})", ann)
        .text("/reservationId");
  };
  auto parking = pay("");
  s.node.pass(1s);
  s.node.pause_provider(true);
  auto replacement = pay(R"(,"replaces":{"items":[{"area":"parking"}],"reservationId":")" + parking + "\"}");
  REQUIRE(s.send("POST", "/admin/v1/reservations/" + seat + "/refunds", R"({"reason":"ill","allSeats":true})").status <
          300);
  s.node.pause_provider(false);
  s.node.pass(3s);
  CHECK(s.state(parking) == "REFUNDED");
  CHECK(s.state(replacement) == "REFUNDED");
}

TEST_CASE("extras: a seat that was to replace parking stands if that goes during the payment", "[http][rules]") {
  sale s{
      R"("identity":"keyed", "keepActiveAfterBooking":true, "groups":[{"id":"cars","extra":true,"requires":["admission"]}],
            "areas":[{"id":"hall","category":"parking","capacity":2},{"id":"box","category":"parking","capacity":2},
                     {"id":"parking","category":"free","capacity":9,"groups":["cars"]}])",
      800};
  auto ann = s.enter("ann");
  auto pay = [&](const http_response& held) {
    return s.send("POST", held.field("Location") + "/payment", R"({"method":"card","card":"4242424242424242"})", ann)
        .text("/reservationId");
  };
  auto seat = pay(s.hold(ann, "hall"));
  s.node.pass(1s);
  auto parking = s.book(ann, "parking");
  auto held = s.send("POST", "/api/v1/events/show/holds",
                     R"({"items":[{"area":"box"}],"replaces":{"items":[{"area":"parking"}],"reservationId":")" +
                         parking + "\"}}",
                     ann);
  s.node.pause_provider(true);
  auto box = pay(held);
  s.drop(ann, seat, "hall");
  CHECK(s.state(parking) != "CONFIRMED");
  s.node.pause_provider(false);
  s.node.pass(3s);
  CHECK(s.state(box) == "CONFIRMED");
}

TEST_CASE("extras: sold parking cannot leave the file by force, since it would then admit", "[http][rules]") {
  sale s{concert};
  auto force = [&](const std::string& parking) {
    return s.send("PUT", "/admin/v1/events/show?force=true",
                  R"({"id":"show","name":"Show","startsAt":"2040-06-22T20:00","timeZone":"UTC","currency":"EUR",
        "categories":[{"id":"free","price":0},{"id":"parking","price":0}], "identity":"keyed", "tickets":true,
        "groups":[{"id":"cars","extra":true}], "areas":[{"id":"hall","category":"free","capacity":2})" +
                      parking + "]}");
  };
  auto id = s.book(s.enter("ann"), "hall parking");
  auto refused = force("");
  CHECK(refused.problem() == "409 EVENT_IN_SALE");
  CHECK_THAT(refused.body, Catch::Contains("would count as admissions"));
  CHECK(force(R"(,{"id":"parking","category":"parking","capacity":1,"groups":["cars"]})").status == 200);
  s.send("POST", "/admin/v1/reservations/" + id + "/refunds", R"({"reason":"asked","allSeats":true})");
  s.node.pass(1s);
  CHECK(force("").status == 200);
}

TEST_CASE("areas: a shop can repeat a refund after its area has left the file", "[http][rules]") {
  std::string settings =
      R"("identity":"keyed", "payment":"external", "areas":[{"id":"hall","category":"free","capacity":2})";
  sale s{settings + R"(,{"id":"talk","category":"parking","capacity":2}])", 800};
  auto hold = s.hold(s.enter("ann"), "talk").field("Location");
  s.send("POST", hold + "/checkout", "{}");
  auto id = s.send("POST", hold + "/book", R"({"orderId":"1","amount":800})").text("/reservationId");
  const auto* body = GENERATE(R"({"items":[{"area":"talk"}]})", R"({"area":"talk","quantity":1})");
  auto refund = [&](const char* key) {
    return s.node.send("POST", "/api/v1/events/show/orders/" + id + "/refunds", body, test_node::admin_key,
                       {{"Idempotency-Key", key}});
  };
  REQUIRE(refund("first").status == 200);
  s.add_event("show", settings + "]", 800);
  REQUIRE_FALSE(s.node.get("/api/v1/events/show/availability").has("/areas/1"));
  CHECK(refund("first").status == 200);
  CHECK(refund("second").status == 409);
}

TEST_CASE("extras: they have no booking fee", "[http][rules]") {
  sale s{concert, 800};
  CHECK(s.node.get("/api/v1/events/show").number("/categories/1/price") == 800);
  CHECK(s.hold(s.enter("ann"), "hall parking").number("/amount") == 800);
}

} // namespace group_routes_test
