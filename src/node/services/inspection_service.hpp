// Shows operators the entities, log entries and abuse statistics of a node.
#pragma once

#include "actors/partition_status_table.hpp"
#include "base/storage/log_store.hpp"
#include "platform/rpc/inspection.hpp"
#include "platform/rpc/rpc_channel.hpp"
#include "services/abuse/edge_watch.hpp"
#include "services/control/cluster.hpp"

namespace sluice::node {

class inspection_service final : public rpc::inspection {
public:
  struct parts {
    storage::log_store& store;
    control::cluster& peers;
    actors::cluster_router& routes;
    const actors::partition_status_table& statuses;
    rpc::rpc_channel& calls;
    abuse::edge_watch& abuse;
  };

  explicit inspection_service(const parts& p);

  void list_entities(bool with_users, rpc::on_text done) override;
  void entity(const entity_ref& of, rpc::on_text done) override;
  std::string log(partition_id partition, std::optional<log_index> after, std::size_t limit) override;

  void abuse_reports(std::size_t clients_max, std::function<void(std::vector<std::string>)> done) override {
    parts_.abuse.reports(clients_max, std::move(done));
  }

private:
  parts parts_;
};

} // namespace sluice::node
