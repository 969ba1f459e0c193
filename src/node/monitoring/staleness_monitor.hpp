// The background job that tells the read models which leaders this node still hears from.
#pragma once

#include "actors/job_scheduler.hpp"
#include "actors/partition_status_table.hpp"
#include "actors/peer_desk.hpp"
#include "platform/views/leader_liveness.hpp"

#include <atomic>
#include <mutex>
#include <optional>
#include <vector>

namespace sluice::node {

class staleness_monitor {
public:
  struct parts {
    std::uint32_t partitions = 0;
    const actors::peer_desk& peers;
    const actors::partition_status_table& statuses;
    views::leader_liveness& news;
    actors::job_scheduler& jobs;
    std::atomic<bool>& is_cut_off; // set while `cut_off` is not empty
  };

  explicit staleness_monitor(const parts& p);

  /// The partitions whose leaders this node does not hear although other nodes may. Not empty: clients should use
  /// another node. Thread-safe.
  std::vector<std::uint32_t> cut_off() const;

private:
  using time_point = actors::job_scheduler::time_point;

  void step(time_point now);

  parts parts_;
  std::optional<time_point> stepped_;
  mutable std::mutex lock_;
  std::vector<bool> is_led_elsewhere_; // by partition; guarded by `lock_`
};

} // namespace sluice::node
