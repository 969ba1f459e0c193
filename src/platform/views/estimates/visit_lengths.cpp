#include "platform/views/estimates/visit_lengths.hpp"

#include "base/core/hash/hash.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace sluice::views {

double survival_curve::at(double age) const {
  if (age >= limit)
    return 0;
  auto steps = static_cast<std::size_t>(std::upper_bound(ages.begin(), ages.end(), age) - ages.begin());
  auto share = steps == 0 ? 1 : shares[steps - 1];
  return age > oldest ? share * std::exp((oldest - age) / residual) : share;
}

survival_curve::moments survival_curve::summary() const {
  double mean = 0;
  double square = 0;
  double from = 0;
  double share = 1;
  for (std::size_t i = 0; i <= ages.size(); ++i) {
    auto until = i < ages.size() ? ages[i] : oldest;
    mean += share * (until - from);
    square += share * (until * until - from * from);
    from = until;
    share = i < ages.size() ? shares[i] : share;
  }
  auto at_limit = std::exp((oldest - limit) / residual);
  mean += share * residual * (1 - at_limit);
  square += 2 * share * residual * (oldest + residual - (limit + residual) * at_limit);
  mean = std::max(mean, 0.01);
  return {mean, std::max(square / (mean * mean) - 1, 0.0)};
}

bool visit_lengths::is_sampled(ticket_number t) const {
  return mix(t.value) % stride_ == 0;
}

void visit_lengths::begin(ticket_number t, double now) {
  if (is_sampled(t))
    open_.emplace(t, now);
  while (open_.size() > open_max) {
    stride_ *= 2;
    std::erase_if(open_, [&](const auto& visit) { return !is_sampled(visit.first); });
  }
}

void visit_lengths::end(ticket_number t, double now) {
  if (auto visit = open_.extract(t))
    ended_.push_back({visit.mapped(), now});
  if (ended_.size() > ended_max) {
    complete_since_ = ended_.front().ended;
    ended_.pop_front();
  }
  if (open_.size() < open_max / 16)
    stride_ = std::max(stride_ / 2, 1u);
}

survival_curve visit_lengths::curve(double now) const {
  enum class change : std::uint8_t { observed_from, ends, still_open };
  std::vector<std::pair<double, change>> changes;
  survival_curve result;
  // A visit is evidence only from the age at which its end would have been kept.
  auto add = [&](double begun, double until, change last) {
    changes.emplace_back(std::max(complete_since_ - begun, 0.0), change::observed_from);
    changes.emplace_back(until - begun, last);
    result.oldest = std::max(result.oldest, until - begun);
  };
  for (const auto& visit : ended_)
    add(visit.begun, visit.ended, change::ends);
  for (const auto& [ticket, begun] : open_)
    add(begun, now, change::still_open);
  std::sort(changes.begin(), changes.end());

  double at_risk = 0;
  double hazard = 0;
  double before = 0;
  double late_seconds = 0; // in the later half of the observed ages
  double late_ends = 0;
  auto half = result.oldest / 2;
  for (const auto& [age, what] : changes) {
    late_seconds += at_risk * (std::max(age, half) - std::max(before, half));
    before = age;
    if (what == change::ends) {
      hazard += 1 / std::max(at_risk, 1.0);
      late_ends += age > half ? 1 : 0;
      result.ages.push_back(age);
      result.shares.push_back(std::exp(-hazard));
    }
    at_risk += what == change::observed_from ? 1 : -1;
  }
  result.residual = std::max(late_seconds / (late_ends + 0.5), 0.1);
  return result;
}

std::vector<double> visit_lengths::ages(double now) const {
  std::vector<double> all;
  all.reserve(open_.size());
  for (const auto& [ticket, begun] : open_)
    all.push_back(now - begun);
  std::sort(all.begin(), all.end());
  return all;
}

} // namespace sluice::views
