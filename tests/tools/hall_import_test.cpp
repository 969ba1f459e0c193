// What an import makes of a hall's geometry: its stage, its sections, and positions for a list without any.
#include "domain/seating/drawn_hall.hpp"
#include "sluicectl/import/event_builder.hpp"
#include "sluicectl/import/hall_arrangement.hpp"
#include "sluicectl/import/row_order.hpp"
#include "sluicectl/import/seat_list.hpp"
#include "sluicectl/import/seat_marks.hpp"
#include "sluicectl/import/section_split.hpp"
#include "sluicectl/import/stage.hpp"

#include <catch2/catch.hpp>

#include <set>

namespace hall_import_test {

using namespace sluice;
using namespace sluice::ctl;

namespace {

using names = std::vector<std::string>;

seating_zone zone_of(const std::string& name, const names& rows) {
  seating_zone zone{name, name, {}};
  for (const auto& row : rows)
    zone.rows.push_back({row, {{"", "1", ""}, {"", "2", ""}, {"", "3", ""}}});
  return zone;
}

std::pair<std::int32_t, std::int32_t> position(const seating& seats, std::size_t zone, std::size_t row) {
  return seats.zones.at(zone).rows.at(row).seats.front().at.value();
}

seating with_labels(const std::vector<std::pair<std::string, std::int32_t>>& sized) {
  seating seats;
  for (const auto& [label, size] : sized) {
    domain::plan_shape shape{domain::shape_kind::rectangle};
    shape.numbers = {1'000 * static_cast<std::int32_t>(seats.shapes.size()), 0, size, size};
    shape.label = label;
    seats.shapes.push_back({shape, "zone"});
  }
  find_stage(seats);
  return seats;
}

} // namespace

TEST_CASE("import: rows go from the front to the back, however a spreadsheet has sorted them", "[tools][plan]") {
  auto from_front = [](const names& listed) {
    auto zone = zone_of("Stalls", listed);
    names ordered;
    for (auto index : rows_from_front(zone.rows))
      ordered.push_back(listed[index]);
    return ordered;
  };
  CHECK(from_front({"1", "10", "11", "2"}) == names{"1", "2", "10", "11"});
  CHECK(from_front({"C", "B", "A"}) == names{"A", "B", "C"});
  CHECK(from_front({"A", "AA", "B", "Z"}) == names{"A", "B", "Z", "AA"});
  for (const names& own : {names{"AAA", "BBB", "AA", "BB", "A", "B"},
                           {"I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX", "X"},
                           {"I", "II", "III", "IV", "V"}})
    CHECK(from_front(own) == own);
}

TEST_CASE("import: sides stand beside each other, and tiers behind each other", "[tools][plan]") {
  seating seats;
  seats.zones = {zone_of("Stalls right", {"A", "B"}), zone_of("Stalls left", {"A", "B"}), zone_of("Balcony", {"A"})};
  REQUIRE(arrange_hall(seats));
  CHECK(position(seats, 1, 0).first < position(seats, 0, 0).first);
  CHECK(position(seats, 1, 0).second == position(seats, 0, 0).second);
  CHECK(position(seats, 0, 0).second < position(seats, 0, 1).second);
  CHECK(position(seats, 0, 1).second < position(seats, 2, 0).second);
  CHECK_FALSE(arrange_hall(seats));
}

TEST_CASE("import: an arena's sections stand in arcs, and no seats on top of each other", "[tools][plan]") {
  seating seats;
  for (int section = 101; section < 160; ++section)
    seats.zones.push_back(zone_of("Section " + std::to_string(section), {"1", "2", "3"}));
  REQUIRE(arrange_hall(seats));
  std::set<std::pair<std::int32_t, std::int32_t>> cells;
  for (const auto& zone : seats.zones)
    for (const auto& row : zone.rows)
      for (const auto& seat : row.seats)
        CHECK(cells.emplace((seat.at->first + 100'000) / 12, (seat.at->second + 100'000) / 12).second);
}

TEST_CASE("import: the stage is found by its label, and never guessed among several", "[tools][plan]") {
  for (const char* label : {"STAGE", "S T A G E", "Bühne", "무대"})
    CHECK(with_labels({{"Bar", 400}, {label, 100}}).focal_point == domain::plan_point{1'050, 50});
  CHECK_FALSE(with_labels({{"Stage door", 100}, {"Food court", 100}}).focal_point);
  CHECK(with_labels({{"Stage", 20}, {"Stage", 200}}).shapes[1].shape.is_stage);
  auto two = with_labels({{"Stage", 100}, {"Screen", 100}});
  CHECK_FALSE(two.focal_point);
  CHECK_THAT(two.notes.at(0), Catch::Contains("--focal-point"));
}

TEST_CASE("import: sections of one name keep their ids, whichever floor comes first", "[tools][plan]") {
  auto imported = [](const std::string& lines, const domain::event_definition& earlier) {
    return build_event(read_seat_list("Floor,Section,Row,Seat,Price\n" + lines, {"EUR", {}, false}), {}, earlier)
        .definition;
  };
  auto first = imported("Stalls,Left,A,1,10\nBalcony,Left,A,1,10\n", {});
  auto again = imported("Balcony,Left,A,1,10\nStalls,Left,A,1,10\n", first);
  CHECK(again.sections.at(0) == first.sections.at(1));
  CHECK(again.sections.at(1) == first.sections.at(0));
}

TEST_CASE("import: a category that is off sale by its name leaves the house seats off sale", "[tools][plan]") {
  auto earlier = test::hall_of({test::drawn_block("A", {"Hoo"})});
  auto imported = test::hall_of({test::drawn_block("A", {"ooH"})});
  imported.off_sale = {{"not-available", "Not available"}};
  keep_seat_marks(earlier, imported);
  const auto& seats = imported.sections[0].blocks[0].rows[0].seats;
  CHECK(imported.off_sale.at(seats[0].off_sale - 1).id == "house");
  CHECK(seats[1].off_sale == 0);
  CHECK(imported.off_sale.at(seats[2].off_sale - 1).id == "not-available");
}

TEST_CASE("import: --section moves rows into a section of their own", "[tools][plan]") {
  seating seats;
  seats.zones = {zone_of("Hall", {"A", "Z", "AA", "AB", "BA"})};
  split_sections(seats, {"Balcony=AA-AZ,BA"});
  REQUIRE(seats.zones.size() == 2);
  CHECK(seats.zones[1].name == "Balcony");
  CHECK(seats.zones[1].rows.size() == 3);
  split_sections(seats, {"Boxes=7"});
  CHECK_THAT(seats.errors.at(0).detail, Catch::Contains("no row has such a name"));
}

} // namespace hall_import_test
