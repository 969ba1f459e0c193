// Cancels a whole event: closes it for good, and has its sessions end their holds and refund their bookings.
#pragma once

#include "domain/event/cancellation/refund_walk.hpp"
#include "domain/event/event_context.hpp"

#include <optional>
#include <string>
#include <utility>

namespace sluice::domain {

/// An event's cancellation, and how far the event has told its sessions. It walks the queue table backwards, twice: first
/// to end holds and payments in progress, and then to refund, which is as slow as the provider.
struct cancellation_walk {
  cancellation_progress progress;
  std::string by;
  bool refunds = false; // the second pass
  ticket_number next;
  std::uint32_t rows_left = 0;         // of the queue table, in this pass
  std::optional<reservation_id> after; // the last of the restored reservations whose owner was told
  log_time due{};                      // of the next step
  wall_time stamp{};                   // of its refunds

  static void fields(auto& m, auto& f) {
    f(1, m.progress)(2, m.by)(3, m.refunds)(4, m.next)(5, m.after)(6, m.due)(7, m.rows_left)(8, m.stamp);
  }

  friend bool operator==(const cancellation_walk&, const cancellation_walk&) = default;
};

class event_cancellation {
public:
  using stored = std::optional<cancellation_walk>;

  event_cancellation() = default;

  explicit event_cancellation(stored state) : walk_{std::move(state)} {}

  const stored& state() const { return walk_; }

  bool is_cancelled() const { return walk_.has_value(); }

  bool is_in_progress() const { return walk_ && !walk_->progress.visited_all; }

  /// Answers the command. True: the event was not cancelled before, and the caller must call `record_start`.
  bool start(event_context& ctx, const cancel_event& c, const refund_sources& from);
  void record_start(event_context& ctx) const;
  void advance(event_context& ctx, const refund_sources& from);
  /// If the event is cancelled, refunds a user whom the walk may have passed. While bookings are frozen, the walk
  /// starts over instead.
  void refund_late_owner(event_context& ctx, const refund_sources& from, const std::string& user);

  /// Empty: there is no step left, or it waits for the provider or for frozen bookings.
  std::optional<log_time> next_deadline(const refund_sources& from) const;

  void describe(board_update& board) const {
    if (walk_)
      board.cancellation = walk_->progress;
  }

private:
  /// Begins at the last user admitted in order. The pass ends with the later entries, of which only lanes admit any.
  void begin_pass(const waiting_room& room);
  /// Tells at most `budget` sessions of the queue table. Returns the rest of the budget.
  std::int64_t walk_queue(event_context& ctx, const refund_sources& from, std::int64_t budget);
  /// The same for the owners of restored reservations. True: all were told.
  bool walk_restored(event_context& ctx, const owner_directory& owners, std::int64_t budget);
  void notify(event_context& ctx, std::string user, bool refunds) const;

  stored walk_;
};

} // namespace sluice::domain
