#include "services/analytics/timeline_projection.hpp"

#include "services/analytics/timeline_writer.hpp"

namespace sluice::analytics {

bool timeline_projection::wants(std::uint32_t wire_number) const {
  return timeline_writer::counts(wire_number);
}

void timeline_projection::apply(partition_id, std::span<const indexing::feed_item> items, indexing::batch& out) {
  std::map<event_number, timeline_writer> writers;
  for (const auto& item : items)
    writers.try_emplace(item.event, item.event, out.stored()).first->second.take(item.event_index, item.at, item.what);
  for (auto& [event, writer] : writers)
    writer.write_to(out);
}

} // namespace sluice::analytics
