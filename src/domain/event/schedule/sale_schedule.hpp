// The state of a sale and which of its phases has the queue, from the dates in its definition and from the operators' commands.
#pragma once

#include "domain/event/event_context.hpp"

#include <optional>
#include <string>

namespace sluice::domain {

/// What the phase depends on besides the schedule.
struct phase_factors {
  bool is_cancelled = false;
  bool awaits_warm_up = false; // the schedule must not open the sale yet
  bool awaits_draw = false;
  bool is_sold_out = false;
  bool has_queue = false; // somebody waits and is present
};

/// Owns the operators' overrides of the schedule, and their message to the queue. The `event_phase` is never stored.
class sale_schedule {
public:
  struct stored {
    bool opened_by_hand = false;
    bool closed_by_hand = false;
    bool paused = false;
    bool draining = false;
    std::string text;
    std::string phase_id = {}; // of the sale phase that has the queue
    bool is_clearing = false;  // the queue still has entries of an earlier one
  };

  sale_schedule() = default;

  explicit sale_schedule(stored state) : state_{std::move(state)} {}

  const stored& state() const { return state_; }

  event_phase phase(const event_definition& d, wall_time now, const phase_factors& factors) const;
  /// Whether the sale has begun, on schedule or by hand.
  bool has_opened(const event_definition& d, wall_time now, bool awaits_warm_up) const;

  const std::string& phase_id() const { return state_.phase_id; }

  bool is_clearing() const { return state_.is_clearing; }

  /// Gives the queue to the sale phase that is due. If that is another, it returns the id of the former, and nobody can join
  /// until `note_cleared`.
  std::optional<std::string> follow_clock(event_context& ctx);

  void note_cleared() { state_.is_clearing = false; }

  bool is_draining() const { return state_.draining; }

  /// Suspended timeouts do not restart before this.
  log_time earliest_resumption(const event_definition& d, const entry_time& now) const;
  /// When the schedule changes the phase next. If the wall clock is late by then, it gives another deadline.
  std::optional<log_time> next_deadline(const event_definition& d, const entry_time& now) const;

  /// Executes any action but `draw` and `remove`. Returns why it is not allowed; empty: it is done.
  std::string control(const event_context& ctx, const control_event& c, const phase_factors& factors);
  /// A definition that moves the opening into the future ends all overrides but a close.
  void follow_definition(const event_context& ctx, const event_definition& before);

  void describe(board_update& board) const {
    board.text = state_.text;
    board.phase_id = state_.phase_id;
  }

private:
  bool is_changing_to(const sale_phase& due) const { return state_.is_clearing || due.id != state_.phase_id; }

  bool has_opened(const sale_phase& due, wall_time now, bool awaits_warm_up) const;
  void clear_overrides();

  stored state_;
};

/// Whether the queue lets people in.
constexpr bool is_admitting(event_phase phase) {
  return phase == event_phase::open || phase == event_phase::queueing || phase == event_phase::draining;
}

constexpr bool is_before_opening(event_phase phase) {
  return phase == event_phase::scheduled || phase == event_phase::prequeue;
}

/// Whether the edit gives the phase that is due a new opening in the future.
bool schedules_opening(const event_definition& before, const event_definition& after, wall_time now);

/// Why somebody without a visit can neither exchange nor join a waiting list; empty: there is no queue to bypass.
std::optional<refusal> why_needs_visit(const event_definition& d, event_phase phase);

/// Why a buyer with these groups cannot take part in the sale phase that is due, and which one is theirs. Empty also for
/// an event without phases, and for a closed sale.
std::optional<refusal> why_not_their_phase(const event_definition& d, wall_time now, event_phase state,
                                           const std::vector<std::string>& groups);

/// Whether any phase of the sale is or was open to a buyer with these groups.
bool has_a_phase(const event_definition& d, const std::vector<std::string>& groups);

} // namespace sluice::domain
