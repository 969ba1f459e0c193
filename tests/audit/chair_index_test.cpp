#include "services/audit/verify/chair_index.hpp"

#include <catch2/catch.hpp>

namespace chair_index_test {

using namespace sluice;
using namespace sluice::domain;
using audit::chair_index;

namespace {

hold_id hold(std::uint8_t n) {
  hold_id id;
  id.bytes[19] = n;
  return id;
}

stock_moved moved(std::uint32_t block, seat_index seat, stock_move move, std::uint8_t by) {
  return {{block}, hold(by), move, {seat}, 0};
}

/// Blocks A and B with a seat each, and one that moved from A to B before anybody named seats.
placed_event hall() {
  placed_event placed;
  placed.blocks = {{{1}, "A", "A", "s", false, 0, 0, false, {{"a", "1", "1"}, {"x", "1", "2", 0, true}}},
                   {{2}, "B", "B", "s", false, 0, 0, false, {{"b", "1", "1"}, {"x", "1", "2"}}}};
  return placed;
}

} // namespace

TEST_CASE("chair_index: a chair has two owners, whatever blocks and ids they have it under", "[node][verify]") {
  chair_index chairs{hall()};
  chairs.take(moved(1, 0, stock_move::held, 1));
  chairs.take(moved(2, 0, stock_move::held, 2));
  CHECK(chairs.clashes().empty());

  SECTION("one id in two blocks") {
    chairs.take(moved(1, 1, stock_move::held, 3));
    chairs.take(moved(2, 1, stock_move::held, 4));
    auto found = chairs.clashes();
    REQUIRE(found.size() == 1);
    CHECK(found[0].chair == "seat x");
    REQUIRE(found[0].owners.size() == 2);
    CHECK(found[0].owners[1].block == "B");
    chairs.take(moved(1, 1, stock_move::confirmed, 3));
    CHECK(chairs.clashes().size() == 1);
    chairs.take(moved(1, 1, stock_move::returned, 3));
    CHECK(chairs.clashes().empty());
  }
  SECTION("one printed place under two ids") {
    chairs.take(seats_named{{1}, "A", {{2, "new", "1", "1"}}});
    chairs.take(moved(1, 2, stock_move::held, 3));
    auto found = chairs.clashes();
    REQUIRE(found.size() == 1);
    CHECK(found[0].chair == "block A, row 1, seat 1");
    chairs.take(seats_named{{1}, "A", {{0, "a", "1", "1a"}}}); // the older one was sold as seat 1 all the same
    CHECK(chairs.clashes().size() == 1);
  }
}

} // namespace chair_index_test
