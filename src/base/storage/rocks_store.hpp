// The store on RocksDB.
#pragma once

#include "base/storage/damaged_store.hpp"
#include "base/storage/durable_mark.hpp"
#include "base/storage/log_store.hpp"
#include "base/storage/piece_versions.hpp"
#include "base/storage/shelf.hpp"

#include <atomic>
#include <filesystem>
#include <map>
#include <memory>
#include <mutex>

namespace rocksdb {
class ColumnFamilyHandle;
class DB;
class Env;
class WriteBatch;
} // namespace rocksdb

namespace sluice::storage {

struct rocks_settings {
  std::filesystem::path folder;
  rocksdb::Env* env = nullptr; // null: the default one; tests put faults behind it
  std::size_t log_memtable_bytes = 64 * 1024 * 1024;
  std::size_t cache_bytes = 64 * 1024 * 1024;
  std::size_t background_bytes_per_second = 96 * 1024 * 1024; // of flushes and compactions
  /// For a store that may be damaged: no file changes, and what cannot be read throws damaged_store.
  bool is_read_only = false;
  /// Called on any thread when an open store meets damage. If it returns, the process stops.
  std::function<void(const std::string& what)> on_damage = {};
};

class rocks_store final : public log_store, public shelf {
public:
  /// Opens or creates. Throws damaged_store. Stops the process with a message if the folder is in use or not writable.
  explicit rocks_store(const rocks_settings& settings);
  ~rocks_store() override;

  void write(const std::vector<log_batch>& batches) override;
  void append_feed(partition_id partition, log_index index, std::string_view record) override;
  void put_feed(partition_id partition, const std::vector<feed_write>& records) override;
  void put_pieces(partition_id partition, std::uint64_t checkpoint, const std::vector<piece_write>& pieces) override;
  void flush() override;
  void clean(partition_id partition, const std::vector<std::pair<entity_ref, std::uint32_t>>& pieces) override;
  void abandon(partition_id partition, std::uint64_t checkpoint) override;
  std::string sweep(partition_id partition, std::string_view position) override;
  std::unique_ptr<const checkpoint_image> pin(partition_id partition, std::uint64_t number) override;
  recovered recover(partition_id partition) override;
  loaded_pieces load(partition_id partition, const entity_ref& of) override;
  std::vector<stored_entry> read_log(partition_id partition, log_index first, log_index last,
                                     std::size_t max_bytes) override;
  void scan_feed(partition_id partition, log_index after,
                 const std::function<bool(log_index, std::string_view)>& visit) override;
  std::optional<std::string> get_fact(std::string_view name) override;
  void put_fact(std::string_view name, std::string_view value) override;
  figures count() const override;

  void put(const items& all) override;
  void apply(const changes& all) override;
  void scan(const std::string& prefix, std::string_view from, const visitor& visit) const override;
  void erase(const std::string& prefix) override;
  std::optional<std::string> get(const std::string& key) const override;

  /// `records` ascend. Housekeeping: may be lost.
  void drop_feed(partition_id partition, const std::vector<log_index>& records);
  /// Gives back the disk space of what `erase` and `drop_feed` deleted, and of removed events. Takes long, unless `stopping` is set.
  void reclaim(std::atomic<bool>& stopping);

  enum class purge_outcome : std::uint8_t { done, stopped, in_use, no_room };

  /// Writes every file of the store anew, so that none holds anything that was deleted or overwritten before the call. Takes
  /// long, unless `stopping` is set. `in_use`: a pinned checkpoint or a reader keeps old data; call it again.
  purge_outcome purge(std::uint32_t partitions, std::atomic<bool>& stopping);

  std::map<std::string, std::string> facts() const;

  struct scrub_result {
    std::uint64_t bytes = 0;
    std::string damage = {}; // empty: none
  };

  /// Verifies the checksums of one table file, and of the next one at the next call. For one thread.
  scrub_result scrub();
  /// Whether the folder was deleted or moved, so that a restart would not find what is written now.
  bool is_deleted() const;

  /// What a read-only store lacks, beside the entries that `recover` reports as missing.
  struct losses {
    bool has_gaps = false;       // records in the middle of the write-ahead log may have been skipped
    bool has_lost_meta = false;  // the latest votes or facts
    bool has_lost_flush = false; // so checkpoints and feeds are incomplete
    bool has_lost_end = false;   // the write-ahead log ends in damage, and no durable mark tells what came after it

