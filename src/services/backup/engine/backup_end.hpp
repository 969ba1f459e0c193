// Judges from the nodes' heartbeats how far a backup reaches, and whether the cluster ran on after that.
#pragma once

#include "services/backup/engine/restore_source.hpp"

namespace sluice::backup {

struct backup_end {
  static constexpr std::chrono::seconds lag_max{5};

  wall_time reached;
  wall_time last_alive; // the cluster ran at least until then

  bool is_behind() const { return last_alive > reached + lag_max; }
};

/// `executed` is the time of each partition's last entry. Different nodes can have copied different partitions, and only heartbeats show
/// that an idle one is up to date.
backup_end judge_backup_end(std::vector<wall_time> executed, const heartbeats& beats);

} // namespace sluice::backup
