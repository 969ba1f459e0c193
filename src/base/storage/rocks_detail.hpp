// What the parts of the store on RocksDB share. Not for others.
#pragma once

#include "base/core/assert.hpp"

#include <rocksdb/options.h>
#include <rocksdb/slice.h>
#include <rocksdb/status.h>

#include <filesystem>
#include <string>
#include <string_view>

namespace sluice::storage {

inline rocksdb::Slice slice(std::string_view s) {
  return {s.data(), s.size()};
}

inline std::string_view view(const rocksdb::Slice& s) {
  return {s.data(), s.size()};
}

inline const char* remedy_for(const rocksdb::Status& status) {
  if (status.IsNoSpace())
    return "free some disk space and start it again: what it acknowledged is on the disk";
  if (status.IsCorruption())
    return "files of its store are damaged: check the disk. Replace the node (`sluicectl cluster replace`), or restore a "
           "backup where no other node has a copy";
  return "check the disk and start it again";
}

/// Fail-stop on anything but success: what was acknowledged is on disk, what was not may be lost, nothing is half done.
inline void must(const rocksdb::Status& status, std::string_view doing, const std::filesystem::path& folder) {
  if (status.ok()) [[likely]]
    return;
  fail_stop("storage: " + std::string{doing} + " in " + folder.string() + " failed: " + status.ToString(), __FILE__,
            __LINE__, remedy_for(status));
}

/// Small, so that `purge` can fill it. The MANIFEST of a store of 100 GB begins at about this size.
constexpr std::size_t manifest_bytes_max = 512 * 1024;

constexpr const char* lost_records_file = "lost-records";

/// Before a store is opened without its damaged records: a process that ends right after must still know at its next start.
void note_lost_records(const std::filesystem::path& folder);

/// For what a flush makes durable.
inline rocksdb::WriteOptions unlogged() {
  rocksdb::WriteOptions options;
  options.disableWAL = true;
  return options;
}

/// For passes over much that is read once: the cache is for what is read again.
inline rocksdb::ReadOptions passing() {
  rocksdb::ReadOptions options;
  options.total_order_seek = true;
  options.fill_cache = false;
  return options;
}

} // namespace sluice::storage
