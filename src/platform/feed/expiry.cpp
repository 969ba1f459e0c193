#include "platform/feed/expiry.hpp"

#include "base/core/time/wall_correction.hpp"
#include "sluice/feed.pb.h"

#include <algorithm>

namespace sluice::feed {

expired find_expired(storage::log_store& store, partition_id partition, log_index after, wall_time before,
                     wall_time now, const std::function<bool(event_number)>& is_gone) {
  constexpr std::size_t bytes_max = 16 * 1024 * 1024;
  expired found{{}, {}, 0, after};
  std::size_t bytes = 0;
  std::optional<std::int64_t> run_at; // the time of the record before, if that was emptied
  proto::FeedRecord record;
  store.scan_feed(partition, after, [&](log_index index, std::string_view text) {
    bool is_read = record.ParseFromArray(text.data(), static_cast<int>(text.size()));
    auto at = wall_time_from_ms(record.wall_time_ms());
    bool is_misdated = is_far_ahead(at, now);
    if (is_read && at >= before && !is_misdated)
      return false;
    auto previous = std::exchange(run_at, std::nullopt);
    if (is_read && !is_misdated && std::all_of(record.items().begin(), record.items().end(), [&](const auto& item) {
          return is_gone({item.event()});
        })) {
      run_at = record.wall_time_ms();
      // An offset at a dropped record goes on behind its time, which must be before that of the record that stays.
      if (previous && previous < run_at) {
        found.dropped.push_back(found.emptied.back().index);
        found.emptied.pop_back();
      }
      found.cleared += record.items().empty() ? 0U : 1U;
      record.clear_items();
      found.emptied.push_back({index, record.SerializeAsString()});
    }
    found.last = index;
    bytes += text.size();
    return bytes < bytes_max;
  });
  return found;
}

} // namespace sluice::feed
