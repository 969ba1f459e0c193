// The settings of a node and their defaults. Read once, from the command line.
#pragma once

#include "api/gate/settings.hpp"
#include "base/net/limits.hpp"
#include "domain/model/going_live/requirements.hpp"
#include "node/config/config_accounts.hpp"
#include "services/abuse/challenge_provider.hpp"
#include "services/alerts/alert_settings.hpp"
#include "services/backup/destination_settings.hpp"
#include "services/control/cluster_options.hpp"
#include "services/control/identity.hpp"
#include "services/delivery/receiver_address.hpp"
#include "services/login/provider_settings.hpp"

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>

namespace sluice::node {

/// Which of the cluster's settings a process has started with.
struct settings_in_use {
  std::string id;          // empty: none
  bool is_trial = false;   // no start has succeeded with them yet
  std::string rejected_id; // of newer ones, with which the start has failed
  std::string rejection;
  std::vector<std::string> own; // the options for which this node has another value
  std::vector<std::string> command_line = {};
};

/// Passes `rejected_id` and `rejection`, separated by a space, to the start that follows a failed trial.
constexpr const char* rejection_variable = "SLUICE_REJECTED_SETTINGS";

struct config : control::cluster_options {
  std::string listen = "127.0.0.1:8080";           // for HTTP; port 0: any free one
  std::string payment_provider = "127.0.0.1:8090"; // HOST:PORT or a URL; by default the sandbox
  std::string sale_health;                         // address of a system behind the lines; empty: none

  std::string http_address;         // shown to operators; empty: listen
  std::size_t memory_limit_mib = 0; // 0: none. From 80 % on idle sessions are passivated, from 95 % on joins refused
  std::string recover_unsafe;       // the cluster's id, as a confirmation; empty: no recovery
  std::vector<std::filesystem::path> recover_survivors;
  bool recover_accepts_loss = false;
  std::string backup_folder;    // empty: backups/ in the data folder
  std::string restore;          // a backup to found a cluster from; needs an empty data folder
  std::string restore_in_file;  // `restore` of the configuration file, which never restores
  std::string restore_identity; // age's private key, for an encrypted backup
  bool exit_after_restore = false;
  control::restore_purpose restore_purpose = {};
  bool exit_after_join = false;
  settings_in_use shared;
  std::chrono::seconds backup_every{0}; // 0: no scheduled backups
  std::size_t backups_kept = 0;
  std::vector<std::string> backup_recipients;      // age's public keys; empty: no encryption
  backup::destination_settings backup_destination; // without a location: no continuous backup
  bool declines_backup = false;                    // the destination is `none`
  std::chrono::seconds backup_retention{0};
  backup::destination_settings restore_source; // of --restore, --verify-backup or --recover-backup
  std::optional<wall_time> restore_until;
  bool verifies_backup = false; // instead of running a node
  std::map<partition_id, log_index> forced_suspensions;
  alerts::alert_settings alerting;
  std::chrono::seconds queue_stall{300}; // see diagnosis::queue_watch

  unsigned io_threads = 0; // for HTTP; 0: half the cores
  unsigned workers = 0;    // threads that run actors; 0: one less than there are cores
  std::string log_level = "info";
  std::string log_format = "text";
  std::size_t checkpoint_log_mib = 24;        // a partition takes a checkpoint after this much new log
  std::size_t active_sessions_max = 50'000;   // per partition; beyond, idle ones are passivated
  std::size_t checkpoint_mib_per_second = 48; // limit for writing checkpoints
  std::string tls_certificate;                // for clients; empty: plain HTTP
  std::string tls_key;
  bool insecure_admin = false;              // allows other machines to use the admin API over plain HTTP
  std::vector<std::string> webhook_hosts;   // that may have loopback or private addresses
  std::vector<std::string> webhook_direct;  // hosts that are called without the proxy; "*": all
  std::uint32_t feed_retention_seconds = 0; // 0: facts never expire
  std::uint32_t reconcile_seconds = 20;
  payment_config payment;
  std::vector<login::provider_settings> logins;
  net::server_limits limits;
  abuse::challenge_provider::settings challenges; // without a name: work of our own
  std::optional<gate::settings> gate;             // set: a gate before a site, and no node
};

/// How webhooks, mail and downloads of key sets leave the node.
inline delivery::outbound_settings outbound_of(const config& c, bool is_test = false) {
  return {c.webhook_hosts, c.payment.proxy, c.payment.proxy_login, c.webhook_direct, is_test};
}

/// What a live cluster's requirements ask about this node.
domain::node_setup setup_of(const config& settings);

/// All payment accounts, the default one first.
std::vector<account_source> payment_accounts(const config& settings);

/// Reads the command line, the file named by --config, and the cluster's settings in the data folder; the first that has an option
/// counts. After --help, --version or a mistake it prints and exits.
config read_command_line(int argc, char** argv);

/// Why a node could not start with these settings, which are unpacked in the data folder. Empty: it could.
std::string complaint_about_settings(const std::filesystem::path& data, const std::string& id);
/// The same for this node, with its own configuration file as it is now.
std::string complaint_about_restart(const config& running, const std::string& id);
/// What this node would start with. Empty: it could not.
std::optional<config> config_after_restart(const config& running, const std::string& id);

} // namespace sluice::node
