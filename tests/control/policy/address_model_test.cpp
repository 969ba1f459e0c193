// After any moves, crashes, rollbacks and copies, all nodes reconnect, given one reachable peer each.
#include "control/policy/address_model.hpp"

#include <catch2/catch.hpp>

namespace address_model_test {

using address_model::network;
using address_model::planted;

namespace {

void expect_clean(std::uint32_t first, std::uint32_t count) {
  for (auto seed = first; seed < first + count; ++seed) {
    CAPTURE(seed);
    auto violation = network(seed, planted::none).run();
    INFO(violation);
    REQUIRE(violation.empty());
  }
}

bool is_found(planted bug, const std::string& violation) {
  for (std::uint32_t seed = 1; seed <= 1'000; ++seed)
    if (network(seed, bug).run() == violation)
      return true;
  return false;
}

} // namespace

TEST_CASE("address_model: all nodes reconnect, and no copy takes a connected node's address", "[control][addresses]") {
  expect_clean(1, 200);
}

TEST_CASE("address_model: 10 000 more seeds", "[.][addresses-long]") {
  expect_clean(1'000, 10'000);
}

TEST_CASE("address_model: the checkers find planted bugs", "[control][addresses]") {
  CHECK(is_found(planted::passes_nothing_on, "not all nodes have reconnected"));
  CHECK(is_found(planted::answers_without_claims, "not all nodes have reconnected"));
  CHECK(is_found(planted::ignores_the_join_address, "not all nodes have reconnected"));
  CHECK(is_found(planted::believes_hearsay, "a copy took the address of a connected node"));
}

} // namespace address_model_test
