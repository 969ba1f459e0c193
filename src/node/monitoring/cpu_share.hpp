// How busy this process is, whatever else runs on the machine.
#pragma once

#include <algorithm>
#include <chrono>
#include <deque>
#include <utility>

namespace sluice::node {

class cpu_share {
public:
  using moment = std::chrono::steady_clock::time_point;

  /// Percent of all cores over the last minute. `used`: processor time of the process so far.
  unsigned percent(moment now, std::chrono::microseconds used, unsigned cores) {
    if (samples_.empty() || now - samples_.back().first >= std::chrono::seconds{1})
      samples_.emplace_back(now, used);
    while (samples_.size() > 1 && now - samples_[1].first >= std::chrono::minutes{1})
      samples_.pop_front();
    auto passed = std::chrono::duration_cast<std::chrono::microseconds>(now - samples_.front().first);
    if (passed < std::chrono::seconds{1})
      return 0;
    return static_cast<unsigned>((used - samples_.front().second) * 100 / (passed * std::max(1u, cores)));
  }

private:
  std::deque<std::pair<moment, std::chrono::microseconds>> samples_;
};

} // namespace sluice::node
