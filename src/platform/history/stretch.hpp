// A part of an event's history without a gap: its pieces of one checkpoint, and its commands after that.
#pragma once

#include "base/core/time/time.hpp"
#include "base/storage/shelf.hpp"

#include <map>

namespace sluice::history {

struct stretch {
  struct sender {
    std::uint64_t sequence = 0; // of its last note that was executed

    static void fields(auto& m, auto& f) { f(2, m.sequence); }
  };

  event_number event;
  std::uint64_t number = 0; // rises within the event
  partition_id partition;
  log_index first = 0; // of the checkpoint, in the partition's log
  log_index last = 0;  // entry that was read
  wall_time from{};    // the times of both
  wall_time until{};
  bool has_ended = false; // the entry after `last` cannot be added
  milliseconds kept{};    // the event's setting
  std::uint64_t piece_bytes = 0;
  std::uint64_t command_bytes = 0;
  // What the partition knew at `last`, see partition::state and partition::slot_state:
  milliseconds time_shift{};
  log_index index_shift = 0;
  wall_time wall_floor{};
  std::uint32_t level = 0;
  bool is_known = false;
  std::map<partition_id, sender> senders = {};

  /// Whether there is no gap between this stretch and the one after it.
  bool overlaps(const stretch& next) const { return !has_ended && partition == next.partition; }

  std::string key() const { return storage::with_number(shelf_key(storage::shelf_part::stretches, event), number); }

  std::string data() const { return storage::with_number(shelf_key(storage::shelf_part::stretch_data, event), number); }

  /// A key goes on with the piece's number.
  std::string pieces_of(const entity_ref& entity) const { return data() + 'P' + storage::entity_prefix({}, entity); }

  /// A key goes on with the entry's index in the event's own count.
  std::string entries() const { return data() + 'E'; }

  static void fields(auto& m, auto& f) {
    f(1, m.event)(2, m.number)(3, m.partition)(4, m.first)(5, m.last)(6, m.from)(7, m.until)(8, m.has_ended)(9, m.kept);
    f(10, m.piece_bytes)(11, m.command_bytes)(12, m.time_shift)(13, m.index_shift)(14, m.wall_floor)(15, m.level);
    f(16, m.is_known)(17, m.senders);
  }
};

} // namespace sluice::history
