#include "services/payments/call_scheduler.hpp"

#include <chrono>

namespace sluice::payments {

namespace {

milliseconds budget_clock() {
  return std::chrono::floor<milliseconds>(std::chrono::steady_clock::now().time_since_epoch());
}

} // namespace

void call_scheduler::enter(const account_settings& account, const std::string& endpoint, call_priority priority,
                           std::function<void(bool)> go) {
  if (account.calls_per_second == 0 && account.endpoint_calls_per_second == 0)
    return go(true);
  std::unique_lock lock{lock_};
  auto verdict =
      is_stopped_ ? call_budget::verdict::refused : budget_.enter(budget_clock(), ++last_, account, endpoint, priority);
  if (verdict == call_budget::verdict::wait) {
    waiting_.emplace(last_, std::move(go));
    return;
  }
  lock.unlock();
  go(verdict == call_budget::verdict::go);
}

void call_scheduler::note_rate_limited(const account_settings& account) {
  std::lock_guard lock{lock_};
  budget_.note_rate_limited(budget_clock(), account.name);
}

void call_scheduler::step() {
  std::vector<std::pair<std::function<void(bool)>, bool>> ended;
  std::unique_lock lock{lock_};
  for (auto [call, may_go] : budget_.step(budget_clock()))
    if (auto found = waiting_.extract(call))
      ended.emplace_back(std::move(found.mapped()), may_go);
  lock.unlock();
  for (const auto& [go, may_go] : ended)
    go(may_go);
}

void call_scheduler::stop() {
  std::lock_guard lock{lock_};
  is_stopped_ = true;
  waiting_.clear();
}

call_demand call_scheduler::demand() const {
  std::lock_guard lock{lock_};
  return budget_.demand(budget_clock());
}

void call_scheduler::note_demand(node_id from, call_demand demand) {
  std::lock_guard lock{lock_};
  budget_.note_demand(budget_clock(), from, std::move(demand));
}

std::uint32_t call_scheduler::capacity_percent(const std::string& account) const {
  std::lock_guard lock{lock_};
  return budget_.capacity_percent(budget_clock(), account);
}

std::size_t call_scheduler::waiting() const {
  std::lock_guard lock{lock_};
  return waiting_.size();
}

} // namespace sluice::payments
