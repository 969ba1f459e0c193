// A cluster in virtual time whose nodes run the real placer, balancer and heartbeat. Raft is reduced to its outcome:
// a majority elects a leader, and the leader changes the membership by one node at a time.
#pragma once

#include "control/policy/fixture.hpp"
#include "control/policy/heartbeat.hpp"
#include "control/policy/leader_balancer.hpp"
#include "control/policy/replica_placer.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <map>
#include <optional>
#include <random>
#include <set>
#include <utility>
#include <vector>

namespace control_fixture {

class model_cluster {
public:
  static constexpr milliseconds tick{500};

  struct model_partition {
    raft::membership members{nodes({1}), {}};
    log_index members_index = 1;
    node_id leader{1};
    log_term term = 1;
    std::optional<raft::membership> target; // the leader's
  };

  struct model_node {
    bool is_up = true;
    bool disk_full = false;
    std::vector<local_replica> replicas;
    std::map<node_id, host_time> heard_at;
    observation seen;
    heartbeat beat;
    replica_placer placer;
    leader_balancer balancer;
  };

  std::vector<model_partition> partitions;
  std::map<node_id, model_node> all;
  std::size_t changes = 0;          // actions so far, other than heartbeats
  std::size_t unsafe_deletions = 0; // of replicas that were members

  /// Node 1 holds and leads everything, as after a bootstrap.
  model_cluster(std::uint32_t seed, std::uint32_t partition_count, std::uint32_t replication)
      : partitions(partition_count), random_{seed}, shared_{healthy(1, 0).cluster} {
    edit_catalogue(shared_, [replication](auto& c) {
      c.nodes.clear();
      c.replication = replication;
    });
    add_node();
  }

  std::uint32_t below(std::size_t bound) { return static_cast<std::uint32_t>(random_() % bound); }

  const domain::catalogue_update& catalogue() const { return *shared_.catalogue; }

  void add_node() {
    auto number = static_cast<std::uint32_t>(all.size() + 1);
    edit_catalogue(shared_, [number](auto& c) { c.nodes.push_back(member(number)); });
    all[{number}].replicas.resize(partitions.size());
  }

  void set_draining(node_id node, bool is_draining) {
    set_state(shared_, node.value, is_draining ? domain::node_state::draining : domain::node_state::active);
  }

  /// The node keeps only what it has stored.
  void crash(node_id id) {
    auto& node = all.at(id);
    node.is_up = false;
    node.seen = {};
    node.heard_at.clear();
    node.beat = {};
    node.balancer = {};
    node.placer = replica_placer{node.placer.departed()};
  }

  void run_for(milliseconds duration) {
    for (auto until = now_ + duration; now_ < until;) {
      now_ += tick;
      for (auto& p : partitions)
        advance(p);
      for (auto& [id, node] : all)
        if (node.is_up)
          run_policies(id, node);
    }
  }

private:
  bool has_quorum(const std::set<node_id>& voters) const {
    auto up = std::count_if(voters.begin(), voters.end(), [this](node_id n) { return all.at(n).is_up; });
    return 2 * static_cast<std::size_t>(up) > voters.size();
  }

  static void elect(model_partition& p, node_id leader) {
    p.leader = leader;
    p.target.reset();
    ++p.term;
  }

  void advance(model_partition& p) {
    const auto& voters = p.members.voters;
    if (p.leader && (!all.at(p.leader).is_up || !voters.contains(p.leader) || !has_quorum(voters)))
      elect(p, {});
    if (p.leader && p.target && below(2) == 0)
      reconfigure(p);
    else if (!p.leader && has_quorum(voters))
      if (auto candidate = *std::next(voters.begin(), below(voters.size())); all.at(candidate).is_up)
        elect(p, candidate);
  }

