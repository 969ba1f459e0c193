// What an import makes of a hall's geometry: its stage, its sections, and positions for a list without any.
#include "domain/seating/drawn_hall.hpp"
#include "sluicectl/events/earlier_event.hpp"
#include "sluicectl/import/event_builder.hpp"
#include "sluicectl/import/hall_arrangement.hpp"
#include "sluicectl/import/row_order.hpp"
#include "sluicectl/import/seat_list.hpp"
#include "sluicectl/import/seat_marks.hpp"
#include "sluicectl/import/section_split.hpp"
#include "sluicectl/import/stage.hpp"

#include <catch2/catch.hpp>

#include <map>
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

/// Each line of the map from left to right, with a dot for each empty place. Or the error.
names drawn(const std::string& csv, const std::string& arrangement = {}) {
  auto seats = read_seat_list(csv);
  arrange_hall(seats, arrangement);
  if (!seats.errors.empty())
    return {seats.errors.front().detail};
  std::map<int, std::map<int, std::string>> numbers;
  for (const auto& zone : seats.zones)
    for (const auto& row : zone.rows)
      for (const auto& seat : row.seats)
        if (seat.at)
          numbers[seat.at->second][seat.at->first] = seat.number;
  names lines;
  for (const auto& [y, row] : numbers) {
    auto& line = lines.emplace_back();
    for (int x = row.begin()->first; x <= row.rbegin()->first; x += 20)
      line += row.contains(x) ? row.at(x) : ".";
  }
  return lines;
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
    for (const auto& parts : rows_from_front(zone.rows))
      ordered.push_back(listed[parts.front()]);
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

TEST_CASE("import: only the columns and --arrange put sections side by side", "[tools][plan]") {
  std::string hall = "Section,Seat\nStalls right,1-2\nStalls left,3-4\nBalcony,5-6\n";
  CHECK(drawn(hall) == names{"12", "34", "56"});
  CHECK(drawn(hall, "stalls left<, *right <") == names{"43...21", "56"});
  CHECK(drawn(hall, "Balcony; S*l*t;") == names{"56", "12...34"});
  CHECK_THAT(drawn(hall, "Balcony; Stalls").at(0),
             Catch::Contains("'Stalls' matches no") && Catch::Contains("'Stalls left'"));
  CHECK_THAT(drawn(hall, "*; Balcony").at(0), Catch::Contains("remove it"));
  CHECK(drawn("Section,Block,Seat\nStalls,A,1\nCircle,A,2\nStalls,B,3\n") == names{"1...3", "2"});
  CHECK(drawn("Floor,Section,Seat\nUpper,A,1\nLower,A,2\n", "Lower A") == names{"2", "1"});
}

TEST_CASE("import: the parts of a row stand side by side, in the order of their seats", "[tools][plan]") {
  CHECK(drawn("Row,Seat\n9 west,1-2\n9 east,6-7\n8,1-7\n") == names{"1234567", "12...67"});
  CHECK(drawn("Row,Seat\nA left,1-4\nA right,1-2\nB left,1\nB right,1-2\n") == names{"1234.12", "1.12"});
  CHECK(drawn("Row,Seat\n1 left,1-2\n1 centre,5-6\n1 right,3-4\n").at(0).ends_with("56.34"));
  CHECK(drawn("Row,Seat\nRow 1 centre,1-3\nRow 1 right,1\nRow 1 left,1-2\n") == names{"12.123.1"});
  CHECK(drawn("Row,Seat\nA front,1\nB front,2\nA rear,3\nB rear,4\n") == names{"1", "2", "3", "4"});
  CHECK(drawn("Row,Seat\nA3,3-4\nB3,1-2\n", "*<") == names{"43.21"});
  CHECK(drawn("Row,Seat\n1A,1-2\n1B,1-3\n") == names{"12", "123"});
  CHECK(drawn("Row,Seat\n1,1-2\n1A,3-4\n") == names{"12", "34"});
  CHECK(drawn("Row,Seat\nRow A,1-2\nRow B,3-4\n") == names{"12", "34"});
}

TEST_CASE("import: a part without the rest of its row stays at its side", "[tools][plan]") {
  auto seats = read_seat_list("Row,Seat\nB1,1-2\nA2,3-7\nB2,8-9\n");
  arrange_hall(seats, GENERATE("*", "*<"));
  const auto& rows = seats.zones.at(0).rows;
  CHECK(rows.at(0).seats.back().at.value().first == rows.at(2).seats.back().at.value().first);
}

TEST_CASE("import: seats keep their order, and missing seats leave a gap", "[tools][plan]") {
  auto row_of = [](const std::string& seats) { return drawn("Row,Seat\nA,\"" + seats + "\"\n").at(0); };
  CHECK(row_of("4,3,2,1") == "4321");
  CHECK(row_of("5,3,1,2,4") == "53124");
  CHECK(row_of("4-6,1-3,7-9") == "123456789");
  CHECK(row_of("3,2,1,6,5,4") == "654321");
  CHECK(row_of("1-3,7-9") == "123...789");
  CHECK(row_of("1-3,5-7") == "123567");
}

TEST_CASE("import: a hall is marked as schematic until it gets real positions", "[tools][plan]") {
  auto seats = read_seat_list("Row,Seat\nA,1-3\n");
  CHECK(arrange_hall(seats) == "'Seats'");
  auto listed = build_event(seats, {}).definition;
  CHECK(is_schematic_notice(listed.shapes.at(0)));
  auto earlier = listed;
  earlier.shapes.emplace_back().label = "Bar";
  CHECK(with_settings_of(earlier, listed).shapes.size() == 2);
  seats.shapes.clear();
  CHECK(arrange_hall(seats).empty());
  CHECK(with_settings_of(earlier, build_event(seats, {}).definition).shapes == std::vector{earlier.shapes.back()});
}

TEST_CASE("import: an arena's sections form a grid, with no seats on top of each other", "[tools][plan]") {
  seating seats;
  for (int section = 101; section < 160; ++section)
    seats.zones.push_back(zone_of("Section " + std::to_string(section), {"1", "2", "3"}));
  REQUIRE(arrange_hall(seats) == "'Section 101'");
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
