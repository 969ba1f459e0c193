#include "services/admission/activity_meter.hpp"

#include <catch2/catch.hpp>

namespace activity_meter_test {

using namespace sluice;
using admission::activity_meter;

namespace {

/// Samples 40 visits every 5 s. Each sends a request every `pause` seconds for ten pauses, and then ends.
views::visit_activity after_visits(std::uint32_t pause, bool is_renewed) {
  activity_meter meter;
  for (std::uint32_t time = 0; time <= 10 * pause + 4; time += 5) {
    activity_meter::sample sample{5, 40, {}, is_renewed};
    for (std::uint32_t t = 1; t <= 40; ++t)
      sample.latest.push_back({{t}, time % pause});
    CHECK_FALSE(meter.take(sample).advised_ttl_seconds);
  }
  return meter.take({5, 0, {}, is_renewed});
}

} // namespace

TEST_CASE("activity meter: a sample of the visits stands for all", "[admission]") {
  activity_meter meter;
  CHECK(meter.take({5, 4, {{{1}, 0}, {{2}, 30}, {{3}, 31}, {{4}, 200}}, true}).active == 2);
  CHECK(meter.take({5, 400, {{{3}, 1}, {{4}, 205}}, true}).active == 200);
  CHECK(meter.take({5, 0, {}, true}).active == 0);
}

TEST_CASE("activity meter: the advice covers the longest pause, or all of a fixed visit", "[admission]") {
  CHECK(after_visits(72, true).advised_ttl_seconds == 90u);
  CHECK(after_visits(48, true).measured == 40);
  CHECK(after_visits(7, true).advised_ttl_seconds == 60u);
  CHECK(after_visits(48, false).advised_ttl_seconds == 600u);
}

TEST_CASE("activity meter: visits of a single page say nothing about pauses", "[admission]") {
  activity_meter meter;
  for (std::uint32_t t = 1; t <= 100; ++t)
    for (std::uint32_t silence = 0; silence < 60; silence += 5)
      CHECK(meter.take({5, 1, {{{t}, silence}}, true}).measured == 0);
}

} // namespace activity_meter_test
