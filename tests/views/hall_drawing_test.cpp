// The outlines of a hall's places.
#include "domain/seating/drawn_hall.hpp"
#include "formats/hall_map/hall_drawing.hpp"
#include "formats/hall_map/hall_picture.hpp"
#include "support/property.hpp"

#include <catch2/catch.hpp>

#include <cmath>

namespace hall_drawing_test {

using namespace sluice;
using domain::plan_point;

namespace {

/// Eight curved rows around the origin, in any order and either direction.
domain::block_definition horseshoe(test::rng& r) {
  auto block = test::drawn_block("A", std::vector<std::string>(8, std::string(40, 'o')));
  auto radius = 300.0;
  for (auto& row : block.rows) {
    auto direction = test::chance(r, 50) ? 1 : -1;
    for (std::size_t i = 0; i < row.seats.size(); ++i) {
      auto angle = direction * (static_cast<double>(i) - 19.5) * 22 / 300;
      row.at.push_back(static_cast<std::int32_t>(std::lround(radius * std::sin(angle))));
      row.at.push_back(static_cast<std::int32_t>(std::lround(radius * std::cos(angle))));
    }
    radius += 28;
  }
  for (auto& row : block.rows)
    std::swap(row, block.rows[test::below(r, block.rows.size())]);
  return block;
}

std::int64_t turn(plan_point a, plan_point b, plan_point c) {
  auto area = std::int64_t{b.x - a.x} * (c.y - a.y) - std::int64_t{b.y - a.y} * (c.x - a.x);
  return area > 0 ? 1 : area < 0 ? -1 : 0;
}

bool crosses_itself(const hall_map::outline& line) {
  auto at = [&line](std::size_t i) { return line[i % line.size()]; };
  for (std::size_t i = 0; i < line.size(); ++i)
    for (std::size_t j = 0; j < i; ++j)
      if (turn(at(i), at(i + 1), at(j)) * turn(at(i), at(i + 1), at(j + 1)) < 0 &&
          turn(at(j), at(j + 1), at(i)) * turn(at(j), at(j + 1), at(i + 1)) < 0)
        return true;
  return false;
}

bool surrounds(const hall_map::outline& line, plan_point p) {
  bool is_inside = false;
  for (auto a = line.back(); auto b : line) {
    if ((a.y > p.y) != (b.y > p.y) && (turn(a, b, p) > 0) == (b.y > a.y))
      is_inside = !is_inside;
    a = b;
  }
  return is_inside;
}

} // namespace

TEST_CASE("hall map: one clean outline surrounds the seats, and not what they bend around", "[views]") {
  test::rng r{GENERATE(range<std::uint64_t>(1, 9))};
  auto placed = test::placed_hall(test::hall_of({horseshoe(r)}));
  auto drawing = hall_map::draw_hall(placed);
  REQUIRE(drawing.places.at(0).outlines.size() == 1);
  const auto& line = drawing.places[0].outlines[0];
  CHECK_FALSE(crosses_itself(line));
  CHECK(std::ranges::all_of(drawing.layout.seats, [&line](const auto& s) { return surrounds(line, {s.x, s.y}); }));
  CHECK_FALSE(surrounds(line, {0, 200}));
}

TEST_CASE("hall map: a place on both sides of the hall has two outlines", "[views]") {
  auto block = test::drawn_block("A", {"ooo", "ooo"});
  block.rows[0].at = {0, 0, 0, 20, 0, 40};
  block.rows[1].at = {900, 0, 900, 20, 900, 40};
  auto placed = test::placed_hall(test::hall_of({block}));
  CHECK(hall_map::draw_hall(placed).places.at(0).outlines.size() == 2);
}

TEST_CASE("hall map: names stay text in the picture", "[views]") {
  auto d = test::hall_of({test::drawn_block("A", {"oo"})});
  d.categories[0].name = "<script>&";
  CHECK_THAT(hall_map::picture_of(d), Catch::Contains("&lt;script&gt;&amp;") && !Catch::Contains("<script>"));
}

} // namespace hall_drawing_test
