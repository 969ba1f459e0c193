// The control plane under seeded faults. SLUICE_CONTROL_SEEDS=FIRST..LAST chooses other seeds.
#include "sim/control/control_sim.hpp"

#include <catch2/catch.hpp>

#include <cstdlib>
#include <string>

namespace control_sim_test {

using namespace sluice::control_sim;

TEST_CASE("control simulation: every checker holds", "[sim][control][seeds]") {
  const char* chosen = std::getenv("SLUICE_CONTROL_SEEDS");
  std::string range = chosen != nullptr ? chosen : "1..150";
  auto dots = range.find("..");
  auto first = std::stoull(range.substr(0, dots));
  auto last = dots == std::string::npos ? first : std::stoull(range.substr(dots + 2));
  REQUIRE(first <= last);
  for (auto seed = first; seed <= last; ++seed) {
    auto found = run_seed(seed);
    CAPTURE(seed, found);
    CHECK(found.empty());
  }
}

TEST_CASE("control simulation: seeds that once failed", "[sim][control]") {
  CHECK(run_seed(20'108).empty());      // only one of two nodes receives the reports of a leader that is cut off
  CHECK(run_seed(194'901'066).empty()); // after a split, leaders begin copies before they have each other's reports
}

TEST_CASE("control simulation: the checkers find each planted bug", "[sim][control][planted]") {
  constexpr std::uint64_t seeds_max = 1'000;
  auto [bug, symptom] = GENERATE(table<planted_bug, std::string>({
      {planted_bug::hides_broken_links, "leads despite a fault"},
      {planted_bug::hides_wrong_clock, "leads despite a fault"},
      {planted_bug::assumes_provider, "a fault that all nodes share"},
      {planted_bug::never_probes, "leads despite a fault"},
      {planted_bug::pays_while_suspended, "charges the wrong account"},
      {planted_bug::always_ready, "is ready but cannot sell"},
      {planted_bug::forgets_pin, "transfer is undone"},
      {planted_bug::assumes_peers_run, "live copies"},
      {planted_bug::hides_other_leaders, "more than two partitions at a time"},
      {planted_bug::forgets_zones, "not spread over the zones"},
      {planted_bug::hasty_detector, "a short outage moves replicas"},
      {planted_bug::never_proposes_death, "is not repaired"},
  }));
  std::uint64_t seed = 1;
  while (seed <= seeds_max && run_seed(seed, bug).find(symptom) == std::string::npos)
    ++seed;
  INFO("planted bug " << static_cast<int>(bug) << ": " << symptom);
  REQUIRE(seed <= seeds_max);
  CHECK(run_seed(seed).empty());
}

} // namespace control_sim_test
