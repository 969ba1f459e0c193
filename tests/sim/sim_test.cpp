// Seeds of the simulation as a test.
#include "sim/run_apart.hpp"
#include "sim/run_text.hpp"
#include "sim/simulation.hpp"
#include "support/source_tree.hpp"

#include <catch2/catch.hpp>

#include <filesystem>
#include <fstream>
#include <iterator>

namespace sim_test {

using namespace sluice;
using namespace sluice::simulation;

namespace {

#ifdef __SANITIZE_ADDRESS__
constexpr std::uint64_t seeds = 100;
constexpr std::uint64_t counted = seeds / 2; // so few runs scatter: half of what a thousand show is enough
#else
constexpr std::uint64_t seeds = 1'000;
constexpr std::uint64_t counted = seeds;
#endif

run_report play(std::uint64_t seed, std::uint32_t nodes_max = 0) {
  run_options options;
  options.seed = seed;
  if (nodes_max > 0)
    options.nodes_max = nodes_max;
  return run(options);
}

} // namespace

TEST_CASE("sim: a thousand storms over one, three and five nodes, and everything holds", "[sim][storms]") {
  tally all;
  std::uint64_t thin = 0;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    auto report = play(seed);
    INFO("sluice-sim --seed " << seed << " --trace: step=" << report.step << " " << report.checker << ": "
                              << report.what);
    REQUIRE(report.ok);
    all += report.counts;
    thin += report.thin ? 1 : 0;
  }
  // A run in which nothing happened proves nothing: every class of faults and every deed, so often per thousand seeds.
  CHECK(thin < seeds / 4); // a line that drains sells little
  for (std::size_t i = 0; i < fault_names.size(); ++i) {
    INFO("fault " << fault_names[i] << ": " << all.faults[i]);
    bool is_habit =
        i >= static_cast<std::size_t>(fault::late_authorisation); // of a provider, and only who pays meets it
    CHECK(all.faults[i] * 1'000 > (is_habit ? 30 : 100) * counted);
  }
  for (std::size_t i = 0; i < static_cast<std::size_t>(deed::backup_restored); ++i) {
    INFO("deed " << deed_names[i] << ": " << all.deeds[i]);
    auto which = deed{static_cast<std::uint8_t>(i)};
    bool is_rare = which == deed::stuck || which == deed::late_answers || which == deed::check_in_reset ||
                   which == deed::dependant_removed;
    // Only one seed in four spoils states, and only clusters of three can tell.
    // A move waits only where a note is slow just then.
    // Lots are drawn only where the sale opens with people in front of it.
    // Those of payment accounts are shared among the ways to pay.
    auto least = is_rare                                                    ? 2
                 : which >= deed::redirected                                ? 30
                 : which == deed::drawn                                     ? 10
                 : which == deed::called_off || which == deed::another_card ? 20
                 : which == deed::found_untrue                              ? 100
                                                                            : 200;
    CHECK(all.deeds[i] >= static_cast<std::uint64_t>(least) * counted / 1'000);
  }
  CHECK(all[deed::joined] > 20 * counted);
  CHECK(all[deed::held] > 10 * counted);
  CHECK(all[deed::contended] > 10 * counted);
  CHECK(all[deed::confirmed] > 4 * counted);
  CHECK(all[deed::cancelled] > 2 * counted);
  CHECK(all[deed::restarts] > 5 * counted);
  CHECK(all[deed::led] > 5 * counted);
  CHECK(all[deed::forwarded] > 50 * counted);
  CHECK(all[deed::fetched] > 1 * counted);
  CHECK(all[deed::checkpoints] > 20 * counted);
  CHECK(all[deed::passivated] > 20 * counted);
  CHECK(all.entries > 400 * counted);
}

TEST_CASE("sim: more storms over one node", "[sim][one-node]") {
  tally all;
  for (std::uint64_t seed = 1'000'001; seed <= 1'000'000 + 3 * seeds / 2; ++seed) {
    auto report = play(seed, 1);
    INFO("sluice-sim --seed " << seed << " --nodes 1 --trace: step=" << report.step << " " << report.checker << ": "
                              << report.what);
    REQUIRE(report.ok);
    all += report.counts;
  }
  CHECK(all[deed::confirmed] > 4 * counted);
  CHECK(all[deed::restarts] > 4 * counted);
}

TEST_CASE("sim: storms in which the cluster is lost and restored, and entries fail", "[sim][disasters]") {
  tally all;
  for (std::uint64_t seed = 1; seed <= seeds / 4; ++seed) {
    run_options options;
    options.seed = seed;
    options.loses_cluster = seed % 5 != 0;
    options.fails_entries = seed % 5 < 3;
    auto report = run(options);
    INFO("sluice-sim " << command_line(options) << " --trace: " << report.checker << ": " << report.what);
    REQUIRE(report.ok);
    all += report.counts;
  }
  for (auto i = static_cast<std::size_t>(deed::backup_restored); i < deed_names.size(); ++i) {
    INFO(deed_names[i]);
    CHECK(all.deeds[i] >= counted / 100);
  }
}

TEST_CASE("sim: a green backup that cannot be restored is found", "[sim][disasters]") {
  run_options options;
  options.loses_cluster = options.trusts_destination = true;
  options.nodes_max = 1;
  std::string checker;
  for (options.seed = 1; options.seed <= 100 && checker.empty(); ++options.seed)
    checker = run(options).checker;
  CHECK(checker == "backup");
}

TEST_CASE("sim: a seed is a run, and always the same run", "[sim]") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed)
    CHECK(play(seed).fingerprint == play(seed).fingerprint);
  CHECK(play(1).fingerprint != play(2).fingerprint);
  run_options options;
  options.seed = 7;
  CHECK(run_apart(options).fingerprint == play(7).fingerprint); // nor does it matter what ran before in the process
}

