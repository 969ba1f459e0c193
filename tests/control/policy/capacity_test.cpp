// Which partitions reject joins.
#include "control/policy/fixture.hpp"
#include "services/control/policy/capacity.hpp"

#include <catch2/catch.hpp>

namespace capacity_test {

using namespace control_fixture;
using namespace std::chrono_literals;

TEST_CASE("capacity: a partition is full if any replica lacks memory", "[control][capacity]") {
  auto seen = healthy(3, 3);
  report_of(seen, 1).replicas[1].members = {nodes({1, 2}), nodes({3})};
  report_of(seen, 1).replicas[2].members = {nodes({1, 2}), {}};
  report_of(seen, 3).memory_full = true;
  CHECK(full_partitions(seen.cluster) == std::vector<std::optional<bool>>{true, true, false});
  seen.cluster.nodes[{3}].report_age = report_lifetime;
  CHECK(full_partitions(seen.cluster) == std::vector<std::optional<bool>>{false, false, false});
}

TEST_CASE("capacity: a partition needs disk space on its leader and on a majority", "[control][capacity]") {
  auto seen = healthy(4, 2);
  set_leader(seen, 1, 4, 2);
  report_of(seen, 4).disk_full = true;
  CHECK(full_partitions(seen.cluster) == std::vector<std::optional<bool>>{false, true});
  report_of(seen, 3).disk_full = true;
  CHECK(full_partitions(seen.cluster) == std::vector<std::optional<bool>>{true, true});
}

TEST_CASE("capacity: nothing is known about a partition without a leader", "[control][capacity]") {
  auto seen = healthy(3, 1);
  set_leader(seen, 0, 0, 2);
  CHECK_FALSE(full_partitions(seen.cluster).at(0).has_value());
}

} // namespace capacity_test
