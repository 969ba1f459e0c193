#include "platform/views/estimates/visit_model.hpp"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <vector>

namespace sluice::views {

namespace {

constexpr double claim_delay = 4;      // most turns are claimed within this time
constexpr double renewal_slack = 1.15; // a renewed visit outlasts its timeout; see visit_report_interval
constexpr double hazard_max = 12;      // of an age bin that no visit outlasts

/// Visitors use the site for a log-normal time. Some then end their visit, and the others let it time out.
struct visitor_model {
  double use_median = 0;
  double use_sigma = 0;
  double ending = 0; // the share of claimed visits
};

/// A model with its cumulative hazard in each age bin.
struct weighed_model {
  std::vector<double> hazards;
  double mean = 0;
  double log_weight = 0;
};

double idle_time(const visit_assumptions& a) {
  return a.gate == domain::gate_mode::renewed ? a.timeout * renewal_slack : a.timeout;
}

double oldest_age(const visit_assumptions& a) {
  constexpr double unlimited_use = 4 * 3'600;
  return std::max(a.longest.value_or(idle_time(a) + unlimited_use), a.claim_window) + claim_delay;
}

/// Geometric, with narrow bins at the ages at which many visits end together.
std::vector<double> bin_edges(const visit_assumptions& a, double oldest) {
  constexpr int bins = 56;
  std::vector<double> edges{0};
  auto first = std::min(2.0, oldest / 4);
  for (int i = 0; i < bins; ++i)
    edges.push_back(first * std::pow(oldest / first, static_cast<double>(i) / bins));
  for (auto end : {a.claim_window, idle_time(a), a.longest.value_or(a.claim_window)})
    for (auto edge : {end - 0.5, end + claim_delay})
      edges.push_back(std::min(edge, oldest));
  edges.push_back(oldest);
  std::ranges::sort(edges);
  edges.erase(std::unique(edges.begin(), edges.end()), edges.end());
  return edges;
}

/// The share of visitors who use the site for longer than each age, less `offset`.
std::vector<double> still_using(const std::vector<double>& ages, double offset, double median, double sigma) {
  std::vector<double> shares;
  shares.reserve(ages.size());
  for (auto age : ages)
    shares.push_back(age <= offset ? 1
                                   : std::erfc(std::log((age - offset) / median) / sigma / std::numbers::sqrt2) / 2);
  return shares;
}

double log_prior(const visit_assumptions& a, const visitor_model& m, double mean) {
  auto near = [](double value, double expected, double spread) {
    return -std::pow(std::log(value / expected) / spread, 2) / 2;
  };
  // Behind a gate, only a site that is set up for it ends visits. In a sale, every purchase does.
  bool is_sale = a.gate == domain::gate_mode::off;
  bool is_expected = is_sale ? m.ending > 0.5 : m.ending < 0.1;
  auto surprise = is_expected ? 0 : a.gate == domain::gate_mode::renewed ? 1.1 : 2.2;
  auto by_settings = near(m.use_median, is_sale ? a.timeout / 3 : 120, 0.8) - surprise;
  return a.usual ? by_settings / 8 + near(mean, *a.usual, 0.2) : by_settings;
}

class model_family {
public:
  model_family(const visit_assumptions& assumed, const std::vector<double>& edges, const std::vector<age_bin>& seen,
               double no_shows)
      : assumed_{assumed}, edges_{edges}, seen_{seen}, no_shows_{no_shows} {
    // No model is exactly right, so even many visits must not rule out all others.
    constexpr double evidence_max = 30;
    double ended = 0;
    for (const auto& bin : seen)
      ended += bin.ended;
    trust_ = evidence_max / std::max(ended, evidence_max);
    for (int step = 0; step < 18; ++step)
      for (auto sigma : {0.3, 0.6, 1.0, 1.6})
        add_models(5 * std::pow(1.45, step), sigma);
    std::ranges::sort(models_, {}, &weighed_model::mean);
  }

