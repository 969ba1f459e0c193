#include "services/control/policy/heartbeat.hpp"

namespace sluice::control {

void heartbeat::step(const observation& seen, actions& out) {
  bool has_news = leading_.size() != seen.replicas.size(); // the partitions have reported for the first time
  leading_.resize(seen.replicas.size());
  for (std::size_t p = 0; p < leading_.size(); ++p) {
    has_news = has_news || (seen.replicas[p].leading && !leading_[p]);
    leading_[p] = seen.replicas[p].leading;
  }
  if (const auto* own = fresh_health(seen.cluster, seen.cluster.self); own != nullptr && *own != health_) {
    health_ = *own;
    has_news = true;
  }
  if (!has_news && sent_at_ && seen.now - *sent_at_ < interval)
    return;
  sent_at_ = seen.now;
  out.emplace_back(send_status{});
}

} // namespace sluice::control
