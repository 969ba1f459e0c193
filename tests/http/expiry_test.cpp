// Turns, visits, holds, queue entries and tokens expire, as clients see it.
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace expiry_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

TEST_CASE("expiry: a missed turn frees a slot, and its owner is next on returning", "[http][expiry]") {
  test_node node;
  node.put_event("show", R"("maxActiveUsers":1,"claimWindowSeconds":2)");
  customer first{node, "show", "first"};
  customer after{node, "show", "after"};
  customer last{node, "show", "last"};
  CHECK(first.join().time("/claimBefore") == node.now() + 1'800'000);
  node.admin("PATCH", "/events/show/admission", R"({"claimWindowSeconds":600})"); // only the first turn is short
  after.join();
  last.join();
  node.pass(1'980ms);
  CHECK(after.state() == "WAITING");
  REQUIRE(node.within(1s, [&] { return after.state() == "ADMITTED"; }));
  CHECK(first.state() == "ADMITTED");
  auto late = node.post(first.base + "/queue/admission", "{}", first.token);
  CHECK(late.status == 202);
  CHECK(late.number("/position") == 1);
  CHECK(node.get(last.base + "/queue", last.token).number("/position") == 1);
  node.post(after.base + "/queue/complete", "{}", after.token);
  REQUIRE(node.within(1s, [&] { return first.state() == "ADMITTED"; }));
  CHECK(last.state() == "WAITING");
  node.pass(30min, 10s);
  CHECK(node.get(first.base + "/queue", first.token).text("/endReason") == "TURN_MISSED");
  CHECK(node.post(first.base + "/queue/admission", "{}", first.token).problem() == "410 TICKET_EXPIRED");
}

TEST_CASE("expiry: the end of a visit frees its slot and its seats", "[http][expiry]") {
  test_node node;
  node.put_event("show", R"("maxActiveUsers":1,"claimWindowSeconds":600,"activeTtlSeconds":5)");
  customer inside{node, "show", "inside"};
  customer after{node, "show", "after"};
  customer last{node, "show", "last"};
  for (auto* c : {&inside, &after, &last})
    c->join();
  CHECK(inside.state() == "ADMITTED");
  CHECK(after.state() == "WAITING");
  CHECK(last.state() == "WAITING");
  inside.claim();
  inside.hold({"A-2-1"});
  node.pass(4'980ms);
  CHECK(after.state() == "WAITING");
  CHECK(node.seat_status("show", "A-2-1") == "HELD");
  REQUIRE(node.within(1s, [&] { return after.state() == "ADMITTED"; }));
  CHECK(last.state() == "WAITING");
  CHECK(inside.state() == "EXPIRED");
  CHECK(inside.try_hold({"A-2-2"}).problem() == "403 NOT_ADMITTED");
  CHECK(node.within(1s, [&] { return node.seat_status("show", "A-2-1") == "AVAILABLE"; }));
}

TEST_CASE("expiry: a hold expires after its extension", "[http][expiry]") {
  test_node node;
  node.put_event("show", {}, R"("holdTtlSeconds":5)");
  customer ann{node, "show", "ann"};
  ann.enter();
  auto hold = ann.hold({"A-1-1", "A-1-2"});
  CHECK(node.seat_status("show", "A-1-1") == "HELD");
  node.pass(2s);
  CHECK(node.post(hold + "/extend", "{}", ann.admission).number("/expiresInSeconds") == 8); // on top of what was left
  node.pass(7'980ms);
  CHECK(node.seat_status("show", "A-1-1") == "HELD");
  node.pass(20ms);
  CHECK(node.seat_status("show", "A-1-1") == "AVAILABLE");
  CHECK(node.seat_status("show", "A-1-2") == "AVAILABLE");
  CHECK(node.get(hold, ann.admission).problem() == "410 HOLD_LAPSED");
  CHECK(ann.try_pay(hold).problem() == "410 HOLD_LAPSED");
  customer bob{node, "show", "bob"};
  bob.enter();
  CHECK(bob.try_hold({"A-1-1"}).status == 201);
}

TEST_CASE("expiry: a hold does not expire while it is paid", "[http][expiry]") {
  test_node node;
  node.put_event("show", {}, R"("holdTtlSeconds":5)");
  customer ann{node, "show", "ann"};
  ann.enter();
  node.pause_provider(true);
  auto reservation = ann.pay(ann.hold({"A-1-1"}));
  node.pass(6s);
  CHECK(node.seat_status("show", "A-1-1") == "HELD");
  node.pause_provider(false);
  node.pass(100ms);
  CHECK(node.get(reservation, ann.admission).text("/state") == "CONFIRMED");
}

TEST_CASE("expiry: a queue entry expires, and its owner can join again", "[http][expiry]") {
  test_node node;
  node.put_event("show", R"("maxActiveUsers":1,"claimWindowSeconds":600,"waitingTtlSeconds":10)");
  customer{node, "show", "inside"}.join();
  customer ann{node, "show", "ann"};
  ann.join();
  node.pass(9'980ms);
  CHECK(ann.state() == "WAITING");
  REQUIRE(node.within(2s, [&] { return ann.state() == "EXPIRED"; }));
  CHECK(ann.join().text("/state") == "WAITING");
}

TEST_CASE("expiry: an expired token reads and cancels what was booked, and no more", "[http][expiry]") {
  test_node node;
  node.put_event("show", R"("activeTtlSeconds":5)", R"("keepActiveAfterBooking":true)");
  customer ann{node, "show", "ann"};
  ann.enter();
  auto reservation = ann.pay(ann.hold({"A-1-1"}));
  node.pass(34s); // 30 s are granted for clock skew
  CHECK(node.get(ann.base + "/queue", ann.admission).status == 200);
  node.pass(2s);
  CHECK(node.get(ann.base + "/queue", ann.admission).problem() == "401 TOKEN_EXPIRED");
  CHECK(ann.try_hold({"A-1-2"}).problem() == "401 TOKEN_EXPIRED");
  auto own = node.get("/api/v1/reservations", ann.admission);
  CHECK(own.text("/reservations/0/state") == "CONFIRMED");
  CHECK("/api/v1/reservations/" + own.text("/reservations/0/reservationId") == reservation);
  CHECK_FALSE(own.has("/reservations/1"));
  CHECK(node.send("DELETE", reservation, {}, ann.admission).status == 202);
  CHECK(node.within(1s, [&] { return node.get(reservation, ann.admission).text("/state") == "REFUNDED"; }));
}

TEST_CASE("expiry: a pause admits nobody, however long it lasts", "[http][expiry]") {
  test_node node;
  node.put_event("show", R"("usersPerMinute":6000,"claimWindowSeconds":600)");
  node.admin("POST", "/events/show/actions/pause");
  for (int n = 0; n < 20; ++n)
    customer{node, "show", "u" + std::to_string(n)}.join();
  auto admitted = [&] { return node.admin("GET", "/events/show/stats").number("/admittedTotal"); };
  node.pass(10s);
  CHECK(admitted() == 0);
  node.admin("POST", "/events/show/actions/resume");
  CHECK(node.within(5s, [&] { return admitted() == 20; }));
}

} // namespace expiry_test