  /// The model at this quantile of the mean length.
  const weighed_model& at(double quantile) const {
    auto best = std::ranges::max(models_, {}, &weighed_model::log_weight).log_weight;
    double left = 0;
    for (const auto& m : models_)
      left += quantile * std::exp(m.log_weight - best);
    for (const auto& m : models_)
      if (left -= std::exp(m.log_weight - best); left <= 0)
        return m;
    return models_.back();
  }

private:
  void add_models(double median, double sigma) {
    auto until_end = still_using(edges_, 0, median, sigma);
    auto until_timeout = still_using(edges_, idle_time(assumed_), median, sigma);
    if (assumed_.gate != domain::gate_mode::renewed)
      for (std::size_t i = 0; i < edges_.size(); ++i)
        until_timeout[i] = edges_[i] < assumed_.timeout ? 1 : 0;
    for (auto ending : {0.002, 0.3, 0.6, 0.9})
      add({median, sigma, ending}, until_end, until_timeout);
  }

  void add(const visitor_model& m, const std::vector<double>& until_end, const std::vector<double>& until_timeout) {
    weighed_model made;
    made.hazards.reserve(seen_.size());
    double log_likelihood = 0;
    double before = 1;
    for (std::size_t i = 1; i < edges_.size(); ++i) {
      auto age = edges_[i];
      auto claimed =
          assumed_.longest && age > *assumed_.longest ? 0 : m.ending * until_end[i] + (1 - m.ending) * until_timeout[i];
      auto share = (1 - no_shows_) * claimed + (age < assumed_.claim_window ? no_shows_ : 0);
      auto hazard = share > 0 ? std::clamp(std::log(before / share), 1e-4, hazard_max) : hazard_max;
      made.hazards.push_back(hazard);
      made.mean += (before + share) / 2 * (age - edges_[i - 1]);
      const auto& bin = seen_[i - 1];
      log_likelihood += (bin.ended > 0 ? bin.ended * std::log(hazard) : 0) - bin.exposure * hazard;
      before = share;
    }
    made.log_weight = log_prior(assumed_, m, made.mean) + trust_ * log_likelihood;
    models_.push_back(std::move(made));
  }

  const visit_assumptions& assumed_;
  const std::vector<double>& edges_;
  const std::vector<age_bin>& seen_;
  double no_shows_;
  double trust_ = 1;
  std::vector<weighed_model> models_;
};

survival_curve blend(const weighed_model& model, const std::vector<double>& edges, const std::vector<age_bin>& seen) {
  constexpr double model_visits = 4; // in each bin, the model counts as much as this many visits
  survival_curve curve;
  double hazard = 0;
  for (std::size_t i = 0; i < seen.size(); ++i) {
    hazard += (seen[i].ended + model_visits * model.hazards[i]) / (seen[i].exposure + model_visits);
    curve.ages.push_back((edges[i] + edges[i + 1]) / 2);
    curve.shares.push_back(std::exp(-hazard));
  }
  curve.oldest = curve.limit = edges.back();
  return curve;
}

} // namespace

visit_assumptions visit_assumptions::of(domain::gate_mode gate, const domain::admission_settings& settings) {
  visit_assumptions a;
  a.gate = gate;
  a.timeout = settings.visit_seconds();
  a.claim_window = settings.claim_window_seconds;
  if (auto longest = domain::longest_visit(gate, settings))
    a.longest = *longest;
  return a;
}

std::array<survival_curve, 3> predict_lengths(const visit_assumptions& assumed, const visit_lengths& measured,
                                              double now) {
  auto ages = measured.ages(now);
  // A visit is older than the settings allow if they were changed, or if its turn was claimed late.
  auto edges = bin_edges(assumed, std::max(oldest_age(assumed), ages.empty() ? 0 : ages.back() * 1.05));
  auto seen = measured.count(edges, now);
  model_family family{assumed, edges, seen,
                      std::min(measured.no_shows(2 * claim_delay, assumed.claim_window, now), 0.5)};
  return {blend(family.at(0.015), edges, seen), blend(family.at(0.35), edges, seen),
          blend(family.at(0.93), edges, seen)};
}

} // namespace sluice::views
