// Holds back responses until the changes that they show are on disk. Owned by the I/O thread.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <functional>
#include <utility>

namespace sluice::sandbox {

class durable_queue {
public:
  explicit durable_queue(std::uint64_t durable = 0) : durable_{durable} {}

  /// Calls `then` once the change with this sequence number is durable; at once if it is already.
  void after(std::uint64_t sequence, std::function<void()> then) {
    if (sequence <= durable_)
      return then();
    waiting_.emplace_back(std::max(sequence, waiting_.empty() ? 0 : waiting_.back().first), std::move(then));
  }

  void advance(std::uint64_t durable) {
    durable_ = durable;
    while (!waiting_.empty() && waiting_.front().first <= durable_) {
      auto then = std::move(waiting_.front().second);
      waiting_.pop_front();
      then();
    }
  }

private:
  std::uint64_t durable_;
  std::deque<std::pair<std::uint64_t, std::function<void()>>> waiting_; // by sequence
};

} // namespace sluice::sandbox
