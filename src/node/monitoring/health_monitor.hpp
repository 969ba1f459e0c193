// Hosts the diagnosis: gathers its observations, logs and counts its findings, and builds the status that this node
// sends to the others.
#pragma once

#include "node/monitoring/alert_service.hpp"
#include "node/monitoring/burst_cache.hpp"
#include "node/monitoring/resource_monitor.hpp"
#include "node/monitoring/staleness_monitor.hpp"
#include "node/replicas/data_folder.hpp"
#include "node/replicas/store_monitor.hpp"
#include "node/services/clock_service.hpp"
#include "node/services/continuous_backup.hpp"
#include "node/services/http_server.hpp"
#include "node/services/login_service.hpp"
#include "node/services/payment_service.hpp"
#include "node/services/settings_service.hpp"
#include "platform/diagnosis/debouncer.hpp"
#include "platform/diagnosis/diagnose.hpp"
#include "platform/diagnosis/finding_tracker.hpp"
#include "platform/diagnosis/progress_watch.hpp"
#include "platform/diagnosis/queue_watch.hpp"
#include "platform/rpc/health.hpp"
#include "services/control/cluster.hpp"
#include "services/delivery/consumer_watch.hpp"

#include <atomic>
#include <map>
#include <mutex>

namespace sluice::node {

/// Thread-safe.
class health_monitor final : public rpc::health {
public:
  struct parts {
    const config& settings;
    const control::identity& who;
    const data_folder& folder;
    const control::cluster& peers;
    const clock_service& clocks;
    const actors::cluster_router& routes;
    const views::read_models& models;
    const actors::partition_status_table& statuses;
    http_server& server;
    const staleness_monitor& news;
    const resource_monitor& resources;
    const payment_service& payments;
    const delivery::consumer_watch& consumers;
    const alert_service& alerts;
    std::function<diagnosis::backup_observation()> backups;
    const continuous_backup& log_backup;
    const login_service& logins;
    const settings_service& shared;
    const store_monitor& store;
    actors::job_scheduler& jobs;
    metrics::registry& metrics;
  };

  explicit health_monitor(const parts& p);

  std::vector<std::string> not_ready() const override;

  diagnosis::findings findings(rpc::audience readers) const override;

  std::optional<wall_time> payments_away_since() const override { return parts_.peers.payments_away_since(); }

  std::string leaderless_warning() const override { return parts_.peers.standing_still(); }

  bool is_leaderless(event_number event) const override { return parts_.peers.stands_still(event); }

  bool is_removed() const override { return parts_.peers.is_removed(); }

  domain::cluster_setup setup() const override;

  std::string metrics(bool with_revenue, const sluice::metrics::event_filter& events) const override;

  diagnosis::readiness_observation observe_readiness() const;
  proto::NodeStatus status() const;
  /// What operators were shown at the job's last step; much cheaper than `findings`.
  diagnosis::findings latest_findings() const;

  bool has_served() const { return has_served_; }

  void mark_serving() { has_served_ = true; }

  void mark_stopping() { is_stopping_ = true; }

private:
  std::set<std::string> missing_time_zones() const;
  diagnosis::node_observation observe_node() const;
  diagnosis::cluster_observation observe_peers() const;
  /// Without the durations of stalls, which `progress_` and `queues_` add.
  diagnosis::observation observe() const;
  void track(actors::job_scheduler::time_point now);
  void find_live_faults();
  void track_obstacles(milliseconds elapsed);
  diagnosis::findings present_findings(rpc::audience readers) const;
  diagnosis::findings lasting_findings() const;
  void write_metrics(metrics::scrape& out) const;

  parts parts_;
  const std::map<std::string, std::string> shared_settings_;
  const domain::node_setup own_setup_ = setup_of(parts_.settings);
  std::atomic<bool> has_served_{false};
  std::atomic<bool> is_stopping_{false};
  std::atomic<bool> is_cut_off_from_provider_{false};

  // Used by the job only. The delays keep a failover, and the end of an outage of the provider, from clients.
  std::optional<actors::job_scheduler::time_point> tracked_at_;
  diagnosis::debouncer broken_links_{std::chrono::seconds{2}};
  diagnosis::debouncer provider_away_here_{std::chrono::seconds{2}};

  mutable burst_cache<diagnosis::findings> public_findings_; // every open buyer page polls /readyz
  mutable std::mutex lock_;
  mutable std::set<std::string> time_zones_; // of all events
  mutable std::weak_ptr<const domain::catalogue_update> zones_listed_from_;
  std::vector<std::uint32_t> behind_broken_links_; // partitions
  diagnosis::live_faults live_faults_;
  diagnosis::progress_watch progress_;
  diagnosis::queue_watch queues_;
  diagnosis::finding_tracker tracker_;
  diagnosis::findings latest_;
};

} // namespace sluice::node