    bool operator==(const losses&) const = default;
  };

  const losses& lost() const { return lost_; }

  /// Whether pieces of the checkpoint that `recover` returns may be gone.
  bool has_lost_checkpoint(partition_id partition);

private:
  struct replica {
    piece_versions versions;
    bool unswept = false;          // an install, a crash or a transfer given up left pieces behind
    std::uint64_t left_behind = 0; // counts these events: a sweep that began before one does not cover it
  };

  /// Several batches of one write may be of the same partition.
  using changed_versions = std::map<partition_id, piece_versions>;

  void open();
  void close();
  /// Whether the store, opened up to its first damaged record, has everything that was synced.
  bool has_only_torn_tail() const;
  void find_losses();
  void find_unopenable_tables();
  /// Null if the family must not be iterated. RocksDB 7.8 crashes in an iterator over a table that it could not open.
  rocksdb::ColumnFamilyHandle* iterable(rocksdb::ColumnFamilyHandle* family) const;
  /// Writes and syncs votes, checkpoint records or facts, and counts that write.
  void write_meta(rocksdb::WriteBatch& all);
  void mark_checkpoint(partition_id partition, std::uint64_t number);
  std::optional<std::uint64_t> read_counter(rocksdb::ColumnFamilyHandle* family) const;

  void add(rocksdb::WriteBatch& out, const log_batch& b, changed_versions& changed);
  void add_install(rocksdb::WriteBatch& out, const log_batch& b, piece_versions& versions);
  void add_checkpoint(rocksdb::WriteBatch& out, const log_batch& b, piece_versions& versions);
  void take_over(const log_batch& b);
  void lower_marks(const std::vector<log_batch>& batches);
  void raise_marks(const std::vector<log_batch>& batches);

  /// With `replicas_lock_` held. What the disk says of it, on first use.
  replica& known(partition_id partition);
  replica found_on_disk(partition_id partition);
  piece_versions versions_of(partition_id partition);
  void note_left_behind(partition_id partition);
  /// A sweep reached the end. False if more was left behind since it began.
  bool swept(partition_id partition, std::uint64_t left_behind);
  /// The slice of a sweep from `from` on: removes what is dead or outdated, returns where the next begins.
  std::string sweep_from(partition_id partition, const std::string& from, const piece_versions& versions);
  void wait_for_room(rocksdb::ColumnFamilyHandle* family);
  void note_deleted(std::string first, std::string last);
  /// Makes RocksDB begin a new MANIFEST, since the old one has the first and last key of every file there ever was.
  void renew_manifest();

  std::optional<std::string> get_meta(char what, partition_id partition);
  void recover_log(partition_id partition, recovered& found);

  rocks_settings settings_;
  std::unique_ptr<rocksdb::DB> db_;
  rocksdb::ColumnFamilyHandle* meta_ = nullptr; // owned by db_, released in the destructor
  rocksdb::ColumnFamilyHandle* log_ = nullptr;
  rocksdb::ColumnFamilyHandle* state_ = nullptr;
  rocksdb::ColumnFamilyHandle* feed_ = nullptr;
  std::unique_ptr<durable_mark> mark_;
  std::unique_ptr<durable_mark> counters_; // see rocks_damage.cpp
  losses lost_;
  std::vector<rocksdb::ColumnFamilyHandle*> with_unopenable_tables_;
  std::mutex meta_lock_;
  std::uint64_t meta_writes_ = 0;
  std::mutex flush_lock_;
  std::uint64_t flushes_ = 0;
  std::uint64_t scrubbed_file_ = 0;
  std::uint64_t last_file_of_pass_ = 0;

  std::mutex replicas_lock_;
  std::map<partition_id, replica> replicas_;

  std::mutex deleted_lock_;
  std::vector<std::pair<std::string, std::string>> deleted_;        // ranges of keys, until `reclaim`
  std::vector<std::pair<std::string, std::string>> deleted_groups_; // the same for the pieces of events that are gone

  std::atomic<std::uint64_t> syncs_{0};
  std::atomic<std::uint64_t> batches_{0};
  std::atomic<std::uint64_t> log_bytes_{0};
  std::atomic<std::uint64_t> piece_bytes_{0};
};

} // namespace sluice::storage
