// The part of the store on RocksDB that background work uses: the shelf, and deleting facts that have expired.
#include "base/storage/rocks_store.hpp"

#include "base/storage/rocks_detail.hpp"

#include <rocksdb/db.h>
#include <rocksdb/write_batch.h>

#include <algorithm>

namespace sluice::storage {

namespace {

/// In the feed's column family, under a number that no partition has: older programs cannot open a store with another family.
std::string on_shelf(std::string_view key) {
  return partition_prefix({0xFE00}).append(key);
}

/// The first key behind all that begin with `prefix`.
std::string end_of(std::string prefix) {
  while (prefix.back() == '\xFF')
    prefix.pop_back();
  ++prefix.back();
  return prefix;
}

} // namespace

void rocks_store::put(const items& all) {
  if (all.empty())
    return;
  wait_for_room(feed_);
  rocksdb::WriteBatch batch;
  for (const auto& [key, value] : all)
    batch.Put(feed_, on_shelf(key), value);
  must(db_->Write(unlogged(), &batch), "writing history", settings_);
}

void rocks_store::apply(const changes& all) {
  if (all.empty())
    return;
  wait_for_room(feed_);
  rocksdb::WriteBatch batch;
  // The memtable inserts ascending keys faster. The last change of a key must stay the last.
  std::vector<const changes::value_type*> sorted;
  sorted.reserve(all.size());
  for (const auto& change : all)
    sorted.push_back(&change);
  std::ranges::stable_sort(sorted, {}, &changes::value_type::first);
  auto key = on_shelf({});
  auto prefix_size = key.size();
  for (const auto* change : sorted) {
    key.replace(prefix_size, std::string::npos, change->first);
    if (change->second)
      batch.Put(feed_, key, *change->second);
    else
      batch.Delete(feed_, key);
  }
  must(db_->Write(unlogged(), &batch), "writing an index", settings_);
}

void rocks_store::scan(const std::string& prefix, std::string_view from, const visitor& visit) const {
  auto first = on_shelf(prefix);
  auto end = end_of(first);
  auto bound = slice(end);
  auto read = passing();
  read.iterate_upper_bound = &bound;
  auto at = iterator_over(*db_, iterable(feed_), read);
  at->Seek(first + std::string{from});
  while (at->Valid() && visit(view(at->key()).substr(first.size()), view(at->value())))
    at->Next();
  must(at->status(), "reading history", settings_);
}

std::optional<std::string> rocks_store::get(const std::string& key) const {
  std::string value;
  auto status = db_->Get({}, feed_, on_shelf(key), &value);
  if (status.IsNotFound())
    return std::nullopt;
  must(status, "reading history", settings_);
  return value;
}

void rocks_store::erase(const std::string& prefix) {
  bool has_any = false; // each deleted range slows reads until it is compacted away
  scan(prefix, {}, [&](auto, auto) { return !(has_any = true); });
  if (!has_any)
    return;
  auto first = on_shelf(prefix);
  must(db_->DeleteRange(unlogged(), feed_, first, end_of(first)), "deleting history", settings_);
  note_deleted(first, end_of(first));
}

void rocks_store::drop_feed(partition_id partition, const std::vector<log_index>& records) {
  if (records.empty())
    return;
  rocksdb::WriteBatch batch;
  for (auto index : records)
    batch.Delete(feed_, index_key(partition, index));
  must(db_->Write(unlogged(), &batch), "deleting old facts", settings_);
  note_deleted(index_key(partition, records.front()), index_key(partition, records.back()));
}

void rocks_store::note_deleted(std::string first, std::string last) {
  std::lock_guard lock{deleted_lock_};
  deleted_.emplace_back(std::move(first), std::move(last));
}

void rocks_store::reclaim(std::atomic<bool>& stopping) {
  constexpr std::uint64_t worth_it = 1024 * 1024; // a compaction writes whole files again
  std::unique_lock lock{deleted_lock_};
  auto ranges = std::exchange(deleted_, {});
  auto groups = std::exchange(deleted_groups_, {});
  lock.unlock();
  rocksdb::CompactRangeOptions options;
  options.exclusive_manual_compaction = false;
  options.canceled = &stopping;
  auto compact = [&](rocksdb::ColumnFamilyHandle* family, const rocksdb::Range& range) {
    std::uint64_t bytes = 0;
    must(db_->GetApproximateSizes(family, &range, 1, &bytes), "measuring", settings_);
    if (bytes < worth_it || stopping)
      return;
    if (auto status = db_->CompactRange(options, family, &range.start, &range.limit); !status.IsIncomplete())
      must(status, "freeing disk space", settings_);
  };
  for (const auto& [first, last] : ranges)
    compact(feed_, {first, last});
  for (const auto& [first, last] : groups)
    compact(state_, {first, last});
}

} // namespace sluice::storage
