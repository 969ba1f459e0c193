// How RocksDB is set up for us, and why.
#pragma once

#include "base/storage/rocks_store.hpp"

#include <rocksdb/db.h>

#include <memory>

namespace sluice::storage {

struct opened_rocks {
  rocksdb::Status status;
  std::unique_ptr<rocksdb::DB> db;
  rocksdb::ColumnFamilyHandle* meta = nullptr;
  rocksdb::ColumnFamilyHandle* log = nullptr;
  rocksdb::ColumnFamilyHandle* state = nullptr;
  rocksdb::ColumnFamilyHandle* feed = nullptr;
};

/// What opening does with a damaged record of the write-ahead log.
enum class wal_damage : std::uint8_t {
  refuse,
  stop_before,
  skip, // also tolerates table files that cannot be opened
};

opened_rocks open_rocks(const rocks_settings& settings, wal_damage on_damage, bool may_create = false);

} // namespace sluice::storage
