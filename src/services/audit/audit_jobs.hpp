// The background work on sales: reconciliation, warm-up, rehearsals, history and housekeeping. Each has its own
// actor or task queue.
#pragma once

#include "services/audit/archive/history_watch.hpp"
#include "services/audit/archive/housekeeping.hpp"
#include "services/audit/reconciler/reconciler.hpp"
#include "services/audit/rehearsal.hpp"
#include "services/audit/warm_up.hpp"

namespace sluice::audit {

/// Thread-safe.
class audit_jobs {
public:
  struct parts {
    storage::rocks_store& store;
    const views::read_models& models;
    actors::cluster_router& routes;
    const actors::partition_status_table& statuses;
    rpc::rpc_channel& calls;
    rpc::command_port& commands;
    const indexing::event_feed_source& feeds;
    indexing::follower& indexes;
    payments::account_directory& accounts;
    caf::actor_system& system; // for background jobs
    actors::node_pools& pools;
    std::chrono::seconds reconcile_interval;
    std::chrono::seconds feed_retention; // 0: records never expire
    std::function<bool(event_number)> leads;
    std::function<std::shared_ptr<const auth::credentials>()> secrets;              // null until the node knows them
    std::function<void(partition_id, const std::vector<log_index>&)> before_expiry; // of these feed records
    std::vector<login::oidc_client*> logins;
    delivery::webhook_dispatcher& mail;
    wall_time backup_end; // see reconciliation::observation
    bool is_test = false;
  };

  explicit audit_jobs(const parts& p);

  /// Call once a second. Starts the work that is due, and does not block.
  void tick();
  void stop();

  /// Runs an operator's request for an event that this node leads.
  void run(const rpc::sale_request& request, const rpc::on_text& done);

  history_watch& history() { return history_; }

  /// See reconciler::is_restore_secured.
  bool is_restore_secured(reconciliation::restore_loss loss) { return reconciler_.is_restore_secured(loss); }

private:
  result<std::string> search_or_replay(const indexing::event_feed& feed, const rpc::sale_request& request);

  parts parts_;
  reconciler reconciler_;
  warm_up warm_up_;
  rehearsal rehearsal_;
  history_watch history_;
  housekeeping housekeeping_;
};

} // namespace sluice::audit
