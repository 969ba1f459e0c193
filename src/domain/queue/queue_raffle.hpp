// Orders the queue by lot: everybody who joined before the sale opened has the same chance. People then get new queue
// numbers behind all earlier ones, so the queue itself stays first come, first served.
#pragma once

#include "domain/event/event_context.hpp"
#include "domain/queue/event_queue.hpp"

#include <optional>
#include <string>
#include <utility>

namespace sluice::domain {

/// Each sale phase has its own. Entry closes when the phase opens. An operator may then give a public value, and a node draws.
class queue_raffle {
public:
  struct stored {
    raffle_state progress;
    bool was_closed = false; // entry had closed, and then the raffle was removed or reopened
    std::vector<past_raffle> past = {};
    ticket_number last_before_phase = {}; // the last queue number of earlier sale phases
  };

  queue_raffle() = default;

  explicit queue_raffle(stored state) : state_{std::move(state)} {}

  const stored& state() const { return state_; }

  const raffle_state& progress() const { return state_.progress; }

  /// Whether entry has closed, and the draw is still to come.
  bool is_closed() const { return progress().at == raffle_state::stage::closed; }

  bool had_entrants() const { return progress().entrants || !state_.past.empty(); }

  bool is_pending(const sale_phase& phase) const { return phase.raffle && progress().at != raffle_state::stage::over; }

  /// A phase that returns, after an edit or a correction of the clock, is not drawn again: its secret is public.
  void change_phase(event_context& ctx, std::string from, const std::string& to, ticket_number last_entry);
  /// Closes entry when the phase opens, and reopens it if the phase is postponed.
  void follow_schedule(event_context& ctx, const sale_phase& phase, bool has_opened, const waiting_room& room);
  /// Returns why the value is refused; empty: it was taken.
  std::string set_public_value(const sale_phase& phase, event_phase state, const std::string& value);
  void draw(event_context& ctx, const sale_phase& phase, const draw_places& c, event_queue& queue);
  /// Publishes the new queue numbers, if there was a draw.
  void publish_result(event_number number, const waiting_room& room, effects& out);

  void describe(board_update& board) const {
    board.raffle = state_.progress;
    board.raffle_was_closed = state_.was_closed;
    board.past_raffles = state_.past;
  }

private:
  void record_undrawn(event_context& ctx, const char* what);

  stored state_;
  std::optional<tickets_drawn> result_; // cached, since it is slow to compute for a million entries
};

} // namespace sluice::domain
