// Holding and paying in one call.
#include "support/fake_provider.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace purchase_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

const std::string free_seat = R"({"seats":["A-1-1"]})";
const std::string card_payment = R"({"method":"card","card":"4242424242424242"})";
const std::string paid_seat = R"({"seats":["B-1-1"],"payment":)" + card_payment + '}';

/// Block A is free, block B is not.
struct sale {
  explicit sale(const std::string& more = {}) {
    put(more);
    ann.enter();
  }

  void put(const std::string& more) {
    node.admin(
        "PUT", "/events/show",
        R"({"id":"show","name":"Show","timeZone":"UTC","startsAt":"2031-05-01T20:00","currency":"EUR","holdTtlSeconds":5,
                   "categories":[{"id":"free","price":0},{"id":"seat","price":5000}],
                   "admission":{"usersPerMinute":600000,"maxActiveUsers":100},
                   "sections":[{"id":"s","blocks":[{"id":"A","category":"free","rows":1,"seatsPerRow":5},
                                                   {"id":"B","category":"seat","rows":1,"seatsPerRow":5}]}])" +
            std::string{more.contains(R"("identity":)") ? "" : R"(,"identity":"trusted")"} + more + '}');
  }

  http_response buy(const std::string& body, const std::string& key = "k") {
    return node.post(ann.base + "/reservations", body, ann.admission, {{"Idempotency-Key", key}});
  }

  bool holds_nothing() { return !node.get(ann.base + "/holds", ann.token).has("/holds/0"); }

  test_node node;
  customer ann{node, "show", "ann"};
};

const std::string stays = R"(,"keepActiveAfterBooking":true)";

} // namespace

TEST_CASE("purchase: free seats are confirmed at once, and a retry gets the same response", "[http][purchase]") {
  sale s;
  auto first = s.buy(free_seat);
  REQUIRE(first.status == 201);
  CHECK(first.text("/state") == "CONFIRMED");
  CHECK(s.node.get(first.field("Location"), s.ann.token).text("/seats/0/id") == "A-1-1");
  CHECK(s.ann.state() == "COMPLETED");
  s.node.pass(6s);
  auto again = s.buy(free_seat);
  CHECK(again.status == 201);
  CHECK(again.body == first.body);
  CHECK(s.buy(R"({"seats":["A-1-2"]})").problem() == "422 IDEMPOTENCY_KEY_REUSED");
  CHECK(s.buy(R"({"seats":["A-1-2"]})", "other").problem() == "403 NOT_ADMITTED");
  customer bob{s.node, "show", "bob"};
  bob.enter();
  CHECK(bob.try_hold({"A-1-1"}).problem() == "409 SEAT_NOT_AVAILABLE");
}

TEST_CASE("purchase: a refused purchase stays refused when its seat is free again", "[http][purchase]") {
  sale s;
  customer bob{s.node, "show", "bob"};
  bob.enter();
  REQUIRE(bob.try_hold({"B-1-1"}).status == 201);
  CHECK(s.buy(paid_seat).problem() == "409 SEAT_NOT_AVAILABLE");
  s.node.pass(6s);
  CHECK(s.buy(paid_seat).problem() == "409 SEAT_NOT_AVAILABLE");
  CHECK(s.buy(free_seat).problem() == "422 IDEMPOTENCY_KEY_REUSED");
  CHECK(s.holds_nothing());
  CHECK(s.buy(paid_seat, "another").status == 202);
}

TEST_CASE("purchase: a card is charged once", "[http][purchase]") {
  sale s;
  auto begun = s.buy(paid_seat);
  REQUIRE(begun.status == 202);
  CHECK(s.buy(paid_seat).body == begun.body);
  s.node.pass(100ms);
  auto waited = s.node.post(s.ann.base + "/reservations", paid_seat, s.ann.admission,
                            {{"Idempotency-Key", "k"}, {"Prefer", "wait=5"}});
  CHECK(waited.status == 201);
  CHECK(waited.text("/reservationId") == begun.text("/reservationId"));
  CHECK(s.node.provider().count(domain::charge_step::capture) == 1);
}

TEST_CASE("purchase: after a declined card, the hold can be paid again", "[http][purchase]") {
  sale s;
  s.node.provider().adjust = [](const auto&, domain::charge_settled& settled) {
    settled.outcome = domain::charge_outcome::refused;
    return true;
  };
  auto path = s.buy(paid_seat).field("Location");
  s.node.pass(100ms);
  auto failed = s.node.get(path, s.ann.token);
  REQUIRE(failed.text("/state") == "FAILED");
  s.node.provider().adjust = nullptr;
  CHECK(s.buy(paid_seat).field("Location") == path);
  auto paid = s.ann.pay(s.ann.base + "/holds/" + failed.text("/holdId"));
  s.node.pass(100ms);
  CHECK(s.node.get(paid, s.ann.token).text("/state") == "CONFIRMED");
}

TEST_CASE("purchase: a refusal by the limit names the buyer's unpaid hold", "[http][purchase]") {
  sale s{R"(,"limitPerUser":1)"};
  auto hold = s.ann.hold({"B-1-2"});
  for (const auto& refused : {s.buy(paid_seat), s.ann.try_hold({"B-1-3"})}) {
    CHECK(refused.text("/code") == "LIMIT_PER_USER");
    CHECK(hold.ends_with(refused.text("/holdIds/0")));
  }
}

