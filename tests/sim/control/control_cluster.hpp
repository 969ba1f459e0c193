// A cluster of sim_nodes in virtual time. Raft is reduced to its outcome: a voter with links to a majority is elected,
// and the leader changes the membership by one node at a time. All nodes see a change of the catalogue at once.
#pragma once

#include "sim/chance.hpp"
#include "sim/control/control_node.hpp"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <stdexcept>
#include <utility>
#include <vector>

namespace sluice::control_sim {

/// Thrown when a checker fails.
struct violation : std::runtime_error {
  using std::runtime_error::runtime_error;
};

struct cluster_plan {
  std::uint32_t partitions = 1;
  std::uint32_t replication = 3;
  bool takes_card_numbers = false; // so followers call the provider too
  milliseconds call_timeout{0};    // of a call that cannot reach the provider; 0: it is refused
  planted_bug bug = planted_bug::none;
};

struct sim_partition {
  raft::membership members{{node_id{1}}, {}};
  log_index members_index = 1;
  node_id leader{1};
  log_term term = 1;
  std::optional<raft::membership> target;          // the leader's
  std::map<node_id, host_time> copying_since = {}; // of the learners
};

class sim_cluster {
public:
  const cluster_plan plan;
  std::vector<sim_partition> partitions;
  std::map<node_id, sim_node> nodes;
  std::set<std::pair<node_id, node_id>> cuts; // the first cannot connect to the second
  std::size_t transfers = 0;                  // by nodes of this version
  std::size_t changes = 0;                    // all transfers, membership changes and deletions
  milliseconds copy_time{0};                  // until a learner can be promoted

  /// Node 1 holds and leads everything, as after a bootstrap.
  sim_cluster(const cluster_plan& how, simulation::chance& random);

  const domain::catalogue_update& catalogue() const { return *catalogue_; }

  host_time now() const { return now_; }

  sim_node& add_node(domain::node_role role);
  void set_draining(node_id node, bool is_draining);
  void set_zone(node_id node, const std::string& zone);
  void set_repair(std::chrono::seconds after);
  /// The node keeps only what it has stored.
  void crash(node_id id);
  /// `sluicectl cluster transfer`, if the leader can reach the voter.
  void transfer_and_pin(partition_id partition, node_id to);
  /// `sluicectl cluster rebalance`.
  void rebalance();
  /// Throws `violation` if a node charges the wrong account, deletes the replica of a voter, or gives up a live copy that is needed.
  void run_for(milliseconds duration);

  /// Whether both nodes run, and each can connect to the other.
  bool has_link(node_id a, node_id b) const { return can_send(a, b) && can_send(b, a); }

private:
  bool can_send(node_id from, node_id to) const;
  bool has_quorum(node_id leader, const std::set<node_id>& voters) const;
  void advance(sim_partition& p);
  void reconfigure(sim_partition& p) const;
  void check_live_copies(const sim_partition& p, node_id removed) const;
  template <class Change>
  void edit_catalogue(const Change& change);
  void transfer(sim_partition& p, node_id to) const;
  void replicate(node_id id, const sim_partition& p, control::local_replica& local) const;
  void observe(node_id id, sim_node& node);
  void execute(node_id id, sim_node& node, const control::action& what);
  void send_status(node_id from, const control::node_report& report);
  void call_provider(node_id id, sim_node& node);

  simulation::chance& random_;
  std::shared_ptr<const domain::catalogue_update> catalogue_;
  host_time now_{};
  std::size_t active_when_decided_ =
      0; // members, when the policies last ran: Raft may still follow a drain that has just ended
  std::map<std::pair<node_id, node_id>, std::pair<bool, host_time>> links_; // whether each works, and since when
};

} // namespace sluice::control_sim
