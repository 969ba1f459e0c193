// Requests that wait: long polls, Prefer: wait, streams, and requests that find no leader.
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace waiting_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

/// An event with one slot, which is taken.
struct full_event {
  test_node node;
  customer inside{node, "show", "inside"};
  customer ann{node, "show", "ann"};
  customer bob{node, "show", "bob"};

  full_event() {
    node.put_event("show", R"("maxActiveUsers":1)");
    inside.enter();
  }

  http_response response_within(std::chrono::milliseconds longest, pending_request& request) {
    REQUIRE(node.within(longest, [&] { return request.response().has_value(); }));
    return *request.response();
  }
};

/// The members that the contract promises for a join that is admitted.
void check_admitted_join(const http_response& r) {
  CHECK(r.text("/state") == "ADMITTED");
  for (const auto* count : {"/ticketNumber", "/position", "/usersAhead", "/waitingUsers", "/estimatedWaitSeconds/min",
                            "/estimatedWaitSeconds/max", "/pollAfterMs"})
    CHECK(r.number(count) >= 0);
  CHECK(r.time("/claimBefore") > 0);
  CHECK(r.time("/expiresAt") > 0);
  CHECK_FALSE(r.text("/token").empty());
}

} // namespace

TEST_CASE_METHOD(full_event, "waiting: a long poll is answered when the position changes", "[http][waiting]") {
  ann.join();
  bob.join();
  node.pass(1s);
  auto before = node.get(bob.base + "/queue", bob.token);
  auto poll =
      node.begin("GET", bob.base + "/queue?waitMs=15000", {}, bob.token, {{"If-None-Match", before.field("ETag")}});
  node.pass(500ms);
  CHECK_FALSE(poll->response());
  node.send("DELETE", ann.base + "/queue", {}, ann.token);
  auto after = response_within(500ms, *poll);
  CHECK(after.status == 200);
  CHECK(after.number("/position") == before.number("/position") - 1);
}

TEST_CASE_METHOD(full_event, "waiting: a long poll ends when its time is up", "[http][waiting]") {
  ann.join();
  node.pass(1s);
  auto poll = node.begin("GET", ann.base + "/queue?waitMs=300", {}, ann.token);
  node.pass(280ms);
  CHECK_FALSE(poll->response());
  auto last = response_within(20ms, *poll);
  CHECK(last.status == 200);
  CHECK(last.text("/state") == "WAITING");
  for (const auto* odd : {"soon", "1.5", "-1", "3x", ""})
    CHECK(node.get(ann.base + "/queue?waitMs=" + odd, ann.token).problem() == "422 BAD_VALUE");
}

TEST_CASE_METHOD(full_event, "waiting: Prefer: wait is answered when the turn comes", "[http][waiting]") {
  const std::string join = R"({"userId":"ann"})";
  auto brief = node.begin("POST", ann.base + "/queue", join, {}, {{"Prefer", "wait=1"}});
  node.pass(980ms);
  CHECK_FALSE(brief->response());
  auto not_yet = response_within(500ms, *brief);
  CHECK(not_yet.status == 202);
  CHECK(not_yet.field("Preference-Applied").empty());
  ann.token = not_yet.text("/token");
  bob.join();

  auto after_visit_of = [&](const customer& leaving, const customer& c, const char* path, const std::string& body) {
    auto request = node.begin("POST", c.base + path, body, c.token, {{"Prefer", "wait=20"}});
    node.pass(5s);
    CHECK_FALSE(request->response());
    node.post(leaving.base + "/queue/complete", "{}", leaving.token);
    auto turn = response_within(1s, *request);
    CHECK(turn.status == 200);
    CHECK(turn.field("Preference-Applied") == "wait");
    return turn;
  };
  check_admitted_join(after_visit_of(inside, ann, "/queue", join));
  auto claimed = after_visit_of(ann, bob, "/queue/admission", "{}");
  CHECK_FALSE(claimed.text("/admissionToken").empty());
  CHECK(claimed.time("/expiresAt") > node.now());
}

TEST_CASE("waiting: only its owner learns of a reservation, even at the moment it is paid", "[http][waiting]") {
  test_node node;
  node.put_event("show", {}, R"("keepActiveAfterBooking":true)");
  customer owner{node, "show", "owner"};
  customer other{node, "show", "other"};
  owner.enter();
  other.enter();
  node.pause_provider(true);
  auto path = owner.pay(owner.hold({"A-1-1"}));
  auto own = node.begin("GET", path + "?waitMs=5000", {}, owner.admission);
  auto brief = node.begin("GET", path + "?waitMs=500", {}, owner.admission);
  node.pass(500ms);
  CHECK(brief->response().value().text("/state") == "PAYING");
  CHECK_FALSE(own->response());
  node.lose_leader(true); // keeps the stranger's request waiting while the payment ends
  auto foreign = node.begin("GET", path + "?waitMs=5000", {}, other.admission);
  node.pause_provider(false);
  node.pass(100ms);
  CHECK(own->response().value().text("/state") == "CONFIRMED");
  CHECK_FALSE(foreign->response());
  node.lose_leader(false);
  node.pass(20ms);
  CHECK(foreign->response().value().problem() == "404 RESERVATION_UNKNOWN");
  for (const auto* more : {"", "/stream", "?waitMs=5000"})
    CHECK(node.get(path + more, other.token).problem() == "404 RESERVATION_UNKNOWN");
  CHECK(node.send("DELETE", path, {}, other.token).problem() == "404 RESERVATION_UNKNOWN");
  CHECK(node.get(path, owner.admission).text("/state") == "CONFIRMED");
  CHECK(node.get(path).problem() == "401 UNAUTHENTICATED");
}

TEST_CASE("waiting: a silent stream sends a comment after 15 seconds", "[http][waiting]") {
  test_node node;
  node.put_event("show");
  auto stream = node.begin("GET", "/api/v1/events/show/seats/stream");
  auto first = stream->response().value();
  CHECK(first.status == 200);
  CHECK(first.field("Content-Type") == "text/event-stream");
  CHECK_FALSE(first.field("X-Request-ID").empty());
  node.pass(14'900ms);
  CHECK(stream->response().value().body == first.body);
  node.pass(100ms);
  CHECK(stream->response().value().body.substr(first.body.size()).starts_with(':'));
}

TEST_CASE_METHOD(full_event, "waiting: a command is retried until there is a leader", "[http][waiting]") {
  node.lose_leader(true);
  auto join = node.begin("POST", ann.base + "/queue", R"({"userId":"ann"})");
  node.pass(4'980ms);
  CHECK_FALSE(join->response());
  SECTION("it succeeds with a new leader") {
    node.lose_leader(false);
    CHECK(response_within(20ms, *join).status == 202);
  }
  SECTION("it times out after five seconds") {
    CHECK(response_within(40ms, *join).status == 503);
  }
}

} // namespace waiting_test
