// Answers the calls of rpc/erasure_calls.hpp for the partitions that this node leads.
#pragma once

#include "services/privacy/context.hpp"
#include "services/privacy/purge_job.hpp"
#include "platform/rpc/erasure_calls.hpp"

#include <set>

namespace sluice::privacy {

class partition_service {
public:
  partition_service(const context& node, const purge_job& purges);

  void stop() { reader_.stop(); }

private:
  node::question::mentions::page find(const node::question::mentions::search& search) const;
  std::set<event_number> events_with_session(partition_id partition, const std::string& user) const;
  void log_step(const node::question::erasure_step::request& request,
                node::questions::on_answer<node::question::erasure_step> done);
  /// Empty: this node does not lead the partition.
  std::optional<partition::status> led(partition_id partition) const;

  const context& node_;
  actors::worker reader_{"mentions", 15};
};

} // namespace sluice::privacy
