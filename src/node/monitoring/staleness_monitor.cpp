#include "node/monitoring/staleness_monitor.hpp"

#include "node/monitoring/staleness_rules.hpp"
#include "services/control/policy/observation.hpp"
#include "sluice/peer.pb.h"

#include <utility>

namespace sluice::node {

staleness_monitor::staleness_monitor(const parts& p) : parts_{p}, is_led_elsewhere_(p.partitions) {
  p.jobs.every(milliseconds{200}, "news from leaders", [this](time_point now) { step(now); });
}

void staleness_monitor::step(time_point now) {
  parts_.news.advance(std::chrono::duration_cast<milliseconds>(now - stepped_.value_or(now)));
  stepped_ = now;
  for (std::uint32_t p = 0; p < parts_.partitions; ++p)
    if (auto own = parts_.statuses.of({p}); own && own->leading)
      parts_.news.heard({p});
  std::vector<bool> is_led(parts_.partitions);
  for (const auto& [peer, received] : parts_.peers.statuses()) {
    const auto& [status, age] = received;
    if (age >= control::report_lifetime)
      continue;
    for (const auto& replica : status->replicas()) {
      if (replica.leading())
        parts_.news.heard({replica.partition()}, age);
      if (replica.leader() != 0 && replica.partition() < is_led.size())
        is_led[replica.partition()] = true;
    }
  }
  {
    std::lock_guard lock{lock_};
    is_led_elsewhere_ = std::move(is_led);
  }
  parts_.is_cut_off = !cut_off().empty();
}

std::vector<std::uint32_t> staleness_monitor::cut_off() const {
  std::vector<partition_news> partitions(parts_.partitions);
  std::lock_guard lock{lock_};
  for (std::uint32_t p = 0; p < partitions.size(); ++p)
    partitions[p] = {.is_stale = parts_.news.is_stale({p}), .is_led_elsewhere = is_led_elsewhere_[p]};
  return cut_off_partitions(partitions);
}

} // namespace sluice::node
