#include "services/control/policy/replica_placer.hpp"

#include "cluster/placement.hpp"

#include <algorithm>
#include <utility>

namespace sluice::control {

namespace {

void move_replicas(const observation& seen, bool is_requested, actions& out) {
  const auto& catalogue = *seen.cluster.catalogue;
  auto members = active_members(catalogue);
  if (members.empty())
    return;
  const raft::membership alone{{seen.cluster.self}, {}};
  bool keeps_only_replicas =
      !is_requested && catalogue.replication == 1 && std::ranges::find(members, seen.cluster.self) != members.end();
  for (std::uint32_t p = 0; p < seen.replicas.size(); ++p) {
    const auto& present = seen.replicas[p].consensus.members;
    if (!seen.replicas[p].leading || (keeps_only_replicas && present == alone))
      continue;
    auto target = target_of({p}, members, catalogue.replication);
    if (target != present)
      out.emplace_back(change_replicas{{p}, std::move(target)});
  }
}

} // namespace

replica_placer::replica_placer(std::set<partition_id> departed) : departed_{std::move(departed)} {}

void replica_placer::place(const observation& seen, actions& out) {
  move_replicas(seen, false, out);
}

void replica_placer::spread(const observation& seen, actions& out) {
  move_replicas(seen, true, out);
}

void replica_placer::track_departures(const observation& seen, actions& out) {
  const auto& catalogue = *seen.cluster.catalogue;
  auto self = seen.cluster.self;
  auto members = active_members(catalogue);
  bool is_active = std::find(members.begin(), members.end(), self) != members.end();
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
        (catalogue.replication == 1 || !target_of(partition, members, catalogue.replication).voters.contains(self)))
      out.emplace_back(delete_replica{partition, leader->members_term, leader->members_index});
  }
}

} // namespace sluice::control
