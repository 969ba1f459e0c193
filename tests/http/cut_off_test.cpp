// What clients get from a node that has no news from an event's leader.
#include "api/http/bridge_services.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace cut_off_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;
using Catch::Contains;

namespace {

constexpr auto until_stale =
    views::leader_liveness::silence_max + 300ms; // streams and long polls notice it within a tick

/// An event with one slot, which is taken, and one visitor who waits.
struct waiting_visitor {
  test_node node;
  customer inside{node, "show", "inside"};
  customer ann{node, "show", "ann"};

  waiting_visitor() {
    node.put_event("show", R"("maxActiveUsers":1)", R"("gate":"fixed")");
    inside.enter();
    ann.join();
    node.pass(1s);
  }

  std::unique_ptr<pending_request> open(const std::string& path, const header_fields& fields = {}) {
    return node.begin("GET", ann.base + path, {}, ann.token, fields);
  }
};

} // namespace

TEST_CASE_METHOD(waiting_visitor, "cut off: reads of positions and seats get 503 until there is news",
                 "[http][stale]") {
  node.cut_off(true);
  node.pass(until_stale);
  for (const auto* path : {"/queue", "/queue?waitMs=5000", "/queue/stream", "/queue/ws", "/status", "/status/stream",
                           "/availability", "/blocks/A", "/plan/state", "/plan/stream", "/seats/stream"}) {
    CAPTURE(path);
    auto refused = node.get(ann.base + path, ann.token);
    CHECK(refused.problem() == "503 NODE_NOT_READY");
    CHECK(refused.field("X-Stale") == "true");
    CHECK(refused.field("Connection") == "close");
  }
  CHECK(node.post(ann.base + "/queue/heartbeat", "{}", ann.token).problem() == "503 NODE_NOT_READY");
  CHECK(node.get(ann.base).status == 200); // the definition does not age

  node.cut_off(false);
  node.pass(20ms);
  CHECK(ann.state() == "WAITING");
  node.post(inside.base + "/queue/complete", "{}", inside.token);
  node.pass(1s);
  ann.claim();
  auto reservation = ann.pay(ann.hold({"A-1-1"}));
  node.pass(1s);
  CHECK(node.get(reservation, ann.admission).text("/state") == "CONFIRMED");
}

TEST_CASE_METHOD(waiting_visitor, "cut off: streams and long polls end", "[http][stale]") {
  node.pause_provider(true);
  auto reservation = inside.pay(inside.hold({"A-1-1"}));
  node.pass(1s);
  std::vector<std::unique_ptr<pending_request>> streams;
  for (const auto* path : {"/queue/stream", "/status/stream", "/seats/stream"})
    streams.push_back(open(path));
  streams.push_back(node.begin("GET", reservation + "/stream", {}, inside.admission));
  auto socket = open("/queue/ws", {{"Upgrade", "websocket"},
                                   {"Connection", "Upgrade"},
                                   {"Sec-WebSocket-Version", "13"},
                                   {"Sec-WebSocket-Key", "dGhlIHNhbXBsZSBub25jZQ=="}});
  std::vector<std::unique_ptr<pending_request>> polls;
  polls.push_back(open("/queue?waitMs=25000"));
  polls.push_back(node.begin("POST", ann.base + "/queue/admission", "{}", ann.token, {{"Prefer", "wait=25"}}));
  polls.push_back(node.begin("GET", reservation + "?waitMs=25000", {}, inside.admission));
  const auto& open_streams = node.services().shared.figures.streams;
  REQUIRE(open_streams.load() == 5);

  SECTION("but not during a failover") {
    node.cut_off(true);
    node.pass(3'900ms);
    CHECK(ann.state() == "WAITING");
    node.cut_off(false);
    node.pass(10s);
    CHECK(open_streams.load() == 5);
    for (auto& poll : polls)
      CHECK_FALSE(poll->response());
  }
  SECTION("after a few seconds") {
    node.cut_off(true);
    node.pass(until_stale);
    CHECK(open_streams.load() == 0);
    for (auto& stream : streams)
      CHECK(stream->response().value().body.ends_with(": reconnect\n\n"));
    CHECK(socket->response().value().body.ends_with("\x88\x02\x03\xF5")); // a close frame with code 1013
    for (auto& poll : polls)
      CHECK(poll->response().value().problem() == "503 NODE_NOT_READY");
  }
}

TEST_CASE_METHOD(waiting_visitor, "cut off: a payment that has begun is reported as accepted", "[http][stale]") {
  node.pause_provider(true);
  auto payment = node.begin("POST", inside.hold({"A-1-1"}) + "/payment", R"({"method":"card","token":"tok_test"})",
                            inside.admission, {{"Idempotency-Key", "payment"}, {"Prefer", "wait=25"}});
  node.cut_off(true);
  node.pass(until_stale);
  auto accepted = payment->response().value();
  CHECK(accepted.status == 202);
  CHECK(accepted.text("/state") == "PAYING");

  node.cut_off(false);
  node.pause_provider(false);
  node.pass(1s);
  CHECK(node.get(accepted.field("Location"), inside.admission).text("/state") == "CONFIRMED");
}

TEST_CASE_METHOD(waiting_visitor, "cut off: an event in which nothing happens stays current", "[http][stale]") {
  auto stream = open("/queue/stream");
  node.pass(1min);
  CHECK(node.services().shared.figures.streams.load() == 1);
  CHECK(ann.state() == "WAITING");
}

TEST_CASE_METHOD(waiting_visitor, "cut off: the gate's check decides as before, without a position", "[http][stale]") {
  auto before = node.get(ann.base + "/gate", ann.token);
  CHECK(before.field("X-Queue-Position") == "1");
  CHECK(before.field("X-Stale").empty());
  node.cut_off(true);
  node.pass(10s);
  auto waiting = node.get(ann.base + "/gate", ann.token);
  CHECK(waiting.problem() == "403 NOT_ADMITTED");
  CHECK(waiting.field("X-Queue-Position").empty());
  CHECK(waiting.field("X-Stale") == "true");
  auto active = node.get(inside.base + "/gate", inside.admission);
  CHECK(active.status == 204);
  CHECK(active.field("X-Stale") == "true");
}

TEST_CASE_METHOD(waiting_visitor, "cut off: the page without JavaScript keeps refreshing itself", "[http][stale]") {
  auto page_of = [&](const customer& c, const char* language) {
    return node.begin("GET", "/plain/show", {}, {},
                      {{"Cookie", "sluice-line-show=" + c.token}, {"Accept-Language", language}});
  };
  node.cut_off(true);
  auto from_leader = page_of(inside, "en"); // only the leader knows an admitted visitor's state
  node.pass(6s);
  for (const auto& page : {from_leader->response().value(), page_of(ann, "en")->response().value()}) {
    CHECK(page.status == 503);
    CHECK(page.field("Refresh") == "3");
    CHECK_FALSE(page.field("Retry-After").empty());
    CHECK_THAT(page.body, Contains("Reconnecting") && !Contains("<dd>"));
  }
  CHECK_THAT(page_of(ann, "ko")->response().value().body, Contains("다시 연결하는 중입니다"));
  node.cut_off(false);
  node.pass(20ms);
  CHECK_THAT(page_of(ann, "en")->response().value().body, Contains("<dt>Your position in line</dt><dd>1</dd>"));
}

} // namespace cut_off_test
