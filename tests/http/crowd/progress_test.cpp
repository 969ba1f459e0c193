// The routes for people who are far back in a large queue.
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace crowd_progress_test {

using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

constexpr const char* progress = "/api/v1/events/show/progress";

void fill(test_node& node) {
  for (int i = 0; i < 5'000; ++i)
    customer{node, "show", "user-" + std::to_string(i)}.join();
}

} // namespace

TEST_CASE("progress: it is public, and has markers once the queue is large", "[http][queue]") {
  test_node node;
  node.put_event("show", R"("maxActiveUsers":1)");
  customer{node, "show", "inside"}.enter();
  customer first{node, "show", "first"};
  first.join();
  CHECK_FALSE(node.get(progress).has("/lanes/0/0"));

  fill(node);
  customer last{node, "show", "last"};
  CHECK(last.join().number("/farBack/lane") == 0);
  CHECK(node.get(last.base + "/queue", last.token).time("/farBack/asOf") == node.now());
  CHECK_FALSE(node.get(first.base + "/queue", first.token).has("/farBack"));

  node.admin("POST", "/events/show/actions/message", R"({"message":"Soon"})");
  node.pass(500ms);
  auto shared = node.get(progress);
  CHECK(shared.field("Cache-Control") == "public, max-age=1");
  CHECK(shared.text("/message") == "Soon");
  CHECK(shared.number("/lanes/0/0/usersAhead") == shared.number("/lanes/0/0/ticketNumber") - 2);

  node.pass(2s); // a queue that stands still must not look like a stale cache
  CHECK(node.get(progress).time("/asOf") == node.now());
  node.cut_off(true);
  node.pass(5s);
  CHECK(node.get(progress).status == 503);
}

TEST_CASE("progress: a stream tells its client that it is far back, but not at once", "[http][queue]") {
  test_node node;
  node.put_event("show", R"("maxActiveUsers":1)");
  fill(node);
  customer last{node, "show", "last"};
  last.join();
  auto stream = node.begin("GET", last.base + "/queue/stream", {}, last.token);
  CHECK_THAT(stream->response().value().body, Catch::Contains("position") && !Catch::Contains("farBack"));
  node.pass(20s, 1s);
  node.admin("POST", "/events/show/actions/message", R"({"message":"Soon"})");
  node.pass(1s);
  CHECK_THAT(stream->response().value().body, Catch::Contains(R"("farBack":{"lane":0,)"));
}

} // namespace crowd_progress_test
