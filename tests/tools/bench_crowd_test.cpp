// When the people of `sluice-bench onsale` act.
#include "sluice-bench/scenarios/onsale_far_back.hpp"
#include "sluice-bench/scenarios/onsale_timers.hpp"

#include <catch2/catch.hpp>

namespace onsale_crowd_test {

using namespace sluice::bench::onsale;
using namespace std::chrono_literals;

constexpr sluice::bench::time_point t0{1h};

TEST_CASE("onsale: each timer expires once, and a buyer's first", "[bench]") {
  crowd_timers timers{4, t0};
  auto due_at = [&](auto now) {
    std::vector<person_index> due;
    while (auto next = timers.pop(now))
      due.push_back(next->who);
    return due;
  };
  for (person_index who = 0; who < 4; ++who)
    timers.set(who, t0 + 1s, false);
  timers.set(0, t0 + 2s, false);
  timers.set(2, t0 + 3s, true);
  timers.cancel(3);
  CHECK(due_at(t0 + 999ms).empty());
  CHECK(due_at(t0 + 4s) == std::vector<person_index>{2, 1, 0});
  timers.set(3, t0, false);
  CHECK(due_at(t0 + 4s) == std::vector<person_index>{3});
}

TEST_CASE("onsale: when somebody far back reads the queue entry", "[bench]") {
  CHECK_FALSE(far_back::of(R"({"waitingUsers":9000})", t0));
  auto far = *far_back::of(R"({"waitingUsers":9000,"farBack":{"refreshAfterMs":300000,"delayMaxMs":60000}})", t0);
  queue_place place{6'000, 6'000, 10};
  constexpr auto now = t0 + 6s;
  queue_progress news{{{4'000, 2'000}, {9'000, 7'000}}, 11, 7'001, now, false};
  auto expected = now;
  std::uint64_t position = 6'000;
  SECTION("behind the front, only to refresh it") {
    expected = t0 + 300s;
    position = 4'001;
  }
  SECTION("at the front, after a delay") {
    news.markers[0].queue_number = 6'000;
    expected = now + 200ms;
  }
  SECTION("without markers, after a delay") {
    news.markers.clear();
    expected = now + 600ms;
  }
  SECTION("behind a stale cache, at once") {
    news.version = 9;
  }
  far.advance(place, news, now);
  CHECK(place.position == position);
  CHECK_FALSE(far.begins_read(expected - 1ms, false));
  CHECK(far_back{far}.begins_read(expected, true) == (expected < t0 + 300s));
  CHECK(far.begins_read(expected, false));
}

} // namespace onsale_crowd_test