TEST_CASE("purchase: a refusal leaves nothing held, and is the same when repeated", "[http][purchase]") {
  auto [more, body, problem] = GENERATE(table<std::string, std::string, std::string>({
      {"", R"({"seats":["B-1-1"]})", "422 METHOD_NOT_ACCEPTED"},
      {"", R"({"seats":["A-1-1"],"payment":)" + card_payment + '}', "422 METHOD_NOT_ACCEPTED"},
      {"", R"({"seats":["B-1-1"],"payment":{"method":"redirect"}})", "422 METHOD_NOT_ACCEPTED"},
      {R"(,"payment":"external")", free_seat, "422 METHOD_NOT_ACCEPTED"},
      {R"(,"contact":"required")", free_seat, "422 MISSING_FIELD"},
      {R"(,"limitPerUser":1)", R"({"seats":["A-1-1","A-1-2"]})", "422 LIMIT_PER_USER"},
      {"", R"({"seats":["Z-1-1"]})", "422 SEAT_UNKNOWN"},
      {"", R"({"seats":["A-1-1"],"method":"free"})", "400 UNKNOWN_FIELD"},
      {"", R"({"seats":["A-1-1"],"payment":"free"})", "422 BAD_VALUE"},
  }));
  CAPTURE(more, body);
  sale s{more};
  for (int attempt = 0; attempt < 2; ++attempt) {
    CHECK(s.buy(body).problem() == problem);
    CHECK(s.holds_nothing());
  }
}

TEST_CASE("purchase: mistakes in the payment are named by their place", "[http][purchase]") {
  sale s;
  CHECK(s.buy(R"({"seats":["B-1-1"],"payment":{"method":"card","card":"1"}})").text("/errors/0/pointer") ==
        "/payment/card");
}

TEST_CASE("purchase: a key of another route holds nothing", "[http][purchase]") {
  sale s;
  auto own = s.ann.hold({"A-1-5"}); // with the key "1"
  CHECK(s.buy(free_seat, "1").problem() == "422 IDEMPOTENCY_KEY_REUSED");
  CHECK(s.node.seat_status("show", "A-1-1") == "AVAILABLE");
  CHECK(s.node.get(own, s.ann.admission).status == 200);
}

TEST_CASE("purchase: a retry completes one that was interrupted after its hold", "[http][purchase]") {
  // Both requests pass the first check of the limit and get their hold; only one may then pay.
  sale s{stays + R"(,"limits":[{"call":"pay","per":"identity","most":1,"seconds":2}])"};
  const std::string other_seat = R"({"seats":["A-1-2"]})";
  s.node.lose_leader(true);
  auto path = s.ann.base + "/reservations";
  auto first = s.node.begin("POST", path, other_seat, s.ann.admission, {{"Idempotency-Key", "first"}});
  auto second = s.node.begin("POST", path, free_seat, s.ann.admission, {{"Idempotency-Key", "k"}});
  s.node.lose_leader(false);
  s.node.pass(40ms);
  bool first_won = first->response().value().status == 201;
  CHECK((first_won ? second : first)->response().value().problem() == "429 TOO_MANY_REQUESTS");
  auto retry = [&] { return first_won ? s.buy(free_seat) : s.buy(other_seat, "first"); };
  auto hold = s.node.get(s.ann.base + "/holds", s.ann.token).text("/holds/0/holdId");
  CHECK(s.buy(R"({"seats":["A-1-3"]})", "third").problem() == "429 TOO_MANY_REQUESTS");
  CHECK(s.node.seat_status("show", "A-1-3") == "AVAILABLE");
  SECTION("in time") {
    s.node.pass(3s);
    CHECK(retry().text("/holdId") == hold);
  }
  SECTION("too late") {
    s.node.pass(6s);
    CHECK(retry().problem() == "410 HOLD_LAPSED");
  }
  CHECK(s.holds_nothing());
}

TEST_CASE("purchase: it counts toward the limit for holds", "[http][purchase]") {
  sale s{stays + R"(,"limits":[{"call":"hold","per":"identity","most":1,"seconds":600}])"};
  CHECK(s.buy(R"({"best":{"quantity":2,"category":"free"}})").has("/seats/1"));
  CHECK(s.buy(paid_seat, "other").problem() == "429 TOO_MANY_REQUESTS");
}

TEST_CASE("payment: a free booking's retry that waits shows its present state", "[http][purchase]") {
  sale s;
  auto hold = s.ann.hold({"A-1-1"});
  auto pay = [&] {
    return s.node.post(hold + "/payment", R"({"method":"free"})", s.ann.admission,
                       {{"Idempotency-Key", "k"}, {"Prefer", "wait=5"}});
  };
  auto first = pay();
  CHECK(first.status == 201);
  CHECK(first.field("Preference-Applied") == "wait");
  CHECK(pay().body == first.body);
  CHECK(s.node.send("DELETE", first.field("Location"), {}, s.ann.token).status == 202);
  CHECK(pay().text("/state") == "CANCELLED");
}

} // namespace purchase_test
