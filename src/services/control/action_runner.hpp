// Connects the controller to a real node: observes it, and carries out the policies' actions.
#pragma once

#include "platform/rpc/catalogue_port.hpp"
#include "services/control/cluster_observer.hpp"
#include "services/control/cluster_options.hpp"
#include "services/control/controller.hpp"
#include "services/control/event_locator.hpp"
#include "services/control/identity.hpp"
#include "services/control/peer_network.hpp"
#include "services/control/published_state.hpp"

#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace sluice::control {

class action_runner final : public controller_port {
public:
  struct parts {
    identity who; // as of the start
    bool is_bridge = false;
    std::string http_address;
    std::string zone;
    storage::log_store& store;
    peer_network& network;
    actors::peer_desk& transport;
    actors::cluster_router& routes;
    rpc::catalogue_port& catalogue;
    cluster_observer& observer;
    event_locator& events;
    published_state& published;
    std::function<std::vector<partition::status>()> replicas;
    std::function<proto::NodeStatus()> status;
  };

  explicit action_runner(parts p) : parts_{std::move(p)} {}

  /// The policies, in the state that earlier processes stored.
  policies load_policies() const;

  void service_requests() override;
  observation observe(host_time now) override;
  void execute(const action& what, const controller_ref& reply_to) override;

private:
  void run(const propose_bootstrap& a, const controller_ref& reply_to);
  void run(const propose_announcement& a, const controller_ref& reply_to);
  void run(const locate_event& a, const controller_ref& reply_to);
  void run(const remove_lost_event& a, const controller_ref& reply_to);
  void run(const store_founding& a);
  void run(const store_feature_level& a);
  void run(const propose_activation& a);
  void run(const announce_absent_node& a);
  void run(const refuse_nodes& a);
  void run(const set_peers& a);
  void run(const confirm_following& a);
  void run(const store_removal& a);
  void run(const send_status& a);
  void run(const change_replicas& a);
  void run(const propose_liveness& a);
  void run(const store_departure& a);
  void run(const delete_replica& a);
  void run(const transfer_leadership& a);
  void run(const report_leaderless& a);
  void run(const report_led_again& a);
  void run(const report_takeover& a);
  void run(const apply_settings_verdict& a);
  void run(const probe_provider& a);
  void run(const apply_account_verdict& a);
  void run(const store_sweep& a);

  parts parts_;
};

} // namespace sluice::control
