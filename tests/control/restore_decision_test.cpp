// Which starts restore a backup.
#include "services/control/restore_decision.hpp"

#include <catch2/catch.hpp>

namespace restore_decision_test {

using sluice::control::decide_restore;
using restore_action = sluice::control::restore_decision::action;

TEST_CASE("restore_decision: a line in the configuration file never founds a cluster", "[node][restore]") {
  auto empty_disk = decide_restore({.in_file = true});
  CHECK(empty_disk.what == restore_action::refuse);
  CHECK_THAT(empty_disk.message, Catch::Contains("--exit-after-restore") && Catch::Contains("cluster replace"));
  CHECK(decide_restore({.in_file = true, .joins = true}).what == restore_action::ignore);
}

TEST_CASE("restore_decision: a node with data starts whatever was left behind", "[node][restore]") {
  auto joins = GENERATE(false, true);
  CHECK(decide_restore({.joins = joins, .has_data = true}).what == restore_action::none);
  CHECK(decide_restore({.in_file = true, .joins = joins, .has_data = true}).what == restore_action::ignore);
  CHECK(decide_restore({.on_command_line = true, .joins = joins, .has_data = true}).what == restore_action::ignore);
}

TEST_CASE("restore_decision: --restore needs an empty folder and no cluster to join", "[node][restore]") {
  auto in_file = GENERATE(false, true);
  CHECK(decide_restore({.on_command_line = true, .in_file = in_file}).what == restore_action::restore);
  CHECK(decide_restore({.on_command_line = true, .in_file = in_file, .joins = true}).what == restore_action::refuse);
}

TEST_CASE("restore_decision: a run that only restores may leave `join` in place", "[node][restore]") {
  CHECK(decide_restore({.on_command_line = true, .exits_after = true, .joins = true}).what == restore_action::restore);
  CHECK(decide_restore({.on_command_line = true, .exits_after = true, .has_data = true}).what ==
        restore_action::refuse);
}

} // namespace restore_decision_test
