#include "sluicectl/cluster/cluster_text.hpp"

#include "base/core/text/ascii.hpp"
#include "platform/diagnosis/diagnose.hpp"
#include "platform/diagnosis/finding_json.hpp"
#include "sluicectl/cli/fields.hpp"
#include "sluicectl/cli/output.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace sluice::ctl {

namespace {

using json::document;

std::string joined(const std::vector<std::string>& parts) {
  std::string text;
  for (const auto& part : parts)
    text += (text.empty() ? "" : ", ") + part;
  return text;
}

bool has_state(const document& node, std::string_view state) {
  return text_in(node, "state") == state;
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

std::string size_text(std::int64_t bytes) {
  constexpr std::int64_t gib = std::int64_t{1} << 30;
  return bytes >= gib ? tenths(bytes / (gib / 10)) + " GiB" : grouped(bytes >> 20) + " MiB";
}

void add_nodes(std::vector<std::string>& lines, const node_list& nodes) {
  bool has_zones = std::ranges::any_of(nodes.all(), [](const auto& n) { return n.second->find("zone") != nullptr; });
  auto with_zone = [has_zones](std::vector<std::string> row, std::string zone) {
    if (has_zones)
      row.push_back(std::move(zone));
    return row;
  };
  table t{with_zone(
      {"NODE", "ID", "ROLE", "STATE", "REACHABLE", "PEER ADDRESS", "HTTP ADDRESS", "VERSION", "DISK FREE"}, "ZONE")};
  for (const auto& [id, node] : nodes.all()) {
    const auto* disk = node->find("diskFreeBytes");
    t.add(with_zone({nodes.name_of(id), std::to_string(id), ascii_lower_case(text_in(*node, "role")),
                     ascii_lower_case(text_in(*node, "state")), flag_in(*node, "reachable") ? "yes" : "NO",
                     text_in(*node, "peerAddress"), text_in(*node, "httpAddress"), text_in(*node, "version"),
                     disk ? size_text(disk->integer) : std::string{}},
                    text_in(*node, "zone")));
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

template <class Predicate>
std::vector<std::string> finding_texts(const document& cluster, const Predicate& matches) {
  std::vector<std::string> texts;
  for (const auto& f : cluster_findings(cluster))
    if (matches(f))
      texts.push_back(printable(diagnosis::operator_text(f)));
  return texts;
}

} // namespace

std::string repair_text(std::int64_t after_seconds) {
  if (after_seconds == 0)
    return "off";
  return "after " +
         (after_seconds % 60 == 0 ? std::to_string(after_seconds / 60) + " min" : std::to_string(after_seconds) + " s");
}

std::vector<std::string> cluster_lines(const document& cluster) {
  node_list nodes{cluster};
  std::vector<std::string> lines;
  auto epoch = cluster.find("epoch");
  lines.push_back("cluster      " + printable(text_in(cluster, "clusterId")) +
                  (epoch ? ", epoch " + std::to_string(epoch->integer) : ""));
  lines.push_back("version      " + printable(text_in(cluster, "version")));
  lines.push_back("replication  " + figure_in(cluster, "replication"));
  lines.push_back("features     level " + figure_in(cluster, "featureLevel"));
  lines.push_back("repair       " + repair_text(number_in(cluster, "repairAfterSeconds")));
  lines.emplace_back();
  add_nodes(lines, nodes);
  lines.emplace_back();
  add_partitions(lines, cluster, nodes);
  return lines;
}

diagnosis::findings cluster_findings(const document& cluster) {
  const auto* reported = cluster.find("findings");
  return reported != nullptr ? diagnosis::from_json(*reported) : diagnosis::findings{};
}

std::vector<std::string> cluster_troubles(const document& cluster) {
  return finding_texts(cluster, diagnosis::is_cluster_problem);
}

std::vector<std::string> sale_troubles(const document& cluster) {
  return finding_texts(cluster, [](const diagnosis::finding& f) {
    return f.severity != diagnosis::severity::notice && !diagnosis::is_cluster_problem(f);
  });
}

std::vector<std::string> cluster_notes(const document& cluster) {
  return finding_texts(cluster, [](const diagnosis::finding& f) {
    return f.severity == diagnosis::severity::notice && !diagnosis::is(f, diagnosis::code::single_replica);
  });
}

std::string thin_replication(const document& cluster) {
  auto texts = finding_texts(
      cluster, [](const diagnosis::finding& f) { return diagnosis::is(f, diagnosis::code::single_replica); });
  return texts.empty() ? std::string{} : texts.front();
}

namespace {

/// Lost nodes leave many partitions without a leader, all for one reason, so only the first few get a line each.
std::vector<std::string> brief_troubles(const document& cluster) {
  constexpr std::size_t shown_max = 4;
  std::vector<std::string> texts;
  std::map<std::string, std::size_t> counts; // by fix
  std::string others;
  for (const auto& f : cluster_findings(cluster)) {
    if (diagnosis::is(f, diagnosis::code::partition_leaderless) && ++counts[f.fix] > shown_max)
      others.append(others.empty() ? "" : ", ").append(f.subject.substr(f.subject.find(' ') + 1));
    else if (diagnosis::is_cluster_problem(f))
      texts.push_back(printable(diagnosis::operator_text(f)));
  }
  if (!others.empty())
    texts.push_back("further partitions without a leader: " + printable(others) + " (--json lists their events)");
  return texts;
}

} // namespace

std::vector<std::string> finding_lines(const document& cluster) {
  auto problems = brief_troubles(cluster);
  auto sales = sale_troubles(cluster);
  std::vector<std::string> lines;
  for (const auto* texts : {&problems, &sales})
    for (const auto& text : *texts)
      lines.push_back("! " + text);
  for (const auto& text : cluster_notes(cluster))
    lines.push_back("- " + text);
  if (!problems.empty())
    return lines;
  if (!sales.empty())
    lines.emplace_back("the nodes and partitions are healthy, but the lines marked with ! need attention");
  else if (auto thin = thin_replication(cluster); !thin.empty())
    lines.push_back("all is well until a node is lost: " + thin);
  else
    lines.emplace_back("all is well");
  return lines;
}

bool is_settled(const document& cluster) {
  using diagnosis::code;
  for (const auto& f : cluster_findings(cluster))
    if (diagnosis::is_cluster_problem(f) || diagnosis::is(f, code::replica_copying) ||
        diagnosis::is(f, code::replica_rejoining) || diagnosis::is(f, code::replica_surplus) ||
        diagnosis::is(f, code::restart_pending))
      return false;
  node_list nodes{cluster};
  return std::all_of(nodes.all().begin(), nodes.all().end(),
                     [](const auto& n) { return !flag_in(*n.second, "reachable") || flag_in(*n.second, "serving"); });
}

std::size_t held_by(const document& cluster, const std::string& name) {
  for (node_list nodes{cluster}; const auto& [id, node] : nodes.all())
    if (nodes.name_of(id) == name)
      return static_cast<std::size_t>(std::ranges::count_if(list_in(cluster, "partitions"), [id](const auto& p) {
        return std::ranges::contains(voters_of(p), id) || !is_silent(p, id);
      }));
  return 0;
}

std::string join_command(const std::string& token, const std::vector<std::string>& peers, const std::string& name) {
  auto peer = peers.empty() ? "PEER-ADDRESS" : peers.front();
  if (names_authority(token))
    return "sluicectl cluster setup " + (name.empty() ? "" : "--name " + name + " ") + "--join " + peer + " --token " +
           token;
  return "sluiced --name " + (name.empty() ? "NAME" : name) +
         " --data DIR --listen ADDRESS:8080 --peer-listen ADDRESS:7080 --payment-provider ADDRESS:8090 --join " + peer +
         " --join-token " + token;
}

} // namespace sluice::ctl
