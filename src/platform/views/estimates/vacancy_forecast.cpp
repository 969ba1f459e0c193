#include "platform/views/estimates/vacancy_forecast.hpp"

#include <algorithm>
#include <cmath>
#include <cstddef>

namespace sluice::views {

namespace {

/// Visits that began at about the same time.
struct cohort {
  double age = 0; // now; negative: it begins later
  double size = 0;
  double share = 1; // of the curve at that age
};

std::vector<cohort> open_cohorts(const survival_curve& lengths, const std::vector<double>& ages, double visits) {
  constexpr std::size_t cohorts_max = 32;
  auto count = std::min(ages.size(), cohorts_max);
  std::vector<cohort> cohorts;
  for (std::size_t i = 0; i < count; ++i) {
    auto age = ages[(2 * i + 1) * ages.size() / (2 * count)];
    cohorts.push_back({age, visits / static_cast<double>(count), std::max(lengths.at(age), 1e-12)});
  }
  return cohorts;
}

} // namespace

vacancy_forecast::vacancy_forecast(const survival_curve& lengths, const occupancy& room) : times_(1), totals_(1) {
  constexpr double generations = 4;
  constexpr double drift = 0.04; // buyers behave differently as a sale goes on
  auto [mean, dispersion] = lengths.summary();
  auto sampled = std::min(room.active, room.stride * static_cast<double>(room.ages.size()));
  auto open = open_cohorts(lengths, room.ages, sampled);
  std::vector<cohort> later;
  double free = room.cap - room.active;
  while (times_.back() < generations * mean) {
    auto from = times_.back();
    auto step = std::clamp(from * 0.15, mean / 100, mean / (from < 1.5 * mean ? 24 : 6));
    auto time = from + step;
    vacancies total;
    auto add_open = [&](double size, double gone) {
      total.count += size * gone;
      total.variance += size * gone * (1 - gone);
    };
    add_open(room.active - sampled, 1 - std::exp(-time / mean));
    for (const auto& c : open)
      add_open(c.size, 1 - lengths.at(c.age + time) / c.share);
    double renewed = 0;
    for (const auto& c : later)
      renewed += c.size * (1 - lengths.at(c.age + time));
    // Some of this step's visits end within it, and make room for more.
    auto stay = std::max(lengths.at(step / 2), 0.1);
    auto admitted = std::clamp((free + total.count + renewed) / stay, 0.0, room.rate * step);
    later.push_back({-(from + step / 2), admitted, 1});
    free -= admitted;
    renewed += admitted * (1 - stay);
    times_.push_back(time);
    totals_.push_back({total.count + renewed, total.variance + renewed * dispersion});
  }
  steady_.count = std::min(room.rate, room.cap / mean);
  steady_.variance = steady_.count * dispersion;
  constexpr double error_max = 0.25; // any more, and a slow outlook would free no place at all
  error_ = std::min(std::sqrt(dispersion / std::max(room.measured, 1.0) + drift * drift), error_max);
}

vacancy_forecast::vacancies vacancy_forecast::until(double time) const {
  auto next = static_cast<std::size_t>(std::upper_bound(times_.begin() + 1, times_.end(), time) - times_.begin());
  auto total = totals_[next - 1];
  auto slope = steady_;
  if (next < times_.size()) {
    auto step = times_[next] - times_[next - 1];
    slope = {(totals_[next].count - total.count) / step, (totals_[next].variance - total.variance) / step};
  }
  auto beyond = time - times_[next - 1];
  total.count += slope.count * beyond;
  total.variance += slope.variance * beyond + total.count * total.count * error_ * error_;
  return total;
}

} // namespace sluice::views
