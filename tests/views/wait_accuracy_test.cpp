// Wait estimates against the real waits of simulated sales. `platform_tests "[.accuracy]"` prints the figures of docs/explanation/waits.md.
#include "views/wait_simulation.hpp"

#include <algorithm>
#include <cstdio>
#include <string_view>

namespace wait_accuracy_test {

using namespace sluice;
using namespace sluice::test;

namespace {

enum class kind : std::uint8_t { rate, full_room, large_room, giving_up, lanes, pause, opening, raffle, sell_out };
constexpr std::string_view kind_names[] = {"rate",  "full room", "large room", "giving up", "lanes",
                                           "pause", "opening",   "raffle",     "sell-out"};

simulated_sale sale_of(kind k, std::uint64_t seed) {
  rng dice{seed};
  auto between = [&](double low, double high) {
    return low + (high - low) * static_cast<double>(below(dice, 1'000)) / 1'000;
  };
  auto whole = [&](double low, double high) { return static_cast<std::uint32_t>(between(low, high)); };
  simulated_sale s;
  s.rush = between(0.3, 1);
  s.visit_median = between(20, 150);
  s.visit_sigma = between(0.2, 0.8);
  s.no_shows = between(0, 0.2);
  s.idlers = between(0, 0.25);
  s.admission.active_ttl_seconds = static_cast<std::uint32_t>(s.visit_median * between(2, 5));
  s.admission.claim_window_seconds = whole(20, 120);
  bool is_full = k == kind::full_room || k == kind::large_room || (k != kind::rate && chance(dice, 50));
  if (is_full) {
    s.admission.max_active_users = k == kind::large_room ? whole(1'100, 1'300) : whole(3, 40);
    s.admission.users_per_minute = s.admission.max_active_users * whole(3, 30);
    s.people = s.admission.max_active_users * (k == kind::large_room ? 4 : whole(6, 14));
  } else {
    s.admission.users_per_minute = whole(10, 100);
    s.people = whole(150, 400);
  }
  s.arrival_seconds = between(30, 200);
  if (k == kind::giving_up) {
    s.patience = between(400, 2'000);
    s.silent = between(0, 1);
    s.admission.away_after_seconds = chance(dice, 70) ? 30 : 0;
  } else if (k == kind::lanes) {
    s.lane_weight = whole(1, 6);
    s.in_lane = between(0.05, 0.5);
  } else if (k == kind::pause) {
    s.pause_at = between(20, 120);
    s.pause_seconds = between(30, 200);
  } else if (k == kind::opening || k == kind::raffle) {
    s.opens_after = between(30, 200);
    s.raffle = k == kind::raffle;
  } else if (k == kind::sell_out) {
    s.seats = static_cast<std::uint32_t>(s.people * between(0.5, 1.3));
    s.admission.admit_by_stock = chance(dice, 50);
  }
  return s;
}

struct accuracy {
  std::size_t looks = 0;
  std::size_t inside = 0;
  std::size_t below = 0;
  std::vector<double> errors; // of `likely`, relative to the real wait; one for each look that gave a wait
  std::vector<double> widths; // of the range, likewise

  void add(const told_wait& w) {
    ++looks;
    if (w.told.unknown)
      return;
    inside += w.real >= w.told.min_seconds && w.real <= w.told.max_seconds ? 1 : 0;
    below += w.real < w.told.min_seconds ? 1 : 0;
    auto real = std::max(w.real, 1.0);
    errors.push_back(std::isinf(real) ? real : std::abs(w.told.likely_seconds - w.real) / real);
    widths.push_back((w.told.max_seconds - w.told.min_seconds) / std::min(real, 1.0 + w.told.max_seconds));
  }

  static double median(std::vector<double> all) {
    std::sort(all.begin(), all.end());
    return all.empty() ? 0 : all[all.size() / 2];
  }

  double share(std::size_t count) const { return static_cast<double>(count) / static_cast<double>(errors.size()); }

  double known() const { return static_cast<double>(errors.size()) / static_cast<double>(looks); }

  bool meets_target() const {
    return share(inside) >= 0.9 && median(errors) < 0.25 && median(widths) < 0.7 && known() > 0.6;
  }

  std::string line(std::string_view name) const {
    std::array<char, 200> text{};
    std::snprintf(
        text.data(), text.size(),
        "%-12s %7zu looks, %3.0f %% unknown; in range %4.1f %%, below %4.1f %%; error %4.1f %%, width %3.0f %%",
        std::string{name}.c_str(), looks, 100 - 100 * known(), 100 * share(inside), 100 * share(below),
        100 * median(errors), 100 * median(widths));
    return text.data();
  }
};

std::vector<told_wait> waits_of(kind k, std::uint64_t seed, const wait_simulation::tampering& tamper = {}) {
  seed = seed * std::size(kind_names) + static_cast<std::uint64_t>(k);
  return wait_simulation{sale_of(k, seed), ~seed, tamper}.run();
}

accuracy accuracy_of(std::initializer_list<kind> kinds, std::uint64_t seeds,
                     const wait_simulation::tampering& tamper = {}) {
  accuracy all;
  for (auto k : kinds)
    for (std::uint64_t seed = 1; seed <= seeds; ++seed)
      for (const auto& w : waits_of(k, seed, tamper))
        all.add(w);
  return all;
}

/// The errors within one sale are correlated, so the target applies only to a mix of many.
accuracy accuracy_of_mix(const wait_simulation::tampering& tamper = {}) {
  using enum kind;
  return accuracy_of({rate, full_room, giving_up, lanes, pause, opening, raffle, sell_out}, 4, tamper);
}

} // namespace

TEST_CASE("wait estimates: real waits lie in the range told, which is narrow", "[views][wait]") {
  auto all = accuracy_of_mix();
  INFO(all.line("all"));
  CHECK(all.meets_target());
}

TEST_CASE("wait estimates: a sample of the visits is enough in a large room", "[views][wait]") {
  auto all = accuracy_of({kind::large_room}, 1);
  INFO(all.line("large room"));
  CHECK(all.share(all.inside) >= 0.9);
  CHECK(accuracy::median(all.errors) < 0.25);
}

TEST_CASE("wait estimates: they are true again 20 seconds after a crowd has left", "[views][wait]") {
  accuracy soon_after;
  for (std::uint64_t seed = 1; seed <= 24; ++seed) {
    auto s = sale_of(seed % 3 == 0 ? kind::full_room : kind::rate, seed);
    s.patience = seed % 2 == 0 ? 3'000 : 0;
    s.exodus = 0.3 + 0.1 * static_cast<double>(seed % 5);
    s.exodus_seconds = 1 + 4 * static_cast<double>(seed % 4);
    s.exodus_until = 19.5; // people look at 16 s, 32 s, and then every 20 s
    for (const auto& w : wait_simulation{s, seed}.run())
      if (w.at >= s.exodus_until + 12 && w.at < s.exodus_until + 40)
        soon_after.add(w);
  }
  INFO(soon_after.line("exodus"));
  CHECK(soon_after.share(soon_after.inside) >= 0.9);
  CHECK(soon_after.known() > 0.6);
}

TEST_CASE("wait estimates: the simulation catches planted bugs", "[views][wait]") {
  auto ignores_cap = [](domain::board_update& u) { u.admission.max_active_users = 1'000'000; };
  CHECK_FALSE(accuracy_of_mix(ignores_cap).meets_target());
  auto measures_nothing = [](domain::board_update& u) { u.vacated.clear(); };
  CHECK(accuracy_of({kind::full_room}, 8).meets_target());
  CHECK_FALSE(accuracy_of({kind::full_room}, 8, measures_nothing).meets_target());
}

TEST_CASE("wait estimates: the figures of the manual", "[.accuracy]") {
  accuracy all;
  accuracy early;
  for (std::size_t k = 0; k < std::size(kind_names); ++k) {
    accuracy one;
    for (std::uint64_t seed = 1'001; seed <= (static_cast<kind>(k) == kind::large_room ? 1'010 : 1'100); ++seed)
      for (const auto& w : waits_of(static_cast<kind>(k), seed)) {
        one.add(w);
        all.add(w);
        if (w.at < 30)
          early.add(w);
      }
    std::puts(one.line(kind_names[k]).c_str());
  }
  std::puts(early.line("first 30 s").c_str());
  std::puts(all.line("all").c_str());
  CHECK(all.meets_target());
}

} // namespace wait_accuracy_test
