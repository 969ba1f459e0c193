// This node's part in its cluster: connections to the other nodes, membership, and where replicas and leaders belong.
#pragma once

#include "actors/cluster_router.hpp"
#include "actors/peer_desk.hpp"
#include "cluster/link/links.hpp"
#include "control/cluster_options.hpp"
#include "control/identity.hpp"
#include "control/twin.hpp"
#include "domain/publications.hpp"
#include "rpc/catalogue_port.hpp"
#include "rpc/cluster_admin.hpp"
#include "rpc/questions.hpp"
#include "sluice/peer.pb.h"
#include "views/read_models.hpp"

#include <atomic>
#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace sluice::node {

/// The node calls `attach` and `start` once while it starts, and `tick` on its watch thread. The rest is thread-safe.
class cluster {
public:
  /// Binds the port for other nodes, but contacts none yet. Throws start_failure.
  cluster(const cluster_options& settings, storage::log_store& store);
  ~cluster();

  /// Where other nodes reach this one, as host:port.
  const std::string& peer_address() const { return peer_address_; }

  /// Asks at this node's previous address whether another process runs as this node, on a copy of its data folder.
  /// Throws start_failure if so, or if `folder` is an outdated copy. Call it before the node does anything else.
  void look_for_twin(const identity& who, home_folder& folder);

  struct parts {
    identity* who = nullptr;
    actors::cluster_router* routes = nullptr;
    http::read_models* models = nullptr;
    std::string http_address;
    bool holds_replicas = true;
    questions* asked = nullptr;
    std::function<void(partition_id, std::uint64_t)> given_up; // fetching a checkpoint of this number was abandoned
  };

  /// Call before the actors are spawned: they send through this object.
  void attach(parts p);
  /// Call once the actors exist: connects to the other nodes.
  void start();

  /// Closes all connections; nothing is received after that.
  void stop();

  actors::peer_desk& desk() { return *desk_; }

  const link::links& lines() const { return *links_; }

  /// The feature level that is active in the cluster, as far as this node has heard.
  std::uint32_t feature_level() const { return feature_level_; }

  /// Called at least ten times a second. `seen`: latest status of each partition here; `status`: goes to other nodes.
  void tick(const std::vector<partition::status>& seen, const proto::NodeStatus& status);

  /// Answers operators' requests that are done or timed out. `tick` calls it; so does the node while it stops.
  void settle_waits();

  /// True once the cluster has removed this node for good.
  std::string renew_tls() { return links_->renew_tls(); }

  /// What would be lost with the disk of a node that is replaced; empty: nothing, as far as is known.
  std::string why_not_replace() const;

  /// Without a leader for longer than an election takes.
  std::set<std::uint32_t> leaderless() const {
    std::lock_guard lock{lock_};
    return standing_still_;
  }

  /// This node leads the event's partition.
  bool leads(event_number event) const;
  std::vector<node_id> reachable_others() const;
  /// Names of active nodes that do not answer.
  std::vector<std::string> missing() const;
  bool is_removed() const;

  /// Asks every partition led here to hand leadership to another voter. True once none led here has another voter.
  bool hand_over_all(const std::vector<partition::status>& seen);

  // ---- for operators ----

  /// The JSON of GET /admin/v1/cluster.
  std::string describe() const;
  /// The earliest time since when the payment provider has not answered some node; empty: it answers all of them.
  std::optional<wall_time> payments_away_since() const;
  /// A warning that lists the partitions whose replica here has known no leader for over 3 s; empty: there are none.
  std::string standing_still() const;
  /// The same of one event's partition.
  bool stands_still(event_number event) const;

  /// Who calls and does not belong here, and why.
  std::vector<std::string> turned_away() const { return links_->turned_away(); }

  /// Sets each partition's flag to whether its line has no room for newcomers: too little memory or disk.
  void note_full_nodes(std::vector<std::atomic<bool>>& partitions) const;
  /// For the cluster's audit.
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

private:
  using clock = std::chrono::steady_clock;
  class gate; // passes the links' calls on to the desk, which is created later

