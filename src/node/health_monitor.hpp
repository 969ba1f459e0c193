// Gathers the observations for health_rules, and the status that this node sends to the others.
#pragma once

#include "control/cluster.hpp"
#include "delivery/consumer_watch.hpp"
#include "node/data_folder.hpp"
#include "node/health_rules.hpp"
#include "node/http_server.hpp"
#include "node/payment_service.hpp"
#include "node/resource_monitor.hpp"
#include "rpc/health.hpp"

#include <atomic>

namespace sluice::node {

/// Thread-safe.
class health_monitor final : public rpc::health {
public:
  struct parts {
    const identity& who;
    const data_folder& folder;
    const cluster& peers;
    const actors::cluster_router& routes;
    const http::read_models& models;
    const actors::partition_status_table& statuses;
    http_server& server;
    const resource_monitor& resources;
    const payment_service& payments;
    const consumer_watch& consumers;
    const metrics::registry& metrics;
  };

  explicit health_monitor(const parts& p) : parts_{p} {}

  std::vector<std::string> not_ready() const override { return reasons_not_ready(observe_readiness()); }

  std::vector<std::string> warnings() const override;

  std::optional<wall_time> payments_away_since() const override { return parts_.peers.payments_away_since(); }

  std::string leaderless_warning() const override { return parts_.peers.standing_still(); }

  bool is_leaderless(event_number event) const override { return parts_.peers.stands_still(event); }

  bool is_removed() const override { return parts_.peers.is_removed(); }

  std::string metrics(bool with_revenue) const override;

  readiness_observation observe_readiness() const;
  proto::NodeStatus status() const;

  bool has_served() const { return has_served_; }

  void mark_serving() { has_served_ = true; }

  void mark_stopping() { is_stopping_ = true; }

private:
  parts parts_;
  std::atomic<bool> has_served_{false};
  std::atomic<bool> is_stopping_{false};
};

} // namespace sluice::node
