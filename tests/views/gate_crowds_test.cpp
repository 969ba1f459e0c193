// Crowds behind a gate: what the waiting page tells them, and how they use their places. `platform_tests "[.crowds]"` prints the
// figures of docs/explanation/waits.md.
#include "views/wait_simulation.hpp"

#include <algorithm>
#include <cstdio>
#include <numeric>

namespace gate_crowds_test {

using namespace sluice;
using namespace sluice::test;

namespace {

struct crowd_kind {
  gate_mode gate{};
  bool is_heavy_tailed = false;
  std::uint32_t cap = 0;
};

simulated_sale crowd_of(const crowd_kind& kind, std::uint64_t seed) {
  rng dice{seed};
  auto between = [&](double low, double high) {
    return low * std::pow(high / low, static_cast<double>(below(dice, 1'000)) / 1'000);
  };
  auto whole = [&](double low, double high) { return static_cast<std::uint32_t>(between(low, high)); };
  simulated_sale s;
  s.gate = kind.gate;
  s.visit_median = between(30, 300);
  s.visit_sigma = between(0.4, 1.2);
  s.tail_index = kind.is_heavy_tailed ? between(1.3, 2.5) : 0;
  s.idlers = chance(dice, 50) ? 1 : between(0.1, 0.8);
  s.no_shows = between(0.01, 0.15);
  s.admission.max_active_users = kind.cap;
  s.admission.users_per_minute = kind.cap * whole(1.5, 20);
  s.admission.active_ttl_seconds = kind.gate == gate_mode::fixed ? whole(120, 900) : whole(60, 300);
  s.admission.claim_window_seconds = whole(30, 120);
  s.admission.max_visit_seconds = kind.gate == gate_mode::renewed && chance(dice, 50) ? 1'800 : 0;
  s.people = static_cast<std::uint32_t>(kind.cap * between(3, 8));
  s.rush = between(0.2, 1);
  s.arrival_seconds = between(60, 600);
  if (chance(dice, 50)) {
    s.patience = between(600, 3'600);
    s.silent = between(0.2, 1);
    s.admission.away_after_seconds = chance(dice, 70) ? 30 : 0;
  }
  return s;
}

/// Each crowd counts alike, however long it waits.
struct page_accuracy {
  double readings = 0;
  double too_long = 0; // more than twice the real wait
  double in_range = 0; // of the API's `min` and `max`
  std::vector<std::pair<double, double>>
      errors; // relative to the real wait, with their weights; of readings with a figure

  void add(const std::vector<told_wait>& crowd) {
    auto weight = 1.0 / static_cast<double>(std::max<std::size_t>(crowd.size(), 1));
    for (const auto& w : crowd) {
      readings += weight;
      if (w.told.unknown)
        continue;
      // "Less than a minute" is right for any wait below one.
      auto shown = w.told.shown_minutes() == 0 ? std::min(w.real, 60.0) : 60.0 * w.told.shown_minutes();
      too_long += shown > 2 * w.real ? weight : 0;
      in_range += w.real >= w.told.min_seconds && w.real <= w.told.max_seconds ? weight : 0;
      errors.emplace_back(std::abs(shown - w.real) / std::max(w.real, 1.0), weight);
    }
  }

  double figures() const {
    return std::accumulate(errors.begin(), errors.end(), 0.0, [](double sum, const auto& e) { return sum + e.second; });
  }

  double median_error() const {
    auto sorted = errors;
    std::ranges::sort(sorted);
    auto left = figures() / 2;
    for (const auto& [error, weight] : sorted)
      if (left -= weight; left <= 0)
        return error;
    return 0;
  }

  bool meets_target() const {
    return median_error() <= 0.2 && too_long < 0.05 * readings && figures() >= 0.9 * readings;
  }

  std::string line(const std::string& name) const {
    std::array<char, 200> text{};
    std::snprintf(text.data(), text.size(),
                  "%-24s figure %5.1f %%, error %4.1f %%, too long %4.1f %%, in range %5.1f %%", name.c_str(),
                  100 * figures() / readings, 100 * median_error(), 100 * too_long / readings,
                  100 * in_range / figures());
    return text.data();
  }
};

/// Calls `take` with the kind and the readings of `count` crowds of each kind.
template <class Take>
void run_crowds(std::uint32_t cap, std::uint64_t first_seed, std::uint64_t count, const Take& take,
                const wait_simulation::tampering& tamper = {}) {
  auto seed = first_seed;
  for (auto gate : {gate_mode::fixed, gate_mode::renewed})
    for (bool is_heavy_tailed : {false, true})
      for (std::uint64_t i = 0; i < count; ++i, ++seed) {
        crowd_kind kind{gate, is_heavy_tailed, cap};
        take(kind, wait_simulation{crowd_of(kind, seed), ~seed, tamper}.run());
      }
}

page_accuracy accuracy_of_small_crowds(const wait_simulation::tampering& tamper = {}) {
  page_accuracy all;
  run_crowds(
      30, 1, 3, [&](const auto&, const auto& crowd) { all.add(crowd); }, tamper);
  return all;
}

/// The same crowds without a restart and with one, during the five minutes after it.
struct restart_accuracy {
  page_accuracy undisturbed;
  page_accuracy restarted;
  page_accuracy without_history;

  void add(std::uint32_t cap, std::uint64_t count) {
    for (std::uint64_t seed = cap; seed < cap + count; ++seed) {
      auto s = crowd_of({seed % 2 == 0 ? gate_mode::fixed : gate_mode::renewed, seed % 4 > 1, cap}, seed);
      auto at = 100.0 + 200.0 * static_cast<double>(seed % 3);
      auto readings = [&] {
        auto crowd = wait_simulation{s, ~seed}.run();
        std::erase_if(crowd, [at](const told_wait& w) { return w.at < at || w.at > at + 300; });
        return crowd;
      };
      undisturbed.add(readings());
      s.restart_at = at;
      restarted.add(readings());
      s.gets_history = false;
      without_history.add(readings());
    }
  }

  std::string lines() const {
    return undisturbed.line("no restart") + '\n' + restarted.line("restart") + '\n' +
           without_history.line("restart without history");
  }
};

/// The settings of docs/how-to/integrate/gate.md. One visitor in ten reaches a page that ends their visit.
site_usage usage_with(std::uint32_t timeout, double use_median, std::uint32_t cap) {
  simulated_sale s;
  s.gate = gate_mode::renewed;
  s.admission = {.users_per_minute = 2 * cap, .max_active_users = cap, .active_ttl_seconds = timeout};
  s.admission.claim_window_seconds = 30;
  s.admission.away_after_seconds = 30;
  s.admission.max_visit_seconds = 1'800;
  s.people = 20 * cap;
  s.rush = 1;
  s.visit_median = use_median;
  s.visit_sigma = 0.8;
  s.pause_median = 12;
  s.idlers = 0.9;
  s.no_shows = 0.05;
  s.patience = 7'200;
  s.silent = 0.8;
  wait_simulation crowd{s, timeout};
  crowd.run();
  return crowd.usage();
}

} // namespace

TEST_CASE("gate crowds: the page tells nearly everybody a wait that is about right", "[views][wait]") {
  auto all = accuracy_of_small_crowds();
  INFO(all.line("all"));
  CHECK(all.meets_target());
  auto misses_ends = [](domain::board_update& u) { u.admission.active_ttl_seconds *= 4, u.vacated.clear(); };
  CHECK_FALSE(accuracy_of_small_crowds(misses_ends).meets_target());
}

TEST_CASE("gate crowds: an earlier sale improves the first estimates", "[views][wait]") {
  auto s = crowd_of({gate_mode::renewed, false, 60}, 1);
  s.visit_median = 600;
  s.patience = 0;
  wait_simulation earlier{s, 1};
  auto first_minutes = [](std::vector<told_wait> crowd) {
    std::erase_if(crowd, [](const told_wait& w) { return w.at > 180; });
    page_accuracy early;
    early.add(crowd);
    return early.median_error();
  };
  auto without = first_minutes(earlier.run());
  s.usual_visit = earlier.mean_visit();
  CHECK(first_minutes(wait_simulation{s, 2}.run()) < without / 2);
}

TEST_CASE("gate crowds: a restart adds little to the error of the waits", "[views][wait]") {
  restart_accuracy all;
  all.add(60, 6);
  INFO(all.lines());
  CHECK(all.restarted.median_error() < 1.5 * all.undisturbed.median_error());
  CHECK(all.without_history.median_error() > 2 * all.undisturbed.median_error());
}

TEST_CASE("gate crowds: a history does not reopen a visit that has ended since", "[views][wait]") {
  views::queue_history history;
  history.open = {{{1}, milliseconds{50'000}}, {{2}, milliseconds{40'000}}};
  views::visit_lengths visits;
  visits.forget_open();
  visits.end({1}, 9);
  visits.begin({3}, 9);
  visits.restore(history, 30, 10);
  CHECK(visits.ages(10) == std::vector<double>{1, 40});
  CHECK_FALSE(visits.has_gap());
}

TEST_CASE("gate crowds: the manual's figures for a restart", "[.restarts]") {
  for (auto [cap, count] : {std::pair{10u, 60u}, {100u, 60u}, {1'000u, 24u}, {5'000u, 6u}}) {
    restart_accuracy all;
    all.add(cap, count);
    std::printf("cap %u\n%s\n", cap, all.lines().c_str());
    CHECK(all.restarted.median_error() < 2 * all.undisturbed.median_error());
  }
}

TEST_CASE("gate crowds: the guide's settings keep most places in use", "[views][wait]") {
  auto usage = usage_with(60, 60, 20);
  CHECK(usage.used > 0.5 * usage.places);
  CHECK(usage.cut_off < usage.visits / 10);
  usage = usage_with(60, 150, 20);
  CHECK(usage.used >= 0.7 * usage.places);
}

TEST_CASE("gate crowds: the figures of the manual", "[.crowds]") {
  std::map<std::string, page_accuracy> rows;
  for (auto [cap, count] : {std::pair{10u, 25u}, {100u, 25u}, {1'000u, 8u}, {10'000u, 3u}})
    run_crowds(cap, 1'000 * cap, count, [&](const crowd_kind& kind, const std::vector<told_wait>& crowd) {
      std::string gate = kind.gate == gate_mode::fixed ? "fixed" : "renewed";
      for (const auto& name : {std::string{"all"}, gate + (kind.is_heavy_tailed ? ", heavy tail" : ", log-normal"),
                               "cap " + std::to_string(kind.cap)})
        rows[name].add(crowd);
      std::vector<told_wait> early;
      std::ranges::copy_if(crowd, std::back_inserter(early), [](const told_wait& w) { return w.at < 120; });
      rows["first two minutes"].add(early);
    });
  for (const auto& [name, row] : rows)
    std::puts(row.line(name).c_str());
  CHECK(rows["all"].meets_target());
  for (std::uint32_t timeout : {60u, 90u, 120u, 300u})
    for (double use_median : {60.0, 150.0, 300.0}) {
      auto usage = usage_with(timeout, use_median, 100);
      std::printf("timeout %3u s, median use %3.0f s: %2.0f %% of places in use, %4.1f %% of visits cut off\n", timeout,
                  use_median, 100 * usage.used / usage.places, 100.0 * usage.cut_off / usage.visits);
    }
}

} // namespace gate_crowds_test
