#include "node/monitoring/staleness_rules.hpp"

#include <catch2/catch.hpp>

namespace staleness_rules_test {

using namespace sluice::node;
using numbers = std::vector<std::uint32_t>;

TEST_CASE("news: a node is cut off only if another node may do better", "[node]") {
  constexpr partition_news current{.is_stale = false, .is_led_elsewhere = true};
  constexpr partition_news unreachable{.is_stale = true, .is_led_elsewhere = true};
  constexpr partition_news leaderless{.is_stale = true, .is_led_elsewhere = false};
  CHECK(cut_off_partitions({current, current}).empty());
  CHECK(cut_off_partitions({current, leaderless}).empty());
  CHECK(cut_off_partitions({current, unreachable, leaderless}) == numbers{1});
  CHECK(cut_off_partitions({leaderless, leaderless}) == numbers{0, 1}); // it hears no peer that could tell
}

} // namespace staleness_rules_test
