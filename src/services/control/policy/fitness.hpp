// Ranks nodes by their health. This is the only place where a node's health decides about leadership. A node's faults
// follow from its own report, so two nodes that hear each other agree on which of them is the fitter.
#pragma once

#include "services/control/policy/observation.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::control {

/// From the most harmful in a leader to the least.
enum class fault : std::uint8_t {
  payments_suspended, // its payment provider is not known to be the cluster's
  wrong_clock,
  provider_away, // one for each payment account that the node cannot use
  disk_full,
  unreliable,   // its store is damaged, or it crashes repeatedly
  broken_links, // to running nodes, bridges included
  other_settings,
  draining,
};

constexpr std::size_t fault_count = static_cast<std::size_t>(fault::draining) + 1;

/// Completes "this node ...".
std::string_view describe(fault kind);

/// How many faults of each kind a node has, indexed by `fault`. The lesser of two is the fitter node's.
using fault_counts = std::array<std::uint32_t, fault_count>;

/// The most harmful fault that `worse` has and `better` has less of. Empty unless `better` is the fitter.
std::optional<fault> deciding_fault(const fault_counts& worse, const fault_counts& better);

/// The faults of the nodes that this node has a link to, and its own.
struct fitness {
  std::map<node_id, fault_counts> candidates; // the active members among them, which may be given partitions
  fault_counts own{};
};

fitness assess(const cluster_view& view);

/// The fault for which `to` would hand a partition straight back to `from`. Broken links do not count, because a node
/// that has just started lacks some for a moment.
std::optional<fault> why_not_transfer(const cluster_view& view, node_id from, node_id to);

/// The payment accounts with which the node's calls fail, by its fresh report. The default account's name is empty.
std::set<std::string> failing_accounts(const cluster_view& view, node_id node);
/// Whether the node's calls with the account succeeded within the last few seconds.
bool account_works(const cluster_view& view, node_id node, const std::string& account);
/// Whether the node has the account, and has not found out yet whether its calls succeed.
bool is_account_untried(const cluster_view& view, node_id node, const std::string& account);

/// Whether a provider that takes cards fails this node, but serves another. This node then cannot charge the card
/// numbers that it receives, even as a follower.
bool is_provider_away_here_only(const cluster_view& view);

} // namespace sluice::control
