// The input of all cluster policies: what one node knows about the cluster at one moment, as plain data.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "cluster/raft/core.hpp"
#include "domain/model/publications.hpp"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace sluice::control {

/// A node's status counts for this long after it arrives. Nodes send theirs four times as often.
constexpr milliseconds report_lifetime{2'000};

/// One replica, as its node reports it to the others.
struct replica_report {
  partition_id partition{};
  log_term term = 0;
  bool leading = false;
  log_index commit = 0;
  raft::membership members{};
  log_index members_index = 0; // the log entry that set `members`
  log_term members_term = 0;
  bool can_vote = true; // it is neither being refilled nor halted
  log_index applied = 0;
};

/// A payment account on one node. If it neither fails nor works, the node has made no recent call.
struct account_health {
  bool fails = false; // the node cannot pay with it: it is unreachable, refused, or needed but missing or suspended
  bool works = false; // the provider accepted a call within the last few seconds
  bool takes_cards = false;

  friend bool operator==(const account_health&, const account_health&) = default;
};

/// What a node reports about its own fitness.
struct node_health {
  std::set<node_id> connected{};   // in both directions
  bool is_clock_wrong = false;     // it disagrees with the majority's
  bool provider_answers = false;   // it did within the last few seconds
  bool payments_suspended = false; // see `settings_verdict`
  bool settings_differ = false;    // likewise

  /// By name; those that must be the same on all members.
  std::map<std::string, std::string> settings{};
  /// By name. For the default account, whose name is empty, `provider_away` and `provider_answers` say whether
  /// it is reachable, so it fails here only if its key is refused.
  std::map<std::string, account_health> accounts{};

  friend bool operator==(const node_health&, const node_health&) = default;
};

/// The part of a node's status that decisions depend on.
struct node_report {
  bool serving = false;
  bool disk_full = false;
  bool memory_full = false;
  std::vector<replica_report> replicas{};
  bool provider_away = false; // neither this nor `provider_answers`: the node has made no recent call
  node_health health{};
  std::uint32_t settings_revision = 0; // of the cluster's settings that it has stored
  bool awaits_restart = false;         // to use them
  bool rejects_settings = false;       // it could not start with them
  std::uint32_t wanted_level = 0;      // the feature level that may be activated without an operator
  bool is_damaged = false;             // its store
  bool is_crashing = false;            // repeatedly
};

struct node_view {
  bool connected = false;              // this node's connection to it is open
  std::optional<node_report> report{}; // the latest; empty: none since it last connected
  milliseconds report_age{0};
};

struct cluster_view {
  node_id self{};
  std::shared_ptr<const domain::catalogue_update> catalogue{}; // never null; a new object after each change
  std::map<node_id, node_view> nodes{};                        // includes `self`
  std::vector<node_id> leaders{};                              // one per partition, as the router knows it; 0: none
  bool known_removed = false;                                  // a peer or the store says that `self` was removed
  bool has_old_version = false;                                // a node runs a version that is too old to connect
};

/// A replica on this node, of which more is known than the nodes report to each other.
struct local_replica {
  raft::status consensus{}; // without voters: this node does not hold the partition
  bool leading = false;
  log_index applied = 0;
  std::uint32_t founding = 1; // the latest bootstrap epoch that it has applied
  std::size_t outbox = 0;     // messages that other partitions have not acknowledged
  event_number last_event{};
};

struct observation {
  host_time now{};
  cluster_view cluster{};
  std::vector<local_replica> replicas{}; // by partition; empty on a bridge, and until all partitions have reported
};

bool is_connected(const cluster_view& view, node_id node);
/// The node's report if it is younger than `report_lifetime`, otherwise null.
const node_report* fresh_report(const cluster_view& view, node_id node);
/// The health in the node's fresh report; null if there is none.
const node_health* fresh_health(const cluster_view& view, node_id node);
/// Connected, and its reports have not stopped. A node that has just connected has not sent one yet.
bool is_responsive(const cluster_view& view, node_id node);

/// The nodes that may hold replicas: members that are neither draining nor removed.
std::vector<node_id> active_members(const domain::catalogue_update& catalogue);

/// The voters that the partition should have.
raft::membership wanted_members(const domain::catalogue_update& catalogue, partition_id partition);

struct leader_report {
  node_id node{};
  const replica_report* replica = nullptr; // points into the view; null: no fresh report claims leadership
};

/// For each partition, the fresh report of its leader. If several nodes claim to lead, the newest term counts.
std::vector<leader_report> leader_reports(const cluster_view& view);

/// Whether the node is a voter or a learner.
bool has_replica(const raft::membership& members, node_id node);

/// "1, 4, 7"
template <class Numbers>
std::string comma_separated(const Numbers& numbers) {
  std::string list;
  for (auto number : numbers)
    list += (list.empty() ? "" : ", ") + std::to_string(number);
  return list;
}

} // namespace sluice::control
