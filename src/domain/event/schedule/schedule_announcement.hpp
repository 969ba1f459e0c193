// Notifies an event's people of a new date, a new venue, or a new opening of the sale.
#pragma once

#include "domain/event/event_context.hpp"
#include "domain/event/owner_directory.hpp"
#include "domain/event/queue/waiting_room.hpp"
#include "domain/event/waitlist/waiting_lists.hpp"

#include <optional>
#include <string>

namespace sluice::domain {

/// A change of the schedule, and how far the event has told its people: first those in the queue table, then the owners of
/// restored reservations.
struct announcement_walk {
  schedule_change change;
  bool tells_buyers = false;           // not only those with a live queue entry
  ticket_number done;                  // the last row that was handled
  ticket_number last;                  // of the queue table when the schedule changed
  std::optional<reservation_id> after; // the last restored reservation that was handled
  log_time due{};                      // of the next step
  wall_time readmits_until{};          // check-ins up to this time are undone; since feature level 6

  static void fields(auto& m, auto& f) {
    f(1, m.change)(2, m.tells_buyers)(3, m.done)(4, m.last)(5, m.after)(6, m.due)(7, m.readmits_until);
  }

  friend bool operator==(const announcement_walk&, const announcement_walk&) = default;
};

/// Tells a bounded number of people on each pulse. Its position is in the checkpoint, so any leader can continue.
class schedule_announcement {
public:
  using stored = std::optional<announcement_walk>;

  struct sources {
    event_phase phase;
    bool is_cancelled;
    bool has_bookings;
    const waiting_room& room;
    const raffle_state& raffle;
    const owner_directory& owners;
    const waiting_lists& lists;
  };

  static constexpr milliseconds step_interval{100};
  static constexpr std::uint32_t rows_per_step = 1'000;

  /// Notices of turns share the feed with announcements, and are worthless if they wait behind a backlog.
  static std::uint32_t people_per_step(event_phase phase, const waiting_room& room);

  schedule_announcement() = default;

  explicit schedule_announcement(const stored& state) : walk_{state} {}

  const stored& state() const { return walk_; }

  /// Records a changed schedule, and begins to announce it to the rows up to `last_row`.
  void follow_definition(event_context& ctx, const event_definition& before, const std::string& by,
                         ticket_number last_row);
  void advance(event_context& ctx, const sources& from);

  std::optional<log_time> next_deadline() const { return walk_ ? std::optional{walk_->due} : std::nullopt; }

private:
  /// `live` is the user's queue entry, or 0.
  void notify(event_context& ctx, std::string user, ticket_number live, const sources& from) const;
  void tell_session(event_context& ctx, std::string user, ticket_number live,
                    const std::optional<reservation_id>& of_booking, bool is_on_waiting_list = false) const;

  stored walk_;
};

} // namespace sluice::domain
