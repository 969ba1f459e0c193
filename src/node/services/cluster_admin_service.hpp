// Operators' actions on the cluster, and the metrics of the connections to other nodes.
#pragma once

#include "base/core/metrics.hpp"
#include "node/services/suspension_service.hpp"
#include "platform/rpc/backups.hpp"
#include "platform/rpc/cluster_admin.hpp"
#include "platform/rpc/health.hpp"
#include "services/control/cluster.hpp"

namespace sluice::node {

class cluster_admin_service final : public rpc::cluster_admin {
public:
  struct parts {
    const control::identity& who;
    control::cluster& peers;
    const rpc::backups& backups;
    const rpc::health& health;
    const suspension_service& suspensions;
    rpc::cluster_settings& shared;
    metrics::registry& metrics;
  };

  explicit cluster_admin_service(const parts& p);

  std::string describe() const override;

  void transfer(partition_id partition, node_id to, rpc::on_done done) override {
    parts_.peers.transfer(partition, to, std::move(done));
  }

  void rebalance(rpc::on_done done) override { parts_.peers.rebalance(std::move(done)); }

  void move(event_number event, partition_id to, rpc::on_moved done) override;

  void release(const std::string& event, rpc::on_done done) override { parts_.suspensions.release(event, done); }

  void place(event_number event, std::function<void(std::optional<rpc::event_place>)> done) override {
    parts_.peers.place(event, std::move(done));
  }

  void spread(const std::string& slug, std::uint32_t revision, std::function<void()> done) override {
    parts_.peers.spread(slug, revision, std::move(done));
  }

  std::string renew_keys(const std::string& wrapped) const override;

  std::string why_not_replace() const override { return parts_.peers.why_not_replace(); }

  void may_remove(node_id id, rpc::on_done done) override { parts_.peers.may_remove(id, std::move(done)); }

  rpc::cluster_settings& settings() override { return parts_.shared; }

private:
  parts parts_;
};

} // namespace sluice::node
