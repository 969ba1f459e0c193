// `sluicectl cluster recover`: gathers the best copies from the survivors and the continuous backup.
#pragma once

#include "services/backup/opened_backup.hpp"

namespace sluice::backup {

struct recovery_request {
  std::string cluster;                          // its id, as a confirmation
  std::vector<std::filesystem::path> survivors; // data folders of other nodes, or copies of them
  std::optional<restore_options> backup;
  bool accepts_loss = false;
  destination_settings own_backup = {}; // the cluster's `backup-destination`, if it has one
};

/// `store` is that of the node in `data`, which becomes the whole cluster. Throws `finished` when done. Throws start_failure and
/// changes nothing if an event would lose data, unless that is accepted.
[[noreturn]] void recover_cluster(const recovery_request& request, storage::log_store& store,
                                  const std::filesystem::path& data);

} // namespace sluice::backup
