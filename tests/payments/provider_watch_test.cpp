// When the provider counts as away, and when it is probed.
#include "services/payments/provider_watch.hpp"

#include <catch2/catch.hpp>

namespace provider_watch_test {

using namespace sluice;
using namespace std::chrono_literals;
using payments::provider_watch;

constexpr host_time t0{1h};

TEST_CASE("provider_watch: the provider is away after failures that last", "[http][provider]") {
  provider_watch watch;
  watch.on_failure(t0);
  CHECK_FALSE(watch.away_since(t0 + 1min)); // one failure may be the fault of one payment
  watch.on_failure(t0 + 1s);
  CHECK_FALSE(watch.away_since(t0 + provider_watch::away_after - 1ms));
  CHECK((watch.away_since(t0 + provider_watch::away_after) == t0));
  watch.on_answer(t0 + 1min);
  CHECK_FALSE(watch.away_since(t0 + 1min));
}

TEST_CASE("provider_watch: only a recent answer shows that the provider is reachable", "[http][provider]") {
  provider_watch watch;
  CHECK_FALSE(watch.answers(t0));
  watch.on_answer(t0);
  CHECK(watch.answers(t0 + provider_watch::answer_lifetime - 1ms));
  CHECK_FALSE(watch.answers(t0 + provider_watch::answer_lifetime));
}

TEST_CASE("provider_watch: it probes after a failure or on request, and otherwise never", "[http][provider]") {
  constexpr auto interval = provider_watch::probe_interval;
  provider_watch watch;
  CHECK_FALSE(watch.take_probe(t0, false));
  SECTION("on request") {
    CHECK(watch.take_probe(t0, true));
    CHECK_FALSE(watch.take_probe(t0 + interval - 1ms, true));
    CHECK(watch.take_probe(t0 + interval, true));
  }
  SECTION("further failures do not postpone the probe") {
    watch.on_failure(t0);
    watch.on_failure(t0 + 1s);
    CHECK_FALSE(watch.take_probe(t0 + interval - 1ms, false));
    CHECK(watch.take_probe(t0 + interval, false));
    watch.on_answer(t0 + interval);
  }
  CHECK_FALSE(watch.take_probe(t0 + 1min, false));
}

} // namespace provider_watch_test
