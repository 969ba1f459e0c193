// How far a reader has come in the feed of facts.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"

#include <cstdint>
#include <map>
#include <tuple>

namespace sluice {

/// In one partition's feed, which has a record for each log entry with facts.
struct feed_position {
  log_index index = 0;     // of the last record that was read, wholly or in part; 0: none
  std::uint32_t items = 0; // facts of it that were read; 0: all
  wall_time at{};          // of that record. A restored cluster uses indexes again, but not times

  bool is_before(const feed_position& other) const {
    auto order = [](const feed_position& p) { return std::tuple{p.at, p.index, p.items == 0, p.items}; };
    return order(*this) < order(other);
  }

  static void fields(auto& m, auto& f) { f(2, m.index)(3, m.items)(4, m.at); }

  friend bool operator==(const feed_position&, const feed_position&) = default;
};

/// A partition that is missing is read from its beginning.
using feed_offset = std::map<partition_id, feed_position>;

/// An offset as a record of its own. `Offset` is a `feed_offset`, or a reference to one for writing.
template <class Offset>
struct written_offset {
  Offset positions;

  static void fields(auto& m, auto& f) { f(1, m.positions); }
};

inline feed_position position_in(const feed_offset& offset, partition_id partition) {
  auto known = offset.find(partition);
  return known == offset.end() ? feed_position{} : known->second;
}

/// Moves each position of `offset` forward to that of `other`, where that is later.
inline void advance(feed_offset& offset, const feed_offset& other) {
  for (const auto& [partition, position] : other)
    if (position_in(offset, partition).is_before(position))
      offset[partition] = position;
}

} // namespace sluice