  void let_in(const link::join_request& request, link::listener::on_joined done);
  void found(const std::vector<partition::status>& seen);
  void note_removal();
  void announce();
  void follow_catalogue(const domain::catalogue_update& catalogue);
  void watch_leaders(const std::vector<partition::status>& seen);
  void note_departures(const domain::catalogue_update& catalogue, const std::vector<partition::status>& seen);
  void place_replicas(const domain::catalogue_update& catalogue, const std::vector<partition::status>& seen);
  void balance_leaders(const domain::catalogue_update& catalogue, const std::vector<partition::status>& seen);
  std::vector<node_id> active_members(const domain::catalogue_update& catalogue) const;
  std::vector<node_id> may_lead(const domain::catalogue_update& catalogue) const;
  bool is_reachable(node_id node) const;
  std::map<node_id, std::shared_ptr<const proto::NodeStatus>> fresh_statuses() const;

  template <class Message>
  void tell(partition_id partition, Message message) {
    if (auto handle = parts_.routes->local().handle_of(partition))
      caf::anon_send(handle, std::move(message));
  }

  void move(event_number event, partition_id to, int tries, const rpc::on_moved& done);

  struct whereabouts {
    std::optional<partition_id> at; // empty: no leader answers
    std::optional<partition_id> moving_to;
    bool is_known = false; // the partition has data of the event
  };

  void find(event_number event, int tries, const std::function<void(const whereabouts&)>& done);
  void take_off_lost(const domain::catalogue_update& catalogue, const std::vector<partition::status>& seen);
  void look_for(const domain::catalogue_entry& entry);
  void answer_questions();
  void answer(const question::find& q, const questions::on_answer<question::find>& done);
  void answer(const question::move& q, const questions::on_answer<question::move>& done);
  void answer(const question::slots& q, const questions::on_answer<question::slots>& done);
  std::string name_of(node_id node) const;
  std::string why_not_remove(node_id node) const;
  /// Checks `is_over` on every `tick` and calls `done` once it holds or `patience` has passed.
  void await(std::function<bool()> is_over, std::chrono::milliseconds patience, std::function<void(bool in_time)> done);
  void await_event(const std::string& slug, std::uint32_t revision, std::function<void()> done);

  cluster_options settings_;
  storage::log_store& store_;
  parts parts_;
  std::string peer_address_;
  std::unique_ptr<gate> gate_;
  std::unique_ptr<link::links> links_;
  std::unique_ptr<actors::peer_desk> desk_;
  std::unique_ptr<catalogue_port> catalogue_;

  struct absence {
    clock::time_point since; // when a leader was last seen
    bool told = false;       // a warning was logged
    node_id leader{};        // the last one
  };

  struct departure {
    bool is_over = false; // the partition was moved away, and the replica here is outdated; as stored on disk
    clock::time_point since;
  };

  struct wait {
    std::function<bool()> is_over;
    clock::time_point until;
    std::function<void(bool)> done;
  };

  mutable std::mutex lock_;
  proto::NodeStatus own_;                                    // this node's, as of the last tick
  std::vector<wait> waits_;                                  // at most waits_max
  std::set<std::uint32_t> standing_still_;                   // leaderless partitions, as last logged
  std::shared_ptr<const domain::catalogue_update> followed_; // the catalogue that the connections match
  std::atomic<std::uint32_t> feature_level_{1};
  bool noted_removal_ = false; // watch thread only
  std::atomic<bool> founding_{false};
  std::atomic<bool> announced_{false};
  std::atomic<bool> announcing_{false};
  std::atomic<bool> rebalance_wished_{false};

  struct {
    std::set<partition_id> settled; // watch thread only
    std::set<event_number> asked;   // an answer is awaited
    std::set<event_number> found;
  } lost_; // see take_off_lost

  std::map<partition_id, absence> leaderless_;
  std::map<partition_id, departure> departures_;
  clock::time_point placed_at_{};
  clock::time_point status_told_{};
  clock::time_point balanced_at_{};
  std::map<partition_id, std::pair<log_term, clock::time_point>> led_since_;
};

} // namespace sluice::node
