// What an event counts of the bookings from before `recount_level`.
#include "support/paid_sale.hpp"

#include <catch2/catch.hpp>

#include <ranges>

namespace recount_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::paid_sale;

void refund(paid_sale& g, const std::string& key, std::int64_t amount) {
  g.get<reservation_reply>(
      g.alice, refund_reservation{.reservation = g.first, .key = key, .amount = amount, .reason = "goodwill"});
}

/// The event's first entry at the level, and the walk that follows.
void activate(paid_sale& g) {
  g.now.level = recount_level;
  g.run(g.event_ref, pulse{});
  g.wait(2s);
  CHECK_FALSE(g.head().recount.due);
}

TEST_CASE("recount: money that was open before level 8 is counted", "[domain]") {
  paid_sale g{"stripe", GENERATE(open_money_level - 1, open_money_level)};
  g.buy();
  refund(g, "one", 300);
  activate(g);
  CHECK(g.head().payments.open[open_kind::pending] == open_total{1, 300});
  g.accept_refund();
  CHECK(g.head().payments.open == open_money{});
}

TEST_CASE("recount: a test payment is counted once, whenever it is made or refunded", "[domain]") {
  auto steps_before = GENERATE(0, 1, 2, 3);
  paid_sale g{"stripe", oldest_served_level};
  std::array<std::function<void()>, 3> steps{[&] { g.buy(); }, [&] { refund(g, "one", 300); },
                                             [&] { g.accept_refund(); }};
  for (const auto& step : steps | std::views::take(steps_before))
    step();
  CHECK(g.head().sales.test_revenue == 0);
  g.now.level = recount_level;
  if (GENERATE(false, true)) // otherwise the other steps overtake the walk
    activate(g);
  for (const auto& step : steps | std::views::drop(steps_before))
    step();
  activate(g);
  CHECK(g.head().sales.test_revenue == paid_sale::price - 300);
  CHECK(g.head().sales.revenue == paid_sale::price - 300);
}

} // namespace recount_test
