// Predicts the lengths of visits from the settings, from earlier sales and from the visits seen so far.
#pragma once

#include "domain/model/definition/event_definition.hpp"
#include "platform/views/estimates/visit_lengths.hpp"

#include <array>
#include <optional>

namespace sluice::views {

/// What is known of a sale's visits before any is measured. Times are in seconds.
struct visit_assumptions {
  domain::gate_mode gate{};
  double timeout = 0; // of a renewed visit, since its last use
  double claim_window = 0;
  std::optional<double> longest; // from its claim
  std::optional<double> usual;   // the mean length in earlier sales

  static visit_assumptions of(domain::gate_mode gate, const domain::admission_settings& settings);
};

/// Three survival curves: for short, likely and long visits.
///
/// A family of simple models covers what visitors may do. Each has a prior weight, and Bayes' rule adds the measured visits.
/// The curves follow the measurements at the ages that enough visits have reached, and three quantiles of the models elsewhere.
std::array<survival_curve, 3> predict_lengths(const visit_assumptions& assumed, const visit_lengths& measured,
                                              double now);

} // namespace sluice::views
