// Serves this node's part of the feed to readers on any node.
#pragma once

#include "actors/job_scheduler.hpp"
#include "actors/node_pools.hpp"
#include "base/storage/log_store.hpp"
#include "base/storage/log_writer.hpp"
#include "platform/rpc/command_port.hpp"
#include "platform/rpc/rpc_channel.hpp"
#include "services/delivery/feed_version.hpp"

namespace sluice::delivery {

/// Answers the calls `feed_page` and `feed_written`. Thread-safe.
class feed_server {
public:
  struct parts {
    storage::log_store& store;
    storage::log_writer& log;
    actors::cluster_router& routes;
    rpc::rpc_channel& calls;
    rpc::command_port& commands;
    actors::node_pools& pools;
    actors::job_scheduler& jobs;
  };

  explicit feed_server(const parts& p);

  /// Called by a partition after it has submitted feed records.
  void records_appended() { version_.advance(); }

private:
  using on_page = rpc::rpc_channel::on_answer<rpc::calls::feed_page>;

  void serve_page(const feed::page_request& request, const on_page& done, bool is_confirmed = false) const;
  void serve_if_leading(const feed::page_request& request, const on_page& done) const;

  parts parts_;
  feed_version version_;
};

} // namespace sluice::delivery
