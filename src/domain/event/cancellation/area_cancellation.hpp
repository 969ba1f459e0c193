// Cancels single areas of an event, and has the sessions give up and refund their places there.
#pragma once

#include "domain/event/cancellation/refund_walk.hpp"
#include "domain/event/event_context.hpp"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace sluice::domain {

/// How far the event has told its sessions of cancelled areas: first those in the queue table, then the owners of restored
/// reservations.
struct area_cancellation_walk {
  std::vector<cancelled_area> areas;
  ticket_number done = {};                            // the last row that was handled
  std::optional<reservation_id> after = std::nullopt; // the last restored reservation that was handled
  log_time due{};                                     // of the next step

  static void fields(auto& m, auto& f) { f(1, m.areas)(2, m.done)(3, m.after)(4, m.due); }

  friend bool operator==(const area_cancellation_walk&, const area_cancellation_walk&) = default;
};

/// The definition says which areas are cancelled. This class has only the refunds that are still in progress.
class area_cancellation {
public:
  using stored = std::optional<area_cancellation_walk>;

  area_cancellation() = default;

  explicit area_cancellation(stored state) : walk_{std::move(state)} {}

  const stored& state() const { return walk_; }

  bool is_in_progress() const { return walk_.has_value(); }

  /// Answers the command. True: the definition has the area, and must now mark it as cancelled.
  static bool accept(event_context& ctx, const cancel_area& c, const inventory& stock, bool is_definition_pending);
  /// Why the definition must not sell a cancelled area again; empty: it does not, or it may.
  std::string why_not_reopen(const placed_event& placed, const define_event& c) const;

  /// Begins to refund the areas that were not cancelled `before`.
  void start(event_context& ctx, const placed_event& before, const std::string& reason, const std::string& by);
  void advance(event_context& ctx, const refund_sources& from);
  /// If a walk is in progress, refunds a user whom it may have passed. While bookings are frozen, the walk
  /// starts over instead.
  void refund_late_owner(event_context& ctx, const refund_sources& from, const std::string& user);

  /// Empty: there is no step left, or it waits for the provider or for frozen bookings.
  std::optional<log_time> next_deadline(const refund_sources& from) const;

private:
  /// Tells the next sessions. True: all were told.
  bool walk_owners(event_context& ctx, const refund_sources& from);

  stored walk_;
};

} // namespace sluice::domain
