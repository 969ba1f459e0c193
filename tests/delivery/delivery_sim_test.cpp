// SLUICE_DELIVERY_SEEDS=N runs more seeds.
#include "delivery/delivery_sim.hpp"

#include <catch2/catch.hpp>

#include <cstdlib>

namespace delivery_sim_test {

using delivery_sim::planted_bug;
using delivery_sim::weather;

namespace {

std::uint64_t seed_count(std::uint64_t usual) {
  const char* given = std::getenv("SLUICE_DELIVERY_SEEDS");
  return given != nullptr ? std::strtoull(given, nullptr, 10) : usual;
}

} // namespace

TEST_CASE("delivery simulation: failing recipients delay nobody, and nothing is sent twice", "[delivery][sim]") {
  for (std::uint64_t seed = 0; seed < seed_count(12); ++seed) {
    auto got = delivery_sim::run(seed, weather::calm);
    INFO("seed " << seed << ": " << got.detail);
    REQUIRE_THAT(got.checker, Catch::Equals(""));
    REQUIRE(got.duplicates == 0);
  }
}

TEST_CASE("delivery simulation: outages, crashes and two senders break no promise", "[delivery][sim]") {
  std::size_t duplicates = 0;
  std::size_t skipped = 0;
  std::size_t erased = 0;
  for (std::uint64_t seed = 0; seed < seed_count(36); ++seed) {
    auto got = delivery_sim::run(seed, weather::stormy);
    INFO("seed " << seed << ": " << got.detail);
    REQUIRE_THAT(got.checker, Catch::Equals(""));
    duplicates += got.duplicates;
    skipped += got.skipped;
    erased += got.erased;
  }
  CHECK(duplicates > 0); // the storms reach the paths that they are for
  CHECK(skipped > 0);
  CHECK(erased > 0);
}

TEST_CASE("delivery simulation: 1 000 notices a virtual second pass a recipient that never answers",
          "[delivery][sim]") {
  auto got = delivery_sim::run(1, weather::flood);
  INFO(got.detail);
  REQUIRE_THAT(got.checker, Catch::Equals(""));
  CHECK(got.delivered == 7'000);
  CHECK(got.last_delivery_ms <= 7'000);
}

TEST_CASE("delivery simulation: each planted bug is caught by its checker", "[delivery][sim]") {
  auto [bug, kind, checker] = GENERATE(table<planted_bug, weather, std::string>({
      {planted_bug::forgets_buyer, weather::calm, "order"},
      {planted_bug::one_lane_for_all, weather::calm, "isolation"},
      {planted_bug::ignores_deadline, weather::stormy, "stale"},
      {planted_bug::ignores_turn_end, weather::stormy, "stale"},
      {planted_bug::drops_failures, weather::stormy, "lost"},
      {planted_bug::drops_skipped, weather::stormy, "lost"},
      {planted_bug::reads_without_limit, weather::flood, "bounds"},
      {planted_bug::ignores_purges, weather::stormy, "erased"},
  }));
  bool is_caught = false;
  for (std::uint64_t seed = 0; seed < 24 && !is_caught; ++seed)
    is_caught = delivery_sim::run(seed, kind, bug).checker == checker;
  INFO("bug " << static_cast<int>(bug));
  CHECK(is_caught);
}

} // namespace delivery_sim_test
