// Hosts the node's call budget for the threads that call providers.
#pragma once

#include "services/payments/call_budget.hpp"

#include <mutex>

namespace sluice::payments {

/// Thread-safe.
class call_scheduler final : public call_gate {
public:
  void enter(const account_settings& account, const std::string& endpoint, call_priority priority,
             std::function<void(bool)> go) override;
  void note_rate_limited(const account_settings& account) override;

  /// Releases waiting calls. Call it every few dozen milliseconds while `demand` is not empty.
  void step();
  /// Drops the waiting calls without an answer; later ones are refused.
  void stop();

  call_demand demand() const;
  void note_demand(node_id from, call_demand demand);
  std::uint32_t capacity_percent(const std::string& account) const;
  std::size_t waiting() const;

private:
  mutable std::mutex lock_;
  call_budget budget_;
  call_budget::call_number last_ = 0;
  std::map<call_budget::call_number, std::function<void(bool)>> waiting_;
  bool is_stopped_ = false;
};

} // namespace sluice::payments
