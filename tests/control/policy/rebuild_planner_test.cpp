// When a node with a damaged store rebuilds it.
#include "control/policy/fixture.hpp"
#include "services/control/policy/fitness.hpp"
#include "services/control/policy/rebuild_planner.hpp"

#include <catch2/catch.hpp>

namespace rebuild_planner_test {

using namespace control_fixture;
using namespace std::chrono_literals;

bool rebuilds(const observation& seen, std::uint32_t self) {
  auto view = seen.cluster;
  view.self = {self};
  rebuild_planner planner;
  return !planner.is_due(view, seen.now) && planner.is_due(view, seen.now + 1min);
}

TEST_CASE("rebuild_planner: a damaged node waits while a partition needs its vote", "[control][damage]") {
  auto seen = healthy(3, 2);
  report_of(seen, 1).is_damaged = true;
  CHECK(rebuilds(seen, 1));
  SECTION("another member is down") {
    break_link(seen, 1, 3);
  }
  SECTION("another member is still copying") {
    report_of(seen, 2).replicas[1].can_vote = false;
  }
  SECTION("a partition has no leader") {
    set_leader(seen, 1, 0, 2);
  }
  SECTION("it has the only copy") {
    seen = healthy(1, 2);
  }
  CHECK_FALSE(rebuilds(seen, 1));
}

TEST_CASE("rebuild_planner: of two damaged nodes, one goes first, and both are unfit to lead", "[control][damage]") {
  auto seen = healthy(3, 1);
  report_of(seen, 2).is_damaged = report_of(seen, 3).is_damaged = true;
  CHECK(rebuilds(seen, 2));
  CHECK_FALSE(rebuilds(seen, 3));
  CHECK(why_not_transfer(seen.cluster, {1}, {3}) == fault::unreliable);
}

TEST_CASE("rebuild_planner: the old store is needed until the node votes everywhere", "[control][damage]") {
  auto seen = healthy(3, 2);
  CHECK(has_all_votes(seen.cluster));
  SECTION("the leader has not noticed its loss yet") {
    report_of(seen, 1).replicas[1].can_vote = false;
  }
  SECTION("it is a learner") {
    set_leader(seen, 1, 2, 2);
    report_of(seen, 2).replicas[1].members = {nodes({2, 3}), nodes({1})};
  }
  SECTION("the other copies may be lost") {
    set_leader(seen, 1, 0, 2);
  }
  CHECK_FALSE(has_all_votes(seen.cluster));
}

} // namespace rebuild_planner_test
