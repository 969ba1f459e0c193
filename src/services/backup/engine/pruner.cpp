#include "services/backup/engine/pruner.hpp"

#include "base/core/planted.hpp"

#include <algorithm>

namespace sluice::backup {

void pruner::plan(destination& at, const series& own, wall_time horizon,
                  const std::function<bool(node_id)>& is_removed) {
  expired_.clear();
  auto listing = list_cluster(at, own.cluster);
  const auto& mine = listing.nodes[own.node];
  auto needed = std::find_if(mine.rbegin(), mine.rend(), [horizon](const series& s) {
    return s.base && (*s.base <= horizon || is_planted(planted::prunes_needed_base));
  });
  if (needed == mine.rend())
    return; // the start of the retention period depends on the others' files
  expired_.assign(needed + 1, mine.rend());
  for (const auto& [node, all] : listing.nodes) {
    if (node == own.node || !is_removed(node))
      continue;
    auto heartbeat = read_status_file<proto::BackupHeartbeat>(at, heartbeat_file(own.cluster, node));
    if ((heartbeat ? wall_time_from_ms(heartbeat->time_ms()) : all.back().began) < needed->began)
      expired_.insert(expired_.end(), all.rbegin(), all.rend());
  }
  for (const auto& ancestor : lineage_of(own.cluster, read_successions(at))) {
    if (ancestor == own.cluster)
      break;
    for (auto former = list_cluster(at, ancestor); const auto& [node, all] : former.nodes)
      expired_.insert(expired_.end(), all.rbegin(), all.rend());
  }
}

bool pruner::step(destination& at) {
  if (files_.empty()) {
    if (expired_.empty())
      return false;
    const auto& s = expired_.back();
    auto names = at.list(s.folder());
    files_.push_back(s.folder());
    for (const auto& name : names)
      files_.push_back(s.folder() + name);
    if (s.base)
      files_.push_back(s.base_marker()); // first, so that no restore begins with half a base backup
    expired_.pop_back();
  }
  at.remove(files_.back());
  files_.pop_back();
  return true;
}

} // namespace sluice::backup
