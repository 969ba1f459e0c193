// What clients have used of their limits, with clocks handed in.
#include "services/abuse/spending.hpp"

#include <catch2/catch.hpp>

#include <deque>
#include <random>

namespace spending_test {

using namespace sluice;
using namespace std::chrono_literals;
using abuse::spending;
using domain::limit_method;

namespace {

constexpr spending::terms ten_a_minute{10, 60, limit_method::bucket};
constexpr spending::terms ten_in_a_minute{10, 60, limit_method::window};

/// How many of `tries` calls fit.
int take(spending& s, std::uint64_t client, const spending::terms& t, std::chrono::nanoseconds now, int tries) {
  int fit = 0;
  for (int i = 0; i < tries; ++i)
    fit += s.take(client, t, now).fits ? 1 : 0;
  return fit;
}

} // namespace

TEST_CASE("spending: a bucket takes as many at once, and fills up evenly", "[http][limits]") {
  spending s{64};
  CHECK(take(s, 1, ten_a_minute, 1h, 15) == 10);
  auto told = s.take(1, ten_a_minute, 1h);
  CHECK_FALSE(told.fits);
  CHECK(told.wait == 6s);
  CHECK(take(s, 1, ten_a_minute, 1h + 6s - 1ns, 1) == 0);
  CHECK(take(s, 1, ten_a_minute, 1h + 6s, 2) == 1);
  CHECK(take(s, 1, ten_a_minute, 1h + 6s + 60s, 15) == 10);
  CHECK(take(s, 2, ten_a_minute, 1h, 15) == 10); // others have their own
}

TEST_CASE("spending: what is left is told, and asking costs nothing", "[http][limits]") {
  spending s{64};
  CHECK(s.ask(1, ten_a_minute, 1h).left == 10);
  CHECK(s.take(1, ten_a_minute, 1h).left == 9);
  CHECK(s.ask(1, ten_a_minute, 1h).left == 9);
  CHECK(s.ask(1, ten_a_minute, 1h).wait == 6s); // until nothing is spent
  CHECK(s.take(1, ten_in_a_minute, 2h).left == 9);
}

TEST_CASE("spending: never more in any window, whenever calls come", "[http][limits]") {
  std::mt19937 random{7};
  for (int round = 0; round < 50; ++round) {
    spending s{64};
    std::deque<std::chrono::nanoseconds> taken;
    std::chrono::nanoseconds now = 1h;
    int fit = 0;
    for (int i = 0; i < 2'000; ++i) {
      now += std::chrono::milliseconds{random() % (random() % 4 == 0 ? 20'000 : 500)};
      while (!taken.empty() && taken.front() + 60s <= now)
        taken.pop_front();
      auto told = s.take(1, ten_in_a_minute, now);
      if (told.fits)
        taken.push_back(now);
      else // the hint is true
        CHECK(s.ask(1, ten_in_a_minute, now + told.wait).fits);
      REQUIRE(taken.size() <= 10);
      fit += told.fits ? 1 : 0;
    }
    CHECK(fit >= (now - 1h) / 80s * 10);
  }
}

TEST_CASE("spending: a window gives back after a tenth more than its time", "[http][limits]") {
  spending s{64};
  CHECK(take(s, 1, ten_in_a_minute, 1h, 15) == 10);
  CHECK(take(s, 1, ten_in_a_minute, 1h + 59s, 15) == 0);
  CHECK(take(s, 1, ten_in_a_minute, 1h + 67s, 15) == 10);
}

TEST_CASE("spending: nodes tell each other what busy clients spent", "[http][limits]") {
  for (const auto& terms : {ten_a_minute, ten_in_a_minute}) {
    spending here{64}, there{64};
    take(here, 1, terms, 1h, 4);
    CHECK(here.news(100, 1h).empty()); // below half
    take(here, 1, terms, 1h, 3);
    auto news = here.news(100, 1h);
    REQUIRE(news.size() == 1);
    CHECK(news[0].calls == 7);
    CHECK(here.news(100, 1h).empty()); // told once
    there.add(news[0], 9h);            // its clock is another
    CHECK(take(there, 1, terms, 9h, 15) == 3);
    auto back = there.news(100, 9h);
    REQUIRE(back.size() == 1);
    CHECK(back[0].calls == 3); // its own only
    here.add(back[0], 1h);
    CHECK(take(here, 1, terms, 1h, 15) == 0);
  }
}

TEST_CASE("spending: what has come back is not told", "[http][limits]") {
  spending s{64};
  for (int i = 0; i < 100; ++i)
    take(s, 1, ten_a_minute, 1h + i * 6s, 1); // as slowly as it may
  take(s, 1, ten_a_minute, 2h, 6);
  auto news = s.news(100, 2h);
  REQUIRE(news.size() == 1);
  CHECK(news[0].calls == 6);
}

TEST_CASE("spending: a crowd makes the table forget those first who are free soonest", "[http][limits]") {
  spending s{64};
  CHECK(take(s, 1, ten_a_minute, 1h, 15) == 10);
  for (std::uint64_t other = 2; other < 10'000; ++other)
    take(s, other, ten_a_minute, 1h, 1);
  CHECK(take(s, 1, ten_a_minute, 1h, 15) == 0);
}

TEST_CASE("spending: a limit that changes counts on with what was spent", "[http][limits]") {
  spending s{64};
  take(s, 1, ten_a_minute, 1h, 5);
  CHECK(take(s, 1, {100, 60, limit_method::bucket}, 1h, 100) == 50);
  CHECK(take(s, 1, {2, 60, limit_method::bucket}, 1h, 10) == 0);
}

} // namespace spending_test
