// Lets a command that only a leader can answer outlast a failover.
#pragma once

#include "sluicectl/cli/failure.hpp"

#include <chrono>
#include <optional>
#include <thread>

namespace sluice::ctl {

class election_wait {
public:
  /// Sleeps a little. False, at once: the first call was longer ago than an election takes on a busy cluster.
  bool pause() {
    auto now = std::chrono::steady_clock::now();
    until_ = until_.value_or(now + std::chrono::seconds{5});
    if (now >= *until_)
      return false;
    std::this_thread::sleep_for(std::chrono::milliseconds{200});
    return true;
  }

private:
  std::optional<std::chrono::steady_clock::time_point> until_;
};

/// Repeats the request while the node answers that it cannot yet.
template <class Request>
auto outlasting_elections(const Request& request) {
  for (election_wait wait;;)
    try {
      return request();
    } catch (const failure& why) {
      if (why.code() != exit_code::not_ready || why.problem().empty() || !wait.pause())
        throw;
    }
}

} // namespace sluice::ctl
