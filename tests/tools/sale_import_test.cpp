// Imports of courses, products and special seats.
#include "sluicectl/events/earlier_event.hpp"
#include "sluicectl/events/event_rule_summary.hpp"
#include "sluicectl/events/event_text.hpp"
#include "sluicectl/import/area_builder.hpp"
#include "sluicectl/import/carried_over.hpp"
#include "sluicectl/import/encoding.hpp"
#include "sluicectl/import/pretix_plan.hpp"
#include "sluicectl/import/seat_list.hpp"
#include "sluicectl/import/seat_marks.hpp"

#include <catch2/catch.hpp>

namespace sale_import_test {

using namespace sluice;
using namespace sluice::ctl;
using Catch::Contains;
using Catch::StartsWith;

namespace {

import_options usual_options() {
  import_options options;
  options.id = "term";
  return options;
}

imported_event imported(const std::string& csv, const area_rules& rules = {},
                        const domain::event_definition& earlier = {}) {
  return build_areas(read_area_list(as_utf8(csv), "EUR"), usual_options(), rules, earlier);
}

/// One line for each area and group, or for each error.
std::string areas_in(const std::string& csv, const area_rules& rules = {}) {
  auto made = imported(csv, rules);
  std::string text;
  for (const auto& e : made.errors)
    text += std::to_string(e.line) + " " + e.detail + "\n";
  if (!text.empty())
    return text;
  const auto& d = made.definition;
  for (const auto& area : d.areas)
    text += area.id + " " + area.name + " " + std::to_string(area.capacity) + " at " +
            std::to_string(d.categories.at(area.category).price) + area_rule_summary(d, area) + "\n";
  for (const auto& group : d.groups)
    text += "group " + group.name + " " + std::to_string(group.limit_per_user) + "\n";
  return text;
}

std::string marks_of(const domain::event_definition& d) {
  std::string marks;
  for (const auto& row : d.sections.at(0).blocks.at(0).rows)
    for (const auto& seat : row.seats)
      marks.append(1, ".wc"[static_cast<int>(seat.kind)])
          .append(seat.off_sale != 0 ? "(" + d.off_sale.at(seat.off_sale - 1).id + ")" : "")
          .append(seat.aisle_after ? "|" : "");
  return marks;
}

} // namespace

TEST_CASE("import-areas: one timetable, as different offices save it", "[tools][areas]") {
  auto csv = GENERATE(as<std::string>{},
                      "Code,Section,Name,Capacity,Credits,Times\nCS 101,A,Logic,1200,3,Mon/Wed 9:00-10:15\n"
                      "CS 101,B,Logic,0,3,TBA\n",
                      "\xEF\xBB\xBFSpring term\r\n\r\nCourse;Sec;Title;Cap;Units;Days;Start time;End time;Room\r\n"
                      "CS 101;A;Logic;1.200;3,0;MW;9:00 AM;10:15 AM;12\r\n;B;;0;;TBA;;;\r\n;;;;;;;;\r\n",
                      "학수번호\t분반\t교과목명\t수강정원\t학점\t강의시간\nCS 101\tA\tLogic\t1,200명\t3학점\t"
                      "월 09:00-10:15(공학관 301), 수 09:00-10:15(공학관 301)\nCS 101\tB\tLogic\t0\t3\t미정\n",
                      "Code,Section,Name,Seats,ECTS,Day,Time\nCS 101,A,Logic,1200,3,Mon,09:00-10:15\n"
                      "CS 101,B,Logic,0,3,,\ncs101,A,,,,,\n",
                      "Code,Section,Name,Seats,ECTS,Day,Time\nCS 101,A,Logic,1200,3,Mon,09:00-10:15\n"
                      ",,,,,Wed,09:00-10:15\nCS 101,B,Logic,0,3,,\n");
  if (auto broken = csv.find("cs101,A,,,,,"); broken != std::string::npos) {
    CHECK_THAT(areas_in(csv), StartsWith("4 repeats 'cs101-A' from line 2"));
    csv.replace(broken, std::string::npos, "CS 101,A,Logic,1200,3,Wed,09:00-10:15"); // one line for each meeting
  }
  CHECK(areas_in(csv) ==
        "CS-101-A Logic (A) 1200 at 0; Mon 09:00-10:15, Wed 09:00-10:15; credits: 3; at most 1 per user\n"
        "CS-101-B Logic (B) 0 at 0; credits: 3; at most 1 per user\ngroup Logic 1\n");
}

TEST_CASE("import-areas: Korean Excel's CP949", "[tools][areas]") {
  CHECK(areas_in("\xC4\xDA\xB5\xE5,\xC1\xA4\xBF\xF8,\xBD\xC3\xB0\xA3\r\nA1,30,\xBF\xF9 09:00-10:30\r\n") ==
        "A1 A1 30 at 0; Mon 09:00-10:30; at most 1 per user\n");
}

TEST_CASE("import-areas: decomposed Hangul, as macOS saves it, gives usable ids and times", "[tools][areas]") {
  CHECK_THAT(areas_in("상품명,옵션,재고,시간\n도자기,A,5,\u110B\u116F\u11AF 09:00-10:30\n"),
             StartsWith("area-A~") && Contains("Mon 09:00-10:30"));
}

TEST_CASE("import-areas: the sizes of a product share its limit", "[tools][areas]") {
  CHECK(areas_in("Product,Size,Stock,Price\nHoodie,S,10,49.90\n,M,20,\nCap,,5,19\n", {1, {}, false}) ==
        "Hoodie-S Hoodie (S) 10 at 4990; at most 1 per user\nHoodie-M Hoodie (M) 20 at 4990; at most 1 per user\n"
        "Cap Cap 5 at 1900; at most 1 per user\ngroup Hoodie 1\n");
  CHECK(areas_in("SKU,Product,Size,Qty,Price,Category\nH-S,Hoodie,S,10,49,Wear\nH-XL,Hoodie,XL,2,54,Wear\n") ==
        "H-S Hoodie (S) 10 at 4900\nH-XL Hoodie (XL) 2 at 5400\ngroup Hoodie 0\n");
  CHECK(imported("Product,Stock\nCap,5\n").unpriced.size() == 1);
}

TEST_CASE("import-areas: where codes and names group sizes differently, a note says how to choose", "[tools][areas]") {
  std::string heading = "Code,Product,Size,Stock,Price\n";
  auto [lines, note, products] = GENERATE(Catch::Generators::table<std::string, std::string, std::size_t>(
      {{"beanie,Classic,Black,5,24\ngoggle,Classic,Blue,5,40\n", "are one product", 2},
       {"hoodie,Hoodie small,S,5,24\nhoodie,Hoodie medium,M,5,24\n", "are separate products", 1}}));
  CHECK_THAT(read_area_list(heading + lines, "EUR").notes.back(), Contains(note) && Contains("--column 'course=Code'"));
  auto advised = read_area_list(heading + lines, "EUR", {{area_column::course, "Code"}});
  CHECK_THAT(advised.notes.back(), StartsWith("columns"));
  CHECK(build_areas(advised, usual_options(), {}, {}).definition.groups.size() == products);
  for (const auto* clear : {"H,Hoodie,S,5,24\nH,Hoodie,M,5,24\n", "H-S,Hoodie,S,5,24\nH-M,Hoodie,M,5,24\n"})
    CHECK_THAT(read_area_list(heading + clear, "EUR").notes.back(), StartsWith("columns"));
}

TEST_CASE("import-areas: groups, eligibility and waiting lists", "[tools][areas]") {
  CHECK(areas_in("Code,Capacity,Groups,Open to,Waitlist\nA,1,Sport; Arts,year3; year4,no\nB,1,sport,all,\n",
                 {{}, 2, true}) ==
        "A A 1 at 0; only for year3, year4\nB B 1 at 0; waiting list\ngroup Sport 2\ngroup Arts 2\n");
}

TEST_CASE("import-areas: an unclear line is an error with its number", "[tools][areas]") {
  const std::pair<const char*, const char*> cases[] = {
      {"B,,3,", "has no capacity"},
      {"B,12/30,3,", "not a whole number"},
      {"B,30,1 to 4,", "--credits first"},
      {"B,30,3,월1-3", "class period"},
      {"B,30,3,MW 1:00-2:15", "am or pm"},
      {"a,31,3,", "repeats 'a' from line 2"},
      {"Total,30,3,", "is a total"},
      {"1-Mar,30,3,", "format the column as text"},
      {",30,3,", "has no code or name"},
      {"B,30,3,Mon,Wed 9:00-10:00", "more cells than the header"},
      {"B,30,3,#REF!", "has '#REF!' as its times"},
  };
  for (const auto& [line, why] : cases)
    CHECK_THAT(areas_in(std::string{"Code,Capacity,Credits,Times\nA,30,3,\n"} + line),
               StartsWith("3 ") && Contains(why));
  CHECK_THAT(areas_in("Code,Seats,Places\nA,1,2\n"), Contains("--column 'capacity=Seats'"));
  CHECK_THAT(areas_in("Code,Room\nA,1\n"), Contains("no column for the capacity"));
  CHECK(read_area_list("Code,Seats,Places\nA,1,2\n", "EUR", {{area_column::capacity, "3"}}).areas.at(0).capacity == 2);
}

TEST_CASE("import-areas: importing again keeps ids and what was set by hand", "[tools][areas]") {
  auto first = imported("Code,Section,Capacity,Credits,Eligible\nCS,01,30,3,seniors\n", {{}, {}, true}).definition;
  first.buyer_groups.at(0).codes = {"SENIOR"};
  first.credits_per_user = 18;
  auto again = imported("Code,Section,Capacity,Credits,Eligible\nMA,1,9,3,juniors\nCS,1,40,3,Seniors\n", {}, first);
  REQUIRE(again.errors.empty());
  auto d = with_settings_of(first, again.definition);
  CHECK(d.areas.at(1).id == "CS-01"); // the spreadsheet dropped the zero
  CHECK(d.areas.at(1).capacity == 40);
  CHECK(d.areas.at(1).waiting_list);
  CHECK(d.buyer_groups.at(0) == first.buyer_groups.at(0));
  CHECK(d.credits_per_user == 18);
  CHECK(domain::check(d).empty());
}

TEST_CASE("import-seats: special seats come from columns or categories, and outlive an import without them",
          "[tools][seats]") {
  auto list = read_seat_list(
      "Row,Seat,Category,Accessibility,Off sale,Aisle after\nA,1,Front,Wheelchair,,\nA,2,,companion,yes,yes\n"
      "A,3-6,,,-,4\nB,1,Press,,,\nB,2,Front,,House,\n");
  mark_categories(list, {{"press"}, {}, {}});
  auto made = build_event(list, usual_options());
  REQUIRE(made.errors.empty());
  const std::string marks = "wc(Off-sale)|..|...(Press).(House)";
  CHECK(marks_of(made.definition) == marks);
  auto again = build_event(read_seat_list("Row,Seat\nA,1-6\nB,1-2\n"), usual_options(), made.definition);
  CHECK(marks_of(with_settings_of(made.definition, again.definition)) == marks);
  mark_categories(list, {{}, {"Wheelchair"}, {}});
  CHECK_THAT(list.errors.at(0).detail, Contains("--wheelchair"));
  CHECK_THAT(read_seat_list("Seat,Blocked\n1,X\n").errors.at(0).detail, Contains("write yes, no"));
}

TEST_CASE("import-plan: a drawn stage is the focal point", "[tools][plan]") {
  auto plan_with = [](const std::string& shape) {
    return read_pretix_plan(parse_text("plan.json", R"({"zones":[{"position":{"x":0,"y":200},"areas":[)" + shape + R"(],
      "rows":[{"row_number":"1","seats":[{"seat_guid":"a","seat_number":"1"}]}]}]})"));
  };
  CHECK(plan_with(R"({"position":{"x":700,"y":40},"width":600,"height":120,"text":"Stage"})").focal_point ==
        domain::plan_point{1000, 300});
  CHECK(plan_with(R"({"position":{"x":0,"y":0},"rectangle":{"width":10,"height":4},"text":{"text":"BÜHNE"}})")
            .focal_point == domain::plan_point{5, 202});
  CHECK_FALSE(plan_with(R"({"position":{"x":0,"y":0},"text":"Stage door"})").focal_point);
}

