#include "services/control/policy/replica_placer.hpp"

#include "services/control/policy/connectivity.hpp"

#include <algorithm>
#include <ranges>
#include <tuple>
#include <utility>

namespace sluice::control {

namespace {

bool is_repairing(const domain::catalogue_update& catalogue) {
  return std::ranges::any_of(catalogue.nodes,
                             [](const auto& n) { return n.has_data() && n.liveness != domain::liveness::alive; });
}

/// The partitions whose turn it is during a repair, and whether each is being copied. All leaders rank them alike: those that
/// are being copied, and then those with the fewest reachable voters.
std::map<partition_id, bool> next_to_copy(const cluster_view& view) {
  std::set<std::tuple<bool, std::ptrdiff_t, partition_id>> ranked;
  auto leaders = leader_reports(view);
  for (std::uint32_t p = 0; p < leaders.size(); ++p) {
    if (leaders[p].replica == nullptr)
      continue;
    const auto& present = leaders[p].replica->members;
    auto is_reachable = [&](node_id n) { return are_linked(view, leaders[p].node, n); };
    auto is_missing = [&](node_id n) { return !present.voters.contains(n) && is_reachable(n); };
    bool is_copying = std::ranges::any_of(present.learners, is_reachable);
    if (is_copying || std::ranges::any_of(wanted_members(*view.catalogue, {p}).voters, is_missing))
      ranked.emplace(!is_copying, std::ranges::count_if(present.voters, is_reachable), partition_id{p});
  }
  std::map<partition_id, bool> first;
  for (const auto& [is_waiting, live, partition] : ranked | std::views::take(replica_placer::repairs_max))
    first[partition] = !is_waiting;
  return first;
}

/// For each wanted voter that is unreachable, a reachable one stays that would otherwise be removed. A leader that has
/// just started has no reports yet, and then keeps all voters.
raft::membership with_live_copies(const cluster_view& view, const raft::membership& present, raft::membership target) {
  auto lacking = std::ranges::count_if(target.voters, [&](node_id n) { return !is_linked(view, n); });
  for (auto voter : present.voters)
    if (lacking > 0 && is_responsive(view, voter) && target.voters.insert(voter).second)
      --lacking;
  return target;
}

} // namespace

replica_placer::replica_placer(std::set<partition_id> departed) : departed_{std::move(departed)} {}

std::optional<std::set<partition_id>> replica_placer::allowed_copies(const observation& seen) {
  auto before = std::exchange(next_since_, {});
  if (!is_repairing(*seen.cluster.catalogue))
    return std::nullopt;
  std::set<partition_id> allowed;
  for (auto [partition, is_copying] : next_to_copy(seen.cluster)) {
    auto since = next_since_[partition] = before.try_emplace(partition, seen.now).first->second;
    if (is_copying || seen.now - since >= report_lifetime)
      allowed.insert(partition);
  }
  return allowed;
}

void replica_placer::move_replicas(const observation& seen, bool is_requested, actions& out) {
  const auto& view = seen.cluster;
  const auto& catalogue = *view.catalogue;
  auto members = active_members(catalogue);
  if (members.empty())
    return;
  const raft::membership alone{{view.self}, {}};
  bool keeps_only_replicas =
      !is_requested && catalogue.replication == 1 && std::ranges::find(members, view.self) != members.end();
  auto allowed = allowed_copies(seen);
  for (std::uint32_t p = 0; p < seen.replicas.size(); ++p) {
    const auto& present = seen.replicas[p].consensus.members;
    if (!seen.replicas[p].leading || (keeps_only_replicas && present == alone))
      continue;
    auto target = wanted_members(catalogue, {p});
    if (target != present)
      moving_.insert({p});
    else if (moving_.erase({p}) == 0) // otherwise the leader may still have a target that is no longer wanted
      continue;
    if (allowed && !allowed->contains({p}) &&
        std::ranges::any_of(target.voters, [&](node_id n) { return !has_replica(present, n); }))
      target.voters = present.voters; // sent all the same, since the leader keeps its last target
    out.emplace_back(change_replicas{{p}, with_live_copies(view, present, std::move(target))});
  }
}

void replica_placer::place(const observation& seen, actions& out) {
  move_replicas(seen, false, out);
}

void replica_placer::spread(const observation& seen, actions& out) {
  move_replicas(seen, true, out);
}

void replica_placer::track_departures(const observation& seen, actions& out) {
  const auto& catalogue = *seen.cluster.catalogue;
  auto self = seen.cluster.self;
  bool is_active = std::ranges::any_of(catalogue.nodes, [self](const auto& n) {
    return n.id == self && n.state == domain::node_state::active && n.liveness != domain::liveness::dead;
  });
  auto leaders = leader_reports(seen.cluster);
  for (std::uint32_t p = 0; p < std::min(seen.replicas.size(), leaders.size()); ++p) {
    partition_id partition{p};
    const auto* leader = leaders[p].replica;
    const auto& local = seen.replicas[p].consensus;
    if (leader == nullptr || leader->term < local.term)
      continue;
    // A report may be older than the local log, which may just have made this node a member again.
    bool has_left = !has_replica(leader->members, self) && !local.members.voters.empty() &&
                    leader->members_index >= local.members_index;
    auto& since = waiting_since_.try_emplace(partition, seen.now).first->second;
    if (departed_.contains(partition) != has_left) {
      if (has_left)
        departed_.insert(partition);
      else
        departed_.erase(partition);
      since = seen.now;
      out.emplace_back(store_departure{partition, has_left, {leader->term, seen.replicas[p].applied}});
    }
    if (!is_active)
      since = seen.now;
    bool is_committed = leader->members_index > 0 && leader->members_index <= leader->commit;
    if (has_left && is_committed && !local.leader && seen.now - since >= delete_after &&
        (catalogue.replication == 1 || !wanted_members(catalogue, partition).voters.contains(self)))
      out.emplace_back(delete_replica{partition, leader->members_term, leader->members_index});
  }
}

} // namespace sluice::control
