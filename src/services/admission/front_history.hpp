// People far back in a large queue send no heartbeats. This tells who has been at the front for long enough to send them.
#pragma once

#include "platform/views/far_back.hpp"

#include <chrono>
#include <deque>
#include <vector>

namespace sluice::admission {

/// Whose silence does not mean that they are away.
struct heartbeat_exemption {
  /// After this time, even somebody who is far back has missed a request.
  static constexpr auto silence_max = views::far_back_refresh_max + std::chrono::seconds{90};

  std::vector<ticket_number> fronts; // by lane, the highest queue number whose owner is expected to send heartbeats
  /// Within `silence_max`, a node became unreachable with the requests that it had seen, or clients needed to send none.
  bool may_lack_requests = false;

  bool covers(std::uint32_t lane, ticket_number t, std::chrono::seconds silence) const {
    return lane < fronts.size() && t > fronts[lane] && (may_lack_requests || silence < silence_max);
  }
};

/// Of one event. Reads no clock.
class front_history {
public:
  /// Within this time, a client that has reached the front reads its queue entry.
  static constexpr std::chrono::seconds length{30};

  /// Call about once a second while the event has `away_after_seconds`.
  heartbeat_exemption update(steady_time now, const views::serving_board& board);

  /// Updates were missed, for example while another node was the leader.
  bool is_outdated(steady_time now) const {
    return samples_.empty() || now - samples_.back().at > std::chrono::seconds{10};
  }

private:
  struct sample {
    steady_time at;
    std::vector<ticket_number> ends;
  };

  std::deque<sample> samples_;
  steady_time began_{};
};

} // namespace sluice::admission
