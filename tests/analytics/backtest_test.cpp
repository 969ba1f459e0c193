// Compares forecasts with what then happened in simulated sales. `service_tests "[backtest]"` prints the figures of
// docs/explanation/forecast.md.
#include "analytics/simulated_sale.hpp"

#include <iostream>

namespace backtest_test {

using namespace sluice;
using namespace sluice::test;
using analytics::forecast_basis;

namespace {

constexpr double shortest_scored = 60; // seconds; a relative error of less says nothing

struct score {
  std::vector<double> errors; // relative to the real time from the forecast or the opening
  int forecasts = 0;
  int in_range = 0;
  int right_outlook = 0;

  /// Empty times mean never.
  void add(std::optional<double> real, std::optional<double> low, std::optional<double> likely,
           std::optional<double> high) {
    constexpr double never = std::numeric_limits<double>::infinity();
    auto truth = real.value_or(never);
    if (truth < shortest_scored && likely.value_or(never) < shortest_scored)
      return;
    ++forecasts;
    in_range += low.value_or(never) <= truth && truth <= high.value_or(never) ? 1 : 0;
    right_outlook += real.has_value() == likely.has_value() ? 1 : 0;
    if (real && likely)
      errors.push_back(std::abs(*likely - truth) / std::max(truth, shortest_scored));
  }

  int error_percent(std::size_t percentile) const {
    auto sorted = errors;
    std::ranges::sort(sorted);
    return sorted.empty() ? 0 : static_cast<int>(std::lround(100 * sorted[(sorted.size() - 1) * percentile / 100]));
  }

  int percent(int part) const { return static_cast<int>(std::lround(100.0 * part / std::max(forecasts, 1))); }
};

struct scores {
  score wait;
  score sell_out;

  void add(const checked_forecast& f, wall_time opening) {
    auto start = std::max(f.at, 0.0);
    auto length = [](std::optional<std::chrono::seconds> s) {
      return s ? std::optional{static_cast<double>(s->count())} : std::nullopt;
    };
    auto until = [&](std::optional<wall_time> t) {
      return t ? std::optional{std::chrono::duration<double>{*t - opening}.count() - start} : std::nullopt;
    };
    if (f.wait)
      wait.add(f.wait, length(f.told.wait.low), length(f.told.wait.likely), length(f.told.wait.high));
    sell_out.add(f.sell_out ? std::optional{*f.sell_out - start} : std::nullopt, until(f.told.sell_out.low),
                 until(f.told.sell_out.likely), until(f.told.sell_out.high));
  }
};

std::string moment_of(const checked_forecast& f) {
  if (f.at < 0)
    return "1. Five minutes before the opening";
  if (f.is_what_if)
    return "4. For another rate and cap";
  return f.at < 400 ? "2. After 2 or 4 minutes" : "3. After 7 to 30 minutes";
}

/// Each organiser has four sales, and each sale learns from those before it. The key "" has all forecasts.
std::map<std::string, scores> backtest(std::uint64_t first_seed, std::uint64_t organisers, double people_max) {
  std::map<std::string, scores> all;
  for (auto seed = first_seed; seed < first_seed + organisers; ++seed) {
    sale_dice dice{seed};
    auto usual = sale_script::typical(dice, dice.uniform(400, people_max));
    std::vector<analytics::sale_profile> earlier;
    for (std::uint64_t n = 0; n < 4; ++n) {
      INFO("seed " << seed << ", sale " << n);
      simulated_sale sale{usual.varied(dice), seed * 4 + n, earlier};
      for (const auto& f : sale.run())
        if (f.told.basis != forecast_basis::none)
          for (const auto& key : {std::string{}, moment_of(f)})
            all[key].add(f, sale.opening());
      earlier.push_back(sale.profile());
    }
  }
  return all;
}

void print(const char* what, const std::string& moment, const score& s, bool with_outlook) {
  std::cout << "| " << (moment.empty() ? "All" : moment.substr(3)) << " | " << what << " | " << s.forecasts << " | "
            << s.error_percent(50) << " % | " << s.error_percent(90) << " % | " << s.percent(s.in_range) << " % | "
            << (with_outlook ? std::to_string(s.percent(s.right_outlook)) + " % " : "") << "|\n";
}

} // namespace

TEST_CASE("forecast: close to what happens in a few simulated sales", "[analytics][forecast]") {
  auto all = backtest(10, 6, 800).at("");
  CHECK(all.wait.errors.size() >= 15);
  CHECK(all.wait.error_percent(50) <= 15);
  CHECK(all.wait.percent(all.wait.in_range) >= 75);
  CHECK(all.sell_out.errors.size() >= 15);
  CHECK(all.sell_out.error_percent(50) <= 25);
  CHECK(all.sell_out.percent(all.sell_out.in_range) >= 75);
}

// The model's constants were chosen on seeds below 1000.
TEST_CASE("forecast: its error in 200 simulated sales", "[.][backtest]") {
  auto all = backtest(Catch::rngSeed() != 0 ? Catch::rngSeed() : 1'001, 50, 2'000);
  std::cout
      << "| Asked | Of | Forecasts | Median error | 90th percentile | Within the range | Right whether it sells out |\n"
      << "|---|---|---|---|---|---|---|\n";
  for (const auto& [moment, s] : all) {
    print("wait", moment, s.wait, false);
    print("sell-out", moment, s.sell_out, true);
  }
  CHECK(all.at("").wait.percent(all.at("").wait.in_range) >= 80);
  CHECK(all.at("").sell_out.percent(all.at("").sell_out.in_range) >= 80);
}

} // namespace backtest_test
