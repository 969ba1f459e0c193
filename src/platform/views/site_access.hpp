// When a request without a visit may reach the site behind a gate. Pure functions of the serving board.
#pragma once

#include "domain/event/schedule/sale_schedule.hpp"
#include "platform/views/serving_board.hpp"

#include <chrono>
#include <cstdint>

namespace sluice::views {

/// How long a newcomer's request waits for the admission rate before it is sent to the queue.
inline constexpr std::chrono::seconds instant_entry_wait{1};

/// With `mode: off`, everybody passes without a visit, unless that would undo a pause or a pre-queue, or overtake people who wait.
inline bool is_open_to_all(const serving_board& board) {
  using enum domain::event_phase;
  auto phase = board.published_phase();
  bool is_over = phase == closed || phase == sold_out; // whoever still waits will not be admitted
  return is_over || (phase != paused && phase != prequeue && board.present() == 0);
}

/// Before the opening, and while a pause hides that a draw is due. The timeouts of visits are suspended then, so a visit that
/// still passed would never end.
inline bool suspends_visits(const serving_board& board) {
  auto phase = board.published_phase();
  bool has_closed_raffle = board.figures().raffle.at == domain::raffle_state::stage::closed;
  return is_before_opening(phase) || (phase == domain::event_phase::paused && has_closed_raffle);
}

/// Whether the admission rate allows so many admissions within `instant_entry_wait`.
inline bool is_within_rate(const serving_board& board, std::uint64_t admissions) {
  return admissions * 60 <= std::uint64_t{board.figures().admission.users_per_minute} * instant_entry_wait.count();
}

/// Whether a newcomer can expect to be admitted at once: there is room, and nobody waits, except for other newcomers of
/// the same moment. The event itself decides, and keeps the order.
inline bool has_room_now(const serving_board& board) {
  using enum domain::event_phase;
  const auto& f = board.figures();
  auto ahead = board.present();
  bool is_stock_short = f.servable > 0 && ahead + 1 >= f.servable;
  return f.admission.mode == domain::admission_mode::automatic && (f.phase == open || f.phase == queueing) &&
         std::uint64_t{f.active} + ahead < f.admission.max_active_users && !is_stock_short &&
         (ahead == 0 || is_within_rate(board, ahead + 1));
}

} // namespace sluice::views
