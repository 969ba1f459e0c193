#include "services/analytics/timeline_reader.hpp"

#include "base/core/wire/wire_format.hpp"
#include "base/storage/key_layout.hpp"

#include <utility>

namespace sluice::analytics {

time_grid time_grid::over(wall_time first, wall_time last, milliseconds least) {
  first = std::max(first, wall_time{});
  last = std::max(first, last);
  auto with = [&](seconds width) {
    auto start = period_start(first, width);
    return time_grid{start, width, (last - start) / width + 1};
  };
  for (std::int64_t width : {10, 20, 30, 60, 120, 300, 600, 1'200, 1'800, 3'600, 7'200, 10'800, 21'600, 43'200})
    if (auto grid = with(seconds{width}); grid.step >= least && grid.steps <= steps_max)
      return grid;
  auto shortest = std::max<milliseconds>({least, (last - first) / (steps_max - 2), milliseconds{1}});
  return with(std::chrono::ceil<std::chrono::days>(shortest));
}

timeline_head stored_head(const indexing::section& stored, event_number event) {
  timeline_head head;
  auto bytes = stored.get(head_key(event));
  bool is_valid = bytes && wire::read(*bytes, head) && (head.peaks.empty() || head.peaks.size() == resolutions.size());
  return is_valid ? head : timeline_head{};
}

timeline_reader::timeline_reader(indexing::section stored, event_number event)
    : stored_{std::move(stored)}, event_{event}, head_{stored_head(stored_, event)} {}

timeline_series timeline_reader::series(const time_grid& grid) const {
  auto resolution = resolutions.size() - 1;
  while (resolution > 0 && grid.step % resolutions[resolution] != seconds{})
    --resolution;
  timeline_series result{grid, {}, {}};
  std::vector<std::optional<bucket>> found(static_cast<std::size_t>(grid.steps));
  each_before(resolution, grid.end(), [&](wall_time start, const bucket& b) {
    if (start < grid.from) {
      result.before = b.sums;
      return false;
    }
    auto& step = found[static_cast<std::size_t>((start - grid.from) / grid.step)];
    if (!step)
      step = b;
    step->peak.raise_to(b.peak);
    return true;
  });
  auto sums = result.before;
  for (const auto& step : found) {
    result.steps.push_back(step.value_or(bucket{sums, sums.now()}));
    sums = result.steps.back().sums;
  }
  return result;
}

totals timeline_reader::totals_before(wall_time at) const {
  totals sums;
  each_before(0, period_start(std::max(at, wall_time{}), resolutions[0]), [&](wall_time, const bucket& b) {
    sums = b.sums;
    return false;
  });
  return sums;
}

std::vector<visit_bin> timeline_reader::visits(wall_time now) const {
  auto table = head_.visits;
  each_open_visit(now, [&table](ticket_number, milliseconds age) {
    auto& bin = bin_for(table, age);
    ++bin.open;
    bin.open_ms += age.count();
  });
  return table;
}

void timeline_reader::each_open_visit(wall_time now,
                                      const std::function<void(ticket_number, milliseconds)>& visit) const {
  stored_.scan(visits_prefix(event_), {}, [&](std::string_view suffix, std::string_view bytes) {
    auto ticket = storage::read_be<std::uint32_t>(suffix) * visit_chunk::size;
    for (auto began : visit_chunk::decode(bytes).began) {
      if (began > missed_turn_stamp)
        visit({ticket}, visit_age(began, now));
      ++ticket;
    }
    return true;
  });
}

void timeline_reader::each_before(std::size_t resolution, wall_time end,
                                  const std::function<bool(wall_time, const bucket&)>& visit) const {
  if (head_.peaks.empty())
    return;
  auto current = period_start(head_.clock, resolutions[resolution]);
  if (current < end && !visit(current, {head_.sums, head_.peaks[resolution]}))
    return;
  end = std::min(end, current);
  if (end <= wall_time{})
    return;
  stored_.scan(buckets_prefix(event_, resolution), bucket_suffix(end - milliseconds{1}),
               [&](std::string_view suffix, std::string_view value) {
                 bucket b;
                 return !wire::read(value, b) || visit(bucket_start(suffix), b);
               });
}

} // namespace sluice::analytics
