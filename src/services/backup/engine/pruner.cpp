#include "services/backup/engine/pruner.hpp"

#include <algorithm>

namespace sluice::backup {

namespace {

/// The series from which a restore to `horizon` begins; `all.end()`: there is none.
auto oldest_needed(const std::vector<series>& all, wall_time horizon) {
  auto needed =
      std::find_if(all.rbegin(), all.rend(), [horizon](const series& s) { return s.base && *s.base <= horizon; });
  return needed == all.rend() ? all.end() : std::prev(needed.base());
}

} // namespace

void pruner::plan(destination& at, const series& own, wall_time horizon,
                  const std::function<bool(node_id)>& is_removed) {
  expired_.clear();
  auto expire = [this](const std::vector<series>& all, auto kept) {
    expired_.insert(expired_.end(), std::make_reverse_iterator(kept), all.rend());
  };
  auto listing = list_cluster(at, own.cluster);
  const auto& mine = listing.nodes[own.node];
  auto needed = oldest_needed(mine, horizon);
  bool covers_period = needed != mine.end(); // otherwise its start depends on the others' files
  for (const auto& ancestor : lineage_of(own.cluster, read_successions(at))) {
    if (ancestor == own.cluster)
      break;
    for (auto former = list_cluster(at, ancestor); const auto& [node, all] : former.nodes)
      if (covers_period)
        expire(all, all.end());
      else if (auto kept = oldest_needed(all, horizon); kept != all.end())
        expire(all, kept);
  }
  if (!covers_period)
    return;
  expire(mine, needed);
  for (const auto& [node, all] : listing.nodes) {
    if (node == own.node || !is_removed(node))
      continue;
    auto heartbeat = read_status_file<proto::BackupHeartbeat>(at, heartbeat_file(own.cluster, node));
    if ((heartbeat ? wall_time_from_ms(heartbeat->time_ms()) : all.back().began) < needed->began)
      expire(all, all.end());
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
