#include "services/admission/activity_meter.hpp"

#include <algorithm>
#include <utility>

namespace sluice::admission {

views::visit_activity activity_meter::take(const sample& now) {
  constexpr std::size_t ended_max = 500;
  auto before = std::exchange(running_, {});
  std::uint64_t active = 0;
  for (const auto& [ticket, silence] : now.latest) {
    active += silence <= views::visit_activity::window_seconds ? 1 : 0;
    visit v{silence, silence, 0};
    if (auto known = before.extract(ticket)) {
      v = known.mapped();
      v.age += now.elapsed;
      if (silence <= now.elapsed && silence + 1 < v.silence + now.elapsed) // a request since the last sample
        v.needed = now.is_renewed ? std::max(v.needed, v.silence + now.elapsed - silence) : v.age - silence;
      v.silence = silence;
    }
    running_.emplace_hint(running_.end(), ticket, v);
  }
  bool is_complete = now.latest.size() >= now.inside;
  for (const auto& [ticket, v] : before)
    if (v.needed > 0 && (is_complete || now.latest.empty() || ticket > now.latest.front().ticket))
      needed_.push_back(v.needed);
  while (needed_.size() > ended_max)
    needed_.pop_front();
  auto sampled = std::max<std::uint64_t>(now.latest.size(), 1);
  return {static_cast<std::uint32_t>(active * now.inside / sampled), static_cast<std::uint32_t>(needed_.size()),
          advice()};
}

/// A quarter more than 19 of 20 visits needed. No need beyond the present timeout can be seen, but this margin takes the
/// advice beyond a timeout that is too short.
std::optional<std::uint32_t> activity_meter::advice() const {
  constexpr std::uint32_t step = 15;
  constexpr std::uint32_t shortest = 60;
  if (needed_.size() < visits_needed)
    return std::nullopt;
  std::vector<std::uint32_t> sorted{needed_.begin(), needed_.end()};
  std::ranges::sort(sorted);
  auto needed = sorted[sorted.size() * 19 / 20];
  return std::max((needed + needed / 4 + step - 1) / step * step, shortest);
}

} // namespace sluice::admission
