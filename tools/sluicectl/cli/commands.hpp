// The commands, one function each. They print their result, or throw a failure.
#pragma once

#include "sluicectl/cli/admin_api.hpp"
#include "sluicectl/cli/failure.hpp"
#include "sluicectl/cluster/cluster_text.hpp"
#include "sluicectl/import/area_builder.hpp"
#include "sluicectl/import/seat_marks.hpp"

#include <cstdint>
#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace sluice::ctl {

// events (event_commands.cpp)
void check_events(const settings& s, const std::vector<std::string>& files);

struct apply_options {
  bool dry_run = false;
  bool force = false;      // held or sold seats that a file would take from their owners stay as they are
  bool yes = false;        // do not ask about warnings
  bool confirm = false;    // cancel booked areas that a file lacks, and allow capacities below the bookings
  std::string expect = {}; // the code of a dry run
};

void apply_events(const settings& s, const std::vector<std::string>& files, const apply_options& options);

/// What is empty or 0 does not restrict the list.
struct event_list_options {
  std::string series;
  std::string search;
  std::string phases;
  unsigned limit = 0;
  std::string after;
};

void list_events(const settings& s, const event_list_options& options);
void show_event(const settings& s, const std::string& event);
/// `action`: open, pause, resume, drain or close.
void act_on_event(const settings& s, const std::string& event, const std::string& action);
/// Gives a raffle the public value that it waits for.
void draw_places(const settings& s, const std::string& event, const std::string& value);
void tell_event(const settings& s, const std::string& event, const std::string& text);
void delete_event(const settings& s, const std::string& event, bool force, bool yes);

/// Pairs of field name in the API and value, in the order given.
using admission_change = std::vector<std::pair<std::string, std::string>>; // by the setting's name
void set_admission(const settings& s, const std::string& event, const admission_change& change);
void show_stats(const settings& s, const std::string& event);

// watching (watch.cpp)
struct watch_options {
  std::vector<std::string> events; // empty: all there are
  std::uint64_t count = 0;         // 0: until interrupted
  std::uint32_t interval_ms = 1000;
};

void watch_events(const settings& s, const watch_options& options);

// plans (plan_command.cpp)
enum class import_kind : std::uint8_t { plan, seats, areas };

struct plan_command {
  std::string plan;
  import_kind kind = import_kind::plan;
  std::string output = "-"; // standard output
  std::string encoding;     // of a table; empty: found out
  std::string starts_at;
  std::vector<std::string> prices; // NAME=AMOUNT
  std::string default_price;
  std::vector<std::string> columns;       // ROLE=HEADING
  std::vector<std::string> seat_rewrites; // ROLE:PATTERN=NEW
  bool verbatim = false;
  std::string ids_from; // an event file; empty: look for the event on the node and in `output`
  bool new_ids = false;
  std::string focal_point;                 // X,Y
  std::vector<std::string> sections;       // NAME=ROWS
  std::string arrangement;                 // see `order_sections`
  std::string picture;                     // the file to write it to
  std::set<std::string> explicit_settings; // the fields of the event file that an option has set
  category_marks marks;
  area_rules rules;
  import_options options;
};

void import_plan_file(const settings& s, plan_command c);

// the node (node_commands.cpp)
void show_status(const settings& s, unsigned wait_seconds);
/// `seal`: also check that this seal holds; needs exactly one event. Empty: no check.
void verify_events(const settings& s, std::vector<std::string> events, const std::string& seal);
/// Needs no key. `receipt`: of somebody who joined; empty: none.
void verify_order(const settings& s, const std::string& event, const std::string& receipt);
void show_fairness(const settings& s, const std::string& event);
void show_audit(const settings& s, const std::string& event, const std::string& seal);

// the cluster (cluster_commands.cpp, cluster_status.cpp)
struct cluster_watch {
  bool watch = false;
  std::uint64_t count = 0; // 0: until interrupted
  std::uint32_t interval_ms = 1000;
  unsigned wait_seconds = 0; // for the cluster to settle, without `watch`
};

void show_cluster(const settings& s, const cluster_watch& options);
/// For a new node, or for one that replaces the node named `replaces`.
void make_join_token(const settings& s, const std::string& replaces, std::uint32_t ttl_seconds, bool force = false);
void drain_node(const settings& s, const std::string& node, unsigned wait_seconds);
void activate_node(const settings& s, const std::string& node);
void remove_node(const settings& s, const std::string& node);
void set_replication(const settings& s, std::uint32_t factor);
void activate_feature(const settings& s, std::uint32_t level);
void show_cluster_audit(const settings& s, const std::string& seal);
/// `to` empty: the best replica becomes leader.
void transfer_partition(const settings& s, std::uint32_t partition, const std::string& to);
void rebalance_cluster(const settings& s);
void renew_keys(const settings& s, bool yes);
void rotate_ticket_secret(const settings& s);
void retire_ticket_secrets(const settings& s, bool yes);
/// No events: all of them.
void show_places(const settings& s, std::vector<std::string> events);
void release_event(const settings& s, const std::string& event);
/// Waits up to `wait_seconds` for the event to arrive.
void move_event(const settings& s, const std::string& event, std::uint32_t partition, unsigned wait_seconds);
/// `hook`: shell command to run if there is advice, with the advice as JSON on its standard input; may be empty.
void advise(const settings& s, const std::string& hook, const bridge_range& bridges);
void make_certificates(const settings& s, const std::filesystem::path& folder, const std::vector<std::string>& names);

// the first node of a cluster (founding.cpp)
/// Replaces this process by sluiced with these options. Throws if that fails, and never returns.
void become_sluiced(std::vector<std::string> words, const std::vector<std::string>& more);
void init_cluster(const std::filesystem::path& data, const std::vector<std::string>& options);
/// Makes the folder's node the whole cluster. `cluster`: the cluster's id, typed as a confirmation.
void recover_cluster(const std::filesystem::path& data, const std::string& cluster, bool unsafe,
                     const std::vector<std::string>& options);

// the edge (edge_commands.cpp)
/// With so many of each node's busiest clients.
void show_edge(const settings& s, std::uint32_t limit);
void list_blocked(const settings& s);

struct client_block {
  std::string client;
  std::uint32_t seconds = 3600;
  std::string reason;
  bool is_wide = false;
  std::string issuer;
};

void block_client(const settings& s, const client_block& b);
void unblock_client(const settings& s, const client_block& b);

// payment accounts (payment_commands.cpp)
void list_payment_accounts(const settings& s);
/// Fails if the account cannot take payments.
void check_payment_account(const settings& s, const std::string& name);

// backups (backup_commands.cpp)
void create_backup(const settings& s);
void list_backups(const settings& s);
/// Replaces this process by the first node of the restored cluster. `options`: further options for sluiced.
void restore_backup(const settings& s, const std::filesystem::path& backup, const std::filesystem::path& data,
                    const std::vector<std::string>& options);

// inspecting a node (inspect.cpp)
void inspect_actors(const settings& s);

struct entity_question {
  std::string kind;
  std::string event; // slug or number
  std::uint32_t block = 0;
  std::string user;
};

void inspect_entity(const settings& s, const entity_question& q);

struct log_question {
  std::optional<std::uint32_t> partition;
  std::optional<std::uint64_t> after; // empty: the latest
  std::uint32_t limit = 20;
};

void inspect_log(const settings& s, const log_question& q);

} // namespace sluice::ctl
