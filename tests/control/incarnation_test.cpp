// How a node numbers its processes.
#include "base/storage/rocks_store.hpp"
#include "services/control/incarnation.hpp"
#include "support/temp_folder.hpp"

#include <catch2/catch.hpp>

namespace incarnation_test {

using namespace sluice;
using namespace sluice::control;

TEST_CASE("incarnation: each start is above all earlier ones, and above those that the disk forgot", "[node]") {
  test::temp_folder folder;
  storage::rocks_store store{{.folder = folder.path()}};
  auto first = new_incarnation(store, 2);
  auto second = new_incarnation(store, 2);
  CHECK(first < lowest_of_same_start(second));
  CHECK(lowest_of_same_start(second) <= second);
  auto one_start = lowest_of_same_start(second) - lowest_of_same_start(first);

  SECTION("a forgotten process") {
    auto forgotten = second + 5 * one_start;
    skip_incarnations(store, second, forgotten);
    CHECK(lowest_of_same_start(new_incarnation(store, 2)) == lowest_of_same_start(forgotten) + one_start);
  }
  SECTION("an earlier process, or one of an earlier disk") {
    skip_incarnations(store, second, first);
    skip_incarnations(store, second, (std::uint64_t{1} << 48) + 1000 * one_start);
    CHECK(lowest_of_same_start(new_incarnation(store, 2)) == lowest_of_same_start(second) + one_start);
  }
}

} // namespace incarnation_test
