#include "diagnosis/fixture.hpp"
#include "platform/diagnosis/diagnose.hpp"

#include <catch2/catch.hpp>

namespace erasure_rules_test {

using namespace sluice::diagnosis;
using Catch::Contains;

TEST_CASE("erasures: overdue ones are one finding, which says what the oldest waits for", "[diagnosis]") {
  auto o = sluice::test::healthy_observation();
  auto [oldest, cause] = GENERATE(table<overdue_erasure, std::string>({
      {overdue_erasure{}, "has not replaced all names"},
      {overdue_erasure{{}, true}, "waits for an open hold"},
      {overdue_erasure{{}, false, {"c"}}, "the purge of node c"},
  }));
  o.overdue_erasures = {oldest, {}};
  auto found = diagnose(o);
  REQUIRE(found.size() == 1);
  CHECK(found[0].code == "ERASURE_OVERDUE");
  CHECK_THAT(found[0].message, Contains("2 erasures") && Contains(cause));
  CHECK_FALSE(is_cluster_problem(found[0]));
}

} // namespace erasure_rules_test
