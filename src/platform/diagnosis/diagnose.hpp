// From observations to findings, as pure functions.
#pragma once

#include "platform/diagnosis/finding.hpp"
#include "platform/diagnosis/observation.hpp"

#include <chrono>
#include <cstdint>
#include <string_view>

namespace sluice::diagnosis {

constexpr std::chrono::days certificate_notice{21};
/// Far more entries than are in flight in a busy cluster.
constexpr std::uint64_t lag_max = 10'000;
constexpr std::chrono::seconds stall_max{15};
constexpr std::chrono::seconds backup_lag_max{15};
/// For a replica that needs a checkpoint: its index does not change during the transfer.
constexpr std::chrono::minutes transfer_stall_max{10};

/// So many restarts without a clean stop, within the window, are NODE_CRASHING.
constexpr std::size_t crashes_min = 3;
constexpr std::chrono::minutes crash_window{10};

/// Everything that is true at this moment, however briefly. See finding_tracker for what is shown.
findings diagnose(const observation& o);

// The parts of `diagnose` that are also needed alone:

/// Why the node is not ready, causes before their effects; empty: it is ready.
findings diagnose_readiness(const readiness_observation& o);
/// Includes what the other nodes report about themselves.
findings diagnose_cluster(const cluster_observation& o);
/// The part of `diagnose_cluster` about payment accounts.
findings diagnose_accounts(const cluster_observation& o);
findings diagnose_erasures(const std::vector<overdue_erasure>& overdue);
findings diagnose_logins(const observation& o);
findings diagnose_continuous_backup(const observation& o);
findings diagnose_faults(const observation& o);
findings diagnose_store(const observation& o);

/// Whether all partitions and events are available, apart from those that are leaderless for long.
bool is_loaded(const readiness_observation& o);

/// Whether the node has loaded its state, although a fault such as a wrong clock may keep it from being ready.
bool has_started(const readiness_observation& o);

/// Nodes whose backup-destination has the same name as another node's, but is a different place. Empty: there are none.
std::vector<std::string> nodes_with_separate_backups(const cluster_observation& o);

/// The number of partitions that the node leads or holds a replica of.
std::size_t partitions_held(const cluster_observation& o, node_number node);

} // namespace sluice::diagnosis
