// The input of the diagnosis: what one node knows at one moment, as plain data.
#pragma once

#include "platform/diagnosis/finding.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace sluice::diagnosis {

// ---- the node itself ------------------------------------------------------------------------------------------------

struct unloaded_event {
  std::string slug{};
  std::uint32_t partition = 0;
};

struct readiness_observation {
  std::string node{}; // its name
  bool is_removed = false;
  bool is_stopping = false;
  bool has_served = false; // the node has been ready before
  bool are_replicas_starting = false;
  bool has_keys = false;
  bool has_old_data = false;             // whose feature level has not been raised yet
  bool awaits_comparison = false;        // of restored data with the payment provider
  bool is_first_start = false;           // the node belonged to no cluster when it started
  bool are_payments_suspended = false;   // its payment provider is not known to be the cluster's
  bool is_cut_off_from_provider = false; // which answers another node
  bool is_comparing_clocks = false;      // for the first time
  milliseconds clock_error{0};           // how far its clock is ahead of the majority's; 0: they agree
  std::vector<bool> has_leader{};        // by partition
  /// The partitions that have had no leader for longer than an election takes.
  std::set<std::uint32_t> leaderless{};
  std::vector<std::uint32_t> cut_off{}; // partitions whose leaders it does not hear, although other nodes may
  std::vector<unloaded_event> unloaded_events{};
  std::vector<std::string> unconnected_peers{}; // names; needed only while the node is not ready
  std::string connection_errors{};              // why they are not connected
  std::string peer_address{};                   // its own; needed only with `unconnected_peers`
};

struct certificate_observation {
  std::string file{};
  std::optional<wall_time> expires{}; // the earliest expiry of the certificates that were loaded from the file
  std::string name{};                 // the subject of that certificate
  std::string load_error{};           // why the file's present content is not in use; empty: it is
};

struct connection_observation {
  std::uint64_t limit = 0;
  bool is_limit_configured = false; // otherwise it follows from the limit on file descriptors
  bool reached_limit = false;       // recently
  bool lacked_descriptors = false;  // recently, when accepting a connection
  bool dropped_handshakes = false;  // recently, because their clients had waited too long
};

struct backup_observation {
  bool is_overdue = false;
  std::optional<wall_time> latest{};
  std::string failure{}; // of the last scheduled backup
};

struct continuous_backup_observation {
  bool is_needed = false;    // there is none, although the cluster is live
  std::string destination{}; // empty: none
  milliseconds lag{0};
  std::optional<wall_time> copied_until{}; // empty: nothing since the node started
  std::optional<wall_time> latest_base{};
  std::string failure{};             // of the last upload
  std::string maintenance_failure{}; // of any other work
  std::optional<wall_time> verified{};
  std::string verification_failure{};
  std::optional<wall_time> restorable_from{};
  std::vector<std::string> unverified_recipients{};
  bool is_on_data_disk = false;
};

/// A state machine has failed in a log entry.
struct fault_observation {
  std::uint32_t partition = 0;
  std::uint64_t index = 0;
  std::string event{};
  std::string cause{};
  bool awaits_voters = false; // of a stalled replica: the event is suspended once all have reported
};

struct failing_destination {
  std::string name{};
  std::string error{};
};

struct store_observation {
  std::string damage{};     // empty: none is known
  std::string obstacle{};   // to its repair, with the fix; empty: none is known
  std::size_t restarts = 0; // without a clean stop, within `crash_window`
  std::optional<wall_time> repaired_at{};
  std::string repaired_damage{};
};

struct node_observation {
  wall_time now{};
  milliseconds clock_jump{0}; // of the machine's clock, which the node has not followed yet; 0: none
  milliseconds clock_dispute{
      0}; // how far its clock is ahead of that of `disputing_node`, without a majority for either
  std::string disputing_node{};
  std::vector<std::uint32_t> future_partitions{}; // whose log has a wall time far ahead of `now`
  std::vector<certificate_observation> certificates{};
  connection_observation connections{};
  std::vector<std::string> rejected_peers{};           // each with the reason
  std::vector<std::uint32_t> rolled_back_partitions{}; // that have not caught up yet
  backup_observation backups{};
  continuous_backup_observation continuous_backup{};
  std::vector<fault_observation> stalls{};
  std::set<std::string> missing_time_zones{};   // of events
  std::vector<std::string> distrustful_peers{}; // connected, but a new connection fails with the reloaded certificates
  std::vector<std::string> own_settings{};      // options whose value differs from the cluster's settings
  bool is_ca_renewal_unfinished = false;
  store_observation store{};
};

// ---- sales ----------------------------------------------------------------------------------------------------------

struct queue_observation {
  std::uint64_t waiting = 0; // who could be admitted: 0 before the opening, during a pause, and without stock for them
  std::uint64_t admitted = 0;
  bool is_stale = false;
  bool is_at_cap = false; // of active users
  bool awaits_draw = false;
  milliseconds stalled_for{0}; // set by queue_watch; 0: it moves
};

constexpr std::chrono::minutes notice_delay_max{1};
/// The part of a consumer's warning that makes it NOTICES_LATE. Warnings travel between nodes as text.
constexpr std::string_view late_notices_text = " has notices that are more than a minute late";

