// This node's part in its cluster. Creates and connects the parts of this module, and is the node's only way to them.
#pragma once

#include "actors/cluster_router.hpp"
#include "actors/peer_desk.hpp"
#include "cluster/link/links.hpp"
#include "cluster/partition/core.hpp"
#include "domain/model/publications.hpp"
#include "platform/rpc/catalogue_port.hpp"
#include "platform/rpc/cluster_admin.hpp"
#include "platform/rpc/rpc_channel.hpp"
#include "platform/views/read_models.hpp"
#include "services/control/cluster_options.hpp"
#include "services/control/identity.hpp"
#include "services/control/peer_network.hpp"
#include "services/control/published_state.hpp"
#include "services/control/twin.hpp"
#include "sluice/peer.pb.h"

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::control {
class action_runner;
class cluster_observer;
class controller_ref;
class event_locator;
} // namespace sluice::control

namespace sluice::control {

/// The node calls `look_for_twin`, `attach` and `start` while it starts, and `stop_deciding` and `stop` while it stops,
/// each once and in this order. The other methods are thread-safe.
class cluster {
public:
  /// Binds the port for other nodes, but contacts none yet. Throws start_failure.
  cluster(const cluster_options& settings, storage::log_store& store);
  ~cluster();

  /// Throws start_failure if another process runs as this node, or if `folder` is an outdated copy.
  void look_for_twin(const identity& who, home_folder& folder) { network_.check_for_duplicate(who, folder); }

  struct parts {
    const identity* who = nullptr;
    caf::actor_system* system = nullptr;
    actors::node_pools* pools = nullptr;
    actors::cluster_router* routes = nullptr;
    views::read_models* models = nullptr;
    std::string http_address;
    bool holds_replicas = true;
    rpc::rpc_channel* asked = nullptr;
    std::function<void(partition_id, std::uint64_t)> given_up; // fetching a checkpoint of this number was abandoned
    // The controller calls these two on its own thread, from `start` until `stop`.
    std::function<std::vector<partition::status>()> replicas; // by partition; empty until all have reported
    std::function<proto::NodeStatus()> status;                // for the other nodes
  };

  /// Call before the partition actors are spawned: they send through this object.
  void attach(parts p);
  /// Call once they exist: connects to the other nodes and starts the controller.
  void start();
  /// Ends placement, balancing and heartbeats. Open requests are still answered.
  void stop_deciding();
  /// Asks each partition that this node leads to transfer leadership to another voter. True: there is none left.
  bool hand_over_all(const std::vector<partition::status>& seen);
  /// Ends the controller and closes all connections. Call it before the actor system is destroyed.
  void stop();

  // ---- connections ----

  /// Where other nodes reach this one, as host:port.
  const std::string& peer_address() const { return network_.address(); }

  actors::peer_desk& desk() { return *desk_; }

  const link::links& lines() const { return network_.links(); }

  /// The nodes to which this one is connected in both directions, in ascending order.
  std::vector<node_id> connected_nodes() const { return lines().connected(); }

  /// The other peers, each with the reason. Needs no catalogue.
  std::vector<link::peer_state> awaited_peers() const { return network_.awaited_peers(); }

  /// Reloads the CA, the certificate and the key for new connections. Returns the error, if any.
  std::string renew_tls() { return network_.links().renew_tls(); }

  /// Whether a joining node may connect without a certificate, to ask for one.
  void set_issues_certificates(bool does) { network_.links().set_issues_certificates(does); }

  /// The nodes whose connections are being refused, with the reasons.
  std::vector<std::string> turned_away() const { return lines().turned_away(); }

  // ---- the state of the cluster, as far as this node knows ----

  std::uint32_t feature_level() const { return published_.feature_level(); }

  /// The cluster's id and epoch. Unlike those in `identity`, they are current after a bootstrap.
  founding stored_founding() const { return published_.stored_founding(); }

  /// Whether this node has stored the catalogue's bootstrap. It must not become ready before: after a restart it would
  /// take its data folder for a new one.
  bool follows(const domain::catalogue_update& catalogue) const {
    return published_.follows({catalogue.cluster_id, catalogue.epoch});
  }

  /// A removed node must not serve: its catalogue is outdated and may accept keys that have since been deleted.
  bool is_removed() const;
  /// Whether this node leads the event's partition.
  bool leads(event_number event) const;
  std::vector<node_id> reachable_others() const;

  /// The partitions that have had no leader for longer than an election takes.
  std::set<std::uint32_t> leaderless() const { return published_.leaderless(); }

  /// The partition has moved to other nodes, although this node's replica may not know it.
  bool has_left(partition_id partition) const { return published_.has_left(partition); }

  /// Whether the event's partition is one of them.
  bool stands_still(event_number event) const;
  /// A warning that lists them; empty: there are none.
  std::string standing_still() const;
  /// The earliest time since when the account's provider has not answered this node or a leader; empty: it answers them.
  std::optional<wall_time> payments_away_since(const std::string& account = {}) const;
  /// Sets each partition's flag to whether it must reject joins for lack of memory or disk space.
  void note_full_nodes(std::vector<std::atomic<bool>>& partitions) const;
  /// The JSON of GET /admin/v1/cluster. `findings_json` is an array.
  std::string describe(std::string_view findings_json) const;

  /// The statuses of all nodes. Available after `attach`.
  const cluster_observer& observer() const { return *observer_; }

  /// The controller's decisions that other parts of the node obey.
  const published_state& published() const { return published_; }

  // ---- operators' requests (cluster_operations.cpp) ----

  /// Adds an entry to the cluster's audit log.
  void note(const domain::note_deed& deed);
  /// Calls `done` once another node leads the partition (`to`, if set), or with an error after 3 s.
  void transfer(partition_id partition, node_id to, rpc::on_done done);
  /// Asks all reachable nodes to balance their leaders at once; calls `done` without waiting for them.
  void rebalance(rpc::on_done done);
  using on_placed = std::function<void(std::optional<rpc::event_place>)>;
  /// Finds the event's partition; nullopt if that partition's leader does not answer.
  void place(event_number event, on_placed done);
  /// Begins to move the event's slot to partition `to`, or reports the state of a move that has begun.
  void move(event_number event, partition_id to, const rpc::on_moved& done);
  /// Calls `done` once every reachable node knows this revision of the event, or after 500 ms, so that whoever defined
  /// the event can use it on any node.
  void spread(const std::string& slug, std::uint32_t revision, std::function<void()> done);
  /// Calls `done` once it is certain that the draining node has no replica left, or after 1.5 s with why it is not.
  void may_remove(node_id node, rpc::on_done done);
  /// What would be lost with the disk of a node that is replaced; empty: nothing, as far as is known.
  std::string why_not_replace() const;

private:
  void answer_operations();
  /// See control::await_condition. Calls `done` at once if `condition` holds already.
  void await(std::function<bool()> condition, milliseconds timeout, const std::function<void(bool in_time)>& done);
  void await_event(const std::string& slug, std::uint32_t revision, std::function<void()> done);

  cluster_options settings_;
  storage::log_store& store_;
  parts parts_;
  published_state published_;
  peer_network network_;
  std::unique_ptr<actors::peer_desk> desk_;
  std::unique_ptr<rpc::catalogue_port> catalogue_;
  std::unique_ptr<cluster_observer> observer_;
  std::unique_ptr<event_locator> events_;
  std::unique_ptr<action_runner> runner_;
  std::unique_ptr<controller_ref> controller_; // for sending, from any thread
  caf::actor running_controller_;              // from `start` until `stop`
};

} // namespace sluice::control
