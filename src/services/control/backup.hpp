// Backups of a live cluster, and the way back. The node that is asked for a backup copies each partition's checkpoint
// from its leader into files with checksums. A restore fills an empty data folder, which then founds a new cluster.
#pragma once

#include "base/core/ids.hpp"
#include "base/storage/log_store.hpp"
#include "services/control/identity.hpp"
#include "services/control/policy/backup_schedule.hpp"

#include <filesystem>
#include <functional>
#include <stdexcept>
#include <string>
#include <vector>

namespace sluice::control {

/// Name of a marker file that exists in a data folder while a restore into it is incomplete; sluicectl looks for it.
constexpr const char* restore_begun = "restoring";

/// Name of the store's fact that the data was restored or recovered from a cluster below that level: "1".
constexpr const char* unlisted_fact = "unlisted-payments";

/// Name of the store's fact that the cluster is a clone: where its backup was.
constexpr const char* clone_fact = "clone-of";

// A backup is a folder with one file p-<number>.parts per partition and manifest.json. A .parts file is a sequence of
// SnapshotPart messages, each preceded by its length (4 bytes, big endian). The manifest lists each file's size,
// SHA-256, log index and term; it is written last. An encrypted backup has format 2 and files p-<number>.parts.age.
// Its manifest is not encrypted and describes the encrypted files, so a copy can be checked without the key.

/// JSON: {"folder":"…","backups":[manifest, …]}, newest last, and `continuous` unless that is empty. Throws
/// backup_storage_error.
std::string list_backups(const std::filesystem::path& folder, const std::string& continuous = {});

/// The backups of one cluster. Throws backup_storage_error.
std::vector<stored_backup> stored_backups(const std::filesystem::path& folder, const std::string& cluster,
                                          std::uint32_t epoch);
/// Also deletes what interrupted backups have left more than a day ago. Logs its failures.
void delete_backups(const std::filesystem::path& folder, const std::vector<std::string>& ids);

/// Throws std::runtime_error unless the store is empty, or that of an interrupted restore.
void check_restorable(storage::log_store& store);

/// Verifies the whole backup, then copies it into the store of an empty data folder, which becomes the first node of a
/// cluster with a new id and a higher epoch. Throws std::runtime_error with the reason; the restore can be repeated.
/// An encrypted backup needs `identity`, a file with age's private key.
void restore_backup(storage::log_store& store, const std::filesystem::path& backup, const std::string& name,
                    const std::filesystem::path& identity, restore_purpose purpose);

/// Thrown when a one-off task such as a recovery is done: the process exits with success instead of serving.
struct finished : std::runtime_error {
  using std::runtime_error::runtime_error;
};

} // namespace sluice::control
