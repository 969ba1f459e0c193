// SLUICE_MODEL_SEEDS=FIRST..LAST chooses the seeds.
#include "model/story.hpp"
#include "support/property.hpp"

namespace model_promises_test {

using namespace sluice;
using namespace sluice::model;

/// The seeds that break each promise.
std::map<std::string, std::vector<std::uint64_t>> search() {
  const char* chosen = std::getenv("SLUICE_MODEL_SEEDS");
  std::string range = chosen != nullptr ? chosen : "1..200";
  std::map<std::string, std::vector<std::uint64_t>> failures;
  for (auto seed = std::stoull(range); seed <= std::stoull(range.substr(range.rfind('.') + 1)); ++seed) {
    sale s{dice{seed}};
    if (auto broken = play(s, steps_of(seed, s.show)))
      failures[broken->promise].push_back(seed);
  }
  return failures;
}

void fail_with_shortest_story(std::uint64_t seed, const std::string& promise) {
  auto run = [&](const std::vector<step>& steps) -> std::optional<std::string> {
    sale s{dice{seed}};
    auto broken = play(s, steps);
    return broken && broken->promise == promise ? std::optional{broken->what() + s.api.transcript()} : std::nullopt;
  };
  test::check_sequences<step>(
      seed, 1, [seed](test::rng&) { return steps_of(seed, sale{dice{seed}}.show); }, run,
      [](const step& one) { return one.what->name; });
  FAIL("seed " << seed << " passed when it was repeated");
}

TEST_CASE("model: Sluice keeps its promises", "[promises]") {
  static const auto failures = search();
  for (const auto& [promise, seeds] : failures)
    DYNAMIC_SECTION(promise) {
      CAPTURE(seeds);
      fail_with_shortest_story(seeds.front(), promise);
    }
  CHECK(failures.empty());
}

/// `likely`: a seed that finds a rare fault, to shorten the search.
void expect_to_find(std::uint32_t level, std::set<std::string> unfound, std::uint64_t likely = 1) {
  auto search_at = [&](std::uint64_t seed) {
    sale s{dice{seed}, level};
    if (auto broken = play(s, steps_of(seed, s.show)))
      unfound.erase(broken->promise);
  };
  search_at(likely);
  for (std::uint64_t seed = 1; seed <= 3'000 && !unfound.empty(); ++seed)
    search_at(seed);
  CAPTURE(unfound);
  CHECK(unfound.empty());
}

// Released feature levels stand for planted bugs: their faults must stay as they were.
TEST_CASE("model: it finds the faults of feature level 6") {
  expect_to_find(6, {"no more is refunded than is due", "a hold lasts until its deadline",
                     "a rule holds unless an override named it", "a seat that is refused belongs to somebody else",
                     "a key with another body is refused", "nobody is swapped into times that they have not seen"});
}

TEST_CASE("model: it finds the faults of feature level 7") {
  expect_to_find(
      7,
      {"nobody is paid twice", "a refund in the dashboard is deducted once", "a date with open money is not deleted"},
      1'293);
}

} // namespace model_promises_test
