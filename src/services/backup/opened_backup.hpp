// A continuous backup as an operator names it, for a restore or a verification.
#pragma once

#include "services/backup/encrypted_destination.hpp"
#include "services/backup/engine/replay.hpp"
#include "services/control/age_process.hpp"
#include "services/control/identity.hpp"

namespace sluice::backup {

struct restore_options {
  destination_settings from; // may end in a cluster's id
  std::filesystem::path identity;
  std::optional<wall_time> until;
  control::restore_purpose purpose =
      {}; // beside a clone, the old cluster may go on; the clone gets none of its secrets
};

/// Otherwise it is the folder of a snapshot backup, or no backup.
bool is_continuous(const destination_settings& from);

struct opened_backup {
  /// Throws restore_error, destination_error and age_error.
  explicit opened_backup(const restore_options& options);

  control::age_identity identity;
  encrypted_destination files;
  restore_source source;
};

/// The message, with the time that can be restored instead.
std::string explain(const std::runtime_error& failure);

/// Leaves the result for the nodes of `cluster`, or of all that may be meant if that is empty. Throws destination_error.
void record_verification(const restore_options& options, const std::string& cluster,
                         const proto::BackupVerification& result);

} // namespace sluice::backup
