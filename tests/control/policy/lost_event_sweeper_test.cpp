// Removing events from the catalogue whose data did not survive a recovery or restore.
#include "control/policy/fixture.hpp"
#include "services/control/policy/lost_event_sweeper.hpp"

#include <catch2/catch.hpp>

namespace lost_event_sweeper_test {

using namespace control_fixture;
using namespace std::chrono_literals;

namespace {

/// A cluster that was bootstrapped again with epoch 2, and lists the events 1 to `events`.
observation restored(std::uint32_t events) {
  auto seen = healthy(1, 2);
  for (auto& r : seen.replicas)
    r.founding = 2;
  edit_catalogue(seen.cluster, [events](auto& c) {
    c.epoch = 2;
    for (std::uint32_t n = 1; n <= events; ++n) {
      auto& entry = c.events.emplace_back();
      entry.number = {n};
      entry.defined = true;
    }
  });
  return seen;
}

actions located(lost_event_sweeper& sweeper, const event_location& where) {
  actions out;
  sweeper.on_located({{1}, "concert"}, where, out);
  return out;
}

} // namespace

TEST_CASE("lost_event_sweeper: nothing is looked for until every partition has settled", "[control][sweeper]") {
  lost_event_sweeper sweeper{2};
  auto seen = restored(1);
  seen.replicas[0].founding = 1;
  seen.replicas[1].outbox = 1;
  CHECK(step(sweeper, seen).empty());
  seen.replicas[0].founding = 2;
  CHECK(step(sweeper, seen).empty());
  seen.replicas[0].outbox = 1; // it has settled once, which is enough
  seen.replicas[1].outbox = 0;
  CHECK(only<locate_event>(step(sweeper, seen)).size() == 1);
}

TEST_CASE("lost_event_sweeper: an event is removed only if it certainly has no data", "[control][sweeper]") {
  constexpr partition_id home{1};
  lost_event_sweeper sweeper{2};
  auto seen = restored(1);
  CHECK(only<locate_event>(step(sweeper, seen)).size() == 1);
  CHECK(step(sweeper, seen).empty());
  SECTION("without an answer, or during a move, it is located again") {
    CHECK(located(sweeper, {}).empty());
    CHECK(only<locate_event>(step(sweeper, seen)).size() == 1);
    CHECK(located(sweeper, {home, partition_id{0}, true}).empty());
    CHECK(only<locate_event>(step(sweeper, seen)).size() == 1);
    CHECK(located(sweeper, {home, {}, true}).empty());
  }
  SECTION("the removal is repeated while the event is listed") {
    CHECK(only<remove_lost_event>(located(sweeper, {home, {}, false})).at(0).partition == home);
    CHECK(step(sweeper, seen).empty());
    sweeper.on_removal_timeout({1});
    CHECK(only<locate_event>(step(sweeper, seen)).size() == 1);
    edit_catalogue(seen.cluster, [](auto& c) { c.events.clear(); });
  }
  CHECK(only<store_sweep>(step(sweeper, seen)).at(0).epoch == 2);
  CHECK(step(sweeper, restored(2)).empty()); // events defined later are not checked
}

TEST_CASE("lost_event_sweeper: the number of open requests is bounded", "[control][sweeper]") {
  lost_event_sweeper sweeper{2};
  auto seen = restored(100);
  CHECK(step(sweeper, seen).size() == lost_event_sweeper::pending_max);
  CHECK(step(sweeper, seen).empty());
  located(sweeper, {partition_id{0}, {}, true});
  CHECK(step(sweeper, seen).size() == 1);
}

TEST_CASE("lost_event_sweeper: without a restore it does nothing", "[control][sweeper]") {
  lost_event_sweeper sweeper{std::nullopt};
  CHECK(step(sweeper, restored(1)).empty());
}

} // namespace lost_event_sweeper_test
