// Counts the feed records of one event into its timeline. Deterministic, so every replica stores the same.
#pragma once

#include "platform/indexing/projection.hpp"
#include "services/analytics/timeline_records.hpp"

#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace sluice::analytics {

/// Collects the changes of one batch in memory.
class timeline_writer {
public:
  /// Continues the stored timeline. Records that it has counted already are skipped.
  timeline_writer(event_number event, const indexing::section& stored);
  /// Begins anew, to replace whatever is stored. `stay`: see timeline_head.
  timeline_writer(event_number event, log_index stay);

  /// Whether records of this type are counted.
  static bool counts(std::uint32_t wire_number);

  /// `version`: the log index in the event's own count. Takes whole log entries, in order.
  void take(log_index version, wall_time at, const domain::fact& record);
  /// Call once, at the end.
  void write_to(indexing::batch& out);

private:
  void advance(wall_time at);
  void end_entry();
  /// After the clock was set back: forgets the buckets from `start` on. The running totals keep their counts.
  void drop_buckets_from(std::size_t resolution, wall_time start);
  void note_activity();
  std::uint32_t& visit_of(ticket_number ticket);

  void count(const domain::event_changed& r);
  void count(const domain::user_joined& r);
  void count(const domain::users_admitted& r);
  void count(const domain::turn_claimed& r);
  void count(const domain::ticket_ended& r);
  void count(const domain::turns_kept& r);
  void count(const domain::stock_moved& r);
  void count(const domain::reservation_moved& r);
  void count(const domain::refund_moved& r);
  void count(const domain::payment_noted& r);
  void count(const domain::items_exchanged& r);

  event_number event_;
  std::unique_ptr<indexing::section> stored_; // null: what is stored is removed
  timeline_head head_;
  log_index counted_ = 0;                                // the stored version
  std::map<std::string, std::optional<bucket>> buckets_; // changed ones by key; empty: removed
  std::map<std::uint32_t, visit_chunk> visits_;          // changed ones
  // Of the present log entry. An exchange, and a request that got only some of its seats, are not new holds.
  std::vector<hold_id> holds_made_;
  std::vector<hold_id> holds_undone_;
};

} // namespace sluice::analytics
