#include "services/control/partition_summary.hpp"

#include <algorithm>
#include <map>

namespace sluice::control {

namespace {

/// Sets `leader` and `status`.
void choose_status(const std::vector<replica_summary>& reports, partition_summary& summary) {
  for (const auto& r : reports)
    if (r.status->leading() && (summary.status == nullptr || r.status->term() > summary.status->term())) {
      summary.status = r.status;
      summary.leader = r.node;
    }
  if (summary.status == nullptr)
    summary.status = std::max_element(reports.begin(), reports.end(), [](const auto& a, const auto& b) {
                       return a.status->applied() < b.status->applied();
                     })->status;
}

/// The status with the partition's latest members: `chosen`, or another one that knows a later committed change. The
/// leader's status may be a second old, and would show a voter that has just become a learner as a voter.
const proto::NodeStatus::Replica& with_newest_members(const std::vector<replica_summary>& reports,
                                                      const proto::NodeStatus::Replica& chosen) {
  const auto* newest = &chosen;
  for (const auto& r : reports)
    if (r.status->members_index() <= r.status->commit() && r.status->members_index() > newest->members_index())
      newest = r.status;
  return *newest;
}

partition_summary summarise_partition(std::uint32_t id, const std::vector<replica_summary>& reports) {
  partition_summary summary{.id = id};
  choose_status(reports, summary);
  const auto& members = with_newest_members(reports, *summary.status).members();
  for (auto voter : members.voters())
    summary.voters.push_back(node_id{voter});
  auto lists = [](const auto& nodes, node_id n) {
    return std::find(nodes.begin(), nodes.end(), n.value) != nodes.end();
  };
  for (auto r : reports) {
    r.is_voter = lists(members.voters(), r.node);
    r.lag = summary.status->commit() - std::min(summary.status->commit(), r.status->applied());
    if (r.is_voter || lists(members.learners(), r.node))
      summary.replicas.push_back(r);
  }
  return summary;
}

} // namespace

std::vector<partition_summary> summarise_partitions(const node_statuses& statuses) {
  std::map<std::uint32_t, std::vector<replica_summary>> reports;
  for (const auto& [node, status] : statuses)
    for (const auto& r : status->replicas())
      reports[r.partition()].push_back({.node = node, .status = &r});
  std::vector<partition_summary> all;
  all.reserve(reports.size());
  for (const auto& [id, replicas] : reports)
    all.push_back(summarise_partition(id, replicas));
  return all;
}

} // namespace sluice::control
