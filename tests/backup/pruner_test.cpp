// Which series expire, also those of the clusters before a restore.
#include "services/backup/engine/pruner.hpp"

#include "support/memory_destination.hpp"

#include <catch2/catch.hpp>

namespace pruner_test {

using namespace sluice;
using namespace sluice::backup;

namespace {

wall_time day(int number) {
  return wall_time{} + std::chrono::days{number};
}

/// The first cluster makes a base backup on days 1 to 3, and its successor on days 4 and 5.
struct restored_backup {
  restored_backup() {
    for (int made = 1; made <= 5; ++made) {
      latest = {made <= 3 ? "sluice-1" : "sluice-2", {1}, static_cast<std::uint64_t>(made), day(made), day(made)};
      at.put(latest.manifest_file(), "");
      at.put(latest.base_marker(), "");
    }
    proto::BackupSuccession succession;
    succession.set_successor("sluice-2");
    succession.set_time_ms(to_ms(day(4)));
    at.put(succession_file("sluice-1"), succession.SerializeAsString());
  }

  std::vector<std::uint64_t> left_after(wall_time horizon) {
    pruner p;
    p.plan(at, latest, horizon, [](node_id) { return false; });
    while (p.step(at)) {
    }
    std::vector<std::uint64_t> numbers;
    for (const auto* cluster : {"sluice-1", "sluice-2"})
      for (auto listing = list_cluster(at, cluster); const auto& s : listing.nodes[{1}])
        numbers.push_back(s.number);
    return numbers;
  }

  test::memory_destination at;
  series latest;
};

} // namespace

TEST_CASE_METHOD(restored_backup, "pruner: a restore does not prolong the retention of older series", "[backup]") {
  using numbers = std::vector<std::uint64_t>;
  CHECK(left_after(day(0)) == numbers{1, 2, 3, 4, 5});
  CHECK(left_after(day(2)) == numbers{2, 3, 4, 5});
  CHECK(left_after(day(4) - milliseconds{1}) == numbers{3, 4, 5});
  CHECK(left_after(day(4)) == numbers{4, 5});
  CHECK(left_after(day(99)) == numbers{5});
}

} // namespace pruner_test
