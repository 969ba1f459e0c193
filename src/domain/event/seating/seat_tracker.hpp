// The event's knowledge of which seats are free. Blocks report their changes only once the event asks them to, so an event
// that never needs best available pays nothing for it.
#pragma once

#include "domain/event/seating/seat_finder.hpp"
#include "domain/model/seating/seating_messages.hpp"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

namespace sluice::domain {

/// The free seats of one block, a bit for each seat index.
struct seat_bitmap {
  std::vector<std::uint8_t> bits;

  bool has(seat_index seat) const { return seat / 8 < bits.size() && (bits[seat / 8] >> seat % 8 & 1) != 0; }

  void set(seat_index seat, bool is_free);

  static void fields(auto& m, auto& f) { f.bytes(2, m.bits); }

  friend bool operator==(const seat_bitmap&, const seat_bitmap&) = default;
};

/// Of the blocks that have reported. Part of the event's checkpoint: replicas load the event at different times, so asking
/// the blocks again would make them diverge.
using seat_bitmaps = std::map<block_number, seat_bitmap>;

/// Keeps a finder up to date with the event's state, and remembers the seats that holds of the current log entry are about
/// to take. Nothing here outlives an entry except as a cache, so nothing is checkpointed.
class seat_tracker {
public:
  /// The event's state that the tracker reads.
  struct source {
    const std::shared_ptr<const placed_event>& placed;
    const seat_bitmaps& free;
    const std::vector<block_number>& stopped; // ascending
    log_index entry;
    std::uint32_t level;
  };

  /// To be called after the changes were applied to `from.free`.
  void note(const source& from, block_number block, const std::vector<seat_change>& changes);
  void claim(const source& from, const std::vector<seat_ref>& seats);

  bool is_free(const source& from, seat_ref seat);
  /// In which the seats that are free, on sale, unclaimed and outside stopped blocks are free.
  seat_finder& finder(const source& from);

private:
  /// Drops the claims of earlier entries, and a finder that was made for another definition, feature level or
  /// set of stopped blocks.
  void catch_up(const source& from);
  bool is_unclaimed(const source& from, seat_ref seat) const;
  void refresh(const source& from, seat_ref seat);

  std::optional<seat_finder> finder_;
  std::weak_ptr<const placed_event> placed_; // these three: what `finder_` was made for
  std::vector<block_number> stopped_;
  std::uint32_t level_ = 0;
  std::set<seat_ref> claims_;
  log_index entry_ = 0; // of the claims
};

} // namespace sluice::domain
