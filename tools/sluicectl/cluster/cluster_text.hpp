// Turns a node's report on its cluster into tables and sentences. Pure functions.
#pragma once

#include "base/json/document.hpp"
#include "platform/diagnosis/finding.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace sluice::ctl {

/// Free disk space below which a node is reported, in bytes.
constexpr std::int64_t disk_worth_telling = std::int64_t{2} << 30;

/// Header, nodes and partitions, one string per line, not cut to any width. `cluster`: the answer to GET
/// /admin/v1/cluster.
std::vector<std::string> cluster_lines(const json::document& cluster);

diagnosis::findings cluster_findings(const json::document& cluster);

/// The problems of nodes and partitions, each with its fix. `cluster status` fails if there is one.
std::vector<std::string> cluster_troubles(const json::document& cluster);

/// The problems of events and consumers. They do not make `cluster status` fail, since they do not delay a restart.
std::vector<std::string> sale_troubles(const json::document& cluster);

/// All findings and the verdict, one string per line.
std::vector<std::string> finding_lines(const json::document& cluster);

/// Whether the cluster has no problem, all running nodes serve, and no replica is being moved or copied.
bool is_settled(const json::document& cluster);

/// What is in progress and no problem: drains, upgrades, replicas being copied.
std::vector<std::string> cluster_notes(const json::document& cluster);

/// One thing to do about the cluster's size or a node.
struct advice {
  std::string action; // add, remove, replace, replicate, free-disk; add-bridge, remove-bridge
  std::string node;   // empty: no particular node
  std::string why;
};

struct bridge_range {
  std::uint32_t least = 1;
  std::uint32_t most = 0;             // 0: bridges are not scaled
  std::uint32_t connections = 20'000; // for each
};

/// Whether to add, replace or remove a node, and why. The thresholds are in cluster_advice.cpp.
std::vector<advice> cluster_advice(const json::document& cluster);

/// Which bridges to add or remove, so that they can carry their load.
std::vector<advice> bridge_advice(const json::document& cluster, const bridge_range& range);

/// Advice to raise the replication factor; empty: none.
std::string thin_replication(const json::document& cluster);

/// Number of partitions that the node with this name leads or holds a replica of.
std::size_t held_by(const json::document& cluster, const std::string& name);

/// "after 5 min" or "off".
std::string repair_text(std::int64_t after_seconds);

/// Whether the join token ends with the fingerprint of the cluster's CA.
inline bool names_authority(const std::string& token) {
  return token.find('_') != token.rfind('_');
}

/// The command to run on a new node. If `peers` is empty, it contains the placeholder PEER-ADDRESS.
std::string join_command(const std::string& token, const std::vector<std::string>& peers, const std::string& name);

} // namespace sluice::ctl
