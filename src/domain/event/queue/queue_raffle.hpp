// Orders the queue by lot: everybody who joined before the sale opened has the same chance. People then get new queue
// numbers behind all earlier ones, so the queue itself stays first come, first served.
#pragma once

#include "domain/event/event_context.hpp"
#include "domain/event/queue/event_queue.hpp"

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
    std::vector<lot_bound> lots = {};     // of a draw in steps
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
  /// The next step, if the draw takes several.
  void advance(event_context& ctx, const sale_phase& phase, event_queue& queue);
  /// Publishes the new queue numbers again if they are few. Otherwise a node that has missed one asks the event for it.
  void publish_result(event_number number, const event_queue& queue, effects& out) const;

  void describe(board_update& board, const event_queue& queue) const {
    board.raffle = state_.progress;
    if (queue.is_renumbering() && board.raffle.given)
      board.raffle.at = raffle_state::stage::closed;
    board.lots = state_.lots;
    board.raffle_was_closed = state_.was_closed;
    board.past_raffles = state_.past;
  }

private:
  void record_undrawn(event_context& ctx, const char* what);
  void record_drawn(event_context& ctx, places_drawn draw, ticket_number replaced, const event_queue& queue);
  void publish_order(event_number number, const std::vector<ticket_number>& order, effects& out) const;

  stored state_;
};

} // namespace sluice::domain
