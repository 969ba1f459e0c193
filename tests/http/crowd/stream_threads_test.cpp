// Streams on several I/O threads of one node.
#include "api/http/push/push_hub.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

#include <algorithm>

namespace stream_threads_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;
using Catch::Contains;

namespace {

using stream = std::unique_ptr<pending_request>;

stream open_on(std::size_t thread, customer& who, const std::string& path = "/queue/stream") {
  who.node.use_thread(thread);
  auto opened = who.node.begin("GET", who.base + path, {}, who.token);
  who.node.use_thread(0);
  return opened;
}

std::string received(const stream& s) {
  return s->response().value().body;
}

std::size_t run_handlers(http::bridge& b) {
  b.context().restart();
  return b.context().poll();
}

/// Ann is inside, and Bob and Eve wait.
struct small_queue {
  test_node node;
  customer ann{node, "show", "ann"};
  customer bob{node, "show", "bob"};
  customer eve{node, "show", "eve"};

  small_queue() {
    node.put_event("show", R"("maxActiveUsers":1)");
    ann.enter();
    bob.join();
    eve.join();
    node.pass(1s);
  }

  void announce() { node.admin("POST", "/events/show/actions/message", R"({"message":"Soon"})"); }
};

} // namespace

TEST_CASE_METHOD(small_queue, "stream threads: each sends positions, notices and bookings", "[http][stream]") {
  auto thread = GENERATE(as<std::size_t>{}, 0, 1, 2);
  auto of_ann = open_on(thread, ann);
  auto second_of_ann = open_on((thread + 1) % 3, ann);
  auto of_bob = open_on((thread + 1) % 3, bob);
  auto of_eve = open_on((thread + 2) % 3, eve);
  auto status = open_on(thread, eve, "/status/stream");
  auto second_status = open_on(thread, eve, "/status/stream");
  CHECK_THAT(received(of_eve), Contains(R"("position":2)") && !Contains(R"("position":1)"));

  announce();
  node.pass(1s);
  for (const auto* s : {&of_ann, &of_bob, &of_eve})
    CHECK_THAT(received(*s), Contains("event: notice"));
  for (const auto* s : {&status, &second_status})
    CHECK_THAT(received(*s), Contains("Soon"));

  ann.pay(ann.hold({"A-1-1"}));
  node.pass(1s);
  for (const auto* s : {&of_ann, &second_of_ann})
    CHECK_THAT(received(*s), Contains("event: booking") && Contains("CONFIRMED"));

  node.post(ann.base + "/queue/complete", "{}", ann.token);
  node.pass(2s);
  CHECK_THAT(received(of_ann), Contains("event: expired"));
  CHECK_THAT(received(of_bob), Contains("event: admitted") && !Contains("event: booking"));
  CHECK_THAT(received(of_eve), Contains(R"("position":1)"));
}

TEST_CASE_METHOD(small_queue, "stream threads: the limit is the node's", "[http][stream]") {
  auto& edge = node.services().shared;
  edge.limits.streams_max = 2;
  CHECK(node.send("HEAD", bob.base + "/queue/stream", {}, bob.token).status == 200);
  auto first = open_on(0, ann);
  auto second = open_on(1, bob);
  CHECK(second->response().value().status == 200);
  CHECK(open_on(2, eve)->response().value().problem() == "503 OVERLOADED");
  CHECK(edge.figures.streams.load() == 2);
  first.reset();
  node.pass(200ms);
  CHECK(open_on(2, eve)->response().value().status == 200);
}

TEST_CASE_METHOD(small_queue, "stream threads: a reservation wakes only its buyer's thread", "[http][stream]") {
  auto of_ann = open_on(1, ann);
  auto of_bob = open_on(2, bob);
  auto update = std::make_shared<domain::reservation_update>();
  update->user = "ann";
  auto wakes = [&](std::size_t thread) {
    auto& bridge = node.use_thread(thread);
    bridge.pushes().changed(update);
    return run_handlers(bridge) > 0;
  };
  CHECK(wakes(1));
  CHECK_FALSE(wakes(2));
  of_ann.reset();
  node.pass(200ms);
  CHECK_FALSE(wakes(1));
}

TEST_CASE_METHOD(small_queue, "stream threads: a pass returns to the event loop after each slice", "[http][stream]") {
  std::vector<stream> streams(http::push_hub::slice_size + 10);
  for (std::size_t i = 0; i < streams.size(); ++i) {
    customer visitor{node, "show", "user-" + std::to_string(i)};
    visitor.join();
    streams[i] = open_on(0, visitor);
  }
  node.pass(1s);
  auto notified = [&] {
    return static_cast<std::size_t>(
        std::ranges::count_if(streams, [](const stream& s) { return received(s).find("Soon") != std::string::npos; }));
  };
  announce();
  node.pass(http::push_hub::tick_every - 1ms);
  auto& bridge = node.use_thread(0);
  bridge.pushes().tick();
  CHECK(notified() == http::push_hub::slice_size);
  run_handlers(bridge);
  CHECK(notified() == streams.size());
}

TEST_CASE_METHOD(small_queue, "queue stream: a visit that goes on needs no answer from the leader", "[http][stream]") {
  auto of_ann = open_on(0, ann);
  customer{node, "show", "joe"}.join();
  node.pass(300ms);
  node.lose_leader(true); // a question would stay open
  node.pass(1s);
  CHECK(node.services().in_flight.load() == 0);
}

TEST_CASE_METHOD(small_queue, "stream threads: one that stops ends its streams and opens no more", "[http][stream]") {
  auto of_bob = open_on(1, bob);
  node.use_thread(1).pushes().stop();
  CHECK(open_on(1, eve)->response().value().problem() == "503 NODE_NOT_READY");
  node.pass(200ms);
  CHECK(node.services().shared.figures.streams.load() == 0);
}

} // namespace stream_threads_test