struct sale_observation {
  std::string id{};
  std::uint64_t payments_stuck = 0;
  std::uint64_t refunds_failed = 0; // or uncertain, and not resolved
  std::uint64_t refunds_unassigned = 0;
  std::uint64_t rebookings_failed = 0;
  bool has_mismatches = false;
  bool has_stopped_blocks = false;
  bool awaits_list = false;   // of the provider, after a restore
  bool awaits_orders = false; // of the shop, likewise
  bool awaits_operator = false;
  bool has_frozen_bookings = false;
  bool is_before_opening = false;
  std::string warm_up_failure{}; // empty: none
  bool requires_warm_up = false;
  queue_observation queue{};
  std::uint32_t dominant_share = 0; // of one address or network, in percent; 0: none dominates
  bool lacks_addresses = false;     // it has `fairShare`, but its visitors come through a proxy that is not trusted
  std::uint32_t only_slowed = 0;    // entries in overflow lanes, while the sale is open and nobody else waits
};

// ---- the cluster ----------------------------------------------------------------------------------------------------

using node_number = std::uint32_t;

/// The setting whose difference is PROVIDER_DIFFERS rather than SETTING_DIFFERS.
constexpr std::string_view provider_setting = "payment-provider";

struct refused_call_observation {
  std::string calls{}; // such as "refunds"
  std::string reason{};
  std::string since{};
};

/// One payment account on one node. An empty text: there is no such problem.
struct account_observation {
  std::string name{};   // empty: the default account
  std::string events{}; // that use it, such as "events a, b"
  bool is_missing = false;
  bool lacks_public_url = false;
  std::string unreachable_since{};
  std::string failure{};
  std::string key_refused_since{};
  std::string refusal{};
  std::string key_fingerprint{};
  std::string secret_error{};
  std::string webhook_problem{};
  bool ignores_tax_free = false;
  std::vector<refused_call_observation> refused_calls{};
};

/// A node that has not been removed. The fields after `zone` are empty unless its status is fresh.
struct peer_observation {
  node_number id = 0;
  std::string name{};
  std::string address{};
  std::string version{};
  bool is_member = true; // otherwise a bridge
  bool is_draining = false;
  bool is_reachable = true; // from the observing node
  bool is_dead = false;     // other members take its replicas
  std::uint32_t feature_level = 0;
  std::string zone{};
  std::uint64_t disk_free = 0; // in bytes
  bool is_disk_low = false;
  bool is_disk_full = false;
  bool is_memory_full = false;
  std::string provider_away_since{};                // as text; empty: the provider answers it
  std::optional<std::set<node_number>> connected{}; // empty: it does not report its connections
  std::map<std::string, std::string> settings{};    // those that must agree
  findings reported{};                              // what it found about itself; none for the observing node
  std::vector<account_observation> accounts{};
  std::optional<std::string> backup_destination{}; // empty: not reported; "": it has none
  bool awaits_restart = false;                     // to use the cluster's settings
  std::string settings_error{};                    // why it cannot
  wall_time backup_began{};                        // its files have been at the destination since then; zero: not yet
  wall_time backup_listed{};                       // when it last saw `backup_writers` there
  std::set<node_number> backup_writers{};
};

struct replica_observation {
  node_number node = 0;
  bool is_learner = false;
  bool is_rejoining = false;
  bool is_halted = false;
  std::uint64_t applied = 0;
  std::uint64_t lag = 0;        // committed entries that it has not applied
  milliseconds stalled_for{0};  // set by progress_watch; 0: it makes progress, or has nothing to apply
  bool is_before_fault = false; // its next entry fails
};

struct partition_observation {
  std::uint32_t id = 0;
  node_number leader = 0; // 0: none
  std::uint64_t term = 0;
  std::uint64_t applied = 0; // this and the next two: at the leader, or else at the most advanced replica
  std::uint64_t first = 0;
  std::uint64_t last = 0;
  std::vector<node_number> voters{};
  std::vector<replica_observation> replicas{}; // of the voters and learners whose status is fresh
  std::vector<std::string> events{};           // needed only without a leader
};

struct cluster_observation {
  std::uint32_t replication = 0;
  std::uint32_t feature_level = 0;
  std::vector<peer_observation> nodes{}; // includes the observing node
  std::vector<partition_observation> partitions{};
  std::vector<fault_observation> suspensions{};
};

struct overdue_erasure {
  wall_time requested{};
  bool is_blocked = false;
  std::vector<std::string> awaited_nodes{}; // that have not purged
};

/// An empty text: there is no such problem.
struct login_observation {
  std::string name{};
  std::string failure{};
  std::string ignored_claims{};
};

/// By what a live cluster would refuse, with its fix: the ids of the events that have this fault, and are not closed.
using live_faults = std::map<std::string, std::vector<std::string>>;

struct observation {
  readiness_observation readiness{};
  node_observation node{};
  cluster_observation cluster{};
  std::vector<sale_observation> sales{};
  std::vector<std::string> consumer_warnings{}; // each begins with the consumer's kind and name
  std::vector<std::string> consumer_details{};  // one for each, or none
  std::vector<failing_destination> alert_destinations{};
  std::vector<overdue_erasure> overdue_erasures{}; // oldest first
  std::vector<login_observation> logins{};
  diagnosis::live_faults live_faults{};
};

} // namespace sluice::diagnosis
