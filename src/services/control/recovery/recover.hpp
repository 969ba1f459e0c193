// Recovery from the permanent loss of a majority: one stopped node becomes the whole cluster.
#pragma once

#include "services/control/recovery/salvage.hpp"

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
/// was down. damaged: a survivor had more before its files were damaged. backup: it lacks what the backup had not copied yet.
enum class replica_kind : std::uint8_t { none, former, behind, damaged, backup, member };

struct recovery_choice {
  const survivor* from = nullptr; // null: there is no copy
  replica_kind kind = replica_kind::none;
  replica_loss loss = {}; // the furthest position of any survivor, and whether this copy is doubtful
};

/// Throws start_failure unless the store is that of a node of `cluster`.
void check_survivor(storage::log_store& store, const std::string& title, const std::string& cluster);

/// For each partition, the copy with the newest log. The first survivor is the one that recovers. Throws start_failure.
std::vector<recovery_choice> choose_copies(const std::vector<survivor>& survivors);

/// Makes this node the only member of the cluster and of every partition. The next start founds the cluster anew with a higher
/// epoch. Returns what to tell the operator.
std::string recover_unsafe(storage::log_store& store, const std::vector<recovery_choice>& copies);

} // namespace sluice::control
