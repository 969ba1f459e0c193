#include "platform/diagnosis/queue_watch.hpp"

namespace sluice::diagnosis {

void queue_watch::step(const std::vector<sale_observation>& sales, milliseconds elapsed) {
  std::map<std::string, stall> next;
  for (const auto& sale : sales) {
    if (sale.queue.waiting == 0)
      continue;
    const auto* known = find(sale);
    auto added = sale.queue.is_stale ? milliseconds{0} : elapsed;
    next[sale.id] = {sale.queue.admitted, known != nullptr ? known->duration + added : milliseconds{0}};
  }
  stalls_ = std::move(next);
}

void queue_watch::annotate(std::vector<sale_observation>& sales) const {
  for (auto& sale : sales)
    if (const auto* known = find(sale); known != nullptr && sale.queue.waiting > 0 && known->duration >= stall_max_)
      sale.queue.stalled_for = known->duration;
}

const queue_watch::stall* queue_watch::find(const sale_observation& sale) const {
  auto found = stalls_.find(sale.id);
  return found != stalls_.end() && found->second.admitted == sale.queue.admitted ? &found->second : nullptr;
}

} // namespace sluice::diagnosis
