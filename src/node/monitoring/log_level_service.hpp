// Changes the log level of all reachable nodes while they run.
#pragma once

#include "actors/job_scheduler.hpp"
#include "platform/rpc/monitoring.hpp"
#include "platform/rpc/rpc_channel.hpp"
#include "services/control/cluster.hpp"

#include <mutex>

namespace sluice::node {

class log_level_service final : public rpc::log_levels {
public:
  struct parts {
    std::string configured_level;
    const control::identity& who;
    const control::cluster& peers;
    rpc::rpc_channel& calls;
    actors::job_scheduler& jobs;
  };

  explicit log_level_service(parts p);

  void list(rpc::on_text done) override { set({}, {}, {}, std::move(done)); }

  void set(const std::string& level, std::chrono::seconds duration, const std::string& by, rpc::on_text done) override;

private:
  /// Returns this node's level as JSON.
  std::string apply(const proto::LogLevel& change);
  /// Call with the lock held. `by` is empty when a temporary level ends.
  void switch_to(const std::string& level, const std::string& by);

  parts parts_;
  std::mutex lock_;
  std::string level_;
  std::optional<actors::job_scheduler::time_point> until_;
};

} // namespace sluice::node
