// Shares the payment accounts' rate limits with the other nodes: the calls to the provider, and the purchases that the events
// may admit people for.
#pragma once

#include "actors/job_scheduler.hpp"
#include "base/core/metrics.hpp"
#include "platform/rpc/budget_calls.hpp"
#include "platform/rpc/rpc_channel.hpp"
#include "services/payments/call_scheduler.hpp"

namespace sluice::admission {

/// Only a node that has demand calls the others, so an idle cluster sends nothing. Thread-safe.
class payment_budget {
public:
  struct parts {
    rpc::rpc_channel& calls;
    actors::job_scheduler& jobs;
    metrics::registry& metrics;
    std::function<std::vector<node_id>()> reachable_others;
  };

  /// Purchases a minute, by account.
  using purchase_demands = std::map<std::string, std::uint32_t>;

  explicit payment_budget(parts p);

  payments::call_scheduler& gate() { return gate_; }

  /// Of the events that this node leads.
  void set_purchase_demand(purchase_demands demand);
  std::uint64_t purchase_demand_elsewhere(const std::string& account) const;

private:
  using clock = std::chrono::steady_clock;
  using report = rpc::calls::payment_demand::report;

  struct peer_purchases {
    purchase_demands demand;
    clock::time_point until;
  };

  milliseconds step(clock::time_point now);
  report own_report() const;
  void take(const report& r);

  parts parts_;
  payments::call_scheduler gate_;
  clock::time_point exchanged_at_{}; // used by the job alone
  mutable std::mutex lock_;
  purchase_demands own_;
  std::map<node_id, peer_purchases> peers_;
};

} // namespace sluice::admission
