#include "base/net/buffer_budget.hpp"

#include <algorithm>
#include <utility>

namespace sluice::net {

void buffer_budget::lease::hold(const usage& now, std::function<void()> evict) {
  std::lock_guard lock{budget_.lock_};
  if (rank_ != 0) {
    auto former = budget_.holders_.find(rank_);
    if (former == budget_.holders_.end())
      return; // evicted
    budget_.remove(former);
  }
  auto steps = now.transferred / progress_step;
  if (std::exchange(steps_, steps) != steps || rank_ == 0)
    rank_ = ++budget_.last_rank_;
  budget_.add(rank_, {now.own, now.shared.owner ? now.shared.bytes : std::string_view{}, std::move(evict)});
  while (budget_.used_ > budget_.bytes_max_) {
    ++budget_.evictions_;
    budget_.remove(budget_.holders_.begin()).evict();
  }
}

void buffer_budget::lease::release() {
  if (rank_ == 0)
    return;
  std::lock_guard lock{budget_.lock_};
  if (auto own = budget_.holders_.find(std::exchange(rank_, 0)); own != budget_.holders_.end())
    budget_.remove(own);
}

std::size_t buffer_budget::cost_of(std::size_t bytes) const {
  return std::min(bytes, bytes_max_ / 4);
}

void buffer_budget::add(std::uint64_t rank, holder added) {
  used_ += cost_of(added.own);
  if (!added.shared.empty() && sharers_[added.shared.data()]++ == 0)
    used_ += cost_of(added.shared.size());
  holders_.emplace(rank, std::move(added));
}

buffer_budget::holder buffer_budget::remove(holder_map::iterator at) {
  auto removed = std::move(holders_.extract(at).mapped());
  used_ -= cost_of(removed.own);
  if (!removed.shared.empty() && --sharers_[removed.shared.data()] == 0) {
    sharers_.erase(removed.shared.data());
    used_ -= cost_of(removed.shared.size());
  }
  return removed;
}

} // namespace sluice::net
