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

bool visit_lengths::is_sampled(ticket_number t, std::uint32_t stride) {
  return mix(t.value) % stride == 0;
}

void visit_lengths::begin(ticket_number t, double now) {
  if (is_sampled(t, stride_))
    open_.emplace(t, span{now});
  while (open_.size() > open_max) {
    stride_ *= 2;
    std::erase_if(open_, [&](const auto& visit) { return !is_sampled(visit.first, stride_); });
  }
}

void visit_lengths::claim(ticket_number t) {
  if (auto visit = open_.find(t); visit != open_.end())
    visit->second.is_claimed = true;
}

void visit_lengths::end(ticket_number t, double now) {
  if (has_gap_)
    ended_since_gap_.push_back(t);
  if (ended_since_gap_.size() > 4 * open_max)
    ended_since_gap_.pop_front();
  if (auto visit = open_.extract(t))
    ended_.push_back({visit.mapped().begun, now, visit.mapped().is_claimed});
  if (ended_.size() > ended_max) {
    complete_since_ = ended_.front().ended;
    ended_.pop_front();
  }
  if (open_.size() < open_max / 16)
    stride_ = std::max(stride_ / 2, 1u);
}

void visit_lengths::forget_open() {
  open_.clear();
  has_gap_ = true;
}

void visit_lengths::restore(const queue_history& history, double claim_window, double now) {
  using real_seconds = std::chrono::duration<double>;
  has_gap_ = false;
  stride_ = std::max(stride_, history.stride);
  for (const auto& visit : history.open)
    open_.emplace(visit.ticket, span{now - real_seconds{visit.age}.count(), 0, true});
  for (auto t : std::exchange(ended_since_gap_, {}))
    open_.erase(t);
  std::erase_if(open_, [&](const auto& visit) { return !is_sampled(visit.first, stride_); });
  if (std::min(history.ended.size(), ended_max / 4) < ended_.size()) // its own are more recent than the whole sale's
    return;
  complete_since_ = now - real_seconds{history.window}.count();
  ended_.clear();
  for (const auto& visit : history.ended) {
    auto begun = now - real_seconds{visit.age}.count();
    auto length = real_seconds{visit.length}.count();
    // A history has no claims, but an unclaimed turn lasts as long as the claim window.
    ended_.push_back({begun, begun + length, std::abs(length - claim_window) > 1});
  }
}

std::vector<age_bin> visit_lengths::count(const std::vector<double>& edges, double now) const {
  std::vector<age_bin> bins(edges.size() - 1);
  auto add = [&](double begun, double until, bool has_ended) {
    // A visit is evidence only from the age at which its end would have been kept.
    auto from = std::max(complete_since_ - begun, 0.0);
    auto to = until - begun;
    for (std::size_t i = 0; i < bins.size() && edges[i] <= to; ++i) {
      bins[i].exposure +=
          std::max(std::min(to, edges[i + 1]) - std::max(from, edges[i]), 0.0) / (edges[i + 1] - edges[i]);
      bins[i].ended += has_ended && to < edges[i + 1] ? 1 : 0;
    }
  };
  for (const auto& visit : ended_)
    add(visit.begun, visit.ended, true);
  for (const auto& [ticket, visit] : open_)
    add(visit.begun, now, false);
  return bins;
}

double visit_lengths::no_shows(double claimed_within, double claim_window, double now) const {
  double turns = 2 + static_cast<double>(ended_.size()); // two are assumed, of which a twentieth expires
  double unclaimed = 0.1;
  for (const auto& visit : ended_)
    unclaimed += !visit.is_claimed && visit.ended - visit.begun > 0.9 * claim_window ? 1 : 0;
  for (const auto& [ticket, visit] : open_) {
    bool is_late = !visit.is_claimed && now - visit.begun > claimed_within;
    turns += visit.is_claimed || is_late ? 1 : 0;
    unclaimed += is_late ? 1 : 0;
  }
  return unclaimed / turns;
}

std::vector<double> visit_lengths::ages(double now) const {
  std::vector<double> all;
  all.reserve(open_.size());
  for (const auto& [ticket, visit] : open_)
    all.push_back(now - visit.begun);
  std::sort(all.begin(), all.end());
  return all;
}

} // namespace sluice::views
