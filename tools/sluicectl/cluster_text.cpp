#include "cluster_text.hpp"

#include "domain/cancel_policy.hpp"
#include "fields.hpp"
#include "output.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <optional>

namespace sluice::ctl {

namespace {

using codec::document;

std::string lower(std::string text) {
  std::transform(text.begin(), text.end(), text.begin(),
                 [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; });
  return text;
}

std::string plural(std::int64_t count, const std::string& noun) {
  bool ends_in_y = noun.ends_with('y');
  return grouped(count) + " " + (count == 1 ? noun : ends_in_y ? noun.substr(0, noun.size() - 1) + "ies" : noun + "s");
}

std::string joined(const std::vector<std::string>& parts) {
  std::string text;
  for (const auto& part : parts)
    text += (text.empty() ? "" : ", ") + part;
  return text;
}

/// "3, 4, 5 and 9 more"
std::string some_of(const std::vector<std::string>& parts) {
  constexpr std::size_t shown_max = 8;
  if (parts.size() <= shown_max)
    return joined(parts);
  return joined({parts.begin(), parts.begin() + shown_max}) + " and " + std::to_string(parts.size() - shown_max) +
         " more";
}

/// "partition 3", "partitions 3, 4"
std::string partitions_named(const std::vector<std::string>& ids) {
  return (ids.size() == 1 ? "partition " : "partitions ") + some_of(ids);
}

bool has_state(const document& node, std::string_view state) {
  return text_in(node, "state") == state;
}

/// Older nodes do not report this: they count as reachable.
bool reachable(const document& node) {
  const auto* found = node.find("reachable");
  return found == nullptr || found->boolean;
}

bool is_learner(const document& replica) {
  return text_in(replica, "kind") == "LEARNER";
}

/// Ids of a partition's voters, including those that have not reported lately and so are missing from its replicas.
std::vector<std::int64_t> voters_of(const document& partition) {
  std::vector<std::int64_t> ids;
  for (const auto& id : list_in(partition, "voters"))
    ids.push_back(id.integer);
  if (ids.empty())
    for (const auto& r : list_in(partition, "replicas"))
      if (!is_learner(r))
        ids.push_back(number_in(r, "node"));
  return ids;
}

/// Whether a voter is missing from the list of replicas, because it has not reported.
bool is_silent(const document& partition, std::int64_t voter) {
  const auto& said = list_in(partition, "replicas");
  return std::none_of(said.begin(), said.end(), [voter](const auto& r) { return number_in(r, "node") == voter; });
}

/// The nodes by id, without removed ones.
class node_list {
public:
  explicit node_list(const document& cluster) {
    for (const auto& node : list_in(cluster, "nodes"))
      if (!has_state(node, "REMOVED"))
        all_[number_in(node, "id")] = &node;
  }

  const std::map<std::int64_t, const document*>& all() const { return all_; }

  const document* find(std::int64_t id) const {
    auto found = all_.find(id);
    return found == all_.end() ? nullptr : found->second;
  }

