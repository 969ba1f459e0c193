// Reads an event's timeline from the shelf.
#pragma once

#include "platform/indexing/projection.hpp"
#include "services/analytics/timeline_records.hpp"

#include <functional>
#include <vector>

namespace sluice::analytics {

/// Equal steps that begin at multiples of their length.
struct time_grid {
  static constexpr std::int64_t steps_max = 240;

  wall_time from{};
  seconds step{};
  std::int64_t steps = 0;

  wall_time end() const { return from + step * steps; }

  /// The finest grid that covers both moments with a round step of at least `least`.
  static time_grid over(wall_time first, wall_time last, milliseconds least = {});
};

struct timeline_series {
  time_grid grid;
  totals before;
  std::vector<bucket> steps;
};

/// Empty if nothing is stored.
timeline_head stored_head(const indexing::section& stored, event_number event);

/// The series and totals are as of the head that the constructor reads, even while the timeline grows.
class timeline_reader {
public:
  timeline_reader(indexing::section stored, event_number event);

  const timeline_head& head() const { return head_; }

  timeline_series series(const time_grid& grid) const;
  /// At the start of the ten-second period that contains this moment.
  totals totals_before(wall_time at) const;
  /// The life table, with the visits that are open.
  std::vector<visit_bin> visits(wall_time now) const;
  void each_open_visit(wall_time now, const std::function<void(ticket_number, milliseconds age)>& visit) const;

private:
  /// Visits the buckets that begin before `end`, the latest first, until `visit` returns false.
  void each_before(std::size_t resolution, wall_time end,
                   const std::function<bool(wall_time start, const bucket&)>& visit) const;

  indexing::section stored_;
  event_number event_;
  timeline_head head_;
};

} // namespace sluice::analytics
