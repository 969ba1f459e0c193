// A node's identity: the key files in its data folder, and the facts its store has kept since it founded or joined.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "base/storage/log_store.hpp"
#include "cluster/link/links.hpp"
#include "platform/configuration/bundle.hpp"
#include "services/control/cluster_options.hpp"

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace sluice::control {

struct identity {
  node_id self;
  std::string name;
  std::uint64_t disk = 0;       // random id of the data folder
  std::uint32_t generation = 1; // counts the disks this node name has had; above 1: an earlier one was lost
  std::uint32_t partitions = 0;
  std::uint64_t incarnation = 0; // of this process; higher than that of every earlier one
  std::string cluster;           // its id; empty until it is founded
  std::uint32_t epoch = 0;
  std::string seal_key;             // 32 bytes; encrypts the cluster's signing keys
  std::string admin_key;            // content of admin.key; empty if there is none that this process may read
  std::uint32_t founding_epoch = 1; // of the founding this node proposes; higher after a restore or recovery
  std::vector<partition_id> lost;   // partitions that had no replica left at that founding
  std::uint32_t looked_through = 1; // the latest founding after which lost events were taken off the catalogue's list
  bool founder = false;             // it founded the cluster, so its replicas started as the only voters
  bool founded = false;             // the cluster is known to be founded
  std::uint32_t feature_level = 0;  // active in the cluster, as far as this folder knows
  bool is_test = false;             // otherwise the cluster is live
  std::string clone_of;             // where the backup was, if the cluster is a clone
  std::vector<link::peer> peers;    // as last seen; used to find the others before the catalogue can be read
};

/// Reads the folder's identity. The first start creates it: as the founder of a cluster, or with `join` by asking a
/// cluster to admit this node under `peer_address` and `http_address`. Throws start_failure if that fails, or if anyone
/// but its owner can read a key file. Throws restart_needed after joining a cluster that has settings.
identity load_identity(storage::log_store& store, const cluster_options& settings, const std::string& peer_address,
                       const std::string& http_address);

/// For a new node with `join`. Throws start_failure.
void require_join_token(const cluster_options& settings);
/// Makes a new node's key, and has the cluster certify it. The token stays valid. Throws std::runtime_error.
void request_certificate(storage::log_store& store, const cluster_options& settings);
/// For a node that has just joined or was restored. Throws start_failure.
void install_settings(const std::filesystem::path& data, const configuration::bundle& shared, const std::string& name);

/// The random id of the data folder. The first call creates it.
std::uint64_t disk_id(storage::log_store& store);

/// Gives a folder that was filled from a backup the identity of the first node of a new cluster.
void found_restored(storage::log_store& store, const std::string& name, std::uint32_t partitions, std::uint32_t epoch);

std::string new_cluster_id(bool is_test);
/// For a cluster that is restored or recovered from `former`: it keeps the mode, unless it is a clone.
std::string successor_id(const std::string& former, bool is_clone = false);
/// The id with which this node founds a cluster from nothing.
constexpr const char* first_id_fact = "first-cluster";

enum class restore_purpose : std::uint8_t { unstated, clone, take_over };

/// Throws std::runtime_error if a copy of the cluster `former` would go live without the operator having said so.
void check_purpose(restore_purpose purpose, const std::string& former);

/// What a restore or a recovery passes on to the founding that follows it.
struct inherited_founding {
  std::string cluster;
  std::string wrapped_keys = {}; // empty: new ones
  bool is_to_end = false;        // of the log, so that no revoked API key can come back
  std::string predecessor = {};
  log_index catalogue_index = 0; // where the new cluster's log of partition 0 begins
  // Only from a continuous backup:
  std::uint64_t heartbeats_seen = 0; // see backup::takeover
  wall_time reached{};
};

void remember_inherited(storage::log_store& store, std::uint32_t epoch, const inherited_founding& founding);
/// Empty if this epoch has another origin.
std::optional<inherited_founding> load_inherited(storage::log_store& store, std::uint32_t epoch);

std::string new_seal_key();
/// Writes cluster.key. Throws start_failure.
void write_seal_key(const std::filesystem::path& data, const std::string& key);

/// Name of the store's fact that a partition was moved away from this node, so that the replica here is outdated: "1".
std::string left_fact(partition_id partition);

/// Name of the store's fact that the cluster removed this node: "1".
constexpr const char* removed_fact = "removed";

/// Stores for the next start that the cluster is founded, with its id and epoch.
void remember_cluster(storage::log_store& store, const std::string& cluster, std::uint32_t epoch);
/// Why this program is too old for a cluster at this feature level; empty: it is not.
std::string too_old_for(std::uint32_t level);
/// After this, only a program that knows this level can start on the folder.
void remember_feature_level(storage::log_store& store, std::uint32_t level);
void remember_peers(storage::log_store& store, const std::vector<link::peer>& peers);

/// Writes a file that only its owner can read, atomically and durably. Throws start_failure.
void write_secret(const std::filesystem::path& file, const std::string& text);

} // namespace sluice::control
