// A second import renames and moves nothing.
#include "formats/event_file/event_file.hpp"
#include "sluicectl/events/earlier_event.hpp"
#include "sluicectl/events/event_text.hpp"
#include "sluicectl/import/event_builder.hpp"
#include "sluicectl/import/ids.hpp"
#include "sluicectl/import/seat_list.hpp"

#include <catch2/catch.hpp>

#include <algorithm>

namespace import_ids_test {

using namespace sluice;
using namespace sluice::ctl;

namespace {

domain::event_definition imported(const std::string& lines, const domain::event_definition& earlier = {}) {
  import_options o;
  o.id = "show";
  o.default_price = 1'000;
  o.block_seats = 500;
  auto made = build_event(read_seat_list("Block,Row,Seat\n" + lines), o, earlier);
  for (const auto& e : made.errors)
    FAIL(e.detail);
  return made.definition;
}

/// Each seat with all ids and names that its ticket has.
std::set<std::string> tickets_of(const domain::event_definition& d) {
  std::set<std::string> tickets;
  for (const auto& section : d.sections)
    for (const auto& block : section.blocks)
      for (const auto& row : block.rows)
        for (const auto& seat : row.seats)
          tickets.insert(section.id + "|" + section.name + "|" + block.id + "|" + block.name + "|" + row.id + "|" +
                         seat.number + "|" + seat.id);
  return tickets;
}

bool keeps_all(const domain::event_definition& before, const domain::event_definition& after) {
  return std::ranges::includes(tickets_of(after), tickets_of(before));
}

std::string rows(int first, int last, int seats) {
  std::string lines;
  for (int row = first; row <= last; ++row)
    lines += "Stalls," + std::to_string(row) + ",1-" + std::to_string(seats) + "\n";
  return lines;
}

} // namespace

TEST_CASE("import ids: an event's id tells names apart in any script", "[tools][seats]") {
  CHECK(event_id_for("Hamlet: Part 2") == "hamlet-part-2");
  CHECK(event_id_for("햄릿") != event_id_for("맥베스"));
  CHECK(event_id_for("햄릿 2030") != event_id_for("맥베스 2030"));
  CHECK(event_id_for("가") == event_id_for("\u1100\u1161"));
  CHECK(event_id_for(std::string(70, 'a') + "1") != event_id_for(std::string(70, 'a') + "2"));
  CHECK(former_event_id_for("햄릿") == "event");
  CHECK(former_event_id_for("Großer Saal") == "gro-er-saal");
}

TEST_CASE("import ids: a new block in front renames nothing", "[tools][seats]") {
  for (auto [old, added] : {std::pair{"나", "가"}, {"A+", "A"}, {"Rang Süd", "Rang Säd"}, {"2층 A", "2층 가"}}) {
    CAPTURE(old, added);
    auto line = std::string{old} + ",1,1-2\n";
    CHECK(keeps_all(imported(line), imported(added + (",1,1-2\n" + line))));
  }
}

TEST_CASE("import ids: new rows at the end leave the blocks as they are", "[tools][seats]") {
  auto grown = imported(rows(1, 21, 25));
  CHECK(keeps_all(imported(rows(1, 20, 25)), grown));
  CHECK(grown.sections[0].blocks.at(1).id == "Stalls-from-21");
  CHECK(grown.sections[0].blocks.at(1).name == "Stalls, from row 21");
}

TEST_CASE("import ids: with the earlier event, a section can grow anywhere", "[tools][seats]") {
  auto before = imported(rows(2, 22, 25));
  CHECK(imported(rows(2, 22, 25), before) == before);
  auto after = imported(rows(1, 23, 26), before);
  CHECK(after.capacity() == 23 * 26);
  CHECK(keeps_all(before, after));
  CHECK(imported(rows(1, 23, 26), after) == after);
}

TEST_CASE("import ids: rows and seats keep their earlier spelling", "[tools][seats]") {
  auto before = imported("A,01,01\nA,01,02\n");
  CHECK(imported("A,1,1-2\n", before) == before);
}

TEST_CASE("import ids: an update keeps settings and areas", "[tools][seats]") {
  auto before = imported("A,1,1\n");
  before.limit_per_user = 2;
  before.categories.insert(before.categories.begin(), {"standing", "Standing", 500});
  before.areas.emplace_back().capacity = 10;
  auto after = with_settings_of(before, imported("A,1,1-2\n"));
  CHECK(after.limit_per_user == 2);
  CHECK(after.capacity() == 12);
  CHECK(after.categories.at(after.areas.at(0).category).price == 500);
}

TEST_CASE("import ids: an event imported by version 0.2 keeps its ids", "[tools][seats]") {
  std::vector<json::document_error> errors;
  auto before = event_file::read_event_file(parse_text("old.yaml", R"(
id: show
name: show
startsAt: 2031-05-01T20:00
timeZone: UTC
categories: [{id: category, name: Standard, price: 10.00}]
sections:
  - id: zone-1
    name: 나
    blocks:
      - {id: zone-1-1, name: "나, row 1", category: category, rows: [{id: 1, seats: [{number: 1, id: "-1-1"}]}]}
      - {id: zone-1-2, name: "나, row 2", category: category, rows: [{id: 2, seats: [{number: 1, id: "-2-1"}]}]}
)"),
                                            errors);
  REQUIRE(errors.empty());
  auto after = imported("가,1,1\n나,1,1-2\n나,2,1\n나,3,1\n", before);
  CHECK(keeps_all(before, after));
  CHECK(after.categories[0].id == "category");
  CHECK(after.sections[1].blocks.back().name == "나, from row 3");
}

} // namespace import_ids_test
