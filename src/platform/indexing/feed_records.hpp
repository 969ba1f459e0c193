// Decodes the stored records of a partition's feed, but only the facts that a reader wants.
#pragma once

#include "base/storage/log_store.hpp"
#include "platform/indexing/projection.hpp"

#include <memory>
#include <vector>

namespace sluice::proto {
class FeedRecord;
} // namespace sluice::proto

namespace sluice::indexing {

/// One record at a time. Reusing it for the next saves allocations. Not thread-safe.
class record_reader {
public:
  using filter = std::function<bool(event_number, std::uint32_t wire_number)>;

  record_reader();
  record_reader(const record_reader&) = delete;
  record_reader& operator=(const record_reader&) = delete;
  ~record_reader();

  /// Damaged bytes read as a record without facts; `verify` reports them.
  void open(log_index index, std::string_view bytes);
  /// False: the feed has no such record.
  bool open_stored(storage::log_store& feeds, partition_id partition, log_index index);

  wall_time at() const;
  /// The events that have facts in it. One may be listed more than once.
  std::vector<event_number> events() const;

  /// Appends the facts that `wanted` accepts. It is not asked about those of rehearsals and of the catalogue.
  void decode(const filter& wanted, std::vector<feed_item>& items) const;

private:
  log_index index_ = 0;
  std::unique_ptr<proto::FeedRecord> record_;
};

} // namespace sluice::indexing
