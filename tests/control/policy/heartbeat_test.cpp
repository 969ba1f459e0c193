// When a node sends its status.
#include "control/policy/fixture.hpp"
#include "services/control/policy/heartbeat.hpp"

#include <catch2/catch.hpp>

namespace heartbeat_test {

using namespace control_fixture;
using namespace std::chrono_literals;

TEST_CASE("heartbeat: the status is sent periodically, and at once when there is news", "[control][heartbeat]") {
  heartbeat h;
  auto seen = healthy(3, 2);
  set_leader(seen, 1, 2, 2);
  CHECK(only<send_status>(step(h, seen)).size() == 1);
  seen.now += heartbeat::interval - 1ms;
  CHECK(step(h, seen).empty());
  SECTION("the interval has passed") {
    seen.now += 1ms;
  }
  SECTION("this node has taken over a partition") {
    set_leader(seen, 1, 1, 3);
  }
  SECTION("this node's health has changed") {
    health_of(seen, 1).is_clock_wrong = true;
  }
  SECTION("a peer has connected") {
    h.on_peer_connected();
  }
  CHECK(only<send_status>(step(h, seen)).size() == 1);
  CHECK(step(h, seen).empty());
}

TEST_CASE("heartbeat: a status without replicas is replaced as soon as they report", "[control][heartbeat]") {
  heartbeat h;
  auto seen = healthy(3, 1);
  set_leader(seen, 0, 2, 2);
  auto starting = seen;
  starting.replicas.clear();
  CHECK(step(h, starting).size() == 1);
  CHECK(step(h, starting).empty());
  CHECK(step(h, seen).size() == 1);
}

} // namespace heartbeat_test
