#include "services/analytics/sale_profile.hpp"

#include <cmath>

namespace sluice::analytics {

namespace {

using counter = std::int64_t totals::*;

/// A total at any moment up to `now`, interpolated within its ten-second period.
double total_at(const timeline_reader& timeline, counter of, wall_time at, wall_time now) {
  auto start = period_start(std::max(at, wall_time{}), resolutions[0]);
  auto end = start + resolutions[0];
  auto before = static_cast<double>(timeline.totals_before(start).*of);
  auto after = static_cast<double>(timeline.totals_before(end).*of);
  auto length = std::max(std::min(end, now) - start, milliseconds{1});
  return std::lerp(
      before, after,
      std::clamp(static_cast<double>((at - start).count()) / static_cast<double>(length.count()), 0.0, 1.0));
}

/// The start of the first ten-second period at which a growing total had reached this value.
wall_time moment_of(const timeline_reader& timeline, counter of, std::int64_t value) {
  auto low = period_start(timeline.head().first, resolutions[0]);
  auto high = period_start(timeline.head().clock, resolutions[0]) + resolutions[0];
  while (high - low > resolutions[0]) {
    auto middle = period_start(low + (high - low) / 2, resolutions[0]);
    (timeline.totals_before(middle).*of >= value ? high : low) = middle;
  }
  return high;
}

void measure_buyers(sale_profile& p, const timeline_reader& timeline, wall_time now, bool has_run_out) {
  const auto& head = timeline.head();
  auto until = has_run_out ? std::min(moment_of(timeline, &totals::taken, head.sums.taken * 4 / 5), now) : now;
  auto then = until < now ? timeline.totals_before(until) : head.sums;
  auto before = timeline.totals_before(head.opened);
  p.choice_time = milliseconds{head.finished > 0 ? head.finished_ms / head.finished * 2 / 3 : 0};
  p.chosen = std::llround(total_at(timeline, &totals::admitted, until - p.choice_time, now));
  p.choosing = head.sums.admitted - std::llround(total_at(timeline, &totals::admitted, now - p.choice_time, now));
  p.taken = std::max<std::int64_t>(then.taken - then.box_office_seats - (before.taken - before.box_office_seats), 0);
  p.held = std::clamp<std::int64_t>(then.now().held, 0, p.taken);
  p.purchases = then.purchases - before.purchases;
  p.gave_up = then.gave_up;
  p.waiting_ms = then.waiting_ms;
}

void measure_demand(sale_profile& p, const timeline_reader& timeline, wall_time now, seconds lead) {
  const auto& head = timeline.head();
  auto rush_end = head.opened + opening_rush;
  p.joined = head.sums.joined;
  p.joined_early = std::llround(total_at(timeline, &totals::joined, head.opened - lead, now));
  p.joined_in_rush = std::llround(total_at(timeline, &totals::joined, rush_end, now));
  auto half = moment_of(timeline, &totals::joined, (p.joined_in_rush + p.joined + 1) / 2);
  p.later_median = std::max<milliseconds>(half - rush_end, resolutions[0]);
}

} // namespace

std::int64_t sale_profile::visits_ended() const {
  std::int64_t ended = 0;
  for (const auto& bin : visits)
    ended += bin.ended;
  return ended;
}

sale_profile profile_of(const timeline_reader& timeline, wall_time now, bool has_run_out, seconds lead) {
  sale_profile p;
  if (timeline.head().opened == wall_time{})
    return p;
  p.visits = timeline.visits(now);
  measure_buyers(p, timeline, now, has_run_out);
  measure_demand(p, timeline, now, lead);
  return p;
}

recent_joins recent_joins_of(const timeline_reader& timeline, wall_time now) {
  const auto& head = timeline.head();
  if (head.opened == wall_time{})
    return {};
  // A third of the time since the opening, so that the rush drops out of both windows early.
  auto window = std::clamp<milliseconds>((now - head.opened) / 3, resolutions[0], std::chrono::days{7});
  auto middle = total_at(timeline, &totals::joined, now - window, now);
  return {std::chrono::duration<double>{window}.count(),
          middle - total_at(timeline, &totals::joined, now - 2 * window, now),
          static_cast<double>(head.sums.joined) - middle};
}

} // namespace sluice::analytics
