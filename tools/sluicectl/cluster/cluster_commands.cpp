// cluster: adds and removes nodes, sets the number of copies, moves leaders and events, makes certificates for nodes.
#include "base/core/text/percent_encoding.hpp"
#include "sluicectl/cli/commands.hpp"
#include "sluicectl/cli/confirmation.hpp"
#include "sluicectl/cli/fields.hpp"
#include "sluicectl/cluster/cluster_certs.hpp"
#include "sluicectl/cluster/cluster_text.hpp"
#include "sluicectl/events/event_series.hpp"

#include <algorithm>
#include <chrono>
#include <thread>

namespace sluice::ctl {

namespace {

constexpr const char* actions = "/admin/v1/cluster/actions/";

std::string node_body(const std::string& node) {
  std::string body;
  json::json_writer{body}.begin_object().field("node", node).end_object();
  return body;
}

/// A cluster action refuses with 409 even if the obstacle will pass, as an election does.
bool asks_to_retry(const failure& why) {
  return why.code() == exit_code::not_ready || cause_in(problem_of(why)) == error_cause::temporary;
}

/// Prints what was done: "node b: draining", {"node":"b","result":"draining"}.
void tell(const settings& s, const std::string& kind, const std::string& what, const std::string& result) {
  if (!s.json)
    return put_line(kind + (what.empty() ? "" : " " + printable(what)) + ": " + result);
  std::string text;
  json::json_writer w{text};
  w.begin_object();
  if (!what.empty())
    w.field(kind, what);
  w.field("result", result).end_object();
  put_line(text);
}

} // namespace

void make_join_token(const settings& s, const std::string& replaces, std::uint32_t ttl_seconds, bool force) {
  admin_api api{s};
  std::string body;
  json::json_writer w{body};
  w.begin_object();
  if (!replaces.empty())
    w.field("node", replaces);
  if (force)
    w.field("force", true);
  w.field("ttlSeconds", ttl_seconds).end_object();
  auto made = api.send(verb::post, std::string{actions} + (replaces.empty() ? "join" : "replace"), body);
  std::vector<std::string> peers;
  for (const auto& peer : list_in(made.body, "peers"))
    peers.push_back(peer.text);
  auto token = text_in(made.body, "token");
  auto command = join_command(token, peers, replaces);
  if (s.json) {
    std::string text;
    json::json_writer{text}
        .begin_object()
        .field("token", token)
        .field("expiresAt", text_in(made.body, "expiresAt"))
        .field("command", command)
        .end_object();
    return put_line(text);
  }
  put_line("token    " + printable(token) + "\nexpires  " + printable(text_in(made.body, "expiresAt")) + "\n\n" +
           (replaces.empty() ? names_authority(token)
                                   ? "Install the package on the new machine, and run this there as root:"
                                   : "Run this on the new node, with its own name, folder and addresses:"
                             : "Run this on the node, with an empty folder in place of the lost one:") +
           "\n\n  " + printable(command) + "\n");
  if (peers.empty())
    say("sluicectl: the cluster reported no peer address; replace PEER-ADDRESS with the --peer-listen of a running "
        "node");
  say(std::string{"sluicectl: the token admits one node, once, and is not shown again"} +
      (names_authority(token) ? "" : ". If the nodes use TLS, add --cluster-ca, --cluster-cert and --cluster-key"));
}

void drain_node(const settings& s, const std::string& node, unsigned wait_seconds) {
  using clock = std::chrono::steady_clock;
  admin_api api{s};
  api.send(verb::post, std::string{actions} + "drain", node_body(node));
  if (!s.json)
    for (const auto& f : cluster_findings(api.get("/admin/v1/cluster").body))
      if (diagnosis::is(f, diagnosis::code::too_few_members))
        say("sluicectl: warning: " + printable(diagnosis::operator_text(f)));
  if (wait_seconds == 0)
    return tell(s, "node", node, "draining");
  auto until = clock::now() + std::chrono::seconds{wait_seconds};
  progress shown{!s.json};
  for (;;) {
    auto cluster = api.get("/admin/v1/cluster").body;
    const auto& partitions = list_in(cluster, "partitions");
    auto led =
        std::all_of(partitions.begin(), partitions.end(), [](const auto& p) { return number_in(p, "leader") != 0; });
    // While a partition has no leader, its replicas are unknown: count it as held.
    auto left = std::max<std::size_t>(held_by(cluster, node), led ? 0 : 1);
    if (left == 0)
      break;
    if (clock::now() >= until)
      throw failure{exit_code::not_ready, "node " + node + " still holds " + std::to_string(left) +
                                              (left == 1 ? " partition" : " partitions") +
                                              "; draining continues, see: sluicectl cluster status"};
    shown.show("draining " + node + ", " + std::to_string(left) + " to go");
    std::this_thread::sleep_for(std::chrono::milliseconds{200});
  }
  shown.clear();
  tell(s, "node", node, "drained");
}

void activate_node(const settings& s, const std::string& node) {
  admin_api{s}.send(verb::post, std::string{actions} + "activate", node_body(node));
  tell(s, "node", node, "active");
}

void remove_node(const settings& s, const std::string& node) {
  admin_api{s}.send(verb::post, std::string{actions} + "remove", node_body(node));
  tell(s, "node", node, "removed");
}

void set_replication(const settings& s, std::uint32_t factor) {
  std::string body;
  json::json_writer{body}.begin_object().field("factor", factor).end_object();
  admin_api{s}.send(verb::post, std::string{actions} + "replication", body);
  tell(s, "cluster", {},
       "each partition is held by " + std::to_string(factor) + (factor == 1 ? " member" : " members"));
}

void activate_feature(const settings& s, std::uint32_t level) {
  std::string body;
  json::json_writer{body}.begin_object().field("level", level).end_object();
  admin_api{s}.send(verb::post, std::string{actions} + "activate-feature", body);
  tell(s, "cluster", {}, "feature level " + std::to_string(level) + " is active");
}

void transfer_partition(const settings& s, std::uint32_t partition, const std::string& to) {
  std::string body;
  json::json_writer w{body};
  w.begin_object().field("partition", partition);
  if (!to.empty())
    w.field("to", to);
  w.end_object();
  admin_api{s}.send(verb::post, std::string{actions} + "transfer", body, "moving the leader");
  tell(s, "partition", std::to_string(partition), to.empty() ? "it has a new leader" : "its leader is now " + to);
}

void release_event(const settings& s, const std::string& event) {
  std::string body;
  json::json_writer{body}.begin_object().field("event", event).end_object();
  admin_api{s}.send(verb::post, std::string{actions} + "release", body, "releasing the event");
  tell(s, "event", event, "released");
}

void move_event(const settings& s, const std::string& event, std::uint32_t partition, unsigned wait_seconds) {
  using clock = std::chrono::steady_clock;
  admin_api api{s};
  std::string body;
  json::json_writer{body}.begin_object().field("event", event).field("partition", partition).end_object();
  std::string obstacle; // in the last answer
  auto is_there = [&] {
    try {
      obstacle.clear();
      return flag_in(api.send(verb::post, std::string{actions} + "move", body, "moving the event").body, "moved");
    } catch (const failure& why) {
      if (wait_seconds == 0 || !asks_to_retry(why))
        throw;
      obstacle = why.message();
      return false;
    }
  };
  auto until = clock::now() + std::chrono::seconds{wait_seconds};
  auto where = "partition " + std::to_string(partition);
  auto not_there = "event " + event + " is not in " + where + " yet; ";
  progress shown{!s.json};
  while (!is_there()) {
    if (wait_seconds == 0)
      return tell(s, "event", event, "on its way to " + where);
    if (clock::now() >= until)
      throw failure{exit_code::not_ready,
                    not_there +
                        (obstacle.empty() ? "the move continues: run the same command again to check" : obstacle)};
    shown.show("moving " + event + " to " + where);
    std::this_thread::sleep_for(std::chrono::milliseconds{200});
  }
  shown.clear();
  tell(s, "event", event, "is in " + where);
}

void show_places(const settings& s, std::vector<std::string> events) {
  admin_api api{s};
  if (events.empty()) {
    events = event_ids_in(api.get("/api/v1/events").body);
    keep_in_scope(api, events);
  }
  table t{{"EVENT", "PARTITION", "LEADER", "MOVING TO"}};
  for (const auto& event : events) {
    auto place = api.get("/admin/v1/events/" + percent_encoded(event) + "/place");
    if (s.json) {
      put_line(place.text);
      continue;
    }
    bool moves = place.body.find("movingTo") != nullptr;
    t.add({printable(event), figure_in(place.body, "partition"), text_in(place.body, "leader"),
           moves ? figure_in(place.body, "movingTo") : "-"});
  }
  if (!s.json)
    t.print();
}

void renew_keys(const settings& s, bool yes) {
  confirm_on_terminal(
      yes,
      "This revokes all buyers' tokens and gate cookies from before the last renewal, if there was one. Their holders can no longer use them in a queue or for their reservations.\n"
      "Newer ones stay valid until the next renewal. It cannot be undone.");
  admin_api{s}.send(verb::post, std::string{actions} + "renew-keys", "{}", "renewing the keys");
  tell(s, "cluster", {},
       "tokens are signed with new keys from now on; those of the previous keys stay good until the next renewal");
}

void rotate_ticket_secret(const settings& s) {
  admin_api{s}.send(verb::post, std::string{actions} + "rotate-ticket-secret", "{}");
  tell(s, "cluster", {}, "tickets are signed with a new secret; older ones stay valid until retire-ticket-secrets");
}

void retire_ticket_secrets(const settings& s, bool yes) {
  if (!yes)
    confirm("cluster retire-ticket-secrets",
            "Every ticket and link that was mailed or printed before the last rotation stops working, in all events.\n"
            "Nobody is told. It cannot be undone.",
            "yes");
  admin_api{s}.send(verb::post, std::string{actions} + "retire-ticket-secrets", "{}");
  tell(s, "cluster", {}, "only the newest ticket secret is valid");
}

void rebalance_cluster(const settings& s) {
  admin_api{s}.send(verb::post, std::string{actions} + "rebalance", "{}", "rebalancing leaders");
  tell(s, "cluster", {}, "leaders are being spread evenly");
}

void make_certificates(const settings& s, const std::filesystem::path& folder, const std::vector<std::string>& names) {
  auto made = make_cluster_certificates(folder, names);
  if (s.json) {
    std::string text;
    json::json_writer w{text};
    w.begin_object().field("newAuthority", made.new_authority).key("files").begin_array();
    for (const auto& file : made.files)
      w.string(file.string());
    w.end_array().end_object();
    return put_line(text);
  }
  for (const auto& file : made.files)
    put_line(printable(file.string()));
  say("sluicectl: copy ca.crt to every node, and to each its own .crt and .key; keep ca.key in a safe place, not on a "
      "node");
}

} // namespace sluice::ctl
