#include "sluicectl/cli/command_line.hpp"

#include "base/core/hash/facts_seal.hpp"
#include "base/core/text/letters.hpp"
#include "base/core/text/text_id.hpp"
#include "domain/model/definition/event_definition.hpp"
#include "platform/version/version.hpp"
#include "sluicectl/bookings/booking_command.hpp"
#include "sluicectl/bookings/customer_commands.hpp"
#include "sluicectl/bookings/erase_commands.hpp"
#include "sluicectl/bookings/group_commands.hpp"
#include "sluicectl/bookings/message_command.hpp"
#include "sluicectl/bookings/refund_options.hpp"
#include "sluicectl/bookings/report_command.hpp"
#include "sluicectl/bookings/selection_command.hpp"
#include "sluicectl/bookings/ticket_commands.hpp"
#include "sluicectl/cli/commands.hpp"
#include "sluicectl/cli/confirmation.hpp"
#include "sluicectl/cli/task_help.hpp"
#include "sluicectl/cluster/client_commands.hpp"
#include "sluicectl/cluster/key_commands.hpp"
#include "sluicectl/cluster/monitoring_commands.hpp"
#include "sluicectl/cluster/setup_commands.hpp"
#include "sluicectl/events/event_export.hpp"
#include "sluicectl/events/event_series.hpp"
#include "sluicectl/events/forecast_command.hpp"
#include "sluicectl/events/import_options.hpp"
#include "sluicectl/events/new_command.hpp"
#include "sluicectl/events/seat_commands.hpp"
#include "sluicectl/feed/feed_options.hpp"
#include "sluicectl/import/headings.hpp"
#include "sluicectl/load/load_command.hpp"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <charconv>
#include <functional>
#include <iostream>
#include <memory>
#include <optional>

