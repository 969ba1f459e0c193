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

/// The name of the store's fact that has `backup-destination`, since a recovery does not read the node's own file.
constexpr std::string_view backup_destination_fact = "backup-destination";

/// The stopped node in `data` becomes the whole cluster. Throws `finished` when done. Throws start_failure and changes nothing if an
/// event would lose data, unless that is accepted.
[[noreturn]] void recover_cluster(const recovery_request& request, const std::filesystem::path& data);

} // namespace sluice::backup
