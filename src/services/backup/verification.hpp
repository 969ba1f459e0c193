// Rehearses a restore in a temporary folder. No node starts, so no provider, webhook or mail server is called.
#pragma once

#include "services/backup/opened_backup.hpp"

#include <ostream>

namespace sluice::backup {

/// Prints a report, and returns whether the backup passed. Unless `until` is set, it leaves the result at the destination for the
/// nodes' alerts. Throws std::runtime_error if it cannot tell.
bool verify_backup(const restore_options& options, std::ostream& report);

} // namespace sluice::backup
