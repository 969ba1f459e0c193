// What a restore concludes from the heartbeats of nodes, one of which has a replica that follows no log.
#include "services/backup/engine/backup_end.hpp"

#include "base/storage/rocks_store.hpp"
#include "services/backup/engine/copier.hpp"
#include "support/memory_destination.hpp"
#include "support/temp_folder.hpp"

#include <catch2/catch.hpp>

namespace backup_end_test {

using namespace sluice;
using namespace sluice::backup;
using namespace std::chrono_literals;

namespace {

constexpr wall_time last_entry{1'000h};

/// One letter for each partition: the node [l]eads it, is elected and [r]eplays its log, counts itself as a [v]oter but knows no leader, or has no replica.
struct scripted_node final : local_node {
  explicit scripted_node(std::string_view letters) : roles{letters} {}

  partition::status replica_of(partition_id partition) override {
    partition::status s;
    s.leading = roles[partition.value] == 'l';
    if (s.leading || roles[partition.value] == 'r') {
      s.consensus.leader = node_id{1};
      s.applied = s.consensus.last_index = 1;
    }
    if (roles[partition.value] != '-')
      s.consensus.members.voters.insert(node_id{1});
    return s;
  }

  void request_checkpoint(partition_id) override { ++checkpoints; }

  bool is_removed(node_id) override { return false; }

  std::string_view roles;
  int checkpoints = 0;
};

/// The heartbeat of such a node, so long after the last entry.
proto::BackupHeartbeat heartbeat_of(std::string_view roles, milliseconds after) {
  test::temp_folder folder;
  storage::rocks_store store{{folder.path()}};
  test::memory_destination files;
  scripted_node node{roles};
  copier copies{{.node = {1}, .partitions = 2}, store, node, files, "sluice-1", last_entry};
  for (std::uint32_t p : {0U, 1U})
    copies.buffer().add({p}, {{1, 1, nullptr, 0}}, last_entry);
  copies.step({host_time{after}, last_entry + after});
  return read_status_file<proto::BackupHeartbeat>(files, heartbeat_file("sluice-1", {1})).value();
}

backup_end end_with(const proto::BackupHeartbeat& first, const proto::BackupHeartbeat& second) {
  return judge_backup_end({last_entry, last_entry}, {{"first", first}, {"second", second}});
}

} // namespace

TEST_CASE("backup end: a voter that missed its removal does not make the backup look behind", "[backup]") {
  SECTION("by its newer heartbeat") {
    CHECK_FALSE(end_with(heartbeat_of("ll", 60s), heartbeat_of("v-", 69s)).is_behind());
  }
  SECTION("by another partition that only its node has") {
    auto end = end_with(heartbeat_of("l-", 60s), heartbeat_of("vl", 69s));
    CHECK_FALSE(end.is_behind());
    CHECK(end.reached == last_entry + 69s);
  }
}

TEST_CASE("backup end: it is behind if a node ran on while nobody copied a partition", "[backup]") {
  CHECK(end_with(heartbeat_of("l-", 60s), heartbeat_of("-v", 60s)).is_behind());
  CHECK(end_with(heartbeat_of("ll", 60s), heartbeat_of("v-", 80s)).is_behind());
  CHECK(end_with(heartbeat_of("vv", 6s), {}).is_behind());
  CHECK(end_with(heartbeat_of("lv", 6s), {}).is_behind());
  auto long_gone = heartbeat_of("ll", 1s);
  long_gone.set_time_ms(to_ms(last_entry - 24h));
  long_gone.mutable_copied()->set_time_ms(long_gone.time_ms());
  long_gone.clear_copied_until_ms();
  CHECK(end_with(heartbeat_of("vv", 6s), long_gone).is_behind());
}

TEST_CASE("backup end: a heartbeat of version 0.4 has one time for all partitions", "[backup]") {
  auto beat = heartbeat_of("ll", 60s);
  beat.clear_copied_until_ms();
  CHECK(end_with(beat, {}).reached == last_entry + 60s);
  beat.set_time_ms(to_ms(last_entry + 66s));
  CHECK(end_with(beat, {}).is_behind());
}

TEST_CASE("copier: a base backup waits until the leader has replayed its log", "[backup]") {
  test::temp_folder folder;
  storage::rocks_store store{{folder.path()}};
  test::memory_destination files;
  scripted_node node{"r"};
  copier copies{{.node = {1}, .partitions = 1}, store, node, files, "sluice-1", last_entry};
  copies.buffer().add({0}, {{1, 1, nullptr, 0}}, last_entry);
  copies.step({host_time{1s}, last_entry + 1s});
  CHECK(node.checkpoints == 0);
  node.roles = "l";
  copies.step({host_time{2s}, last_entry + 2s});
  CHECK(node.checkpoints > 0);
}

} // namespace backup_end_test
