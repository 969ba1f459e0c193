// The part of the store on RocksDB that removes deleted and overwritten data from the disk for good.
#include "base/storage/rocks_store.hpp"

#include "base/storage/rocks_detail.hpp"

#include <rocksdb/db.h>

#include <algorithm>
#include <chrono>
#include <set>
#include <thread>

namespace sluice::storage {

namespace {

using file_names = std::set<std::string>;

/// Those whose name has `part` in it.
file_names files_in(const std::filesystem::path& folder, std::string_view part) {
  file_names found;
  for (const auto& entry : std::filesystem::directory_iterator{folder})
    if (auto name = entry.path().filename().string(); name.find(part) != std::string::npos)
      found.insert(std::move(name));
  return found;
}

/// False: it was not met within a minute, or `stopping` was set.
bool wait_until(const std::atomic<bool>& stopping, const std::function<bool()>& is_met) {
  auto until = std::chrono::steady_clock::now() + std::chrono::minutes{1};
  while (!is_met()) {
    if (stopping || std::chrono::steady_clock::now() >= until)
      return false;
    std::this_thread::sleep_for(std::chrono::milliseconds{20});
  }
  return true;
}

bool has_snapshot_before(rocksdb::DB& db, rocksdb::SequenceNumber sequence) {
  std::uint64_t count = 0;
  std::uint64_t oldest = 0;
  db.GetIntProperty(rocksdb::DB::Properties::kNumSnapshots, &count);
  db.GetIntProperty(rocksdb::DB::Properties::kOldestSnapshotSequence, &oldest);
  return count > 0 && oldest < sequence;
}

bool uses_any(rocksdb::DB& db, rocksdb::ColumnFamilyHandle* family, const file_names& files) {
  std::vector<rocksdb::LiveFileMetaData> live;
  db.GetLiveFilesMetaData(&live);
  return std::ranges::any_of(live, [&](const auto& file) {
    return file.column_family_name == family->GetName() && files.contains(file.relative_filename);
  });
}

/// A compaction writes its output before it deletes its input, and a full disk would stop the node.
bool has_room_to_compact(rocksdb::DB& db, const std::filesystem::path& folder) {
  constexpr std::uint64_t compaction_bytes_max = 2ULL << 30;
  std::uint64_t tables = 0;
  db.GetAggregatedIntProperty(rocksdb::DB::Properties::kTotalSstFilesSize, &tables);
  return std::filesystem::space(folder).available >= 2 * std::min(tables, compaction_bytes_max);
}

} // namespace

rocks_store::purge_outcome rocks_store::purge(std::uint32_t partitions, std::atomic<bool>& stopping) {
  auto folder = settings_.folder / "rocks";
  auto unfinished = [&] { return stopping ? purge_outcome::stopped : purge_outcome::in_use; };
  // Cleaning after a checkpoint may be lost in a crash, which leaves old versions of pieces behind.
  for (partition_id p{0}; p.value < partitions; ++p.value)
    for (auto from = partition_prefix(p); !from.empty() && !stopping;)
      from = sweep_from(p, from, versions_of(p));
  auto sequence = db_->GetLatestSequenceNumber();
  if (!wait_until(stopping, [&] { return !has_snapshot_before(*db_, sequence); }) || stopping)
    return unfinished();
  if (!has_room_to_compact(*db_, folder))
    return purge_outcome::no_room;

  auto old_files = files_in(folder, ".log");
  must(db_->Delete({}, meta_, "Z"), "purging", settings_); // an empty write-ahead log would not be replaced
  for (auto* family : {meta_, log_, state_, feed_})
    must(db_->Flush({}, family), "purging", settings_);
  old_files.merge(files_in(folder, ".sst"));
  rocksdb::CompactRangeOptions options;
  options.exclusive_manual_compaction = false;
  options.bottommost_level_compaction = rocksdb::BottommostLevelCompaction::kForceOptimized;
  options.canceled = &stopping;
  for (auto* family : {meta_, log_, state_, feed_})
    for (int run = 0; run == 0 || (run == 1 && uses_any(*db_, family, old_files));
         ++run) { // the first may only move files
      auto status = db_->CompactRange(options, family, nullptr, nullptr);
      if (status.IsIncomplete())
        return unfinished();
      must(status, "purging", settings_);
    }
  old_files.merge(files_in(folder, "MANIFEST"));
  renew_manifest();
  auto is_gone = [&](const std::string& name) { return !std::filesystem::exists(folder / name); };
  return wait_until(stopping, [&] { return std::ranges::all_of(old_files, is_gone); }) ? purge_outcome::done
                                                                                       : unfinished();
}

/// RocksDB has no call for this, but begins a new one with the first change after the old one is full.
void rocks_store::renew_manifest() {
  const std::string padding(manifest_bytes_max, 'Z');
  must(db_->Put(unlogged(), meta_, padding, ""), "purging", settings_);
  must(db_->Flush({}, meta_), "purging", settings_);
  must(db_->Delete(unlogged(), meta_, padding), "purging", settings_);
  must(db_->Flush({}, meta_), "purging", settings_);
  rocksdb::CompactRangeOptions options;
  options.exclusive_manual_compaction = false;
  options.bottommost_level_compaction = rocksdb::BottommostLevelCompaction::kForceOptimized;
  must(db_->CompactRange(options, meta_, nullptr, nullptr), "purging", settings_);
}

} // namespace sluice::storage
