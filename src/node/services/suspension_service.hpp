// Shows which events are suspended after a fault, and releases them.
#pragma once

#include "actors/job_scheduler.hpp"
#include "actors/partition_status_table.hpp"
#include "platform/rpc/cluster_admin.hpp"
#include "platform/rpc/rpc_channel.hpp"
#include "services/control/cluster.hpp"

#include <set>

namespace sluice::node {

/// Thread-safe.
class suspension_service {
public:
  struct parts {
    const control::cluster& peers;
    const views::read_models& models;
    actors::cluster_router& routes;
    actors::partition_status_table& statuses;
    rpc::rpc_channel& calls;
    actors::job_scheduler& jobs;
  };

  explicit suspension_service(const parts& p);

  /// `name`: see name_of_unit.
  void release(const std::string& name, const rpc::on_done& done) const;

private:
  void mark_events();
  void log_release(const rpc::calls::release& call, const rpc::rpc_channel::on_answer<rpc::calls::release>& done) const;

  parts parts_;
  std::set<event_number> marked_; // used only by the job
};

} // namespace sluice::node
