// A projection is data that a replica derives from its partitions' feeds and keeps on its shelf.
#pragma once

#include "base/storage/shelf.hpp"
#include "domain/model/facts.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace sluice::indexing {

/// One fact of a partition's feed.
struct feed_item {
  event_number event;
  log_index index = 0;       // of the log entry, in this partition
  log_index event_index = 0; // the same in the event's own count, which continues when the event moves
  std::uint32_t number = 0;  // among the entry's facts, from 0
  wall_time at{};            // by the event's clock
  domain::fact what;
};

/// The keys of one projection for one partition. Keys are relative: the section adds its own prefix.
class section {
public:
  section(const storage::shelf& shelf, std::string prefix) : shelf_{&shelf}, prefix_{std::move(prefix)} {}

  std::optional<std::string> get(std::string_view key) const { return shelf_->get(full_key(key)); }

  /// Visits the keys that begin with `prefix`, from `prefix + from` on, until `visit` returns false.
  void scan(std::string_view prefix, std::string_view from, const storage::shelf::visitor& visit) const {
    shelf_->scan(full_key(prefix), from, visit);
  }

  std::string full_key(std::string_view key) const { return std::string{prefix_}.append(key); }

private:
  const storage::shelf* shelf_;
  std::string prefix_;
};

/// Changes to a section. They are written together with the cursor, so a crash undoes both or neither.
class batch {
public:
  batch(section target, storage::shelf::changes& changes) : section_{std::move(target)}, changes_{&changes} {}

  /// The section as it was before this batch.
  const section& stored() const { return section_; }

  /// The value with the changes so far. It searches them, so use it for few keys.
  std::optional<std::string> current(std::string_view key) const {
    auto full = section_.full_key(key);
    for (auto change = changes_->rbegin(); change != changes_->rend(); ++change)
      if (change->first == full)
        return change->second;
    return section_.get(key);
  }

  void put(std::string_view key, std::string value) {
    changes_->emplace_back(section_.full_key(key), std::move(value));
  }

  void remove(std::string_view key) { changes_->emplace_back(section_.full_key(key), std::nullopt); }

  /// Removes the stored keys that begin with `prefix`.
  void remove_all(std::string_view prefix) {
    section_.scan(prefix, {}, [&](std::string_view rest, std::string_view) {
      remove(std::string{prefix}.append(rest));
      return true;
    });
  }

private:
  section section_;
  storage::shelf::changes* changes_;
};

/// The follower makes one call at a time, on any thread.
class projection {
public:
  struct description {
    char letter = 0;           // names its sections; unique among projections
    std::uint32_t version = 1; // a section that another version wrote is rebuilt
  };

  virtual ~projection() = default;

  virtual description describe() const = 0;
  /// Whether it needs facts of this `wire_number`. Facts that no projection needs are not decoded.
  virtual bool wants(std::uint32_t wire_number) const = 0;
  /// Receives each wanted fact once and in order, in whole log entries. Rehearsals and the catalogue are left out.
  virtual void apply(partition_id partition, std::span<const feed_item> items, batch& out) = 0;

  /// An indexed record was overwritten, as by an erasure, or deleted. Counters can ignore that; copies of its data cannot.
  virtual void rewritten(partition_id, std::span<const feed_item> /*before*/, std::span<const feed_item> /*after*/,
                         batch&) {}

  /// The partition's section was emptied and will be rebuilt: drop what is cached of it.
  virtual void reset(partition_id) {}
};

} // namespace sluice::indexing
