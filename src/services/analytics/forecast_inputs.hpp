// The estimates that a forecast rests on, each with the range in which the true value probably lies.
#pragma once

#include "platform/views/estimates/visit_lengths.hpp"
#include "services/analytics/sale_profile.hpp"

#include <span>

namespace sluice::analytics {

struct estimate {
  double low = 0;
  double likely = 0;
  double high = 0;

  /// From `likely` divided by e^spread to `likely` multiplied by it.
  static estimate around(double likely, double spread);
};

struct buyer_behaviour {
  std::vector<visit_bin> visits;
  double pace_spread = 0; // how far the visits of the forecast sale may differ from these, as for `estimate::around`
  estimate seats_per_visit;
  double seats_per_purchase = 1;
  double choice_seconds = 0;
  estimate give_up_rate; // per person and second of waiting
};

/// `away`: people in the queue who are skipped, and most of whom will not come back.
buyer_behaviour behaviour_in(const sale_profile& sale, double away);
/// Pools at least one earlier sale.
buyer_behaviour behaviour_like(std::span<const sale_profile> earlier);

/// The Kaplan-Meier estimate from a life table, without a `limit`.
views::survival_curve survival_of(const std::vector<visit_bin>& table);

/// A queue, and arrivals that decay exponentially.
struct expected_demand {
  estimate queue;
  estimate arrivals;      // per second, at first
  estimate decay_seconds; // until they have fallen to 1/e
};

expected_demand demand_in(double waiting, const recent_joins& joins);
/// Before the opening: scales the pre-queue as those of earlier sales grew; while it is too small, takes their demand.
expected_demand demand_like(double pre_queue, std::span<const sale_profile> earlier);

} // namespace sluice::analytics
