// How many slots come free in the time ahead, while people queue for them.
#pragma once

#include "platform/views/estimates/visit_lengths.hpp"

#include <vector>

namespace sluice::views {

/// Ages the open visits along a survival curve, and gives each freed slot to a new visit as fast as the rate allows. After a
/// few generations of visits it assumes a steady flow. Immutable; times are in seconds from now.
class vacancy_forecast {
public:
  struct occupancy {
    double cap = 0;
    double active = 0;
    double rate = 0;          // admissions per second, at most
    std::vector<double> ages; // of a sample of the open visits, ascending
    double stride = 1;        // visits for each of them; the age of the rest is unknown
    double measured = 0;      // ended visits behind the curve
  };

  struct vacancies {
    double count = 0;
    double variance = 0;
  };

  vacancy_forecast(const survival_curve& lengths, const occupancy& room);

  vacancies until(double time) const;

private:
  std::vector<double> times_;
  std::vector<vacancies> totals_; // until each of them
  vacancies steady_;              // per second, after the last
  double error_ = 0;              // the relative standard error of the mean visit
};

} // namespace sluice::views
