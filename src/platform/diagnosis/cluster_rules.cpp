// The rules for what follows from the statuses of all nodes.
#include "base/core/account_setting.hpp"
#include "domain/model/definition/cancel_policy.hpp"
#include "platform/diagnosis/diagnose.hpp"
#include "platform/diagnosis/wording.hpp"

#include <algorithm>
#include <utility>

namespace sluice::diagnosis {

namespace {

using node_names = std::vector<std::string>;

const peer_observation* find_peer(const cluster_observation& o, node_number id) {
  auto found = std::find_if(o.nodes.begin(), o.nodes.end(), [id](const auto& n) { return n.id == id; });
  return found == o.nodes.end() ? nullptr : &*found;
}

std::string peer_name(const cluster_observation& o, node_number id) {
  const auto* node = find_peer(o, id);
  return node != nullptr ? node->name : "node " + std::to_string(id);
}

bool can_reach(const cluster_observation& o, node_number id) {
  const auto* node = find_peer(o, id);
  return node != nullptr && node->is_reachable;
}

const replica_observation* replica_on(const partition_observation& p, node_number node) {
  auto found = std::find_if(p.replicas.begin(), p.replicas.end(), [node](const auto& r) { return r.node == node; });
  return found == p.replicas.end() ? nullptr : &*found;
}

bool is_voter(const partition_observation& p, node_number node) {
  return std::find(p.voters.begin(), p.voters.end(), node) != p.voters.end();
}

template <class Predicate>
std::vector<std::uint32_t> partitions_where(const cluster_observation& o, const Predicate& matches) {
  std::vector<std::uint32_t> ids;
  for (const auto& p : o.partitions)
    if (matches(p))
      ids.push_back(p.id);
  return ids;
}

/// The partitions whose replica on this node matches.
template <class Predicate>
std::vector<std::uint32_t> replicas_where(const cluster_observation& o, node_number node, const Predicate& matches) {
  return partitions_where(o, [&](const partition_observation& p) {
    const auto* replica = replica_on(p, node);
    return replica != nullptr && matches(p, *replica);
  });
}

/// Appends a finding whose message begins with the node's name.
finding& add_for(findings& out, const peer_observation& n, code id, const std::string& what, std::string fix = {}) {
  auto& f = add(out, id, "node " + n.name + " " + what, std::move(fix));
  f.node = n.name;
  return f;
}

std::uint32_t active_members(const cluster_observation& o) {
  return static_cast<std::uint32_t>(
      std::count_if(o.nodes.begin(), o.nodes.end(), [](const auto& n) { return n.is_member && !n.is_draining; }));
}

/// A drained node that is stopped is no problem.
bool is_drained(const cluster_observation& o, const peer_observation& n) {
  return n.is_draining && partitions_held(o, n.id) == 0;
}

/// What to do when there are fewer active members than replicas.
std::string how_to_add_members(const cluster_observation& o) {
  auto active = active_members(o);
  auto fitting = active >= 3 ? 3u : 1u; // the replication factor is 1, 3 or 5
  std::string text = "add a node with: sluicectl cluster token";
  if (active > 0 && fitting < o.replication)
    text += ", or lower the replication factor with: sluicectl cluster replication " + std::to_string(fitting) +
            (fitting == 1 ? " (a lost disk then loses its events)" : "");
  return text;
}

// ---- nodes ----------------------------------------------------------------------------------------------------------

bool lacks_leader(const partition_observation& p) {
  return p.leader == 0;
}

void check_unreachable(const cluster_observation& o, const peer_observation& n, findings& out) {
  std::string what = "cannot be reached";
  std::string fix = "start it or check the network; ";
  if (std::ranges::any_of(o.partitions, lacks_leader)) { // replacing and removing it would be refused
    fix += "if too many nodes are lost for good, see: sluicectl cluster recover --help";
  } else if (n.is_dead && partitions_held(o, n.id) == 0) {
    what += ", and other members have rebuilt its replicas";
    fix += "if it is lost for good: sluicectl cluster drain " + n.name + " && sluicectl cluster remove " + n.name;
  } else {
    fix += "if its disk is lost, replace it with: sluicectl cluster replace " + n.name;
  }
  add_for(out, n, code::node_unreachable, what, std::move(fix)).detail = n.address;
}

void check_peer(const cluster_observation& o, const peer_observation& n, findings& out) {
  if (!n.is_reachable && !is_drained(o, n))
    check_unreachable(o, n, out);
  if (!n.settings_error.empty()) {
    auto& f = add_for(out, n, code::settings_not_applied,
                      "cannot use the cluster's settings, so all nodes that wait keep the previous ones",
                      "correct them with: sluicectl cluster settings FILE; or remove the cause and restart that node");
    f.scope = scope::cluster;
    f.detail = n.settings_error;
  } else if (n.awaits_restart) {
    add_for(out, n, code::restart_pending, "waits for its turn to restart with the cluster's new settings");
  }
  if (n.is_disk_low || n.is_disk_full)
    add_for(out, n, code::disk_low,
            "has " + std::to_string(n.disk_free >> 20) + " MiB left on its disk" +
                (n.is_disk_full ? ", so nobody can join the queues that it leads" : ""),
            "free some space; the node stops when the disk is full");
  if (!n.provider_away_since.empty())
    add(out, code::provider_unreachable,
        "the payment provider has not answered node " + n.name + " since " + n.provider_away_since +
            ", so its payments wait or fail while holds still expire",
        "check the provider and the network")
        .node = n.name;
  if (n.is_memory_full)
    add_for(out, n, code::memory_full, "has used 95 % of its memory limit, so nobody can join its queues",
            "raise --memory-limit-mib, or add a node (see: sluicectl cluster advise)");
  out.insert(out.end(), n.reported.begin(), n.reported.end());
}

/// Links to a node that no one is connected to are covered by NODE_UNREACHABLE.
void check_links(const cluster_observation& o, findings& out) {
  std::set<node_number> running;
  for (const auto& n : o.nodes)
    if (n.connected)
      running.insert(n.connected->begin(), n.connected->end());
  auto is_running = [&](const peer_observation& n) { return n.is_reachable || running.contains(n.id); };
  auto lacks = [](const peer_observation& n, node_number other) {
    return n.connected && !n.connected->contains(other);
  };
  for (auto a = o.nodes.begin(); a != o.nodes.end(); ++a)
    for (auto b = a + 1; b != o.nodes.end(); ++b) {
      if (!is_running(*a) || !is_running(*b) || !(lacks(*a, b->id) || lacks(*b, a->id)))
        continue;
      auto& f = add(out, code::link_broken,
                    "nodes " + a->name + " and " + b->name + " both run, but the link between them is broken",
                    "check that each can connect to the other's peer address: routes, firewalls and certificates");
      f.subject = "link " + a->name + " " + b->name;
      f.detail = a->address + " and " + b->address;
    }
}

/// The setting as an operator knows it.
std::string setting_title(const std::string& name) {
  auto account = std::string{account_of_setting(name)};
  if (account.empty())
    return "--" + name;
  auto section = "[" + account_setting(account) + "]";
  if (name == identity_setting(account))
    return "the owner of the key of " + section;
  return (name == limits_setting(account) ? "a rate limit or the list-lag of " : "the provider, URL or mode of ") +
         section;
}

void check_setting(const std::string& name, const std::map<std::string, node_names>& nodes_by_value, findings& out) {
  auto usual = std::max_element(nodes_by_value.begin(), nodes_by_value.end(),
                                [](const auto& a, const auto& b) { return a.second.size() < b.second.size(); });
  node_names others;
  std::string values;
  for (const auto& [value, names] : nodes_by_value) {
    if (value != usual->first)
      others.insert(others.end(), names.begin(), names.end());
    values.append(values.empty() ? "" : "; ").append(listed(names)).append(": ");
    values.append(value.empty() ? "not set" : value);
  }
  auto account = account_of_setting(name);
  bool is_provider = name == provider_setting || (!account.empty() && name != limits_setting(account));
  auto& f =
      add(out, is_provider ? code::provider_differs : code::setting_differs,
          setting_title(name) + " on " + named("node", others) + " differs from that on " + listed(usual->second) +
              (is_provider ? ", so payments could go to the wrong account"
                           : ", so behaviour depends on which node handles a request"),
          "give all nodes the same value, and restart those that you change");
  f.subject = account.empty() ? "--" + name : name;
  f.detail = std::move(values);
}

/// A node that does not use a setting does not report it, and is not compared.
void check_settings(const cluster_observation& o, findings& out) {
  std::map<std::string, std::map<std::string, node_names>> settings;
  for (const auto& n : o.nodes)
    for (const auto& [name, value] : n.settings)
      settings[name][value].push_back(n.name);
  for (const auto& [name, nodes_by_value] : settings)
    if (nodes_by_value.size() > 1)
      check_setting(name, nodes_by_value, out);
}

// ---- partitions -----------------------------------------------------------------------------------------------------

/// The likely cause of a missing leader, and its fix.
std::pair<std::string, std::string> explain_leaderless(const cluster_observation& o, const partition_observation& p) {
  node_names away;
  for (auto id : p.voters)
    if (!can_reach(o, id))
      away.push_back(peer_name(o, id));
  if (p.voters.empty())
    for (const auto& n : o.nodes)
      if (!n.is_reachable)
        away.push_back(n.name);
  if (!away.empty() && 2 * away.size() >= p.voters.size())
    return {(p.voters.empty() ? "; no reachable node has a replica"
                              : "; it needs a majority of its " + counted(p.voters.size(), "voter")) +
                ", and " + listed(away) + " cannot be reached",
            "start them; if they are lost for good, see: sluicectl cluster recover --help"};
  if (std::any_of(p.replicas.begin(), p.replicas.end(), [](const auto& r) { return r.is_halted; }))
    return {"; its replicas have different data, and no majority agrees",
            "restart its nodes; if this happens again, restore a backup"};
  if (std::ranges::any_of(p.replicas, &replica_observation::is_before_fault))
    return {"; its next log entry fails", "see the finding ENTRY_FAILING"};
  auto rejoining = static_cast<std::size_t>(std::count_if(
      p.replicas.begin(), p.replicas.end(), [](const auto& r) { return r.is_rejoining && !r.is_learner; }));
  if (rejoining > 0 && 2 * (rejoining + away.size()) >= p.voters.size())
    return {"; " + counted(rejoining, "voter") + " of " + std::to_string(p.voters.size()) +
                " cannot vote after a loss of data or a rollback",
            "start the other voters; if all are running, see: sluicectl cluster recover --help"};
  return {"", "an election should choose one within seconds"};
}

void check_leader(const cluster_observation& o, const partition_observation& p, findings& out) {
  if (p.leader != 0)
    return;
  auto [cause, fix] = explain_leaderless(o, p);
  auto subject = "partition " + std::to_string(p.id);
  auto& f = add(out, code::partition_leaderless,
                subject + " has no leader, so its events" + (p.events.empty() ? "" : " (" + listed(p.events) + ")") +
                    " are unavailable" + cause,
                std::move(fix));
  f.subject = std::move(subject);
  f.detail = "term " + std::to_string(p.term) + ", index " + std::to_string(p.applied);
}

bool is_stalled(const partition_observation& p, const replica_observation& r) {
  bool needs_checkpoint = r.applied + 1 < p.first;
  return !r.is_halted && !r.is_before_fault &&
         r.stalled_for >= (needs_checkpoint ? milliseconds{transfer_stall_max} : stall_max);
}

void check_replicas(const cluster_observation& o, const peer_observation& n, findings& out) {
  auto halted = replicas_where(o, n.id, [](const auto& p, const auto& r) { return r.is_halted && p.leader != 0; });
  if (!halted.empty())
    add_for(out, n, code::replica_halted,
            "has stopped its replica of " + named_partitions(halted) + ", whose data differs from the other voters'",
            "restart that node");
  if (!n.is_reachable) // which explains everything below
    return;
  auto unreported = partitions_where(o, [&](const auto& p) { return is_voter(p, n.id) && !replica_on(p, n.id); });
  if (!unreported.empty())
    add_for(out, n, code::replica_unreported, "has not reported its state of " + named_partitions(unreported) + " yet",
            "wait for it to finish starting");
  if (auto stalled = replicas_where(o, n.id, is_stalled); !stalled.empty())
    add_for(out, n, code::replica_stalled, "makes no progress in " + named_partitions(stalled),
            "check its disk, its log and its link to the leader; then restart it");
  auto lagging = replicas_where(o, n.id, [](const auto& p, const auto& r) {
    return r.lag > lag_max && !r.is_learner && !is_stalled(p, r); // a learner is expected to be behind
  });
  if (!lagging.empty())
    add_for(out, n, code::replica_lagging,
            "is more than " + std::to_string(lag_max) + " entries behind in " + named_partitions(lagging),
            "check its disk and network");
}

void check_replication(const cluster_observation& o, findings& out) {
  auto factor = std::to_string(o.replication);
  if (auto active = active_members(o); active < o.replication)
    add(out, code::too_few_members,
        "the cluster has " + counted(active, "active member") + ", but its replication factor is " + factor,
        how_to_add_members(o));
  auto few = partitions_where(o, [&](const auto& p) { return !p.voters.empty() && p.voters.size() < o.replication; });
  if (!few.empty())
    add(out, code::partition_under_replicated, "fewer than " + factor + " voters hold " + named_partitions(few),
        "the cluster adds replicas by itself once it has enough members");
}

/// Without zones, or with a single one, the operator has not asked to survive the loss of one.
void check_zones(const cluster_observation& o, findings& out) {
  std::set<std::string> zones;
  for (const auto& n : o.nodes)
    if (n.is_member && !n.zone.empty())
      zones.insert(n.zone);
  if (zones.size() < 2 || o.replication < 3)
    return;
  for (const auto& zone : zones) {
    auto is_there = [&](node_number id) { return find_peer(o, id) != nullptr && find_peer(o, id)->zone == zone; };
    auto exposed = partitions_where(o, [&](const auto& p) {
      return p.voters.size() == o.replication && 2 * std::ranges::count_if(p.voters, is_there) > std::ssize(p.voters);
    });
    if (!exposed.empty())
      add(out, code::zone_has_majority, "the loss of zone " + zone + " would stop " + named_partitions(exposed),
          "run members in at least three zones")
          .subject = "zone " + zone;
  }
}

/// A node that does not report its backup may have one.
void check_backups(const cluster_observation& o, findings& out) {
  auto lacks_backup = [&](node_number id) {
    const auto* n = find_peer(o, id);
    return n != nullptr && n->backup_destination == "";
  };
  auto missing = partitions_where(
      o, [&](const auto& p) { return !p.voters.empty() && std::ranges::all_of(p.voters, lacks_backup); });
  node_names without;
  for (const auto& n : o.nodes)
    if (n.is_member && lacks_backup(n.id))
      without.push_back(n.name);
  if (!missing.empty() &&
      std::ranges::any_of(o.nodes, [](const auto& n) { return !n.backup_destination.value_or("").empty(); }))
    add(out, code::backup_incomplete,
        "the continuous backup lacks " + named_partitions(missing) + ", so it cannot be restored to the present",
        "set backup-destination on " + named("node", without));
  else if (auto separate = nodes_with_separate_backups(o); !separate.empty())
    add(out, code::backup_incomplete,
        "backup-destination is not the same folder on " + named("node", separate) +
            ", so each has only a part of the backup",
        "mount one shared folder on all members, or use a bucket");
}

/// Without a leader of partition 0, every command that changes the cluster is refused.
void defer_changes(const cluster_observation& o, findings& out) {
  if (o.partitions.empty() || !lacks_leader(o.partitions.front()))
    return;
  for (auto& f : out)
    if (f.fix.find("sluicectl cluster ") != std::string::npos && f.fix.find("cluster recover") == std::string::npos)
      f.fix = "first bring back a majority of the nodes; then " + f.fix;
}

// ---- notices --------------------------------------------------------------------------------------------------------

void note_drain(const cluster_observation& o, const peer_observation& n, findings& out) {
  if (!n.is_draining)
    return;
  if (auto held = partitions_held(o, n.id); held > 0) {
    add_for(out, n, code::node_draining, "is draining: it still holds " + counted(held, "partition"));
    return;
  }
  add_for(out, n, code::node_draining,
          n.is_reachable ? "is draining: it holds no partition and can be stopped"
                         : "is draining: it holds no partition and is stopped",
          "to use it again, run it and: sluicectl cluster activate " + n.name + "; to remove it" +
              (active_members(o) < o.replication ? ", first " + how_to_add_members(o)
                                                 : ": sluicectl cluster remove " + n.name));
}

void note_versions(const cluster_observation& o, findings& out) {
  std::map<std::string, node_names> versions;
  auto common_level = o.nodes.front().feature_level;
  for (const auto& n : o.nodes) {
    common_level = std::min(common_level, n.feature_level);
    if (!n.version.empty())
      versions[n.version].push_back(n.name);
  }
  if (versions.size() > 1) {
    std::string text;
    for (const auto& [version, names] : versions)
      text.append(text.empty() ? "" : "; ").append(version).append(" on ").append(listed(names));
    add(out, code::versions_differ, "the nodes run different versions: " + text);
  }
  auto level = std::to_string(common_level);
  if (common_level > o.feature_level)
    add(out, code::feature_level_available,
        "all nodes support feature level " + level + ", but it is not active, so the faults that it corrects remain",
        "start all nodes without --postpone-activation, or run: sluicectl cluster activate-feature " + level +
            "; older versions cannot join after that");
}

void note_replicas(const cluster_observation& o, findings& out) {
  auto surplus = partitions_where(o, [&](const auto& p) { return p.voters.size() > o.replication; });
  if (o.replication > 0 && !surplus.empty())
    add(out, code::replica_surplus,
        "more than " + counted(o.replication, "voter") + " for " + named_partitions(surplus) +
            ": a replica has moved, and its old copy is removed soon");
  for (const auto& n : o.nodes) {
    auto copying = replicas_where(o, n.id, [](const auto&, const auto& r) { return r.is_learner && !r.is_rejoining; });
    if (!copying.empty())
      add_for(out, n, code::replica_copying, "is copying " + named_partitions(copying));
    auto rejoining = replicas_where(o, n.id, [](const auto&, const auto& r) { return r.is_rejoining; });
    if (!rejoining.empty())
      add_for(out, n, code::replica_rejoining,
              "is copying " + named_partitions(rejoining) + " again: it does not vote there until it has caught up");
  }
  if (auto active = active_members(o); o.replication == 1 && active >= 2)
    add(out, code::single_replica, "each partition has only 1 copy",
        std::string{active < 3 ? "add a third node with: sluicectl cluster token, then " : ""} +
            "keep three with: sluicectl cluster replication 3");
}

} // namespace

std::size_t partitions_held(const cluster_observation& o, node_number node) {
  return partitions_where(
             o, [node](const auto& p) { return p.leader == node || is_voter(p, node) || replica_on(p, node); })
      .size();
}

std::vector<std::string> nodes_with_separate_backups(const cluster_observation& o) {
  auto misses = [](const peer_observation& reader, const peer_observation& writer) {
    constexpr std::chrono::seconds margin{2}; // for the difference of their clocks
    return writer.backup_began != wall_time{} && reader.backup_listed > writer.backup_began + margin &&
           !reader.backup_writers.contains(writer.id);
  };
  node_names names;
  for (const auto& a : o.nodes)
    if (std::ranges::any_of(o.nodes, [&](const auto& b) {
          return a.id != b.id && a.backup_destination == b.backup_destination && misses(a, b) && misses(b, a);
        }))
      names.push_back(a.name);
  return names;
}

findings diagnose_cluster(const cluster_observation& o) {
  findings out;
  if (o.nodes.empty()) // the node has no catalogue yet
    return out;
  for (const auto& n : o.nodes)
    check_peer(o, n, out);
  for (auto& f : diagnose_accounts(o))
    out.push_back(std::move(f));
  check_links(o, out);
  check_settings(o, out);
  for (const auto& p : o.partitions)
    check_leader(o, p, out);
  for (const auto& n : o.nodes)
    check_replicas(o, n, out);
  check_replication(o, out);
  check_zones(o, out);
  check_backups(o, out);
  for (const auto& n : o.nodes)
    note_drain(o, n, out);
  note_versions(o, out);
  note_replicas(o, out);
  defer_changes(o, out);
  return out;
}

} // namespace sluice::diagnosis
