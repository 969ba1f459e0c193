#include "services/analytics/forecast_inputs.hpp"

#include <cmath>

namespace sluice::analytics {

namespace {

constexpr double input_sigmas = 1.5; // a forecast's bounds combine those of several inputs

double real(std::int64_t n) {
  return static_cast<double>(n);
}

/// The next of a few values that vary by a factor. `usual_sigma` counts like two more observations of their spread.
estimate predicted_from(const std::vector<double>& values, double usual_sigma) {
  auto n = static_cast<double>(values.size());
  double mean = 0;
  for (auto value : values)
    mean += std::log(value) / n;
  auto squares = 2 * usual_sigma * usual_sigma;
  for (auto value : values)
    squares += std::pow(std::log(value) - mean, 2);
  return estimate::around(std::exp(mean), input_sigmas * std::sqrt(squares / (n + 1) * (1 + 1 / n)));
}

template <class Value>
std::vector<double> each_of(std::span<const sale_profile> sales, Value value_of) {
  std::vector<double> values;
  for (const auto& sale : sales)
    values.push_back(value_of(sale));
  return values;
}

double seats_per_visit_of(const sale_profile& sale) {
  return (real(sale.taken) + 0.5) / std::max(real(sale.chosen), 1.0);
}

double seats_per_purchase_of(const sale_profile& sale) {
  return std::max((real(sale.taken - sale.held) + 2) / (real(sale.purchases) + 1), 1.0);
}

estimate give_up_rate_of(double gave_up, std::int64_t waiting_ms, double spread) {
  auto rate = (gave_up + 0.5) / (real(waiting_ms) / 1'000 + 10'000);
  return estimate::around(rate, std::hypot(spread, input_sigmas / std::sqrt(gave_up + 1)));
}

} // namespace

estimate estimate::around(double likely, double spread) {
  return {likely * std::exp(-spread), likely, likely * std::exp(spread)};
}

buyer_behaviour behaviour_in(const sale_profile& sale, double away) {
  constexpr double drift = 0.1; // buyers behave differently as a sale goes on
  auto chosen = std::max(real(sale.chosen), 1.0);
  auto unpaid = real(sale.held) / std::max(real(sale.taken), 1.0);
  auto chance = input_sigmas * std::sqrt(1 / (real(sale.purchases) + 1));
  auto unfinished = 0.2 * std::min(real(sale.choosing) / chosen, 2.0);
  buyer_behaviour b;
  b.visits = sale.visits;
  // Some of the seats that are held will come back.
  b.seats_per_visit = estimate::around(seats_per_visit_of(sale) * (1 - 0.4 * unpaid),
                                       std::hypot(std::hypot(drift, chance), unfinished, 0.3 * unpaid));
  b.seats_per_purchase = seats_per_purchase_of(sale);
  b.choice_seconds = std::chrono::duration<double>{sale.choice_time}.count();
  b.give_up_rate = give_up_rate_of(real(sale.gave_up) + away, sale.waiting_ms, 0.8);
  return b;
}

buyer_behaviour behaviour_like(std::span<const sale_profile> earlier) {
  constexpr double usual_sigma = 0.15; // between sales
  buyer_behaviour b;
  sale_profile all;
  for (const auto& sale : earlier) {
    b.visits.resize(std::max(b.visits.size(), sale.visits.size()));
    for (std::size_t row = 0; row < sale.visits.size(); ++row) {
      b.visits[row].ended += sale.visits[row].ended;
      b.visits[row].ended_ms += sale.visits[row].ended_ms;
    }
    b.choice_seconds += std::chrono::duration<double>{sale.choice_time}.count() / real(std::ssize(earlier));
    all.taken += sale.taken - sale.held;
    all.purchases += sale.purchases;
    all.gave_up += sale.gave_up;
    all.waiting_ms += sale.waiting_ms;
  }
  auto lengths = predicted_from(
      each_of(earlier, [](const auto& sale) { return std::max(real(sale.choice_time.count()), 1.0); }), usual_sigma);
  b.pace_spread = std::log(lengths.high / lengths.likely);
  b.seats_per_visit = predicted_from(each_of(earlier, seats_per_visit_of), usual_sigma);
  b.seats_per_purchase = seats_per_purchase_of(all);
  b.give_up_rate = give_up_rate_of(real(all.gave_up), all.waiting_ms, 0.8);
  return b;
}

views::survival_curve survival_of(const std::vector<visit_bin>& table) {
  auto mean_seconds = [](std::int64_t ms, std::int64_t count) {
    return count > 0 ? real(ms) / real(count) / 1'000 : 0;
  };
  views::survival_curve curve;
  double at_risk = 0;
  for (const auto& bin : table) {
    at_risk += real(bin.ended + bin.open);
    curve.oldest = std::max({curve.oldest, mean_seconds(bin.ended_ms, bin.ended), mean_seconds(bin.open_ms, bin.open)});
  }
  double share = 1;
  double late_seconds = 0; // in the later half of the observed ages
  double late_ends = 0;
  for (const auto& bin : table) {
    auto length = mean_seconds(bin.ended_ms, bin.ended);
    if (bin.ended > 0) {
      share *= 1 - real(bin.ended) / (at_risk - real(bin.open) / 2);
      curve.ages.push_back(length);
      curve.shares.push_back(share);
    }
    at_risk -= real(bin.ended + bin.open);
    late_ends += length > curve.oldest / 2 ? real(bin.ended) : 0;
    late_seconds += real(bin.ended) * std::max(length - curve.oldest / 2, 0.0) +
                    real(bin.open) * std::max(mean_seconds(bin.open_ms, bin.open) - curve.oldest / 2, 0.0);
  }
  curve.residual = std::max(late_seconds / (late_ends + 0.5), 0.1);
  return curve;
}

expected_demand demand_in(double waiting, const recent_joins& joins) {
  expected_demand d;
  d.queue = {waiting, waiting, waiting};
  if (joins.window_seconds <= 0)
    return d;
  // The decay per window, at least so slow that growth is not extrapolated.
  constexpr double slowest = 0.01;
  auto decay = std::log((joins.before + 1) / (joins.latest + 1));
  auto doubt = input_sigmas * std::sqrt(1 / (joins.before + 1) + 1 / (joins.latest + 1));
  auto seconds_at = [&](double per_window) { return joins.window_seconds / std::max(per_window, slowest); };
  d.decay_seconds = {seconds_at(std::max(decay, 0.0) + doubt + 0.1), seconds_at(decay), seconds_at(decay / 2 - doubt)};
  auto at_end = decay > slowest ? decay / std::expm1(decay) : 1; // of the window's mean
  d.arrivals = estimate::around(joins.latest * at_end / joins.window_seconds,
                                std::hypot(0.1, input_sigmas / std::sqrt(joins.latest + 1)));
  d.arrivals.high = std::max(d.arrivals.high, joins.latest / joins.window_seconds);
  return d;
}

expected_demand demand_like(double pre_queue, std::span<const sale_profile> earlier) {
  constexpr std::int64_t telling_pre_queue = 20;
  expected_demand d;
  d.queue = {pre_queue, pre_queue, pre_queue};
  if (earlier.empty())
    return d;
  std::vector<double> scaled;
  for (const auto& sale : earlier)
    if (sale.joined_early >= telling_pre_queue && pre_queue >= telling_pre_queue)
      scaled.push_back(pre_queue * real(sale.joined_in_rush) / real(sale.joined_early));
  auto rush = scaled.empty()
                  ? predicted_from(each_of(earlier, [](const auto& s) { return real(s.joined_in_rush) + 1; }), 0.5)
                  : predicted_from(scaled, 0.2);
  d.queue = {std::max(rush.low, pre_queue), std::max(rush.likely, pre_queue), std::max(rush.high, pre_queue)};
  auto later = predicted_from(
      each_of(earlier,
              [](const auto& s) { return real(s.joined - s.joined_in_rush + 1) / real(s.joined_in_rush + 1); }),
      0.3);
  auto median = predicted_from(
      each_of(earlier, [](const auto& s) { return std::max(real(s.later_median.count()) / 1'000, 1.0); }), 0.3);
  auto decay = median.likely / std::log(2.0);
  d.decay_seconds = {decay, decay, decay};
  d.arrivals = {d.queue.low * later.low / decay, d.queue.likely * later.likely / decay,
                d.queue.high * later.high / decay};
  return d;
}

} // namespace sluice::analytics
