#include "services/control/policy/capacity.hpp"

#include <algorithm>

namespace sluice::control {

std::vector<std::optional<bool>> full_partitions(const cluster_view& view) {
  auto lacks_memory = [&view](node_id node) {
    const auto* report = fresh_report(view, node);
    return report != nullptr && report->memory_full;
  };
  auto lacks_disk = [&view](node_id node) {
    const auto* report = fresh_report(view, node);
    return report != nullptr && report->disk_full;
  };
  std::vector<std::optional<bool>> full;
  for (const auto& leader : leader_reports(view)) {
    auto& is_full = full.emplace_back();
    if (leader.replica == nullptr)
      continue;
    const auto& [voters, learners] = leader.replica->members;
    // All replicas need the same memory, so when one is short of it the others soon will be.
    bool is_memory_short = std::any_of(voters.begin(), voters.end(), lacks_memory) ||
                           std::any_of(learners.begin(), learners.end(), lacks_memory);
    // The partition can do without followers whose disks are full, as long as a majority remains.
    auto without_disk = static_cast<std::size_t>(std::count_if(voters.begin(), voters.end(), lacks_disk));
    is_full = is_memory_short || lacks_disk(leader.node) || 2 * without_disk >= voters.size();
  }
  return full;
}

} // namespace sluice::control
