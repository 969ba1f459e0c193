#include "cluster/placement.hpp"

#include "base/core/hash/hash.hpp"

#include <algorithm>
#include <map>

namespace sluice {

namespace {

/// Any hash will do; of 400,000 tried, this one spreads 16 and 64 partitions most evenly over the nodes 1 to 3, 4, … 9.
constexpr std::uint64_t seed = 350'285;

/// For ever the same: another formula would move every replica of every cluster.
std::uint64_t weight_of(partition_id partition, node_id node) {
  return mix(mix(partition.value + seed) + 0x9E3779B97F4A7C15ull * node.value);
}

bool heavier(partition_id partition, node_id a, node_id b) {
  auto of_a = weight_of(partition, a);
  auto of_b = weight_of(partition, b);
  return of_a != of_b ? of_a > of_b : a < b;
}

} // namespace

raft::membership target_of(partition_id partition, std::vector<placement_candidate> candidates, unsigned replication) {
  std::ranges::sort(candidates, [&](const auto& a, const auto& b) { return heavier(partition, a.node, b.node); });
  raft::membership target;
  std::map<std::string_view, unsigned> copies; // by zone
  auto drawbacks = [&](const placement_candidate& c) {
    return std::pair{c.is_dead, c.zone.empty() ? 0 : copies[c.zone]};
  };
  while (target.voters.size() < replication && !candidates.empty()) {
    auto best = std::ranges::min_element(candidates, {}, drawbacks); // the first of equals
    target.voters.insert(best->node);
    ++copies[best->zone];
    candidates.erase(best);
  }
  return target;
}

std::vector<node_id> preferred_leaders(const std::vector<raft::membership>& members,
                                       const std::vector<node_id>& may_lead) {
  std::map<node_id, std::uint32_t> leads;
  for (auto node : may_lead)
    leads.emplace(node, 0);
  // The voter with the fewest others.
  auto fewest = [&](std::uint32_t p, node_id now) {
    auto best = now;
    for (auto node : members[p].voters) {
      auto count = leads.find(node);
      if (node == now || count == leads.end())
        continue;
      auto least = !best ? 0 : best == now ? leads[best] - 1 : leads[best];
      if (!best || count->second < least || (best != now && count->second == least && heavier({p}, node, best)))
        best = node;
    }
    return best;
  };
  std::vector<node_id> leaders(members.size());
  // Once through deals them out. The last ones may find only voters that have many: those before make room, until
  // nobody can. Each change brings two counts closer together, so it ends.
  for (bool moved = true; moved;) {
    moved = false;
    for (std::uint32_t p = 0; p < members.size(); ++p) {
      auto best = fewest(p, leaders[p]);
      if (best == leaders[p])
        continue;
      if (leaders[p])
        --leads[leaders[p]];
      ++leads[best];
      leaders[p] = best;
      moved = true;
    }
  }
  return leaders;
}

} // namespace sluice
