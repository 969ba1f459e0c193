// Decides whether this node's read models of a partition are stale, from how long it has had no news from the leader.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <cstdint>

namespace sluice::views {

/// News is a publication, or a status in which a node says that it leads. Statuses arrive twice a second on the same
/// connection as publications, so a quiet event stays current. Reads no clock. Thread-safe and lock-free.
class leader_liveness {
public:
  /// Longer than a failover, and shorter than a request waits for its answer.
  static constexpr milliseconds silence_max{4'000};
  /// The most that one `advance` counts: a process that was paused has not yet read the news that arrived meanwhile.
  static constexpr milliseconds step_max{500};
  static constexpr std::uint32_t partitions_max = 256;

  leader_liveness() {
    for (auto& silence : silences_)
      silence.store(unheard);
  }

  /// Records news that arrived `age` ago. Newer news is kept.
  void heard(partition_id partition, milliseconds age = {}) {
    if (partition.value < partitions_max)
      update(silences_[partition.value], [age](milliseconds known) { return std::min({known, age, silence_max}); });
  }

  void advance(milliseconds elapsed) {
    auto step = std::min(elapsed, step_max);
    for (auto& silence : silences_)
      update(silence,
             [step](milliseconds known) { return known == unheard ? known : std::min(known + step, silence_max); });
  }

  /// False before the first news: the node has nothing of the partition that could be stale.
  bool is_stale(partition_id partition) const {
    return partition.value < partitions_max && silences_[partition.value].load() == silence_max;
  }

private:
  static constexpr milliseconds unheard = milliseconds::max();

  template <class Next>
  static void update(std::atomic<milliseconds>& silence, const Next& next) {
    auto known = silence.load();
    while (next(known) != known && !silence.compare_exchange_weak(known, next(known))) {
    }
  }

  std::array<std::atomic<milliseconds>, partitions_max> silences_;
};

} // namespace sluice::views
