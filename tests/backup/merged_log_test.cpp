// From the nodes' buffers to one log: gaps, conflicts, levels and the target time.
#include "services/backup/engine/merged_log.hpp"

#include "base/core/wire/packed_bytes.hpp"
#include "cluster/partition/entry.hpp"
#include "domain/model/feature_level.hpp"
#include "services/backup/engine/entry_buffer.hpp"
#include "services/backup/engine/restore_error.hpp"
#include "services/backup/engine/restore_source.hpp"
#include "support/memory_destination.hpp"

#include <catch2/catch.hpp>

#include <random>

namespace merged_log_test {

using namespace sluice;
using namespace sluice::backup;
using Catch::Contains;

namespace {

wall_time minute(log_index number) {
  return wall_time{} + std::chrono::minutes{number};
}

/// Its base backup is at entry 10, and it executes each entry in the minute of its index.
struct copying_node {
  copying_node(test::memory_destination& destination, std::uint32_t id) : to{destination}, own{"sluice-1", {id}, 1} {
    buffer.continue_after({0}, 10);
  }

  void execute(log_index index, std::optional<wall_time> at = {}) {
    auto payload = std::make_shared<const std::string>(partition::encode_entry({{}, {}, level}, {}));
    buffer.add({0}, {{index, term, payload, index}}, at.value_or(minute(index)));
  }

  std::string upload(std::initializer_list<log_index> indexes = {}) {
    for (auto index : indexes)
      execute(index);
    auto file = buffer.take(1'000'000).value();
    auto name = own.log_file(++files, wall_time_from_ms(file.before().time_ms()));
    to.put(name, pack(file.SerializeAsString()));
    return name;
  }

  test::memory_destination& to;
  series own;
  entry_buffer buffer{1, 1'000};
  std::uint64_t files = 0;
  std::uint32_t level = domain::feature_level();
  log_term term = 1;
};

struct two_nodes {
  merged_log merge(wall_time until = wall_time::max()) {
    merged_log log{{10}, minute(10), until};
    log.read(at, {&a.own, 1});
    log.read(at, {&b.own, 1});
    log.check_complete();
    return log;
  }

  std::optional<wall_time> advice() {
    try {
      merge();
    } catch (const restore_error& e) {
      return e.possible_until;
    }
    return std::nullopt;
  }

  test::memory_destination at;
  copying_node a{at, 1};
  copying_node b{at, 2};
};

} // namespace

TEST_CASE_METHOD(two_nodes, "merged log: a lost file is a gap, unless another node has its entries", "[backup]") {
  a.upload({11, 12});
  at.remove(a.upload({13}));
  a.upload({14});
  CHECK(advice() == minute(12));
  CHECK(merge(minute(12)).entries_of({0}).size() == 2);
  CHECK_THAT(merge(minute(12)).warnings().at(0), Contains("repeat the erasures"));
  b.upload({11, 12, 13});
  CHECK(merge().entries_of({0}).size() == 4);
  CHECK(merge().damage().size() == 1);
}

TEST_CASE_METHOD(two_nodes, "merged log: an unreadable end after the target may hide erasures", "[backup]") {
  a.upload({11, 12});
  at.put(a.upload({13}), "noise");
  CHECK_THAT(merge(minute(12)).warnings().at(0), Contains("repeat the erasures"));
  b.upload({11, 12});
  b.upload({13});
  CHECK(merge(minute(12)).warnings().empty());
}

TEST_CASE_METHOD(two_nodes, "merged log: a full buffer leaves a gap that a restore sees", "[backup]") {
  a.upload({11});
  for (log_index index = 12; index < 100; ++index)
    a.execute(index);
  CHECK(a.buffer.summarise().gaps > 0);
  CHECK(a.buffer.summarise().bytes < 1'200);
  a.upload();
  CHECK(advice() == minute(11));
}

TEST_CASE_METHOD(two_nodes, "merged log: two histories are refused", "[backup]") {
  a.upload({11});
  b.term = 2;
  b.upload({11});
  CHECK_THROWS_WITH(merge(), Contains("two different versions of entry 11"));
}

TEST_CASE_METHOD(two_nodes, "merged log: an unknown feature level is refused, in the log and in a base backup",
                 "[backup]") {
  a.upload({11});
  ++a.level;
  a.upload({12});
  CHECK_THROWS_WITH(merge(),
                    Contains("feature level " + std::to_string(a.level)) && Contains("install a newer version"));
  CHECK(merge(minute(11)).entries_of({0}).size() == 1);

  proto::PartitionRecord record;
  record.set_feature_level(a.level);
  proto::BackupManifest manifest;
  manifest.set_partitions(1);
  manifest.add_checkpoints()->set_record(record.SerializeAsString());
  a.own.base = minute(10);
  at.put(a.own.base_marker(), "");
  at.put(a.own.manifest_file(), manifest.SerializeAsString());
  CHECK_THROWS_WITH(choose_bases(at, choose_source(at, {}, {}), {}), Contains("install a newer version"));
}

TEST_CASE_METHOD(two_nodes, "merged log: a target that the clock passed twice is reported", "[backup]") {
  a.upload({11, 12, 13});
  a.execute(14, minute(11));
  a.upload();
  auto log = merge(minute(12));
  CHECK(log.entries_of({0}).size() == 2);
  CHECK_THAT(log.warnings().at(0), Contains("occurred twice"));
}

TEST_CASE_METHOD(two_nodes, "merged log: any content of a file gives a contiguous log or an error", "[backup]") {
  auto name = a.upload({11, 12, 13});
  auto whole = unpack(at.files.at(name), 1'000).value();
  std::mt19937 random{Catch::rngSeed()};
  for (int round = 0; round < 2'000; ++round) {
    auto changed = whole;
    changed[random() % changed.size()] = static_cast<char>(random());
    at.put(name, pack(changed));
    try {
      auto entries = merge().entries_of({0});
      REQUIRE((entries.empty() || entries.rbegin()->first == 10 + entries.size()));
    } catch (const restore_error& e) {
      REQUIRE_THAT(e.what(), Contains("gap") || Contains("version"));
    }
  }
}

} // namespace merged_log_test
