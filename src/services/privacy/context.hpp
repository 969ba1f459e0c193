// The parts of a node that this module works with.
#pragma once

#include "actors/node_pools.hpp"
#include "base/storage/log_writer.hpp"
#include "platform/auth/credentials.hpp"
#include "platform/indexing/follower.hpp"
#include "platform/rpc/rpc_channel.hpp"
#include "platform/views/read_models.hpp"
#include "services/audit/archive/history_watch.hpp"

namespace sluice::rpc {
class command_port;
} // namespace sluice::rpc

namespace sluice::privacy {

struct context {
  storage::rocks_store& store;
  storage::log_writer& log;
  const views::read_models& models;
  actors::cluster_router& routes;
  actors::partition_status_table& statuses;
  rpc::rpc_channel& calls;
  rpc::command_port& commands;
  actors::node_pools& pools;
  indexing::follower& indexes;
  audit::history_watch& history;
  std::function<bool(event_number)> leads;
  std::function<std::shared_ptr<const auth::credentials>()> secrets; // null until the node knows them
  std::function<void()> forget_clients;                              // see edge_book::forget_users
};

/// The id that an event has or had; empty: it was deleted long ago.
std::string event_id_of(const domain::catalogue_update& catalogue, event_number event);

/// The events that have keys in this part of the shelf.
std::vector<event_number> events_on(const storage::shelf& shelf, storage::shelf_part part);

} // namespace sluice::privacy
