#include "platform/diagnosis/progress_watch.hpp"

namespace sluice::diagnosis {

namespace {

/// Compares with the leader's last entry, not its commit index, to include a leader that cannot commit.
bool has_work(const partition_observation& p, const replica_observation& r) {
  return p.leader != 0 && r.applied < p.last;
}

} // namespace

void progress_watch::step(const cluster_observation& seen, milliseconds elapsed) {
  std::map<replica_key, stall> next;
  for (const auto& p : seen.partitions)
    for (const auto& r : p.replicas) {
      if (!has_work(p, r))
        continue;
      const auto* known = find(p, r);
      next[{p.id, r.node}] = {r.applied, known != nullptr ? known->duration + elapsed : milliseconds{0}};
    }
  stalls_ = std::move(next);
}

void progress_watch::annotate(cluster_observation& seen) const {
  for (auto& p : seen.partitions)
    for (auto& r : p.replicas)
      if (const auto* known = find(p, r); known != nullptr && has_work(p, r))
        r.stalled_for = known->duration;
}

const progress_watch::stall* progress_watch::find(const partition_observation& p, const replica_observation& r) const {
  auto found = stalls_.find({p.id, r.node});
  return found != stalls_.end() && found->second.applied == r.applied ? &found->second : nullptr;
}

} // namespace sluice::diagnosis
