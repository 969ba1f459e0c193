// A finding is one thing that an operator should know about a node, the cluster or a sale. Its code is stable, and has
// a section in docs/reference/runbook.md.
#pragma once

#include "base/core/time/time.hpp"

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::diagnosis {

enum class severity : std::uint8_t {
  notice,   // work in progress, or advice
  warning,  // buyers are served, but someone should act
  critical, // buyers or payments are affected
};

enum class scope : std::uint8_t {
  node,    // only the node itself can observe it; it reports it to the others
  cluster, // derived from the statuses of all nodes
  sale,    // concerns events and consumers; does not delay maintenance of the nodes
};

enum class code : std::uint8_t {
  node_removed,
  node_stopping,
  node_cut_off,
  clock_wrong,
  clock_unchecked,
  payments_suspended,
  provider_cut_off,
  waiting_for_peers,
  waiting_for_leader,
  waiting_for_keys,
  replicas_starting,
  events_loading,
  restore_unverified,
  node_rolled_back,
  store_damaged,
  store_repaired,
  node_crashing,
  clock_jumped,
  clocks_differ,
  log_time_ahead,
  peer_rejected,
  certificate_expiring,
  certificate_expired,
  certificate_not_loaded,
  certificate_not_accepted,
  descriptor_limit_reached,
  connection_limit_reached,
  handshakes_dropped,
  time_zone_missing,
  node_unreachable,
  link_broken,
  disk_low,
  memory_full,
  provider_unreachable,
  provider_differs,
  payment_key_refused,
  too_few_members,
  zone_has_majority,
  partition_leaderless,
  partition_under_replicated,
  replica_unreported,
  replica_halted,
  replica_stalled,
  replica_lagging,
  setting_differs,
  settings_not_applied,
  payment_account_missing,
  public_url_missing,
  payment_calls_refused,
  tax_free_ignored,
  payment_secret_not_loaded,
  payment_keys_differ,
  payment_webhook_rejected,
  money_owed,
  money_unassigned,
  rebooking_failed,
  payments_unresolved,
  sale_inconsistent,
  sale_restored,
  sale_unsafe,
  warm_up_failed,
  consumer_failing,
  queue_stalled,
  client_dominates,
  buyers_slowed,
  proxy_not_trusted,
  notices_late,
  backup_overdue,
  backup_lagging,
  backup_maintenance_failing,
  backup_unverified,
  backup_not_continuous,
  backup_on_data_disk,
  backup_incomplete,
  entry_failing,
  event_suspended,
  erasure_overdue,
  login_failing,
  login_claims_ignored,
  alert_delivery_failing,
  node_draining,
  versions_differ,
  feature_level_available,
  replica_surplus,
  replica_copying,
  replica_rejoining,
  single_replica,
  restart_pending,
};

/// What all findings with one code have in common.
struct code_info {
  diagnosis::code id{};
  std::string_view name;
  diagnosis::severity severity{};
  diagnosis::scope scope{};
  bool blocks_readiness = false;
  milliseconds delay{0}; // how long the condition must last to be shown at all
};

std::span<const code_info> all_codes();
const code_info& info_of(code id);
/// Null for a code that only a newer version knows.
const code_info* find_code(std::string_view name);

/// `code`, `node` and `subject` identify a finding for as long as it lasts. Anyone may read /readyz, which shows
/// everything but `detail`.
struct finding {
  std::string code{};
  diagnosis::severity severity{};
  diagnosis::scope scope{};
  bool blocks_readiness = false; // of `node`
  std::string node{};            // the node's name; empty: no single node
  std::string subject{};         // such as "partition 3" or a file; empty: the node or the cluster as a whole
  std::string message{};         // what is wrong, and why
  std::string fix{};             // empty: it resolves itself
  std::string detail{};          // internal addresses and the values of settings; never a secret

  friend bool operator==(const finding&, const finding&) = default;
};

using findings = std::vector<finding>;

/// Appends a finding without a node, a subject or a detail. The reference is valid until the next call.
finding& add(findings& to, code id, std::string message, std::string fix = {});

bool is(const finding& f, code id);
/// Whether `sluicectl cluster status` fails because of it.
bool is_cluster_problem(const finding& f);

/// Message and fix as one line.
std::string public_text(const finding& f);
/// The same with the detail, and with the node's name if the message speaks of "this node".
std::string operator_text(const finding& f);

/// As in JSON, such as "WARNING".
std::string_view name_of(severity value);
std::string_view name_of(scope value);
/// An unknown name, from a newer version, counts as a warning about the cluster.
severity severity_from(std::string_view name);
scope scope_from(std::string_view name);

} // namespace sluice::diagnosis
