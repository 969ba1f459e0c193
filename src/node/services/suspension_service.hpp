// Releases events that were suspended after a fault.
#pragma once

#include "actors/partition_status_table.hpp"
#include "platform/rpc/cluster_admin.hpp"
#include "platform/rpc/rpc_channel.hpp"
#include "services/control/cluster.hpp"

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
  };

  explicit suspension_service(const parts& p);

  /// `name`: see name_of_unit.
  void release(const std::string& name, const rpc::on_done& done) const;

private:
  void log_release(const rpc::calls::release& call, const rpc::rpc_channel::on_answer<rpc::calls::release>& done) const;

  parts parts_;
};

} // namespace sluice::node
