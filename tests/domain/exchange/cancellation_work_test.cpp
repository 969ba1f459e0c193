// Cancelling an event or an area takes time by its holds and bookings, not by its queue.
#include "support/listed_sale.hpp"

namespace cancellation_work_test {

using namespace sluice;
using namespace sluice::test;

namespace {

/// Ann has booked art, Bob the lab from its waiting list, and Cho holds art. Thousands have joined behind them and left.
struct crowded_sale : listed_sale {
  explicit crowded_sale(std::uint32_t first_level) {
    now.level = first_level;
    apply();
    buys("ann", {one(art)});
    now.level = owner_index_level;
    auto returned = buys("dan", {one(lab)});
    auto bob = lists("bob", {"lab"});
    refund("dan", returned, {});
    settles();
    pays(bob);
    enter("cho");
    holds("cho", {one(art)});
    for (int i = 0; i < 2'500; ++i)
      registers("fan" + std::to_string(i));
  }

  /// Until nobody has a place in the area.
  int steps_to_empty(std::uint32_t area) {
    int steps = 0;
    for (; steps < 100 && the_area(area).counts().held + the_area(area).counts().confirmed > 0; ++steps) {
      pass(cancellation_step);
      pulse_all();
    }
    return steps;
  }
};

} // namespace

TEST_CASE("cancellation: only the people who held or booked are woken", "[domain][cancel_event]") {
  crowded_sale g{owner_index_level};
  g.buys("eve", {crowded_sale::one(crowded_sale::art)});
  SECTION("of the event") {
    g.get<done>(g.queue, cancel_event{"storm"});
    CHECK(g.steps_to_empty(crowded_sale::art) == 2);
    CHECK(g.head().sales.sold == 0);
    CHECK(g.head().cancellation->progress.visited_all);
  }
  SECTION("of an area") {
    g.get<done>(g.queue, cancel_area{"art", "storm"});
    CHECK(g.steps_to_empty(crowded_sale::art) == 1);
    CHECK(g.head().sales.sold == 1);
  }
}

TEST_CASE("cancellation: a booking from below feature level 6 is found too", "[domain][cancel_event]") {
  crowded_sale g{5};
  REQUIRE_FALSE(g.head().owners.index.is_complete);
  if (GENERATE(true, false))
    g.get<done>(g.queue, cancel_event{"storm"});
  else
    g.get<done>(g.queue, cancel_area{"art", "storm"});
  CHECK(g.steps_to_empty(crowded_sale::art) < 100);
}

} // namespace cancellation_work_test
