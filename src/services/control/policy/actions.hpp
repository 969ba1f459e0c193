// The output of all cluster policies. The host carries the actions out in order.
#pragma once

#include "base/core/ids.hpp"
#include "cluster/raft/types.hpp"
#include "domain/model/catalogue/catalogue_messages.hpp"

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace sluice::control {

// ---- membership -----------------------------------------------------------------------------------------------------

/// Identifies one bootstrap of a cluster. A restore or recovery bootstraps it again, with a higher epoch.
struct founding {
  std::string cluster{}; // empty: not bootstrapped yet
  std::uint32_t epoch = 0;

  friend bool operator==(const founding&, const founding&) = default;
};

struct peer_entry {
  node_id node{};
  std::string name{};
  std::string address{};
  std::uint64_t disk = 0;

  friend bool operator==(const peer_entry&, const peer_entry&) = default;
};

/// Propose the cluster's bootstrap to the catalogue; report back with membership::on_bootstrap_reply.
struct propose_bootstrap {
  event_number last_event{}; // the highest event number that any partition knows
};

/// Propose this node's addresses, role and version; report back with membership::on_announcement_reply.
struct propose_announcement {};

struct store_founding {
  founding value{};
};

/// The cluster's feature level has risen. The host stops the process if this program does not support it.
struct store_feature_level {
  std::uint32_t level = 0;
};

struct propose_activation {
  std::uint32_t level = 0;
};

/// List this node as supporting `oldest_served_level`. It last ran an older version, with which it cannot connect any more.
struct announce_absent_node {
  domain::node_entry node;
};

/// Refuse connections from these nodes, and tell them that they were removed.
struct refuse_nodes {
  std::set<node_id> removed{};
};

/// Store the peers for the next start, and connect to exactly these.
struct set_peers {
  std::vector<peer_entry> peers{};
};

/// The preceding actions have brought this node in line with the catalogue of this bootstrap, so it may become ready.
struct confirm_following {
  founding value{};
};

/// Store that this node was removed: after a restart there may be no peer left to say so.
struct store_removal {};

/// Send this node's status to all peers.
struct send_status {};

// ---- replicas and leaders -------------------------------------------------------------------------------------------

/// A position in a partition's log, for log lines.
struct log_position {
  log_term term = 0;
  log_index applied = 0;
};

/// Have the local leader change the partition's membership towards `target`.
struct change_replicas {
  partition_id partition{};
  raft::membership target{};
};

/// Propose to the catalogue that the member is dead, or runs again.
struct propose_liveness {
  node_id node{};
  domain::liveness liveness{};
};

/// Store whether the partition has moved away from this node, which makes the local replica outdated.
struct store_departure {
  partition_id partition{};
  bool has_left = false;
  log_position at{};
};

/// Delete the local replica, unless its log has a later membership than the one given.
struct delete_replica {
  partition_id partition{};
  log_term members_term = 0;
  log_index members_index = 0;
};

struct transfer_leadership {
  partition_id partition{};
  node_id to{};
  log_position at{};
  std::string_view reason{}; // a constant that completes "this node ..."; empty: to balance the load
};

struct report_leaderless {
  partition_id partition{};
  log_position at{};
};

/// Ends a `report_leaderless`.
struct report_led_again {
  partition_id partition{};
  node_id leader{};
  log_position at{};
};

struct report_takeover {
  std::vector<partition_id> partitions{};
  node_id leader{};
  node_id previous{};
  bool is_previous_connected = false;
};

// ---- settings and the payment provider ------------------------------------------------------------------------------

/// What a node concludes from comparing its settings with those of the members.
struct settings_verdict {
  bool payments_suspended = true; // it must not call its payment provider, which may not be the cluster's
  bool settings_differ = false;   // more members have another value of some setting

  friend bool operator==(const settings_verdict&, const settings_verdict&) = default;
};

/// Obey this verdict, and report it in the node's status.
struct apply_settings_verdict {
  settings_verdict value{};
};

/// Start or stop checking whether the payment provider answers this node.
struct probe_provider {
  bool is_wanted = false;
};

/// Which named payment accounts this node may call, and which accounts it probes because they fail on another node.
struct apply_account_verdict {
  std::set<std::string> allowed{};
  std::set<std::string> probed{};

  friend bool operator==(const apply_account_verdict&, const apply_account_verdict&) = default;
};

// ---- events ---------------------------------------------------------------------------------------------------------

struct listed_event {
  event_number number{};
  std::string slug{};
};

/// Ask the partitions where the event is; report back with lost_event_sweeper::on_located.
struct locate_event {
  listed_event event{};
};

/// Remove the event from the catalogue; report back with lost_event_sweeper::on_removal_timeout.
struct remove_lost_event {
  listed_event event{};
  partition_id partition{}; // where its data should have been
};

/// Store that every event listed after the bootstrap of this epoch has been checked.
struct store_sweep {
  std::uint32_t epoch = 0;
};

using action = std::variant<propose_bootstrap, propose_announcement, store_founding, store_feature_level, refuse_nodes,
                            set_peers, confirm_following, store_removal, send_status, change_replicas, store_departure,
                            delete_replica, transfer_leadership, report_leaderless, report_led_again, report_takeover,
                            apply_settings_verdict, probe_provider, apply_account_verdict, locate_event,
                            remove_lost_event, store_sweep, propose_liveness, propose_activation, announce_absent_node>;

/// Policies append to this, and never clear it.
using actions = std::vector<action>;

} // namespace sluice::control
