// The part of the store on RocksDB that finds damage: when it opens, in a read, and by scrubbing.
//
// RocksDB verifies what it reads, but takes a truncated write-ahead log or MANIFEST for one that a crash has torn. So the store
// counts its flushes and its writes of metadata, in RocksDB and in the file `counters`. A lower count in RocksDB proves a loss.
#include "base/storage/rocks_store.hpp"

#include "base/storage/rocks_detail.hpp"
#include "base/storage/rocks_options.hpp"

#include <rocksdb/db.h>
#include <rocksdb/sst_file_reader.h>
#include <rocksdb/write_batch.h>

#include <algorithm>
#include <cstring>

namespace sluice::storage {

namespace {

// Positions in `counters`.
constexpr partition_id flushes_slot{0};
constexpr partition_id meta_writes_slot{1};

partition_id checkpoint_slot(partition_id partition) {
  return {2 + partition.value};
}

constexpr std::string_view meta_counter_key = "Y";
constexpr std::string_view flush_counter_key = "\xFE\x01";
/// Version 1.1 leaves this file in a folder whose damaged records it has skipped.
constexpr const char* lost_records_file = "lost-records";

/// A sector of the disk cannot be read. RocksDB has no code for that.
bool is_unreadable(const rocksdb::Status& status) {
  auto text = status.ToString();
  return text.contains(std::strerror(EIO)) && (text.contains("While pread") || text.contains("While reading"));
}

/// A changed byte of a file can also look like a missing file or like a format of the future.
bool is_damage(const rocksdb::Status& status) {
  return status.IsCorruption() || status.IsPathNotFound() || status.IsNotFound() || status.IsNotSupported() ||
         status.IsInvalidArgument() || is_unreadable(status);
}

bool can_open_strictly(const rocks_settings& read_only) {
  auto opened = open_rocks(read_only, wal_damage::refuse);
  if (opened.db)
    for (auto* family : {opened.meta, opened.log, opened.state, opened.feed})
      opened.db->DestroyColumnFamilyHandle(family);
  return opened.status.ok();
}

} // namespace

void fail(const rocksdb::Status& status, std::string_view doing, const rocks_settings& store) {
  auto what = std::string{doing} + " in " + store.folder.string() + " failed: " + status.ToString();
  if (store.is_read_only)
    throw damaged_store{what};
  if ((status.IsCorruption() || is_unreadable(status)) && store.on_damage)
    store.on_damage(what);
  fail_stop(
      "storage: " + what, __FILE__, __LINE__,
      status.IsNoSpace()        ? "free some disk space and start it again: what it acknowledged is on the disk"
      : status.IsPathNotFound() ? "a file or the data folder was deleted or moved: put it back, and start it again"
      : status.IsCorruption()   ? "files of its store are damaged: check the disk, and see STORE_DAMAGED in the runbook"
                                : "check the disk and start it again");
}

std::unique_ptr<rocksdb::Iterator> iterator_over(rocksdb::DB& db, rocksdb::ColumnFamilyHandle* family,
                                                 const rocksdb::ReadOptions& read) {
  return std::unique_ptr<rocksdb::Iterator>{
      family != nullptr ? db.NewIterator(read, family)
                        : rocksdb::NewErrorIterator(rocksdb::Status::Corruption("a table cannot be opened"))};
}

// ---- opening ---------------------------------------------------------------------------------------------------------

void rocks_store::open() {
  const auto& folder = settings_.folder;
  bool is_new = !std::filesystem::exists(folder / "durable") && !settings_.is_read_only;
  lost_.has_gaps = std::filesystem::exists(folder / lost_records_file);
  if (lost_.has_gaps && !settings_.is_read_only)
    throw damaged_store{"records of the write-ahead log in " + folder.string() + " are damaged"};
  // Opening for writing deletes the write-ahead log, with whatever follows a damaged record.
  auto opened = open_rocks(settings_, settings_.is_read_only ? wal_damage::stop_before : wal_damage::refuse, is_new);
  if (settings_.is_read_only && !opened.status.ok()) {
    lost_.has_gaps = true;
    opened = open_rocks(settings_, wal_damage::skip);
  } else if (opened.status.IsCorruption() && has_only_torn_tail()) {
    opened = open_rocks(settings_, wal_damage::stop_before);
  }
  if (is_damage(opened.status))
    throw damaged_store{"opening the store in " + folder.string() + " failed: " + opened.status.ToString()};
  must(opened.status, "opening the store", settings_);
  db_ = std::move(opened.db);
  meta_ = opened.meta;
  log_ = opened.log;
  state_ = opened.state;
  feed_ = opened.feed;
  mark_ = std::make_unique<durable_mark>(folder / "durable");
  counters_ = std::make_unique<durable_mark>(folder / "counters");
  lost_.has_lost_end = settings_.is_read_only && mark_->was_lost() && !can_open_strictly(settings_);
  if (lost_.has_gaps)
    find_unopenable_tables();
  find_losses();
}

void rocks_store::find_unopenable_tables() {
  std::vector<rocksdb::LiveFileMetaData> files;
  db_->GetLiveFilesMetaData(&files);
  for (auto* family : {meta_, log_, state_, feed_}) {
    auto is_unopenable = [&](const auto& file) {
      return file.column_family_name == family->GetName() &&
             !rocksdb::SstFileReader{db_->GetOptions(family)}
                  .Open((settings_.folder / "rocks" / file.relative_filename).string())
                  .ok();
    };
    if (std::ranges::any_of(files, is_unopenable))
      with_unopenable_tables_.push_back(family);
  }
}

rocksdb::ColumnFamilyHandle* rocks_store::iterable(rocksdb::ColumnFamilyHandle* family) const {
  return std::ranges::contains(with_unopenable_tables_, family) ? nullptr : family;
}

bool rocks_store::has_only_torn_tail() const {
  auto reading = settings_;
  reading.is_read_only = true;
  try {
    rocks_store prefix{reading};
    for (partition_id p{0}; p.value < prefix.mark_->size(); ++p.value)
      if (prefix.recover(p).damage)
        return false;
    return prefix.lost_ == losses{};
  } catch (const damaged_store&) {
    return false;
  }
}

/// Empty if it cannot be read.
std::optional<std::uint64_t> rocks_store::read_counter(rocksdb::ColumnFamilyHandle* family) const {
  std::string value;
  auto status = db_->Get({}, family, slice(family == meta_ ? meta_counter_key : flush_counter_key), &value);
  if (status.ok())
    return read_be<std::uint64_t>(value);
  return status.IsNotFound() ? std::optional<std::uint64_t>{0} : std::nullopt;
}

void rocks_store::find_losses() {
  auto meta = read_counter(meta_);
  auto state = read_counter(state_);
  auto feed = read_counter(feed_);
  auto flushed = counters_->of(flushes_slot);
  meta_writes_ = meta.value_or(0);
  flushes_ = std::max({state.value_or(0), feed.value_or(0), flushed});
  lost_.has_lost_meta = meta_writes_ < counters_->of(meta_writes_slot);
  // An unreadable table proves no loss of a flush. Whoever needs its data finds the damage.
  lost_.has_lost_flush = state.value_or(flushed) < flushed || feed.value_or(flushed) < flushed;
  if (!settings_.is_read_only && (lost_.has_lost_meta || lost_.has_lost_flush))
    throw damaged_store{"the store in " + settings_.folder.string() +
                        " has lost synced writes, as by a truncated file"};
}

// ---- counting --------------------------------------------------------------------------------------------------------

void rocks_store::write_meta(rocksdb::WriteBatch& all) {
  std::lock_guard lock{meta_lock_};
  all.Put(meta_, slice(meta_counter_key), with_number({}, ++meta_writes_));
  rocksdb::WriteOptions synced;
  synced.sync = true;
  must(db_->Write(synced, &all), "writing the log", settings_);
  counters_->set(meta_writes_slot, meta_writes_);
  counters_->save();
}

void rocks_store::flush() {
  std::unique_lock lock{flush_lock_};
  auto number = ++flushes_;
  for (auto* family : {state_, feed_})
    must(db_->Put(unlogged(), family, slice(flush_counter_key), with_number({}, number)), "writing", settings_);
  lock.unlock();
  rocksdb::FlushOptions wait;
  wait.wait = true;
  wait.allow_write_stall = false;
  must(db_->Flush(wait, state_), "flushing a checkpoint", settings_);
  must(db_->Flush(wait, feed_), "flushing the feed", settings_);
  lock.lock();
  counters_->set(flushes_slot, std::max(number, counters_->of(flushes_slot)));
  counters_->save();
}

void rocks_store::mark_checkpoint(partition_id partition, std::uint64_t number) {
  counters_->set(checkpoint_slot(partition), number);
  counters_->save();
}

/// The pieces of an older checkpoint are deleted after a newer one is in force. Without gaps, that deletion is lost as well.
bool rocks_store::has_lost_checkpoint(partition_id partition) {
  return lost_.has_lost_flush ||
         (lost_.has_gaps && versions_of(partition).in_force < counters_->of(checkpoint_slot(partition)));
}

// ---- while it runs ---------------------------------------------------------------------------------------------------

rocks_store::scrub_result rocks_store::scrub() {
  auto live_files = [this] {
    std::vector<rocksdb::LiveFileMetaData> files;
    db_->GetLiveFilesMetaData(&files);
    std::ranges::sort(files, {}, &rocksdb::LiveFileMetaData::file_number);
    return files;
  };
  auto files = live_files();
  if (files.empty())
    return {};
  auto later = std::ranges::upper_bound(files, scrubbed_file_, {}, &rocksdb::LiveFileMetaData::file_number);
  if (later == files.end() || later->file_number > last_file_of_pass_) { // under load, new files never end
    later = files.begin();
    last_file_of_pass_ = files.back().file_number;
  }
  const auto& file = *later;
  scrubbed_file_ = file.file_number;
  auto path = settings_.folder / "rocks" / file.relative_filename;
  rocksdb::SstFileReader reader{rocksdb::Options{}};
  auto status = reader.Open(path.string());
  if (status.ok())
    status = reader.VerifyChecksum(passing());
  // A compaction may have deleted it meanwhile.
  if (!is_damage(status) ||
      !std::ranges::contains(live_files(), scrubbed_file_, &rocksdb::LiveFileMetaData::file_number))
    return {file.size};
  return {file.size, "checking " + path.string() + " failed: " + status.ToString()};
}

bool rocks_store::is_deleted() const {
  std::error_code unknown;
  return std::filesystem::status(settings_.folder / "rocks" / "CURRENT", unknown).type() ==
         std::filesystem::file_type::not_found;
}

} // namespace sluice::storage
