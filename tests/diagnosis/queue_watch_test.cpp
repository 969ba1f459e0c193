#include "diagnosis/fixture.hpp"
#include "platform/diagnosis/queue_watch.hpp"

#include <catch2/catch.hpp>

namespace queue_watch_test {

using namespace sluice;
using namespace sluice::diagnosis;
using namespace std::chrono_literals;

TEST_CASE("queue_watch: a queue stalls only while people wait, nobody is admitted and its figures are fresh",
          "[diagnosis]") {
  queue_watch watch{5min};
  auto o = test::healthy_observation();
  o.sales = {{.id = "gala", .queue = {.waiting = 40, .admitted = 7, .is_at_cap = true}}};
  auto& queue = o.sales[0].queue;
  auto after = [&](milliseconds elapsed) {
    watch.step(o.sales, elapsed);
    auto seen = o;
    watch.annotate(seen.sales);
    return diagnose(seen);
  };
  CHECK(after(1s).empty());
  CHECK(after(4min).empty());
  queue.is_stale = true;
  CHECK(after(1h).empty());
  queue.is_stale = false;
  auto stalled = after(1min);
  REQUIRE(test::codes_of(stalled) == std::vector<std::string>{"QUEUE_STALLED"});
  CHECK(stalled[0].message == "event gala has admitted nobody for 5 minutes, with 40 waiting");
  CHECK_THAT(stalled[0].fix, Catch::Contains("--max-active"));
  SECTION("somebody is admitted") {
    ++queue.admitted;
  }
  SECTION("the sale is paused") {
    queue.waiting = 0;
  }
  CHECK(after(1s).empty());
  queue.waiting = 40;
  CHECK(after(4min).empty());
}

} // namespace queue_watch_test
