// Hosts control::clock_agreement: exchanges clock reports with the other nodes, and sets the time that `wall_now` returns.
#pragma once

#include "actors/job_scheduler.hpp"
#include "base/core/metrics.hpp"
#include "cluster/link/links.hpp"
#include "platform/rpc/rpc_channel.hpp"
#include "platform/views/read_models.hpp"
#include "services/control/identity.hpp"
#include "services/control/policy/clock_agreement.hpp"

#include <atomic>
#include <mutex>
#include <optional>
#include <vector>

namespace sluice::node {

/// Thread-safe. Answers are handled on the links' thread as they arrive, since waiting in a mailbox would count as
/// network delay. There is one instance in a process, and it must outlive the connections to other nodes.
class clock_service {
public:
  struct parts {
    const control::identity& who;
    bool is_bridge;
    const views::read_models& models;
    const link::links& links;
    rpc::rpc_channel& calls;
    actors::job_scheduler& jobs;
    metrics::registry& metrics;
  };

  explicit clock_service(const parts& p);
  ~clock_service();
  clock_service(const clock_service&) = delete;
  clock_service& operator=(const clock_service&) = delete;

  control::clock_status status() const;

  /// `status().is_confirmed` without a lock. If it is true, `wall_now` returns a confirmed time from then on.
  bool is_confirmed() const { return is_confirmed_; }

  /// See control::clock_agreement::has_compared_with.
  bool has_compared_with(node_id peer) const;

private:
  std::vector<node_id> other_members() const;
  /// Returns the delay before the next step.
  milliseconds step();
  void ask(node_id peer);
  /// Call with `lock_` held, after every input to `agreement_`.
  void publish();

  parts parts_;
  mutable std::mutex lock_;
  control::clock_agreement agreement_;
  control::clock_offset published_offset_;
  control::clock_status published_status_;
  std::atomic<bool> is_confirmed_;
  host_time next_round_{}; // when all members are asked again; the job's alone
};

} // namespace sluice::node