  /// The name of a node, or "node 7" if it has none.
  std::string name_of(std::int64_t id) const {
    const auto* node = find(id);
    auto name = node ? text_in(*node, "name") : std::string{};
    return name.empty() ? "node " + std::to_string(id) : name;
  }

private:
  std::map<std::int64_t, const document*> all_;
};

/// The feature level that all nodes support; 0 if one does not report it.
std::int64_t level_of_all(const node_list& nodes) {
  std::optional<std::int64_t> least;
  for (const auto& [id, node] : nodes.all())
    least = std::min(least.value_or(std::numeric_limits<std::int64_t>::max()), number_in(*node, "featureLevel"));
  return least.value_or(0);
}

std::string size_text(std::int64_t bytes) {
  constexpr std::int64_t gib = std::int64_t{1} << 30;
  return bytes >= gib ? tenths(bytes / (gib / 10)) + " GiB" : grouped(bytes >> 20) + " MiB";
}

void add_nodes(std::vector<std::string>& lines, const node_list& nodes) {
  table t{{"NODE", "ID", "ROLE", "STATE", "REACHABLE", "PEER ADDRESS", "HTTP ADDRESS", "VERSION", "DISK FREE"}};
  for (const auto& [id, node] : nodes.all()) {
    const auto* disk = node->find("diskFreeBytes");
    t.add({nodes.name_of(id), std::to_string(id), lower(text_in(*node, "role")), lower(text_in(*node, "state")),
           reachable(*node) ? "yes" : "NO", text_in(*node, "peerAddress"), text_in(*node, "httpAddress"),
           text_in(*node, "version"), disk ? size_text(disk->integer) : std::string{}});
  }
  for (auto& line : t.lines())
    lines.push_back(std::move(line));
}

void add_partitions(std::vector<std::string>& lines, const document& cluster, const node_list& nodes) {
  table t{{"PARTITION", "LEADER", "TERM", "INDEX", "LAG", "REPLICAS"}};
  for (const auto& p : list_in(cluster, "partitions")) {
    std::int64_t lag = 0;
    std::vector<std::string> replicas;
    for (const auto& r : list_in(p, "replicas")) {
      lag = std::max(lag, number_in(r, "lag"));
      replicas.push_back(nodes.name_of(number_in(r, "node")) + (is_learner(r) ? " (learner)" : ""));
    }
    for (auto id : voters_of(p))
      if (is_silent(p, id))
        replicas.push_back(nodes.name_of(id) + " (silent)");
    auto leader = number_in(p, "leader");
    t.add({figure_in(p, "id"), leader == 0 ? "NONE" : nodes.name_of(leader), figure_in(p, "term"),
           figure_in(p, "index"), std::to_string(lag), joined(replicas)});
  }
  for (auto& line : t.lines())
    lines.push_back(std::move(line));
}

std::int64_t active_members(const node_list& nodes) {
  return std::count_if(nodes.all().begin(), nodes.all().end(), [](const auto& n) {
    return text_in(*n.second, "role") == "MEMBER" && has_state(*n.second, "ACTIVE");
  });
}

/// What to do when there are fewer active members than copies.
std::string more_members(std::int64_t active, std::int64_t replication) {
  auto fits = active >= 3 ? 3 : 1; // copies are 1, 3 or 5
  return "add a node with: sluicectl cluster token" +
         (active > 0 && fits < replication
              ? ", or keep fewer than " + std::to_string(replication) + " copies with: sluicectl cluster replication " +
                    std::to_string(fits) + (fits == 1 ? " (whoever loses that one disk loses its events)" : "")
              : std::string{});
}

void tell_nodes(std::vector<std::string>& told, const document& cluster, const node_list& nodes) {
  auto active = active_members(nodes);
  for (const auto& [id, node] : nodes.all()) {
    auto address = text_in(*node, "peerAddress");
    bool is_done = has_state(*node, "DRAINING") && held_by(cluster, text_in(*node, "name")) == 0; // see cluster_notes
    if (!reachable(*node) && !is_done)
      told.push_back(
          "node " + nodes.name_of(id) + (address.empty() ? "" : " at " + address) +
          " cannot be reached: start it, or if its disk is lost, replace it with: sluicectl cluster replace " +
          nodes.name_of(id));
    const auto* disk = node->find("diskFreeBytes");
    if (disk != nullptr && disk->integer < disk_worth_telling)
      told.push_back("node " + nodes.name_of(id) + " has " + size_text(disk->integer) +
                     " of disk left: free some space, or the node stops when the disk is full");
    if (auto since = text_in(*node, "paymentProviderAwaySince"); !since.empty())
      told.push_back("the payment provider has not answered node " + nodes.name_of(id) + " since " + since +
                     ": payments wait or fail, and holds still lapse on time; check the provider and the network");
    if (flag_in(*node, "memoryFull"))
      told.push_back(
          "node " + nodes.name_of(id) +
          " has used 95 % of its memory limit: nobody new can join its waiting lines; raise --memory-limit-mib, or add "
          "a node (see: sluicectl cluster advise)");
  }
  auto replication = number_in(cluster, "replication");
  if (active < replication)
    told.push_back("there are " + plural(active, "active member") + ", but the replication is " +
                   std::to_string(replication) + ": " + more_members(active, replication));
}

/// Describes a partition without a leader, with the likely cause and what to do.
std::string leaderless(const document& p, const node_list& nodes) {
  std::vector<std::string> away;
  auto voters = voters_of(p);
  for (auto id : voters) {
    const auto* node = nodes.find(id);
    if (node == nullptr || !reachable(*node))
      away.push_back(nodes.name_of(id));
  }
  auto text = "partition " + figure_in(p, "id") + " has no leader in term " + figure_in(p, "term") + " at index " +
              figure_in(p, "index") + ", so its events stand still";
  if (voters.empty()) {
    for (const auto& [id, node] : nodes.all())
      if (!reachable(*node))
        away.push_back(nodes.name_of(id));
    if (!away.empty())
      return text + ": no node that answers has a copy, and " + some_of(away) +
             " cannot be reached: start them; if they are lost for good, see: sluicectl cluster recover --help";
  }
  if (2 * away.size() >= voters.size() && !voters.empty())
    return text + ": it needs a majority of its " + std::to_string(voters.size()) + " voters, and " + some_of(away) +
           " cannot be reached: start them; if they are lost for good, see: sluicectl cluster recover --help";
  const auto& replicas = list_in(p, "replicas");
  if (std::any_of(replicas.begin(), replicas.end(), [](const auto& r) { return flag_in(r, "halted"); }))
    return text + ": its replicas have different data, and no majority agrees. Restart its nodes; if this comes back, "
                  "restore a backup";
  return text + ": an election should choose one within seconds";
}

/// Reports nodes that answer but have not reported their replicas: they have just started, perhaps with an empty disk.
void tell_silent(std::vector<std::string>& told, const document& cluster, const node_list& nodes) {
  std::map<std::int64_t, std::vector<std::string>> silent;
  for (const auto& p : list_in(cluster, "partitions"))
    for (auto id : voters_of(p)) {
      const auto* node = nodes.find(id);
      if (node != nullptr && reachable(*node) && is_silent(p, id))
        silent[id].push_back(figure_in(p, "id"));
    }
  for (const auto& [id, partitions] : silent)
    told.push_back("node " + nodes.name_of(id) + " has not reported its state of " + partitions_named(partitions) +
                   " yet: look again in a second");
}

void tell_partitions(std::vector<std::string>& told, const document& cluster, const node_list& nodes) {
  auto replication = number_in(cluster, "replication");
  std::vector<std::string> thin;
  for (const auto& p : list_in(cluster, "partitions")) {
    if (number_in(p, "leader") == 0)
      told.push_back(leaderless(p, nodes));
    for (const auto& r : list_in(p, "replicas")) {
      auto lag = number_in(r, "lag");
      const auto* node = nodes.find(number_in(r, "node"));
      if (flag_in(r, "halted") && number_in(p, "leader") != 0)
        told.push_back("partition " + figure_in(p, "id") + ": the replica on " + nodes.name_of(number_in(r, "node")) +
                       " has stopped, because its data differs from another voter's; the leader is at index " +
                       figure_in(p, "index") + " of term " + figure_in(p, "term") + ": restart that node");
      // An unreachable node has been reported already, and a learner is expected to be behind.
      if (lag > lag_worth_telling && !is_learner(r) && node != nullptr && reachable(*node))
        told.push_back("partition " + figure_in(p, "id") + ": the replica on " + nodes.name_of(number_in(r, "node")) +
                       " is " + grouped(lag) + " entries behind index " + figure_in(p, "index") + " of term " +
                       figure_in(p, "term") + ": check that node's disk and network");
    }
    auto voters = static_cast<std::int64_t>(voters_of(p).size());
    if (voters > 0 && voters < replication)
      thin.push_back(figure_in(p, "id"));
  }
  if (!thin.empty())
    told.push_back("fewer than " + std::to_string(replication) + " voters hold " + partitions_named(thin) +
                   ": the cluster adds more by itself once there are enough members");
}

} // namespace

std::vector<std::string> cluster_lines(const document& cluster) {
  node_list nodes{cluster};
  std::vector<std::string> lines;
  auto epoch = cluster.find("epoch");
  lines.push_back("cluster      " + printable(text_in(cluster, "clusterId")) +
                  (epoch ? ", epoch " + std::to_string(epoch->integer) : ""));
  lines.push_back("version      " + printable(text_in(cluster, "version")));
  if (number_in(cluster, "replication") > 0)
    lines.push_back("replication  " + figure_in(cluster, "replication"));
  if (number_in(cluster, "featureLevel") > 0)
    lines.push_back("features     level " + figure_in(cluster, "featureLevel"));
  lines.emplace_back();
  add_nodes(lines, nodes);
  lines.emplace_back();
  add_partitions(lines, cluster, nodes);
  return lines;
}

std::vector<std::string> cluster_troubles(const document& cluster) {
  node_list nodes{cluster};
  std::vector<std::string> told;
  tell_nodes(told, cluster, nodes);
  tell_silent(told, cluster, nodes);
  tell_partitions(told, cluster, nodes);
  for (auto& line : told)
    line = printable(line);
  return told;
}

std::vector<std::string> cluster_notes(const document& cluster) {
  node_list nodes{cluster};
  std::vector<std::string> told;
  std::map<std::string, std::vector<std::string>> versions;
  auto replication = number_in(cluster, "replication");
  auto active = active_members(nodes);
  for (const auto& [id, node] : nodes.all()) {
    auto version = text_in(*node, "version");
    if (!version.empty())
      versions[version].push_back(nodes.name_of(id));
    if (!has_state(*node, "DRAINING"))
      continue;
    auto name = nodes.name_of(id);
    auto left = static_cast<std::int64_t>(held_by(cluster, text_in(*node, "name")));
    auto empty = std::string{"it holds no partition"} +
                 (reachable(*node) ? ": stop it, " : " and is stopped: start it again, and ") +
                 "take it back with: sluicectl cluster activate " + name + ", or ";
    told.push_back(
        "node " + name + " is draining: " +
        (left > 0 ? "it still holds " + plural(left, "partition")
                  : empty + (active < replication ? "to remove it for good, first " + more_members(active, replication)
                                                  : "remove it for good with: sluicectl cluster remove " + name)));
  }
  if (versions.size() > 1) {
    std::string text;
    for (const auto& [version, names] : versions)
      text += (text.empty() ? "" : "; ") + version + " on " + some_of(names);
    told.push_back("the nodes run different versions: " + text);
  }
  if (auto level = level_of_all(nodes); level > number_in(cluster, "featureLevel"))
    told.push_back("all nodes support feature level " + std::to_string(level) +
                   ": use it with: sluicectl cluster activate-feature " + std::to_string(level) +
                   "; older versions cannot join after that");
  if (level_of_all(nodes) >= domain::cancel_deadline_level &&
      number_in(cluster, "featureLevel") < domain::cancel_deadline_level)
    told.emplace_back("until feature level 5 is active, buyers can cancel for a full refund even after the event");
  std::map<std::string, std::vector<std::string>> learners;
  std::map<std::string, std::vector<std::string>> rejoining;
  for (const auto& p : list_in(cluster, "partitions"))
    for (const auto& r : list_in(p, "replicas")) {
      auto name = nodes.name_of(number_in(r, "node"));
      if (flag_in(r, "rejoining"))
        rejoining[name].push_back(figure_in(p, "id"));
      else if (is_learner(r))
        learners[name].push_back(figure_in(p, "id"));
    }
  std::vector<std::string> moving;
  for (const auto& p : list_in(cluster, "partitions"))
    if (replication > 0 && static_cast<std::int64_t>(voters_of(p).size()) > replication)
      moving.push_back(figure_in(p, "id"));
  if (!moving.empty())
    told.push_back("more than " + plural(replication, "voter") + " for " + partitions_named(moving) +
                   ": a replica has moved, and its old copy is removed soon");
  for (const auto& [name, partitions] : learners)
    told.push_back("node " + name + " is copying " + partitions_named(partitions));
  for (const auto& [name, partitions] : rejoining)
    told.push_back("node " + name + " is copying " + partitions_named(partitions) +
                   " again: it does not vote there until it has caught up");
  for (auto& line : told)
    line = printable(line);
  return told;
}

std::string thin_replication(const document& cluster) {
  auto active = active_members(node_list{cluster});
  auto replication = number_in(cluster, "replication");
  if (replication == 0 || replication >= 3 || active < 2)
    return {};
  return "each partition has only " + plural(replication, "copy") +
         (active < 3 ? ": add a third node with: sluicectl cluster token, then" : ":") +
         " keep three with: sluicectl cluster replication 3";
}

std::size_t held_by(const document& cluster, const std::string& name) {
  node_list nodes{cluster};
  std::size_t count = 0;
  for (const auto& p : list_in(cluster, "partitions")) {
    auto leader = number_in(p, "leader");
    bool holds = leader != 0 && nodes.name_of(leader) == name;
    for (auto id : voters_of(p))
      holds = holds || nodes.name_of(id) == name;
    for (const auto& r : list_in(p, "replicas"))
      holds = holds || nodes.name_of(number_in(r, "node")) == name;
    count += holds;
  }
  return count;
}

std::string join_command(const std::string& token, const std::vector<std::string>& peers, const std::string& name) {
  return "sluiced --name " + (name.empty() ? "NAME" : name) +
         " --data DIR --listen ADDRESS:8080 --peer-listen ADDRESS:7080 --payment-provider ADDRESS:8090 --join " +
         (peers.empty() ? "PEER-ADDRESS" : peers.front()) + " --join-token " + token;
}

} // namespace sluice::ctl
