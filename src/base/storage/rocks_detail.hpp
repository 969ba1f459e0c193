// What the parts of the store on RocksDB share. Not for others.
#pragma once

#include "base/core/assert.hpp"
#include "base/storage/rocks_store.hpp"

#include <rocksdb/iterator.h>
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

/// Reports the failure of an open store. Throws damaged_store if it is read-only, and otherwise stops the process.
[[noreturn]] void fail(const rocksdb::Status& status, std::string_view doing, const rocks_settings& store);

/// Fail-stop on anything but success: what was acknowledged is on disk, what was not may be lost, nothing is half done.
inline void must(const rocksdb::Status& status, std::string_view doing, const rocks_settings& store) {
  if (!status.ok()) [[unlikely]]
    fail(status, doing, store);
}

/// `family` is null if it has a table that cannot be opened, which is damage.
std::unique_ptr<rocksdb::Iterator> iterator_over(rocksdb::DB& db, rocksdb::ColumnFamilyHandle* family,
                                                 const rocksdb::ReadOptions& read);

/// Small, so that `purge` can fill it. The MANIFEST of a store of 100 GB begins at about this size.
constexpr std::size_t manifest_bytes_max = 512 * 1024;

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
