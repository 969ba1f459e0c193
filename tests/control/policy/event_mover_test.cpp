// Locating and moving an event from the replies of partition leaders.
#include "control/policy/fixture.hpp"
#include "services/control/policy/event_mover.hpp"

#include <catch2/catch.hpp>

namespace event_mover_test {

using namespace control_fixture;
using namespace std::chrono_literals;

TEST_CASE("event_mover: a moving event is in its source partition, whichever side is asked", "[control][mover]") {
  using kind = locate_reply::kind;
  constexpr partition_id source{2};
  constexpr partition_id destination{5};
  const event_location moving{source, destination, true};
  CHECK(after_locate(source, 1, locate_reply{kind::leaving, destination}).result == moving);
  CHECK(after_locate(destination, 1, locate_reply{kind::arriving, source}).result == moving);
  CHECK(after_locate(source, 1, locate_reply{kind::here, source}).result == event_location{source, {}, true});
  CHECK(after_locate(source, 1, locate_reply{kind::no_data, source}).result == event_location{source, {}, false});
  CHECK(after_locate(source, 1, std::nullopt).result == event_location{});
}

TEST_CASE("event_mover: redirects are followed a bounded number of times", "[control][mover]") {
  constexpr partition_id other{3};
  auto attempt = GENERATE(1, attempts_max - 1, attempts_max);
  auto located = after_locate({1}, attempt, locate_reply{locate_reply::kind::elsewhere, other});
  auto moved = after_move(attempt, move_reply{.elsewhere = other});
  CHECK(located.redirect == other);
  CHECK(moved.redirect == other);
  if (attempt < attempts_max) {
    CHECK_FALSE(located.result);
    CHECK_FALSE(moved.result);
  } else {
    CHECK(located.result == event_location{});
    CHECK(moved.result == move_result{move_progress::not_now, "the event keeps changing partitions; try again"});
  }
}

TEST_CASE("event_mover: the leader's answer to a move is passed on", "[control][mover]") {
  auto result = GENERATE(move_result{move_progress::begun}, move_result{move_progress::under_way},
                         move_result{move_progress::done}, move_result{move_progress::impossible, "a reason"});
  auto next = after_move(1, move_reply{result});
  CHECK(next.result == result);
  CHECK_FALSE(next.redirect);
  CHECK(after_move(1, std::nullopt).result.value().is == move_progress::not_now);
}

TEST_CASE("event_mover: a move needs leaders for its destination and the catalogue", "[control][mover]") {
  CHECK(why_not_move({1}, {2}, {{1}, {1}, {2}, {0}}).empty());
  CHECK(why_not_move({1}, {3}, {{1}, {1}, {2}, {0}}) == "partition 3 has no leader right now; try again");
  CHECK(why_not_move({1}, {2}, {{0}, {1}, {2}, {3}}) == "partition 0 has no leader right now; try again");
  CHECK(why_not_move({1}, {1}, {{0}, {1}, {2}, {3}}).empty()); // the event is there already
}

} // namespace event_mover_test
