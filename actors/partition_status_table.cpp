#include "actors/partition_status_table.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace sluice::actors {

void partition_status_table::publish(partition_id partition, const partition::status& status) {
  std::unique_lock lock{lock_};
  auto& entry = statuses_.at(partition.value);
  published_ += entry ? 0 : 1;
  entry = status;
  auto met = take([&](const waiter& w) { return w.partition == partition && w.is_met(status); });
  lock.unlock();
  for (const auto& w : met)
    w.done(status);
}

bool partition_status_table::is_complete() const {
  std::lock_guard lock{lock_};
  return published_ == statuses_.size();
}

std::vector<partition::status> partition_status_table::all() const {
  std::lock_guard lock{lock_};
  std::vector<partition::status> all;
  if (published_ < statuses_.size())
    return all;
  all.reserve(statuses_.size());
  for (const auto& status : statuses_)
    all.push_back(*status);
  return all;
}

std::optional<partition::status> partition_status_table::of(partition_id partition) const {
  std::lock_guard lock{lock_};
  return partition.value < statuses_.size() ? statuses_[partition.value] : std::nullopt;
}

void partition_status_table::await(partition_id partition, condition is_met, time_point deadline, on_status done) {
  std::optional<partition::status> outcome;
  if (std::lock_guard lock{lock_}; partition.value < statuses_.size()) {
    if (const auto& current = statuses_[partition.value]; current && is_met(*current)) {
      outcome = current;
    } else if (waiters_.size() < waiters_max) {
      waiters_.push_back({partition, std::move(is_met), deadline, std::move(done)});
      return;
    }
  }
  done(std::move(outcome));
}

void partition_status_table::expire(time_point now) {
  std::unique_lock lock{lock_};
  auto late = take([now](const waiter& w) { return w.deadline <= now; });
  lock.unlock();
  for (const auto& w : late)
    w.done(std::nullopt);
}

std::vector<partition_status_table::waiter>
partition_status_table::take(const std::function<bool(const waiter&)>& matches) {
  auto first = std::partition(waiters_.begin(), waiters_.end(), [&](const waiter& w) { return !matches(w); });
  std::vector<waiter> taken{std::make_move_iterator(first), std::make_move_iterator(waiters_.end())};
  waiters_.erase(first, waiters_.end());
  return taken;
}

} // namespace sluice::actors
