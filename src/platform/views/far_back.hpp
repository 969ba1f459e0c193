// Decides who is far back in a large queue, and follows its public progress instead of a stream. See docs/explanation/admission.md.
#pragma once

#include "platform/views/serving_board.hpp"

#include <chrono>
#include <optional>
#include <vector>

namespace sluice::views {

/// With fewer people ahead, nobody is far back, and streams send each change without delay.
constexpr std::uint32_t queue_front = 1'000;

/// In a shorter queue, nobody is far back.
constexpr std::uint32_t large_queue = 5'000;

/// A client that is far back reads its queue entry at least this often.
constexpr std::chrono::seconds far_back_refresh_max{360};

/// What a client that is far back is told.
struct far_back_terms {
  std::uint32_t lane = 0;
  milliseconds refresh_after{}; // until it reads its queue entry again
  milliseconds delay_max{};     // by which it may delay a read that many clients need at once
};

/// Empty: the entry is not far back, or the board does not know it.
std::optional<far_back_terms> far_back_terms_of(const serving_board& board, ticket_number t);

/// The highest queue number of a lane that is not far back. Empty: nobody is far back in that lane.
std::optional<ticket_number> end_of_front(const serving_board& board, std::uint32_t lane);

/// What somebody with this queue number would be told.
struct progress_marker {
  ticket_number ticket;
  std::uint32_t users_ahead = 0; // by queue number, even before a draw
  queue_standing standing;
};

/// From `end_of_front` to the last queue number. Standby, the draw and the reason for an unknown wait apply to all numbers
/// since the previous marker. Most markers keep their number as the queue moves, so clients can count who has left.
std::vector<progress_marker> progress_markers(const serving_board& board, std::uint32_t lane, steady_time now,
                                              wall_time wall);

} // namespace sluice::views