  /// One step: add a learner, promote one that runs, or remove a node that is not wanted.
  void reconfigure(model_partition& p) {
    auto next = p.members;
    const auto& wanted = p.target->voters;
    auto missing = std::find_if(wanted.begin(), wanted.end(), [&](node_id n) { return !next.voters.contains(n); });
    auto extra = std::find_if(next.voters.begin(), next.voters.end(), [&](node_id n) { return !wanted.contains(n); });
    if (std::erase_if(next.learners, [&](node_id n) { return !wanted.contains(n); }) == 0) {
      if (missing == wanted.end()) {
        if (extra != next.voters.end())
          next.voters.erase(extra);
      } else if (!next.learners.insert(*missing).second && all.at(*missing).is_up) {
        next.learners.erase(*missing);
        next.voters.insert(*missing);
      }
    }
    if (next == p.members || !has_quorum(next.voters))
      return;
    p.members = std::move(next);
    ++p.members_index;
  }

  /// Members hear from their leader. A former member keeps its last state and knows no leader.
  void replicate(node_id id, const model_partition& p, local_replica& local) const {
    bool hears = p.leader && has_replica(p.members, id);
    local.leading = hears && p.leader == id;
    local.consensus.leader = hears ? p.leader : node_id{};
    if (!hears || (local.consensus.term == p.term && local.consensus.members_index == p.members_index))
      return;
    local.consensus.term = p.term;
    local.consensus.members = p.members;
    local.consensus.members_index = p.members_index;
    local.consensus.peers.clear();
    for (auto voter : p.members.voters)
      local.consensus.peers.push_back({voter, 0, false, false});
  }

  void observe(node_id id, model_node& node) {
    auto& view = node.seen.cluster;
    node.seen.now = now_;
    view.self = id;
    view.catalogue = shared_.catalogue;
    view.leaders.resize(partitions.size());
    node_report own{.serving = true, .disk_full = node.disk_full};
    for (std::uint32_t p = 0; p < partitions.size(); ++p) {
      replicate(id, partitions[p], node.replicas[p]);
      view.leaders[p] = partitions[p].leader;
      if (const auto& c = node.replicas[p].consensus; node.replicas[p].leading)
        own.replicas.push_back({{p}, c.term, true, c.members_index, c.members, c.members_index, c.term});
    }
    view.nodes[id].report = std::move(own);
    node.heard_at[id] = now_;
    for (const auto& [other, state] : all) {
      view.nodes[other].connected = state.is_up;
      view.nodes[other].report_age = std::chrono::duration_cast<milliseconds>(now_ - node.heard_at[other]);
    }
  }

  void run_policies(node_id id, model_node& node) {
    observe(id, node);
    actions out;
    node.seen.replicas.swap(node.replicas);
    node.beat.step(node.seen, out);
    node.placer.track_departures(node.seen, out);
    replica_placer::place(node.seen, out);
    if ((now_.time_since_epoch() + tick * id.value) % leader_balancer::interval == host_time::duration::zero())
      node.balancer.balance(node.seen, leader_balancer::round::periodic, out);
    node.seen.replicas.swap(node.replicas);
    for (const auto& a : out)
      execute(id, node, a);
  }

  void execute(node_id id, model_node& node, const action& a) {
    if (std::holds_alternative<send_status>(a)) {
      for (auto& [other, receiver] : all)
        if (receiver.is_up && other != id) {
          receiver.seen.cluster.nodes[id].report = node.seen.cluster.nodes[id].report;
          receiver.heard_at[id] = now_;
        }
      return;
    }
    ++changes;
    if (const auto* change = std::get_if<change_replicas>(&a)) {
      partitions[change->partition.value].target = change->target;
    } else if (const auto* transfer = std::get_if<transfer_leadership>(&a)) {
      elect(partitions[transfer->partition.value], transfer->to);
    } else if (const auto* deletion = std::get_if<delete_replica>(&a)) {
      unsafe_deletions += partitions[deletion->partition.value].members.voters.contains(id) ? 1 : 0;
      node.replicas[deletion->partition.value] = {};
    }
  }

  std::mt19937 random_;
  cluster_view shared_; // only its catalogue is used
  host_time now_{};
};

} // namespace control_fixture