TEST_CASE("sim: what once failed holds", "[sim]") {
  std::size_t files = 0;
  for (const auto& entry : std::filesystem::directory_iterator{sluice::test::source_tree() / "tests/sim/seeds"}) {
    if (entry.path().extension() != ".seed")
      continue;
    INFO(entry.path().filename());
    std::ifstream in{entry.path()};
    auto seed = read_seed_file({std::istreambuf_iterator<char>{in}, {}});
    REQUIRE(seed);
    auto report = run(*seed);
    INFO(report.checker << ": " << report.what);
    CHECK(report.ok);
    ++files;
  }
  CHECK(files >= 5);
}

TEST_CASE("sim: a run is told by its command line", "[sim]") {
  auto file = read_seed_file(
      "# why\nseed 12\nwithout crash,power_cut # both\nusers 3\nnodes 1\nlevel 4\nstorm 2500\ncatches no_void\n");
  REQUIRE(file);
  CHECK(command_line(*file) == "--seed 12 --without crash,power_cut --users 3 --nodes 1 --level 4 --storm 2500");
  CHECK(file->storm_max == 2'500 * ms);
  auto sales = read_seed_file("seed 4\nscenario sales\n");
  REQUIRE(sales);
  CHECK(command_line(*sales) == "--seed 4 --scenario sales");
  CHECK(plan::of(*sales).kind == scenario::sales);
  CHECK_FALSE(read_seed_file("seed 1\nscenario storm\n"));
  CHECK_FALSE(read_seed_file("users 3\n"));
  CHECK_FALSE(read_seed_file("seed 1\nlevel 3\n"));
  CHECK_FALSE(read_seed_file("seed 1\nwithout rain\n"));
}

// tools/check --all planted runs this with the bug second_ticket.
TEST_CASE("sim: a failure shrinks to a smaller one", "[.shrinking]") {
  run_options options;
  options.seed = 5;
  REQUIRE_FALSE(run_apart(options).ok);
  auto smallest = shrink(options, [](const run_options&) {});
  CHECK_FALSE(run_apart(smallest).ok);
  CHECK(smallest.users_max <= 2);
  CHECK(plan::of(smallest).faults.none());
}

TEST_CASE("sim: a large raffle stays within the budget of a step, unlike that of feature level 7", "[sim]") {
  run_options options;
  options.speed = options.spike_has_raffle = true;
  options.spike = 150'000;
  auto report = run(options);
  INFO(report.checker << ": " << report.what);
  CHECK(report.ok);
  CHECK(report.counts[deed::drawn_in_steps] == 1);
  options.level_max = 7;
  CHECK(run(options).checker == "work");
}

} // namespace sim_test
