#include "services/backup/engine/backup_end.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace sluice::backup {

namespace {

constexpr auto heartbeat_age_max = heartbeat_interval + backup_end::lag_max;

struct copied_replica {
  std::size_t partition;
  wall_time until;
  bool is_current;
};

std::vector<copied_replica> replicas_in(const proto::BackupHeartbeat& beat, std::size_t partitions) {
  std::vector<copied_replica> replicas;
  for (int p = 0; p < beat.copied().indexes_size() && std::cmp_less(p, partitions); ++p) {
    auto common = beat.copied().time_ms(); // version 0.4 writes only this
    auto own = p < beat.copied_until_ms_size() ? beat.copied_until_ms(p) : common;
    if (beat.copied().indexes(p) > 0)
      replicas.push_back({static_cast<std::size_t>(p), wall_time_from_ms(std::max(own, common)), own != 0});
  }
  return replicas;
}

} // namespace

backup_end judge_backup_end(std::vector<wall_time> executed, const heartbeats& beats) {
  auto last_alive = std::ranges::max(executed);
  auto reached = std::move(executed);
  wall_time newest{};
  for (const auto& [name, beat] : beats)
    newest = std::max(newest, wall_time_from_ms(beat.time_ms()));
  std::set<std::size_t> followed; // by a node that ran until the end
  for (const auto& [name, beat] : beats)
    for (const auto& replica : replicas_in(beat, reached.size())) {
      reached[replica.partition] = std::max(reached[replica.partition], replica.until);
      if (replica.is_current && replica.until + heartbeat_age_max >= newest)
        followed.insert(replica.partition);
    }
  auto [earliest, latest] = std::ranges::minmax(reached);
  auto end = latest > earliest + heartbeat_age_max ? earliest : latest;
  for (const auto& [name, beat] : beats) {
    // A replica that is cut off, or has missed its removal, says nothing about a log that other nodes copy.
    auto replicas = replicas_in(beat, reached.size());
    std::erase_if(replicas, [&](const auto& r) { return !r.is_current && followed.contains(r.partition); });
    for (const auto& replica : replicas)
      if (!replica.is_current)
        end = std::min(end, reached[replica.partition]);
    // A heartbeat without replicas can be a whole interval newer than those that count.
    auto allowance = replicas.empty() ? heartbeat_interval : std::chrono::seconds{0};
    last_alive = std::max(last_alive, wall_time_from_ms(beat.time_ms()) - allowance);
  }
  return {end, last_alive};
}

} // namespace sluice::backup