TEST_CASE("import-areas: importing again names what it carries over, and leaves out a missing section",
          "[tools][areas]") {
  auto first = imported("Code,Section,Capacity,Credits\nCS,01,30,3\nMA,1,9,3\nPH,1,9,3\n").definition;
  auto list = read_area_list("Code,Section,Capacity,Credits\nCS,1,40,3\nMA,1,9,3\n", "EUR");
  auto carried = [&] {
    auto written = with_settings_of(first, build_areas(list, usual_options(), {}, first).definition);
    CHECK(written.areas.size() == 2);
    return describe_carried_over(domain::difference(areas_as_listed(list, usual_options(), {}, first), written));
  };
  CHECK(carried().empty());
  first.credits_per_user = 18;
  first.categories.at(0).price = 500;
  first.areas.at(0).cancelled = true;
  for (auto& area : first.areas)
    area.waiting_list = true;
  CHECK(carried() == std::vector<std::string>{"creditsPerUser", "areas CS-01: cancelled",
                                              "areas CS-01, MA-1: waitingList", "categories Standard: price"});
}

TEST_CASE("import: a long list of what is carried over is cut, except for cancellations", "[tools][areas]") {
  auto line_for = [](const std::string& field) {
    std::vector<domain::definition_change> carried;
    for (char id = 'A'; id <= 'G'; ++id)
      carried.push_back({std::string{"/areas/"} + id + "/" + field, "", "true"});
    return describe_carried_over(carried).at(0);
  };
  CHECK(line_for("waitingList") == "areas A, B, C, D, E and 2 more: waitingList");
  CHECK(line_for("cancelled") == "areas A, B, C, D, E, F, G: cancelled");
}

TEST_CASE("import-areas: empty credits get a note", "[tools][areas]") {
  CHECK_THAT(read_area_list("Code,Capacity,Credits\nA,9,0\nB,9,\n", "EUR").notes.back(),
             Contains("count as 0, such as in line 3: 1"));
}

} // namespace sale_import_test
