// Answers the calls of platform/rpc/erasure_calls.hpp for the partitions that this node leads.
#pragma once

#include "platform/rpc/erasure_calls.hpp"
#include "services/privacy/context.hpp"
#include "services/privacy/purge_job.hpp"

#include <set>

namespace sluice::privacy {

class partition_service {
public:
  partition_service(const context& node, const purge_job& purges);

  void stop() { reader_.stop(); }

private:
  rpc::calls::mentions::page find(const rpc::calls::mentions::search& search) const;
  std::set<event_number> events_with_session(partition_id partition, const std::string& user) const;
  void log_step(const rpc::calls::erasure_step::request& request,
                rpc::rpc_channel::on_answer<rpc::calls::erasure_step> done);
  /// Empty: this node does not lead the partition.
  std::optional<partition::status> led(partition_id partition) const;

  const context& node_;
  actors::task_queue reader_{node_.pools.scans};
};

} // namespace sluice::privacy
