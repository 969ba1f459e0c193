#include "services/control/policy/level_activator.hpp"

#include "domain/model/feature_level.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

namespace sluice::control {

void level_activator::step(const observation& seen, actions& out) {
  const auto& view = seen.cluster;
  if (!old_version_seen_at_ || view.has_old_version)
    old_version_seen_at_ = seen.now;
  auto nodes = view.catalogue->nodes |
               std::views::filter([](const domain::node_entry& n) { return n.state != domain::node_state::removed; });
  auto active = view.catalogue->feature_level;
  if (std::exchange(active_, active) != active)
    proposed_at_.reset();
  if (nodes.empty() || (proposed_at_ && seen.now - *proposed_at_ < retry_after))
    return;
  auto wanted_by = [&](const domain::node_entry& n) {
    const auto* report = fresh_report(view, n.id);
    auto wanted = report != nullptr && report->serving ? report->wanted_level : 0;
    return std::min(n.feature_level, std::max(wanted, domain::oldest_served_level));
  };
  if (auto level = std::ranges::min(nodes | std::views::transform(wanted_by));
      level > active && level >= domain::oldest_served_level) {
    proposed_at_ = seen.now;
    out.emplace_back(propose_activation{level});
  } else if (seen.now - *old_version_seen_at_ >= absence_max) {
    for (const auto& n : nodes)
      if (n.feature_level < domain::oldest_served_level) {
        proposed_at_ = seen.now;
        out.emplace_back(announce_absent_node{n});
      }
  }
}

} // namespace sluice::control
