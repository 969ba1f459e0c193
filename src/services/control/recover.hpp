// Recovery from the permanent loss of a majority: one stopped node becomes the whole cluster.
#pragma once

#include "base/storage/log_store.hpp"

#include <optional>
#include <string>
#include <vector>

namespace sluice::control {

/// The store of a stopped node, or one that was filled from the continuous backup.
struct survivor {
  std::string title;
  storage::log_store* store = nullptr;
  std::vector<log_index> backup_indexes = {}; // of a backup: where each partition's log ends
  bool is_behind = false;                     // the cluster has run on without it
};

/// none: no data. former: outdated, since the partition was moved away. behind: it was still being copied, or its node
/// was down. backup: it lacks what the backup had not copied yet.
enum class replica_kind : std::uint8_t { none, former, behind, backup, member };

struct recovery_choice {
  const survivor* from = nullptr; // null: there is no copy
  replica_kind kind = replica_kind::none;
};

/// Throws start_failure unless the store is that of a node of `cluster`.
void check_survivor(storage::log_store& store, const std::string& title, const std::string& cluster);

/// For each partition, the copy with the newest log. The first survivor is the one that recovers. Throws start_failure.
std::vector<recovery_choice> choose_copies(const std::vector<survivor>& survivors);

/// Replaces the partition in `to` with the checkpoint and the log in `from`.
void copy_replica(storage::log_store& from, storage::log_store& to, partition_id partition, bool with_feed);

/// Makes this node the only member of the cluster and of every partition. The next start founds the cluster anew with a higher
/// epoch. Throws `finished` when done.
[[noreturn]] void recover_unsafe(storage::log_store& store, const std::vector<recovery_choice>& copies);

} // namespace sluice::control
