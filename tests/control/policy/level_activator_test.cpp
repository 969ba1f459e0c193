// When the feature level rises without an operator.
#include "services/control/policy/level_activator.hpp"

#include "control/policy/fixture.hpp"

#include <catch2/catch.hpp>

namespace level_activator_test {

using namespace control_fixture;
using namespace std::chrono_literals;

/// Three nodes that run a version of level 9.
observation upgraded_from(std::uint32_t active) {
  auto seen = healthy(3, 1);
  edit_catalogue(seen.cluster, [active](auto& c) {
    c.feature_level = active;
    for (auto& n : c.nodes)
      n.feature_level = 9;
  });
  for (std::uint32_t n = 1; n <= 3; ++n)
    report_of(seen, n).wanted_level = 9;
  return seen;
}

/// 0: none.
std::uint32_t proposed(level_activator& activator, const observation& seen) {
  auto all = only<propose_activation>(step(activator, seen));
  return all.empty() ? 0 : all.front().level;
}

TEST_CASE("level_activator: it proposes the level that all nodes want, until that is active", "[control]") {
  level_activator activator;
  auto seen = upgraded_from(8);
  CHECK(proposed(activator, seen) == 9);
  CHECK(proposed(activator, seen) == 0);
  seen.now += level_activator::retry_after;
  CHECK(proposed(activator, seen) == 9);
  seen.now += level_activator::retry_after;
  edit_catalogue(seen.cluster, [](auto& c) { c.feature_level = 9; });
  CHECK(step(activator, seen).empty());
}

TEST_CASE("level_activator: one node keeps the way back open, until it is removed", "[control]") {
  level_activator activator;
  auto seen = upgraded_from(8);
  SECTION("it runs the last release, or postpones") {
    report_of(seen, 3).wanted_level = 0;
  }
  SECTION("it was stopped, perhaps to be rolled back") {
    seen.cluster.nodes[{3}].report_age = report_lifetime;
  }
  SECTION("it does not serve with the new version") {
    report_of(seen, 3).serving = false;
  }
  SECTION("it has not announced the new version") {
    edit_catalogue(seen.cluster, [](auto& c) { c.nodes.at(2).feature_level = 8; });
  }
  CHECK(step(activator, seen).empty());
  seen.now += 1h;
  CHECK(step(activator, seen).empty());
  set_state(seen.cluster, 3, domain::node_state::removed);
  CHECK(proposed(activator, seen) == 9);
}

TEST_CASE("level_activator: old data gets level 8 before any node serves, also if 9 is postponed", "[control]") {
  level_activator activator;
  auto seen = upgraded_from(4);
  for (std::uint32_t n = 1; n <= 3; ++n)
    report_of(seen, n) = {};
  CHECK(proposed(activator, seen) == 8);
  CHECK(proposed(activator, upgraded_from(8)) == 9);
}

TEST_CASE("level_activator: old data waits for a node of an old version only while that runs", "[control]") {
  level_activator activator;
  auto seen = upgraded_from(7);
  edit_catalogue(seen.cluster, [](auto& c) { c.nodes.at(2).feature_level = 7; });
  seen.cluster.nodes[{3}] = {};
  seen.cluster.has_old_version = true;
  for (int i = 0; i < 3; ++i) {
    seen.now += 1h;
    CHECK(step(activator, seen).empty());
  }
  seen.cluster.has_old_version = false;
  seen.now += level_activator::absence_max - 1ms;
  CHECK(step(activator, seen).empty());
  seen.now += 1ms;
  auto out = step(activator, seen);
  REQUIRE(out.size() == 1);
  CHECK(std::get<announce_absent_node>(out.front()).node.name == "node-3");
}

} // namespace level_activator_test
