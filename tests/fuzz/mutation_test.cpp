// The fuzz targets without libFuzzer: their samples, and seeded mutations of them.
#include "fuzz/targets.hpp"

#include <catch2/catch.hpp>

#include <random>

namespace mutation_test {

using namespace sluice;

namespace {

std::string mutated(std::string input, const std::string& other, std::mt19937& random) {
  for (auto edits = 1 + random() % 4; edits > 0; --edits) {
    auto at = random() % (input.size() + 1);
    auto kind = random() % 4;
    auto length = random() % 8;
    if (kind == 0)
      input.erase(at, length);
    else if (kind == 1)
      input.insert(at, other, random() % (other.size() + 1), length);
    else if (kind == 2 && at < input.size())
      input[at] = static_cast<char>(input[at] ^ 1 << length);
    else
      input.insert(at, 1, static_cast<char>(random()));
  }
  return input;
}

} // namespace

TEST_CASE("fuzz: every parser keeps its promises on mutated samples", "[fuzz]") {
  for (const auto& target : fuzz::targets()) {
    INFO(target.name);
    auto samples = target.samples();
    REQUIRE(samples.size() >= 2);
    std::mt19937 random{Catch::rngSeed()};
    for (const auto& sample : samples)
      REQUIRE_NOTHROW(target.check(sample));
    for (auto round = 0; round < 10'000; ++round) {
      const auto& sample = samples[random() % samples.size()];
      const auto& other = samples[random() % samples.size()];
      auto input = mutated(sample, other, random);
      INFO(Catch::Detail::stringify(input));
      REQUIRE_NOTHROW(target.check(input)); // a broken promise aborts
    }
  }
}

} // namespace mutation_test
