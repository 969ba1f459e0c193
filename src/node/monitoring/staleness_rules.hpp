// Which stale partitions mean that this node is cut off, and not that the partition has no leader.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

namespace sluice::node {

struct partition_news {
  bool is_stale = false;         // see views::leader_liveness
  bool is_led_elsewhere = false; // a recent status of a peer names a leader for it
};

/// The stale partitions that another node may be able to serve. A partition that the peers also lack is left out, because
/// a load balancer has no better choice. A node without news of any partition cannot tell, and counts as cut off.
inline std::vector<std::uint32_t> cut_off_partitions(const std::vector<partition_news>& partitions) {
  bool are_all_stale = std::all_of(partitions.begin(), partitions.end(), [](const auto& p) { return p.is_stale; });
  std::vector<std::uint32_t> cut_off;
  for (std::uint32_t p = 0; p < partitions.size(); ++p)
    if (partitions[p].is_stale && (are_all_stale || partitions[p].is_led_elsewhere))
      cut_off.push_back(p);
  return cut_off;
}

} // namespace sluice::node