namespace sluice::ctl {

namespace {

constexpr const char* about = "sluicectl: manage the events, sales and nodes of a Sluice cluster.";
constexpr const char* footer =
    R"(The admin API key is taken from the first of these that is available:
  1. the file given with --key-file
  2. the environment variable SLUICE_ADMIN_KEY
  3. the file named by the environment variable SLUICE_ADMIN_KEY_FILE
  4. var/admin.key in the current directory, or var/*/admin.key if there is exactly one (local nodes only)
  5. /var/lib/sluice/node-admin.key, which root can read on every member after `cluster setup` (local nodes only)

Exit codes:
  0  success
  1  the node rejected the request, or a check failed; the message gives the reason
  2  invalid command line
  3  the node is unreachable
  4  the node is not ready or the request timed out; retry later

With --json, results go to standard output, one JSON value per line, and errors go to standard error as {"error": …}.)";

/// Ids go into paths: what cannot be one is a mistake of the command line.
const CLI::Validator is_id{[](std::string& text) {
                             return is_valid_name(text)
                                        ? std::string{}
                                        : std::string{"an id is 1 to 64 characters of A-Z a-z 0-9 . _ ~ -"};
                           },
                           "ID"};

const CLI::Validator is_seal{
    [](std::string& text) {
      return facts_seal_from(text)
                 ? std::string{}
                 : std::string{
                       "must be a digest as printed after 'seal': a record count, '-', and 64 hexadecimal digits"};
    },
    ""};

const CLI::Validator is_text{[](std::string& text) {
                               if (text.size() > 500)
                                 return std::string{"must be at most 500 bytes"};
                               if (!is_utf8(text))
                                 return std::string{"must be text in UTF-8"};
                               auto odd = control_in(text);
                               return odd ? complaint_about(*odd) : std::string{};
                             },
                             "TEXT"};

/// "90s", "30m", "1h30m", "2 hours" or "1w" into seconds.
std::optional<std::uint64_t> seconds_in(std::string_view text) {
  constexpr std::pair<std::string_view, std::uint64_t> units[] = {
      {"s", 1},        {"sec", 1},     {"seconds", 1},     {"m", 60},        {"min", 60},   {"minutes", 60},
      {"minute", 60},  {"h", 3'600},   {"hours", 3'600},   {"hour", 3'600},  {"d", 86'400}, {"days", 86'400},
      {"day", 86'400}, {"w", 604'800}, {"weeks", 604'800}, {"week", 604'800}};
  constexpr std::uint64_t year = 366 * 86'400;
  std::uint64_t sum = 0;
  while (!text.empty()) {
    std::uint64_t value = 0;
    auto number = std::from_chars(text.data(), text.data() + text.size(), value);
    text.remove_prefix(static_cast<std::size_t>(number.ptr - text.data()));
    text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
    auto word = text.substr(0, std::min(text.find_first_of("0123456789 "), text.size()));
    text.remove_prefix(word.size());
    text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
    const auto* unit = std::find_if(std::begin(units), std::end(units), [&](const auto& u) { return u.first == word; });
    if (number.ec != std::errc{} || unit == std::end(units) || value > year / unit->second)
      return std::nullopt;
    sum += value * unit->second;
  }
  return sum > 0 && sum <= year ? std::optional{sum} : std::nullopt;
}

const CLI::Validator is_duration{[](std::string& text) {
                                   auto seconds = seconds_in(text);
                                   if (!seconds)
                                     return std::string{"must be a duration such as 30m, 2h or 7d, at most a year"};
                                   text = std::to_string(*seconds);
                                   return std::string{};
                                 },
                                 "TIME"};

/// "--active-ttl" for "activeTtlSeconds": what is counted, and in which unit, the help says.
std::string option_for(std::string_view setting, bool is_brief) {
  std::string option = "--";
  for (char c : setting) {
    if (c >= 'A' && c <= 'Z')
      option += '-';
    option += static_cast<char>(c | 0x20);
  }
  for (std::string_view unit : {"-users", "-seconds"})
    if (is_brief && option.ends_with(unit))
      option.resize(option.size() - unit.size());
  return option;
}

/// Everything the options write to; lives as long as the command runs.
struct arguments {
  settings common;
  std::function<void()> run;

  std::vector<std::string> files;
  bool dry_run = false;
  std::string expect;
  bool force = false;
  bool confirm = false;
  bool yes = false;
  std::string event;
  std::string seal;
  std::vector<std::string> events;
  std::string text;
  std::string name;
  std::string output;
  std::vector<std::pair<std::string, std::optional<std::string>>> admission;
  event_list_options listing;
  watch_options watch;
  plan_command plan;
  unsigned wait_seconds = 0;
  entity_question entity;
  log_question log;
  std::string node;
  std::vector<std::string> nodes;
  std::vector<std::string> node_options;
  std::uint32_t number = 0;
  std::uint32_t ttl_seconds = 3600;
  bridge_range bridges;
  cluster_watch cluster;
  client_block block;
  bool with_resolved = false;
  std::uint32_t limit = 20;
};

CLI::App* add(CLI::App& parent, arguments& a, const std::string& name, const std::string& what,
              std::function<void()> run) {
  auto* command = parent.add_subcommand(name, what);
  command->callback([&a, run = std::move(run)] { a.run = run; });
  return command;
}

void add_files(CLI::App* command, arguments& a) {
  command->add_option("-f,--file,file", a.files, "Event file in YAML or JSON; - reads standard input")
      ->required()
      ->type_name("FILE");
}

void add_event(CLI::App* command, arguments& a) {
  command->add_option("event", a.event, "Event ID")->required()->check(is_id)->type_name("");
}

void add_seal(CLI::App* command, arguments& a) {
  command
      ->add_option("--seal", a.seal,
                   "Digest (seal) printed by an earlier run; checks that the records it covers are unchanged")
      ->check(is_seal)
      ->type_name("SEAL");
}

void add_event_or_series(CLI::App* command, arguments& a) {
  command->add_option("event", a.event, "Event ID, or a series ID for all its dates")
      ->required()
      ->check(is_id)
      ->type_name("");
}

void add_import(CLI::App& event, arguments& a, const std::string& word, const std::string& what,
                const std::string& wants, import_kind kind) {
  auto* plan = add(event, a, word, what, [&a, kind] {
    a.plan.kind = kind;
    import_plan_file(a.common, a.plan);
  });
  auto& o = a.plan.options;
  plan->add_option("plan", a.plan.plan, wants)->required()->type_name("");
  plan->add_option("-o,--output", a.plan.output, "Event file to write; - writes to standard output")
      ->type_name("FILE")
      ->capture_default_str();
  plan->add_option("--id", o.id, "Event ID (default: derived from the event name)")->check(is_id)->type_name("ID");
  plan->add_option("--name", o.name, "Event name (default: the name in the plan, or the file's name)")
      ->type_name("TEXT");
  plan->add_option("--venue", o.venue, "Venue name")->type_name("TEXT");
  plan->add_option("--starts-at", a.plan.starts_at,
                   "Start time of the event; without it, set `startsAt` in the file or in one that includes it")
      ->type_name("TIME");
  auto sets = [&a](const char* field) {
    return [&a, field](const std::string&) { a.plan.explicit_settings.insert(field); };
  };
  plan->add_option(
          "--time-zone", o.time_zone,
          "IANA time zone, such as Europe/Berlin; without it, the file or one that includes it must get a `timeZone`")
      ->each(sets("timeZone"))
      ->type_name("ZONE");
  plan->add_option("--currency", o.currency, "ISO 4217 currency code")
      ->each(sets("currency"))
      ->type_name("CODE")
      ->capture_default_str();
  plan->add_option("--price", a.plan.prices, "Price of a category: 'Stalls=49.90'; repeatable")
      ->type_name("CATEGORY=AMOUNT");
  plan->add_option("--default-price", a.plan.default_price, "Price of categories that have none: 19.50")
      ->type_name("AMOUNT");
  auto* ids_from = plan->add_option("--ids-from", a.plan.ids_from,
                                    "Keep the ids of this event file (default: those of the event on the "
                                    "node, or else in the output file)")
                       ->type_name("FILE");
  plan->add_flag("--new-ids", a.plan.new_ids, "Derive all ids anew, and ask no node")->excludes(ids_from);
  if (kind == import_kind::seats)
    plan->add_flag("--verbatim", a.plan.verbatim,
                   "Take rows and seats as written, even if they look like ranges, dates or placeholders");
  if (kind != import_kind::plan) {
    plan->add_option("--column", a.plan.columns,
                     "Read a role from the column with this heading or number: 'price=Adult'; repeatable. Roles: " +
                         (kind == import_kind::areas ? area_column_names() : column_role_names))
        ->allow_extra_args(false)
        ->type_name("ROLE=HEADING");
    plan->add_option("--encoding", a.plan.encoding,
                     "Character encoding of the CSV file, such as windows-1250 (default: detected)")
        ->type_name("NAME");
  }
  if (kind == import_kind::areas)
    add_area_import_options(plan, a.plan);
  else
    add_seat_import_options(plan, a.plan);
}

void add_event_commands(CLI::App& app, arguments& a) {
  auto& event = *app.add_subcommand("event", "Create and manage events");
  event.require_subcommand(1);

  add_new_command(event, a.common, a.run, is_id);
  auto* apply = add(event, a, "apply", "Create or update events from files", [&a] {
    apply_events(a.common, a.files, {a.dry_run, a.force, a.yes, a.confirm, a.expect});
  });
  add_files(apply, a);
  apply->add_flag("--dry-run", a.dry_run, "Show the changes and their consequences without applying them");
  apply->add_option("--expect", a.expect, "Apply only if files and events are as in the dry run that printed this code")
      ->type_name("CODE");
  apply->add_flag("--yes", a.yes,
                  "Do not ask on a terminal: apply despite warnings, and fail where --confirm is needed");
  apply->add_flag(
      "--confirm", a.confirm,
      "Apply a file that risks money, access or seats, as the refusal without it lists. This cancels booked areas that the file lacks, allows capacities below the bookings, and keeps cancelled areas cancelled unless --force is given too");
  apply->add_flag("--force", a.force,
                  "Apply even if the file moves or removes held or sold seats; their owners keep them, and they are "
                  "not sold again");
  add_files(add(event, a, "check", "Validate event files; with a node, also list what a live sale still needs",
                [&a] { check_events(a.common, a.files); }),
            a);
  auto* list =
      add(event, a, "list", "List all events, or the dates of a series", [&a] { list_events(a.common, a.listing); });
  list->add_option("series", a.listing.series, "Series ID")->check(is_id)->type_name("");
  list->add_option("--search", a.listing.search, "Only events whose ID or name contains this text")
      ->check(is_text)
      ->type_name("");
  list->add_option("--phase", a.listing.phases, "Only events in these phases, such as open,queueing")
      ->type_name("PHASES");
  list->add_option("--limit", a.listing.limit, "List at most this many")->check(CLI::Range(1, 1000))->type_name("");
  list->add_option("--after", a.listing.after, "Continue a list that --limit cut off")->type_name("CURSOR");
  add_event(
      add(event, a, "show", "Print an event's definition as an event file", [&a] { show_event(a.common, a.event); }),
      a);
  for (const auto& [word, what] : {std::pair{"open", "Open the sale now"},
                                   {"pause", "Pause admission from the queue; admitted buyers can continue"},
                                   {"resume", "Resume a paused event; if it is not paused, stop draining it"},
                                   {"drain", "Reject new joins; buyers already in the queue are still admitted"},
                                   {"close", "Close the sale; it stays closed until `event open`"}})
    add_event_or_series(add(event, a, word, what,
                            [&a, action = std::string{word}] { act_on_event_or_series(a.common, a.event, action); }),
                        a);
  add_event(add(event, a, "release", "Resume an event that was suspended after a fault",
                [&a] { release_event(a.common, a.event); }),
            a);
  auto* remove = add(event, a, "delete", "Delete an event with its queue, seats and reservations",
                     [&a] { delete_event_or_series(a.common, a.event, a.force, a.yes); });
  add_event_or_series(remove, a);
  remove->add_flag("--force", a.force,
                   "Delete the event even if seats are sold. This forgets cash refunds that are still owed");
  remove->add_flag("--yes", a.yes, "Do not ask for confirmation");
  auto* message =
      add(event, a, "message", "Show a message to everyone in the queue; an empty message removes it",
          [&a] { for_event_or_series(a.common, a.event, [&a](const auto& id) { tell_event(a.common, id, a.text); }); });
  add_event_or_series(message, a);
  message->add_option("text", a.text, "Message text")->required()->type_name("");

  auto* draw = add(event, a, "draw", "Submit the public random value for the event's raffle and run the draw",
                   [&a] { draw_places(a.common, a.event, a.text); });
  add_event(draw, a);
  draw->add_option("--value", a.text, "The public value that the event's raffleValue setting describes")
      ->required()
      ->type_name("TEXT");

  auto* set = add(event, a, "set", "Change an event's admission settings with immediate effect", [&a] {
    admission_change change;
    for (const auto& [field, value] : a.admission)
      if (value)
        change.emplace_back(field, *value);
    for_event_or_series(a.common, a.event, [&](const auto& id) { set_admission(a.common, id, change); });
  });
  add_event_or_series(set, a);

  for (const auto& row : domain::admission_table)
    a.admission.emplace_back(row.name, std::nullopt);
  for (std::size_t i = 0; i < a.admission.size(); ++i) {
    const auto& row = domain::admission_table[i];
    auto brief = option_for(row.name, true);
    auto whole = option_for(row.name, false);
    set->add_option(brief == whole ? brief : brief + "," + whole, a.admission[i].second,
                    std::string{row.help} + ": " + row.range())
        ->type_name(row.words.empty() ? "N" : "WORD");
  }

  add_event(add(event, a, "stats", "Show an event's statistics", [&a] { show_stats(a.common, a.event); }), a);
  add_forecast_command(event, a.common, a.run, is_id);
  auto* watch = add(event, a, "watch", "Show live event statistics, by default once a second",
                    [&a] { watch_events(a.common, a.watch); });
  watch->add_option("event", a.watch.events, "Event IDs (default: all events)")->check(is_id)->type_name("");
  watch->add_option("--count", a.watch.count, "Stop after N updates")->type_name("N");
  watch->add_option("--interval-ms", a.watch.interval_ms, "Update interval in milliseconds")
      ->check(CLI::Range(100u, 3'600'000u))
      ->type_name("N")
      ->capture_default_str();

  add_import(event, a, "import-plan", "Convert a pretix seating plan to an event file",
             "Seating plan in JSON; - reads standard input", import_kind::plan);
  add_import(event, a, "import-seats", "Convert a spreadsheet of seats to an event file",
             "CSV or XLSX file with one row per seat and the columns Seat, Row, Block, Category and Price",
             import_kind::seats);
  add_import(event, a, "import-areas", "Convert a spreadsheet of courses or products to an event file",
             "CSV or XLSX file with one row per area and columns such as Code, Name, Capacity, Credits and Times",
             import_kind::areas);
}

void add_node_commands(CLI::App& app, arguments& a) {
  auto* status = add(app, a, "status", "Show the status of the node and its partitions; fails if one has no leader",
                     [&a] { show_status(a.common, a.wait_seconds); });
  status->add_option("--wait", a.wait_seconds, "Wait up to this many seconds for the node to become ready")
      ->type_name("SECONDS");
  auto* verify =
      add(app, a, "verify", "Recount events from the log to verify that no seat is sold twice or unaccounted for",
          [&a] { verify_events(a.common, a.events, a.seal); });
  verify->add_option("event", a.events, "Event IDs (default: all events)")->check(is_id)->type_name("");
  add_seal(verify, a);
  add_event(add(app, a, "fairness",
                "Report an event's queue fairness: out-of-order admissions, waiting times and the largest clients",
                [&a] { show_fairness(a.common, a.event); }),
            a);
  auto* order = add(app, a, "verify-order", "Verify an event's queue order from its public log; needs no API key",
                    [&a] { verify_order(a.common, a.event, a.text); });
  add_event(order, a);
  order->add_option("--receipt", a.text, "Also check this receipt, which a buyer gets on joining the queue")
      ->type_name("RECEIPT");
  auto* audit = add(app, a, "audit", "Show an event's audit log", [&a] { show_audit(a.common, a.event, a.seal); });
  add_event(audit, a);
  add_seal(audit, a);
  add_key_commands(app, a.common, a.run, is_id);
}

void add_node(CLI::App* command, arguments& a) {
  command->add_option("node", a.node, "Node name")->required()->check(is_id)->type_name("");
}

void add_token_ttl(CLI::App* command, arguments& a) {
  command->add_option("--ttl", a.ttl_seconds, "Token lifetime in seconds")
      ->check(CLI::Range(1u, 604'800u))
      ->type_name("SECONDS")
      ->capture_default_str();
}

/// Hands each value of the option on to sluiced's `target`.
CLI::Option* pass_on(CLI::App* command, arguments& a, const char* option, const char* target, const char* help) {
  return command
      ->add_option_function<std::string>(
          option,
          [&a, target](const std::string& value) {
            a.node_options.insert(a.node_options.end(), {target, value});
          },
          help)
      ->trigger_on_parse();
}

void pass_flag_on(CLI::App* command, arguments& a, const char* flag, const char* help) {
  command->add_flag_callback(
      flag, [&a, flag] { a.node_options.emplace_back(flag); }, help);
}

void add_node_options(CLI::App* command, arguments& a, std::initializer_list<const char*> options) {
  for (const auto* option : options)
    pass_on(command, a, option, option, "Passed to sluiced; see sluiced --help")->type_name("");
}

void add_founding_commands(CLI::App& cluster, arguments& a) {
  auto* init = add(cluster, a, "init", "Bootstrap a new cluster and run its first node",
                   [&a] { init_cluster(a.output, a.node_options); });
  init->add_option("--data", a.output, "Data directory of the node; must be empty")->required()->type_name("DIR");
  pass_flag_on(init, a, "--test", "Bootstrap a test cluster (default: a live one)");
  add_node_options(init, a,
                   {"--name", "--listen", "--peer-listen", "--payment-provider", "--config", "--partitions",
                    "--cluster-ca", "--cluster-cert", "--cluster-key", "--webhook-allow"});
  auto* recover = add(cluster, a, "recover",
                      "Recover from the permanent loss of a majority: make this stopped node a single-node cluster",
                      [&a] { recover_cluster(a.output, a.text, a.force, a.node_options); });
  recover->add_option("id", a.text, "Cluster ID, as confirmation")->required()->type_name("CLUSTER-ID");
  recover->add_option("--data", a.output, "Data directory of this node")->required()->type_name("DIR");
  recover->add_flag("--unsafe", a.force,
                    "Confirm that the other nodes, and any data that only they held, are permanently lost");
  pass_on(recover, a, "--survivor", "--recover-survivor",
          "Data directory of another surviving node, or a copy of it; repeatable")
      ->type_name("DIR");
  pass_on(recover, a, "--from", "--recover-backup", "Destination of the continuous backup, to use it too")
      ->type_name("DESTINATION");
  recover->add_flag_callback(
      "--accept-loss", [&a] { a.node_options.emplace_back("--recover-accept-loss"); },
      "Recover although the listed events lose data");
  add_node_options(recover, a, {"--restore-identity", "--backup-login-file", "--backup-region", "--backup-ca-file"});
}

void add_cluster_commands(CLI::App& app, arguments& a) {
  auto& cluster = *app.add_subcommand("cluster", "Manage nodes, replicas and partition leaders");
  cluster.require_subcommand(1);
  add_setup_commands(cluster, a.common, a.run, is_id, is_duration);
  add_founding_commands(cluster, a);

  auto* status =
      add(cluster, a, "status", "Show nodes, partitions, leaders, lag and problems; exits with 1 if there is a problem",
          [&a] { show_cluster(a.common, a.cluster); });
  status->add_flag("--watch", a.cluster.watch, "Refresh the status until interrupted");
  status
      ->add_option("--wait", a.cluster.wait_seconds,
                   "Wait up to this many seconds until there is no problem and no replica is being copied")
      ->type_name("SECONDS")
      ->excludes("--watch");
  status->add_option("--count", a.cluster.count, "With --watch: stop after N updates")->type_name("N");
  status->add_option("--interval-ms", a.cluster.interval_ms, "With --watch: update interval in milliseconds")
      ->check(CLI::Range(100u, 3'600'000u))
      ->type_name("N")
      ->capture_default_str();

  auto* token = add(cluster, a, "token", "Create a one-time join token and print the command to run on the new node",
                    [&a] { make_join_token(a.common, {}, a.ttl_seconds); });
  add_token_ttl(token, a);
  auto* replace = add(cluster, a, "replace",
                      "Create a join token for a node that lost its disk, so that it can rejoin under its name",
                      [&a] { make_join_token(a.common, a.node, a.ttl_seconds, a.force); });
  replace->add_flag("--force", a.force, "Replace the node even if it held the only replica of some events");
  add_node(replace, a);
  add_token_ttl(replace, a);

  auto* drain = add(cluster, a, "drain", "Move all leaders and replicas off a node so that it can be stopped",
                    [&a] { drain_node(a.common, a.node, a.wait_seconds); });
  add_node(drain, a);
  drain->add_option("--wait", a.wait_seconds, "Wait up to this many seconds for the drain to finish")
      ->type_name("SECONDS");
  add_node(add(cluster, a, "activate", "Return a drained node to service", [&a] { activate_node(a.common, a.node); }),
           a);
  add_node(add(cluster, a, "remove", "Remove a drained node from the cluster", [&a] { remove_node(a.common, a.node); }),
           a);

  auto* replication =
      add(cluster, a, "replication", "Set the replication factor", [&a] { set_replication(a.common, a.number); });
  replication->add_option("copies", a.number, "Replicas per partition: 1, 3 or 5")
      ->required()
      ->check(CLI::IsMember({1u, 3u, 5u}))
      ->type_name("");
  auto* transfer = add(cluster, a, "transfer", "Transfer leadership of a partition to another replica",
                       [&a] { transfer_partition(a.common, a.number, a.node); });
  transfer->add_option("partition", a.number, "Partition number")->required()->type_name("");
  transfer->add_option("node", a.node, "Name of the new leader (default: chosen automatically)")
      ->check(is_id)
      ->type_name("");
  auto* move =
      add(cluster, a, "move",
          "Move an event to another partition, pausing it briefly; to cancel a move in progress, move the event back",
          [&a] { move_event(a.common, a.event, a.number, a.wait_seconds); });
  add_event(move, a);
  move->add_option("partition", a.number, "Partition number")->required()->type_name("");
  move->add_option("--wait", a.wait_seconds, "Wait up to this many seconds for the move to finish")
      ->type_name("SECONDS");
  add(cluster, a, "where", "Show the partition and leader of each event", [&a] { show_places(a.common, a.events); })
      ->add_option("event", a.events, "Event IDs (default: all events)")
      ->check(is_id)
      ->type_name("");
  add(cluster, a, "renew-keys",
      "Rotate the token signing keys; tokens signed with the previous keys stay valid until the next rotation",
      [&a] { renew_keys(a.common, a.yes); })
      ->add_flag("--yes", a.yes, terminal_yes_help);
  add(cluster, a, "rotate-ticket-secret",
      "Sign tickets and links to bookings with a new secret; those that were issued stay valid",
      [&a] { rotate_ticket_secret(a.common); });
  add(cluster, a, "retire-ticket-secrets", "Invalidate all tickets and links that the newest secret has not signed",
      [&a] { retire_ticket_secrets(a.common, a.yes); })
      ->add_flag("--yes", a.yes, "Do not ask for confirmation");
  add(cluster, a, "rebalance",
      "Distribute partition leaders, and partitions with only one replica, evenly across nodes",
      [&a] { rebalance_cluster(a.common); });
  auto* feature = add(cluster, a, "activate-feature",
                      "Activate a postponed feature level; older versions can no longer join, and it cannot be undone",
                      [&a] { activate_feature(a.common, a.number); });
  feature->add_option("level", a.number, "Feature level")->required()->type_name("");

  add_seal(add(cluster, a, "audit", "Show the audit log of changes to keys, nodes and the cluster",
               [&a] { show_cluster_audit(a.common, a.seal); }),
           a);
  auto* advice = add(cluster, a, "advise", "Recommend whether to add, replace or remove nodes",
                     [&a] { advise(a.common, a.text, a.bridges); });
  auto* most_bridges =
      advice->add_option("--max-bridges", a.bridges.most, "Recommend only bridges to add or remove, up to this many")
          ->check(CLI::Range(1u, 60u))
          ->type_name("N");
  advice->add_option("--min-bridges", a.bridges.least, "Keep at least this many bridges")
      ->capture_default_str()
      ->check(CLI::Range(1u, 60u))
      ->needs(most_bridges)
      ->type_name("N");
  advice
      ->add_option("--bridge-connections", a.bridges.connections, "Open HTTP connections that one bridge should carry")
      ->capture_default_str()
      ->check(CLI::Range(1u, 10'000'000u))
      ->needs(most_bridges)
      ->type_name("N");
  advice
      ->add_option("--hook", a.text,
                   "Command to run if there are recommendations; it receives them as JSON on standard input")
      ->type_name("COMMAND");
  auto* certs = add(cluster, a, "certs",
                    "Create TLS certificates for peer connections, and a CA if none exists; needs no running node",
                    [&a] { make_certificates(a.common, a.output, a.nodes); });
  certs->add_option("-o,--out", a.output, "Output directory; an existing ca.crt and ca.key in it are reused")
      ->required()
      ->type_name("DIR");
  certs->add_option("name", a.nodes, "Node names")->required()->check(is_id)->type_name("");
}

void add_edge_commands(CLI::App& app, arguments& a) {
  auto& edge = *app.add_subcommand("edge", "Inspect rate limits and bot challenges, and block or remove clients");
  edge.require_subcommand(1);
  add(edge, a, "show", "Show which clients were rate-limited, challenged or blocked, and why",
      [&a] { show_edge(a.common, a.limit); })
      ->add_option("--limit", a.limit, "Maximum number of clients per node, busiest first")
      ->check(CLI::Range(1u, 100u))
      ->type_name("N")
      ->capture_default_str();
  add(edge, a, "blocked", "List blocked clients with expiry time and reason", [&a] { list_blocked(a.common); });
  auto* block = add(edge, a, "block", "Temporarily block a client from joining queues, holding seats and paying",
                    [&a] { block_client(a.common, a.block); });
  block
      ->add_option(
          "client", a.block.client,
          "IP address, network such as 203.0.113.0/24, user:ID, device:ID from `edge show`, or hash:ID from `fairness`")
      ->required()
      ->type_name("");
  block->add_option("--for", a.block.seconds, "Duration of the block, such as 30m, 2h or 7d")
      ->transform(is_duration)
      ->default_str("1h");
  block->add_option("--reason", a.block.reason, "Reason to record in the audit log")->check(is_text);
  block->add_flag("--wide", a.block.is_wide,
                  "Allow blocking a large network that many users share, such as a mobile carrier's");
  auto* unblock =
      add(edge, a, "unblock", "Remove a client from the block list", [&a] { unblock_client(a.common, a.block); });
  for (auto* command : {block, unblock})
    add_issuer_option(*command, a.block.issuer);
  unblock->add_option("client", a.block.client, "Client as listed by `edge blocked`")->required()->type_name("");
  add_client_commands(edge, a.common, a.run, is_id, is_duration);
}

void add_payment_commands(CLI::App& app, arguments& a) {
  auto& payment = *app.add_subcommand("payment", "List and check payment accounts");
  payment.require_subcommand(1);
  add(payment, a, "list", "List the payment accounts of the node at --url", [&a] { list_payment_accounts(a.common); });
  add(payment, a, "check", "Test an account from the node at --url, without making a payment",
      [&a] { check_payment_account(a.common, a.name); })
      ->add_option("account", a.name, "Account name; `default` is the account of --payment-provider")
      ->required()
      ->check(is_id)
      ->type_name("");
}

void add_backup_commands(CLI::App& app, arguments& a) {
  auto& backup = *app.add_subcommand("backup", "Create, list, verify and restore cluster backups");
  backup.require_subcommand(1);
  add(backup, a, "create", "Back up every partition, with checksums, to the node at --url",
      [&a] { create_backup(a.common); });
  add(backup, a, "list", "Show the cluster's continuous backup, and the snapshots of the node at --url",
      [&a] { list_backups(a.common); });
  auto* restore = add(backup, a, "restore", "Restore a backup as a new cluster and run its first node",
                      [&a] { restore_backup(a.common, a.text, a.output, a.node_options); });
  restore->add_option("--from", a.text, "Snapshot directory, or destination of a continuous backup")
      ->required()
      ->type_name("DIR");
  restore->add_option("--data", a.output, "Data directory of the new node; must be empty")
      ->required()
      ->type_name("DIR");
  pass_flag_on(restore, a, "--clone", "Restore a test cluster, with new keys and secrets, and without webhooks");
  pass_flag_on(restore, a, "--take-over",
               "Restore a live cluster in place of the original, which must be gone for good");
  add_node_options(restore, a,
                   {"--name", "--listen", "--peer-listen", "--payment-provider", "--config", "--webhook-allow",
                    "--restore-identity", "--until", "--backup-login-file", "--backup-region", "--backup-ca-file"});
  auto* verify = add(backup, a, "verify",
                     "Rehearse a restore of a continuous backup on this machine, and recount each event", [&a] {
                       become_sluiced({"--verify-backup", a.text}, a.node_options);
                     });
  verify->add_option("--from", a.text, "Backup destination: a directory or a bucket's URL")
      ->required()
      ->type_name("DESTINATION");
  add_node_options(
      verify, a,
      {"--restore-identity", "--until", "--config", "--backup-login-file", "--backup-region", "--backup-ca-file"});
}

void add_monitoring_commands(CLI::App& app, arguments& a) {
  auto& alerts = *app.add_subcommand("alerts", "List the firing alerts, and where the node at --url sends them");
  alerts.add_flag("--all", a.with_resolved, "Also list the alerts that were resolved within the last day");
  auto* test = add(alerts, a, "test", "Send a test alert to each destination of the node at --url",
                   [&a] { send_test_alert(a.common); });
  alerts.callback([&a, test] {
    if (!test->parsed())
      a.run = [&a] { list_alerts(a.common, a.with_resolved); };
  });
  auto* log = add(app, a, "log-level", "Show or change the log level of all nodes",
                  [&a] { change_log_level(a.common, a.text, a.number); });
  auto* level = log->add_option("level", a.text, "New level: trace, debug, info, warn or error")
                    ->check(CLI::IsMember({"trace", "debug", "info", "warn", "error"}).description(""))
                    ->type_name("");
  log->add_option("--for", a.number,
                  "Return to the configured level after this time, such as 10m (default: at a restart)")
      ->transform(is_duration)
      ->type_name("")
      ->needs(level);
}

/// KIND[/EVENT[/BLOCK or USER]] into its parts.
std::function<std::string(std::string&)> split_entity(entity_question& q) {
  return [&q](std::string& text) -> std::string {
    auto slash = text.find('/');
    auto rest = slash == std::string::npos ? std::string{} : text.substr(slash + 1);
    text.resize(std::min(slash, text.size()));
    constexpr std::string_view kinds[] = {"event", "seat_block", "area", "session", "catalogue", "ranking"};
    if (std::find(std::begin(kinds), std::end(kinds), text) == std::end(kinds))
      return "must be event, seat_block, area, session, catalogue or ranking";
    slash = rest.find('/');
    auto last = slash == std::string::npos ? std::string{} : rest.substr(slash + 1);
    rest.resize(std::min(slash, rest.size()));
    if (!rest.empty() && text != "catalogue" && text != "ranking")
      q.event = rest;
    if (text == "session")
      q.user = last;
    else if (!last.empty() && !CLI::detail::lexical_cast(last, q.block))
      return "the block must be a number, as in seat_block/1/2";
    return {};
  };
}

void add_inspect_commands(CLI::App& app, arguments& a) {
  auto& inspect = *app.add_subcommand("inspect", "Inspect a node's internal state");
  inspect.require_subcommand(1);
  add(inspect, a, "actors", "List the entities in memory", [&a] { inspect_actors(a.common); });
  auto* entity =
      add(inspect, a, "entity", "Print the state of one entity", [&a] { inspect_entity(a.common, a.entity); });
  entity
      ->add_option(
          "kind", a.entity.kind,
          "Entity kind (event, seat_block, area, session, catalogue or ranking), or a path as listed by `inspect "
          "actors`, such as event/concert or seat_block/1/2")
      ->required()
      ->transform(CLI::Validator{split_entity(a.entity), ""})
      ->type_name("");
  entity->add_option("event", a.entity.event, "ID or number of the entity's event")->check(is_id)->type_name("");
  entity->add_option("--block", a.entity.block, "Block or area number")->type_name("N");
  entity->add_option("--user", a.entity.user, "User ID of the session")->type_name("ID");
  auto* log =
      add(inspect, a, "log", "Show the latest log entries of a partition", [&a] { inspect_log(a.common, a.log); });
  log->add_option("--partition", a.log.partition, "Partition number (default: the first partition)")->type_name("P");
  log->add_option("--after", a.log.after, "Show the entries after this index instead of the latest")
      ->type_name("INDEX");
  log->add_option("--limit", a.log.limit, "Maximum number of entries")
      ->check(CLI::Range(1u, 200u))
      ->type_name("N")
      ->capture_default_str();
}

} // namespace

exit_code run_command_line(int argc, const char* const* argv) {
  arguments a;
  CLI::App app{about};
  app.footer(footer);
  app.fallthrough();
  app.set_version_flag("--version", version::version_text());
  app.set_help_all_flag("--help-all", "Print help for all subcommands and exit");
  app.require_subcommand(1);
  app.add_option("--url", a.common.url,
                 "URL of the node; of several, separated by commas, the first that is ready is used")
      ->envname("SLUICE_URL")
      ->capture_default_str()
      ->type_name("URL");
  app.add_option("--key-file", a.common.key_file, "File that contains the admin API key")->type_name("FILE");
  app.add_option("--ca", a.common.trust.authority,
                 "For HTTPS: CA certificate to verify the node with (default: the system trust store)")
      ->envname("SLUICE_CA")
      ->check(CLI::ExistingFile)
      ->type_name("FILE");
  app.add_option("--server-name", a.common.trust.name,
                 "For HTTPS: name to expect in the node's certificate (default: the host in the URL)")
      ->envname("SLUICE_SERVER_NAME")
      ->type_name("NAME");
  app.add_flag("--json", a.common.json, "Print results as JSON");
  app.add_option("--timeout", a.common.timeout_seconds,
                 "Request timeout in seconds (default: 30, or 600 for commands that read a whole log)")
      ->check(CLI::Range(1u, 86'400u))
      ->type_name("SECONDS");
  add_event_commands(app, a);
  add_node_commands(app, a);
  feed_options feed{a.common, a.run, is_id, is_duration};
  feed.add_to(app);
  refund_options refunds{a.common, a.run, is_id, is_text};
  refunds.add_to(app);
  add_booking_command(app, a.common, a.run, is_id, is_text);
  add_report_command(app, a.common, a.run, is_id);
  add_ticket_commands(app, a.common, a.run, is_id);
  add_message_command(app, a.common, a.run, is_id);
  add_selection_command(*app.get_subcommand("event"), a.common, a.run, is_id);
  add_group_commands(app, a.common, a.run, is_id);
  add_customer_commands(app, a.common, a.run, is_id, is_text);
  add_erase_commands(app, a.common, a.run, is_id, is_text);
  add_seat_commands(app, a.common, a.run, is_id);
  add_export_command(app, a.common, a.run, is_id);
  add_load_test_command(app, a.common, a.run, is_id);
  add_cluster_commands(app, a);
  add_edge_commands(app, a);
  add_payment_commands(app, a);
  add_backup_commands(app, a);
  add_monitoring_commands(app, a);
  add_inspect_commands(app, a);
  group_commands_by_task(app);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& e) {
    // CLI11 has a code per kind of mistake; ours are few and documented. Help is no mistake.
    if (auto words = app.remaining(true); !words.empty() && e.get_exit_code() != 0) {
      std::cerr << "'" << printable(words.front())
                << "' is not a known command, option or argument\nRun with --help for more information.\n";
      return exit_code::usage;
    }
    return app.exit(e, std::cout, std::cerr) == 0 ? exit_code::ok : exit_code::usage;
  }
  try {
    a.run();
    return exit_code::ok;
  } catch (const failure& why) {
    report(why, a.common.json);
    return why.code();
  } catch (const std::exception& e) {
    report({exit_code::refused, e.what()}, a.common.json);
    return exit_code::refused;
  }
}

} // namespace sluice::ctl
