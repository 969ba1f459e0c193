// Tokens that were issued while a clock was wrong, as their holders see it.
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace wrong_clock_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

TEST_CASE("wrong clock: people keep their places and buy after it is corrected", "[http][clock]") {
  test_node node;
  node.put_event("show", R"("maxActiveUsers":1,"claimWindowSeconds":600)");
  customer inside{node, "show", "inside"};
  customer waiting{node, "show", "waiting"};
  node.set_clock_error(GENERATE(8h, -8h, -1000h));
  inside.enter();
  waiting.join();
  node.set_clock_error(0h);
  CHECK(waiting.state() == "WAITING");
  auto hold = inside.hold({"A-1-1"});
  CHECK(node.get(hold, inside.admission).status == 200);
  inside.pay(hold);
  REQUIRE(node.within(2s, [&] { return waiting.state() == "ADMITTED"; }));
  waiting.claim();
  CHECK(waiting.try_hold({"A-1-2"}).status == 201);
}

TEST_CASE("wrong clock: a repeated claim gives a token for the right time", "[http][clock]") {
  test_node node;
  node.put_event("show", R"("activeTtlSeconds":600)");
  customer ann{node, "show", "ann"};
  node.set_clock_error(GENERATE(8h, -8h));
  ann.enter();
  node.set_clock_error(0h);
  CHECK(node.post(ann.base + "/queue/admission", "{}", ann.token).time("/expiresAt") == node.now() + 600'000);
}

TEST_CASE("wrong clock: a token from the future gives nothing after its visit", "[http][clock]") {
  test_node node;
  node.put_event("show", R"("activeTtlSeconds":5)", R"("gate":"renewed")");
  customer ann{node, "show", "ann"};
  node.set_clock_error(8h);
  ann.enter();
  node.set_clock_error(0h);
  node.pass(6s);
  CHECK(ann.try_hold({"A-1-1"}).problem() == "403 NOT_ADMITTED");
  CHECK(node.get(ann.base + "/gate", ann.admission).status == 401);
}

TEST_CASE("wrong clock: a token for a user id alone ends when the event asks for a key", "[http][clock]") {
  test_node node;
  node.put_event("show");
  customer ann{node, "show", "ann"};
  node.set_clock_error(8h);
  ann.enter();
  node.set_clock_error(0h);
  node.put_event("show", {}, R"("identity":"keyed")");
  CHECK(node.get(ann.base + "/queue", ann.token).problem() == "401 TOKEN_EXPIRED");
  CHECK(ann.try_hold({"A-1-1"}).problem() == "401 TOKEN_EXPIRED");
}

} // namespace wrong_clock_test
