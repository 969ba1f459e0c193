#include "services/admission/front_history.hpp"

#include <algorithm>
#include <limits>

namespace sluice::admission {

heartbeat_exemption front_history::update(steady_time now, const views::serving_board& board) {
  constexpr ticket_number everybody{std::numeric_limits<std::uint32_t>::max()};
  // Without a history, anybody in a large queue may have been far back a moment ago.
  bool is_unknown = samples_.empty() && board.figures().waiting >= views::large_queue;
  std::vector<ticket_number> lowest;
  for (std::uint32_t lane = 0; lane < board.lane_count(); ++lane)
    lowest.push_back(is_unknown ? ticket_number{} : views::end_of_front(board, lane).value_or(everybody));
  if (samples_.empty())
    began_ = now;
  samples_.push_back({now, lowest});
  while (now - samples_.front().at > length)
    samples_.pop_front();
  for (const auto& earlier : samples_)
    for (std::size_t lane = 0; lane < std::min(lowest.size(), earlier.ends.size()); ++lane)
      lowest[lane] = std::min(lowest[lane], earlier.ends[lane]);
  return {lowest, now - began_ < heartbeat_exemption::silence_max};
}

} // namespace sluice::admission
