// Blocks as the places that visitors know.
#include "domain/model/seating/hall_layout.hpp"
#include "domain/model/seating/places.hpp"
#include "domain/seating/drawn_hall.hpp"

#include <catch2/catch.hpp>

namespace places_test {

using namespace sluice;
using namespace sluice::domain;

namespace {

using names = std::vector<std::string>;

/// With one row of four seats.
block_definition block_of(const std::string& id, const std::string& name, const std::string& row) {
  auto block = test::drawn_block(id, {"oooo"});
  block.name = name;
  block.rows.front().id = row;
  return block;
}

event_definition theatre() {
  auto d = test::hall_of({});
  d.sections = {
      {"stalls", "Stalls", {block_of("s1", "Stalls", "A"), block_of("s2", "Stalls, from row Q", "Q")}},
      {"circle", "Circle", {block_of("c1", "Left", "A"), block_of("c2", "Circle right", "A")}, "First floor"}};
  return d;
}

} // namespace

TEST_CASE("places: shards have their section's name, and named blocks their floor's and section's", "[seating]") {
  auto placed = test::placed_hall(theatre());
  names expected{"Stalls", "Stalls", "First floor, Circle, Left", "First floor, Circle right"};
  CHECK(place_names(placed) == expected);
  for (std::size_t i = 0; i < expected.size(); ++i)
    CHECK(place_name(placed, placed.blocks[i]) == expected[i]);
}

TEST_CASE("places: blocks stay apart if only their names tell two seats apart", "[seating]") {
  auto d = test::hall_of({block_of("a", "Box, row 1", "A"), block_of("b", "Box, row 2", "A")});
  CHECK(place_names(test::placed_hall(d)) == names{"Box, row 1", "Box, row 2"});
}

TEST_CASE("places: an id stands for a floor, a section, a place or one block", "[seating]") {
  auto placed = test::placed_hall(theatre());
  using numbers = std::vector<block_number>;
  CHECK(blocks_named(placed, "stalls") == numbers{{1}, {2}});
  CHECK(blocks_named(placed, "s1") == numbers{{1}, {2}});
  CHECK(blocks_named(placed, "c1") == numbers{{3}});
  CHECK(blocks_named(placed, "First floor") == numbers{{3}, {4}});
  CHECK(blocks_named(placed, "foyer").empty());
}

TEST_CASE("places: the later rows of a section stand behind the first, from their feature level on", "[seating]") {
  auto placed = test::placed_hall(theatre());
  auto now = lay_out(placed).seats;
  CHECK(now[4].x == now[0].x);
  CHECK(now[4].y > now[0].y);
  auto before = lay_out(placed, places_level - 1).seats;
  CHECK(before[4].y == before[0].y);
}

} // namespace places_test
