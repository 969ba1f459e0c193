#include "sluicectl/load/load_report.hpp"

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>

namespace sluice::ctl {

namespace {

std::uint32_t percentile_95(std::vector<std::uint32_t>& values) {
  if (values.empty())
    return 0;
  auto at = values.begin() + static_cast<std::ptrdiff_t>(values.size() * 95 / 100);
  std::ranges::nth_element(values, at);
  return *at;
}

std::uint32_t nearest(double value) {
  return static_cast<std::uint32_t>(std::lround(value));
}

void count_bounded(std::map<std::string, std::uint64_t>& counts, const std::string& what) {
  constexpr std::size_t kinds_max = 20;
  ++counts[counts.size() < kinds_max || counts.contains(what) ? what : "other"];
}

} // namespace

load_report::load_report(const load_plan& plan)
    : interval_seconds_{std::clamp(plan.seconds / 12, 1u, 60u)}, warm_up_seconds_{std::min(plan.visit_seconds,
                                                                                           plan.seconds / 2.0)},
      latency_max_ms_{plan.latency_max_ms}, visit_seconds_{plan.visit_seconds} {}

void load_report::note_response(const load_visitor::outcome& o, double latency) {
  (o.is_queue_call ? open_.queue_ms : open_.visit_ms).push_back(nearest(latency * 1'000));
  open_.admitted += o.is_admitted ? 1 : 0;
  open_.goals_reached += o.reaches_goal ? 1 : 0;
  open_.goals_missed += o.misses_goal ? 1 : 0;
  if (!o.success.empty())
    count_bounded(successes_, o.success);
  if (o.failure.empty())
    return;
  open_.refusals += o.is_refusal ? 1 : 0;
  ++open_.failures;
  count_bounded(failures_, o.failure);
}

bool load_report::note_time(double now, std::uint32_t active, std::uint32_t waiting, double delay) {
  open_.active_seconds += active * (now - std::exchange(seen_, now));
  if (delay * 1'000 > latency_max_ms_ && !fell_behind_)
    fell_behind_ = intervals_.size();
  if (!ends_interval(now))
    return false;
  auto length = now - open_.began;
  load_interval i;
  i.end = interval_end();
  i.admitted_per_minute = nearest(static_cast<double>(open_.admitted) * 60 / length);
  i.active = nearest(open_.active_seconds / length);
  i.waiting = waiting;
  i.goals_reached = open_.goals_reached;
  i.goals_missed = open_.goals_missed;
  i.requests = open_.visit_ms.size() + open_.queue_ms.size();
  i.failures = open_.failures;
  i.visit_p95_ms = percentile_95(open_.visit_ms);
  i.queue_p95_ms = percentile_95(open_.queue_ms);
  i.is_healthy = i.failures * 100 <= i.requests && std::max(i.visit_p95_ms, i.queue_p95_ms) <= latency_max_ms_;
  i.is_refused = 2 * open_.refusals > open_.failures && i.failures * 100 > i.requests;
  intervals_.push_back(i);
  open_ = {};
  open_.began = now;
  return true;
}

load_verdict load_report::verdict() const {
  using enum load_verdict::limit;
  auto healthy =
      static_cast<std::size_t>(std::ranges::find(intervals_, false, &load_interval::is_healthy) - intervals_.begin());
  auto valid = std::span{intervals_}.first(std::min(healthy, fell_behind_.value_or(healthy)));
  load_verdict v;
  bool has_admitted = false;
  bool ends_with_misses = false;
  for (auto first = static_cast<std::size_t>(std::ceil(warm_up_seconds_ / interval_seconds_));
       first + sustained_intervals <= valid.size(); ++first) {
    std::uint32_t admitted = 0;
    std::uint32_t reached = 0;
    std::uint32_t missed = 0;
    auto active = valid[first].active;
    for (const auto& i : valid.subspan(first, sustained_intervals)) {
      admitted += i.admitted_per_minute;
      reached += i.goals_reached;
      missed += i.goals_missed;
      active = std::min(active, i.active);
    }
    has_admitted = has_admitted || admitted > 0;
    ends_with_misses = missed > reached;
    if (ends_with_misses || reached < sustained_intervals)
      continue;
    auto proven = std::min(admitted, reached * 60 / interval_seconds_);
    v.users_per_minute = std::max<std::uint32_t>(v.users_per_minute, proven / sustained_intervals);
    v.active_users = std::max(v.active_users, active);
  }
  // While arrivals rise, the load lags behind them. For long, a rate holds only if its visitors fit.
  v.users_per_minute = std::min(v.users_per_minute, nearest(std::max(v.active_users, 1u) * 60 / visit_seconds_));
  // A few always wait for the next batch.
  bool has_queue = !valid.empty() && valid.back().waiting > valid.back().admitted_per_minute / 30 + 1;
  if (valid.size() < healthy)
    v.limited_by = client;
  else if (healthy < intervals_.size())
    v.limited_by = intervals_[healthy].is_refused ? refusals : server;
  else if (ends_with_misses || (has_admitted && v.users_per_minute == 0))
    v.limited_by = incomplete;
  else
    v.limited_by = has_queue ? settings : load;
  return v;
}

} // namespace sluice::ctl
