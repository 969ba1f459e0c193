// The figures of a load test, interval by interval, and what they show to be sustainable. Pure.
#pragma once

#include "sluicectl/load/load_plan.hpp"
#include "sluicectl/load/load_visitor.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace sluice::ctl {

struct load_interval {
  std::uint32_t end = 0; // seconds since the test began
  std::uint32_t admitted_per_minute = 0;
  std::uint32_t active = 0; // visitors, on average
  std::uint32_t waiting = 0;
  std::uint32_t goals_reached = 0; // see load_visitor::outcome
  std::uint32_t goals_missed = 0;
  std::uint64_t requests = 0;
  std::uint64_t failures = 0;
  std::uint32_t visit_p95_ms = 0;
  std::uint32_t queue_p95_ms = 0;
  bool is_healthy = false;
  bool is_refused = false; // most of its failures have a status below 500
};

struct load_verdict {
  enum class limit : std::uint8_t {
    load,       // the test asked for no more
    settings,   // visitors had to wait
    server,     // an interval was not healthy
    refusals,   // likewise, but its requests were wrong or over a rate limit
    client,     // the test itself fell behind
    incomplete, // too few of the admitted visitors reached their goal
  };

  std::uint32_t users_per_minute = 0; // 0: nothing was sustained
  std::uint32_t active_users = 0;
  limit limited_by{};
};

/// Times are in seconds since the test began.
class load_report {
public:
  static constexpr std::size_t sustained_intervals = 3;

  explicit load_report(const load_plan& plan);

  void note_response(const load_visitor::outcome& o, double latency);

  bool ends_interval(double now) const { return now >= static_cast<double>(interval_end()) && now > open_.began; }

  /// For a request that has had no response for too long when its interval ends.
  void note_unanswered(bool is_queue_call, double age) { note_response({.is_queue_call = is_queue_call}, age); }

  /// Call it often. `delay`: how long the most overdue request has not been sent. True: an interval has ended.
  bool note_time(double now, std::uint32_t active, std::uint32_t waiting, double delay);

  const std::vector<load_interval>& intervals() const { return intervals_; }

  const std::map<std::string, std::uint64_t>& failures() const { return failures_; }

  const std::map<std::string, std::uint64_t>& successes() const { return successes_; }

  /// The highest figures that held in `sustained_intervals` in a row, before any interval was unhealthy. Intervals
  /// count only if most visitors reached their goal in them, and at least one for each interval.
  load_verdict verdict() const;

private:
  struct tally {
    double began = 0;
    double active_seconds = 0;
    std::uint64_t admitted = 0;
    std::uint32_t goals_reached = 0;
    std::uint32_t goals_missed = 0;
    std::uint64_t failures = 0;
    std::uint64_t refusals = 0; // of those
    std::vector<std::uint32_t> visit_ms;
    std::vector<std::uint32_t> queue_ms;
  };

  std::uint32_t interval_end() const { return static_cast<std::uint32_t>(intervals_.size() + 1) * interval_seconds_; }

  std::uint32_t interval_seconds_;
  double warm_up_seconds_; // while the site fills, it admits more than it could for long
  std::uint32_t latency_max_ms_;
  double visit_seconds_;
  double seen_ = 0;
  tally open_;
  std::optional<std::size_t> fell_behind_; // in this interval, first
  std::vector<load_interval> intervals_;
  std::map<std::string, std::uint64_t> failures_; // by cause
  std::map<std::string, std::uint64_t> successes_;
};

} // namespace sluice::ctl
