#include "services/analytics/queue_history.hpp"

#include "base/core/hash/hash.hpp"
#include "platform/views/estimates/visit_lengths.hpp"

#include <algorithm>

namespace sluice::analytics {

namespace {

void sample_open_visits(views::queue_history& history, const timeline_reader& timeline, wall_time now) {
  auto is_left_out = [&history](const views::sampled_visit& visit) {
    return !views::visit_lengths::is_sampled(visit.ticket, history.stride);
  };
  history.stride = 1;
  timeline.each_open_visit(now, [&](ticket_number ticket, milliseconds age) {
    if (views::sampled_visit visit{ticket, age}; !is_left_out(visit))
      history.open.push_back(visit);
    while (history.open.size() > views::visit_lengths::open_max) {
      history.stride *= 2;
      std::erase_if(history.open, is_left_out);
    }
  });
}

/// The life table has the lengths of visits but not their times, so their ends are spread evenly over the window.
void sample_ended_visits(views::queue_history& history, const timeline_head& head, wall_time now) {
  auto elapsed = std::max(now - head.opened, milliseconds{});
  auto sampled = head.sums.vacated / history.stride;
  auto count = std::min<std::int64_t>(sampled, views::visit_lengths::ended_max);
  history.window = count < sampled ? elapsed * count / sampled : elapsed;
  std::int64_t ended = 0;
  for (const auto& bin : head.visits) {
    ended += bin.ended;
    while ((2 * std::ssize(history.ended) + 1) * head.sums.vacated < 2 * ended * count) {
      milliseconds length{bin.ended_ms / bin.ended};
      auto earliest_end = std::clamp(elapsed - length, milliseconds{}, history.window);
      auto since_end = earliest_end * static_cast<std::int64_t>(mix(history.ended.size()) % 1'000) / 1'000;
      history.ended.push_back({{}, since_end + length, length});
    }
  }
  std::ranges::stable_sort(history.ended, {}, [](const auto& visit) { return visit.length - visit.age; });
}

} // namespace

views::queue_history queue_history_of(const timeline_reader& timeline, wall_time now) {
  constexpr std::chrono::minutes recent{10};
  const auto& head = timeline.head();
  views::queue_history history;
  sample_open_visits(history, timeline, now);
  sample_ended_visits(history, head, now);
  auto before = timeline.totals_before(now - recent);
  history.gave_up = head.sums.gave_up - before.gave_up;
  auto since_last_record = std::clamp<milliseconds>(now - head.clock, {}, recent);
  history.waiting_ms = head.sums.waiting_ms - before.waiting_ms + head.sums.now().waiting * since_last_record.count();
  return history;
}

} // namespace sluice::analytics
