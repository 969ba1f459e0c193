// Imports of course catalogues as student systems export them.
#include "sluicectl/events/earlier_event.hpp"
#include "sluicectl/import/area_builder.hpp"
#include "sluicectl/import/courses/meeting_text.hpp"

#include <catch2/catch.hpp>

#include <random>
#include <set>

namespace catalogue_import_test {

using namespace sluice;
using namespace sluice::ctl;
using Catch::Contains;

namespace {

constexpr std::string_view period_table = "교시,시작,종료\n1,09:00,09:50\n2,10:00,10:50\n3교시,11:00,11:50\n"
                                          "4,13:00,13:50\n10,19:00,19:50\nA,09:00-10:15\n";

area_format_options as_catalogue() {
  area_format_options options;
  options.is_catalogue = true;
  return options;
}

area_list listed(const std::string& csv, const area_format_options& options = as_catalogue(),
                 const area_column_choices& columns = {}) {
  auto format = area_format_from(options);
  REQUIRE(static_cast<bool>(format));
  return read_area_list(csv, "EUR", columns, {}, *format);
}

domain::event_definition built(const area_list& list, const domain::event_definition& earlier = {}) {
  import_options options;
  options.id = "term";
  auto made = build_areas(list, options, {}, earlier);
  for (const auto& e : made.errors)
    FAIL(e.detail);
  return std::move(made.definition);
}

/// The notes and the errors.
std::string said(const area_list& list) {
  std::string text;
  for (const auto& note : list.notes)
    text += note + "\n";
  for (const auto& e : list.errors)
    text += "error: " + e.detail + "\n";
  return text;
}

std::string slots_text(const std::vector<domain::time_slot>& slots) {
  std::string text;
  for (const auto& slot : slots)
    text += (text.empty() ? "" : ", ") + text_of(slot);
  return text;
}

std::string first_slots(const area_list& list) {
  return slots_text(built(list).areas.at(0).slots);
}

/// The slots and the rooms, or the error.
std::string meetings_of(std::string_view text) {
  auto periods = read_class_periods(period_table);
  REQUIRE(static_cast<bool>(periods));
  auto found = catalogue_meetings_in(text, *periods);
  if (!found)
    return "error: " + found.why().detail;
  auto all = slots_text(found->slots);
  for (const auto& remark : found->remarks)
    all += " @" + remark;
  return all;
}

} // namespace

TEST_CASE("catalogue: times, periods and rooms in one cell", "[tools][areas]") {
  const std::pair<const char*, const char*> cases[] = {
      {"월 16:30(75) 12-313, 수 16:30(75) 본관M02-23", "Mon 16:30-17:45, Wed 16:30-17:45 @12-313 @본관M02-23"},
      {"금 09:00-12:00 701-1010", "Fri 09:00-12:00 @701-1010"},
      {"MW 0900-1015, 1300-1400", "Mon 09:00-10:15, Wed 09:00-10:15, Mon 13:00-14:00, Wed 13:00-14:00"},
      {"월 목 13:30-14:45 (본관 1 (대강당)-김)", "Mon 13:30-14:45, Thu 13:30-14:45 @본관 1 (대강당)-김"},
      {"수 12:00(50) 4-8, 토 사이버수업", "Wed 12:00-12:50 @4-8, 토 사이버수업"},
      {"토 사이버수업", " @토 사이버수업"},
      {"Tue 9:00-10:00 P 12", "Tue 09:00-10:00 @P 12"},
      {"Tue 1:00 - 2:15 PM W 101", "Tue 13:00-14:15 @W 101"},
      {"월1,2", "Mon 09:00-10:50"},
      {"화1,3,목10/금A", "Tue 09:00-09:50, Tue 11:00-11:50, Thu 19:00-19:50, Fri 09:00-10:15"},
      {"화1,2(목3교시)", "Tue 09:00-10:50, Thu 11:00-11:50"},
      {"월(2-4) 본관(동관) 12호수(1) 별관", "Mon 10:00-11:50, Mon 13:00-13:50, Wed 09:00-09:50 @본관(동관) 12호 @별관"},
      {"월1 3호관", "Mon 09:00-09:50 @3호관"},
      {"2030-03-04 13:00-15:00", "2030-03-04 13:00-15:00"},
      {"Mon 09:00-10:00 until 2030-04-26", "Mon 09:00-10:00 until 2030-04-26"},
  };
  for (const auto& [text, meant] : cases)
    CHECK(meetings_of(text) == meant);
}

TEST_CASE("catalogue: an unreadable meeting never becomes a room", "[tools][areas]") {
  for (const char* text :
       {"월1,7", "월1/화7", "월(1) 12호수(7)", "월3-1", "Mon 9:00-10:00, Wed", "Mon 9:00-10:00 Xy 11:00-12:00",
        "Mon 9:00-10:00, Wed 1:00-2:00", "월 1:00(75)", "Mon 9:00-10:75", "Mon 9:00-10:00 14:00", "Hall 2"}) {
    CAPTURE(text);
    CHECK_THAT(meetings_of(text), Catch::StartsWith("error: "));
  }
  CHECK_THAT(said(listed("Code,Capacity,Times\nA,1,\"월1,2\"\n")), Contains("--periods FILE"));
  CHECK_THAT(said(listed("Code,Capacity,Times\nA,1,\"월1,2\"\n", {})), Contains("--catalogue and --periods"));
  CHECK_THAT(read_class_periods("1;09:00;09:50\n01;10:00;10:50\n").why().detail, Contains("line 2 repeats"));
  CHECK_THAT(read_class_periods("1,1:00,1:50\n").why().detail, Contains("24-hour"));
}

TEST_CASE("catalogue: a meeting outside the dates of its line is reported", "[tools][areas]") {
  CHECK_THAT(
      said(listed(
          "Code,Capacity,Times,Start date,End date\nA,1,Fri 15:00-17:00 Sat 09:00-10:00,2026-01-23,2026-01-23\n")),
      Contains("meetings were left out") && Contains("in lines: 2"));
}

TEST_CASE("catalogue: unclear times are skipped only on request, and never for lack of an option", "[tools][areas]") {
  const std::string csv = "Code,Capacity,Times\nA,1,13:00-13:50\n";
  auto options = as_catalogue();
  CHECK_THAT(said(listed(csv, options)), Contains("error: ") && Contains("--skip-unclear-times"));
  options.skips_unclear_times = true;
  CHECK_THAT(said(listed(csv, options)), Contains("in lines: 2"));
  CHECK(built(listed(csv, options)).areas.at(0).description == "13:00-13:50");
  CHECK_THAT(said(listed(csv + "B,1,월1\n", options)), Contains("error: ") && Contains("--periods"));
}

TEST_CASE("catalogue: days pair with their times", "[tools][areas]") {
  const std::string paired = "Mon 09:00-09:50, Wed 09:00-09:50, Fri 14:00-16:50";
  auto with_times = [](const std::string& cells, const area_format_options& options = {}) {
    return listed("Code,Capacity,Days,Times\nA,1," + cells + "\n", options);
  };
  CHECK(first_slots(with_times("\"MW\r\nF\",\"9:00AM - 9:50AM\r\n2:00PM - 4:50PM\"")) == paired);
  CHECK(first_slots(with_times("Mon/Wed; Fri,09:00-09:50; 14:00-16:50")) == paired);
  CHECK(first_slots(with_times("월수/금/토,09:00-09:50/14:00-16:50/TBA")) == paired);
  CHECK(first_slots(listed("Code,Capacity,Days,Start,End\nA,1,\"MW\nF\",\"09:00\n14:00\",\"09:50\n16:50\"\n")) ==
        paired);
  CHECK_THAT(said(with_times("MW,09:00-09:50; 14:00-16:50")), Contains("got all of its times"));
  const std::string uneven = "M/W/F,09:00-09:50; 14:00-16:50";
  CHECK_THAT(said(with_times(uneven)), Contains("error: ") && Contains("--unpaired"));
  area_format_options unpaired;
  unpaired.is_unpaired = true;
  CHECK(built(with_times(uneven, unpaired)).areas.at(0).slots.size() == 6);
}

TEST_CASE("catalogue: professor, room and department are described, and eligibility locks nobody out",
          "[tools][areas]") {
  const std::string csv = "과목번호,과목명,교수명,개설학과,시간/학점(설계),정원,강의시간(강의실),수강대상,비고\n"
                          "1234501,논리,\"가나\n다라\",철학과,4.0/1.5,30,\"월 11:00-11:50 (본관 1 (강당)-가나)\n"
                          "월 12:00-12:50 (-다라)\",\"1학년 철학,사학\",\n"
                          "1234502,논리,,철학과,4.0/1.5,,,전체,폐강\n";
  auto options = as_catalogue();
  CHECK_THAT(said(listed(csv, options)), Contains("--credits last"));
  options.credits = "last";
  CHECK_THAT(said(listed(csv, options)), Contains("--section-in-code") && Contains("restricts nobody"));
  options.section_in_code = "2";
  auto d = built(listed(csv, options));
  CHECK(d.areas.at(0).id == "1234501");
  CHECK(d.areas.at(0).name == "논리 (01)");
  CHECK(d.areas.at(0).description == "가나, 다라 · 본관 1 (강당) · 철학과 · 수강대상: 1학년 철학,사학");
  CHECK(d.areas.at(0).credits == 15);
  CHECK(d.credit_decimals == 1);
  CHECK(d.areas.at(1).cancelled);
  CHECK(d.areas.at(1).groups == std::vector<std::string>{"12345"});
  CHECK(d.groups.size() == 1);
  CHECK(d.buyer_groups.empty());
  CHECK(built(listed(csv, options, {{area_column::eligible, "수강대상"}})).buyer_groups.size() == 2);
}

TEST_CASE("catalogue: without the option, its columns are only pointed out", "[tools][areas]") {
  auto list = listed("Code,Capacity,Times,Room,Status\nA,1,Mon 09:00-10:00 (B 2),12,Cancelled\n", {});
  CHECK_THAT(said(list),
             Contains("--catalogue also reads 'Room', 'Status'") && Contains("line 2 mentions a cancellation"));
  auto d = built(list);
  CHECK(d.areas.at(0).description.empty());
  CHECK_FALSE(d.areas.at(0).cancelled);
}

TEST_CASE("catalogue: section numbers, one line for each meeting, and parts of term", "[tools][areas]") {
  const std::string csv =
      "Subject,Number,Name,Credit Hours,CRN,Part of Term,Type,Start Time,End Time,Days,Room,Status\n"
      "CS,105,Logic,1 TO 4 hours.,401,A,LEC,09:00 AM,09:50 AM,M,12,Open\n"
      "CS,105,Logic,1 TO 4 hours.,401,A,LEC,01:00 PM,01:50 PM,S,14,Open\n"
      "CS,105,Logic,.5 hours.,402,B,LAB,09:00 AM,09:50 AM,M,,X\n"
      "CS,106,Sets,3 hours.,403,C,LEC,ARRANGED,,,,Open\n";
  auto options = as_catalogue();
  CHECK_THAT(said(listed(csv, options)), Contains("--default-capacity"));
  options.default_capacity = 20;
  CHECK_THAT(said(listed(csv, options)),
             Contains("--credits first") && Contains("--replace 'days:S=") && Contains("--term 'A="));
  options.credits = "first";
  options.replacements = {"days:S=Sat"};
  options.terms = {"A=2030-03-04..2030-04-26", "b=2030-04-29..2030-06-21"};
  auto list = listed(csv, options, {{area_column::course, "Subject+Number"}});
  CHECK_THAT(said(list), Contains("unknown status are on sale: 'X'") && Contains("differ in 'Type'"));
  auto d = built(list);
  CHECK(slots_text(d.areas.at(0).slots) ==
        "Mon 09:00-09:50 from 2030-03-04 until 2030-04-26, Sat 13:00-13:50 from 2030-03-04 until 2030-04-26");
  CHECK(d.areas.at(0).description == "CS 105 · LEC · 12, 14");
  CHECK(d.areas.at(0).capacity == 20);
  CHECK(d.areas.at(0).groups == d.areas.at(1).groups);
  CHECK(domain::first_clash(d.areas.at(0).slots, d.areas.at(1).slots) == nullptr);
  options.replacements.emplace_back("status:X=cancelled");
  d = built(listed(csv, options, {{area_column::course, "Subject+Number+Type"}}));
  CHECK(d.groups.size() == 3);
  CHECK(d.areas.at(1).cancelled);
}

TEST_CASE("catalogue: several terms in one file, with the section inside the code", "[tools][areas]") {
  const std::string csv = "Term,SectionName,SectionCode,Capacity,Times,Start date,End date,Cancelled\n"
                          "Fall,MA-1-A,A,9,Mon 09:00-10:00,9/3/2030,10/18/2030,no\n"
                          "Fall,MA-1-B,B,9,,9/3/2030,12/17/2030,yes\n"
                          "Spring,MA-1-A,A,9,Tue 09:00-10:00,2/3/2031,5/21/2031,no\n";
  auto options = as_catalogue();
  CHECK_THAT(said(listed(csv, options)), Contains("--date-order") && Contains("--only"));
  options.date_order = "mdy";
  options.only = {"Term=fall"};
  options.section_in_code = "-";
  auto d = built(listed(csv, options));
  REQUIRE(d.areas.size() == 2);
  CHECK(d.areas[0].id == "MA-1-A");
  CHECK(slots_text(d.areas[0].slots) == "Mon 09:00-10:00 from 2030-09-03 until 2030-10-18");
  CHECK_FALSE(d.areas[0].cancelled);
  CHECK(d.areas[1].cancelled);
  CHECK(d.areas[1].groups == std::vector<std::string>{"MA-1"});
  options.only = {"Term=Winter"};
  CHECK_THAT(said(listed(csv, options)), Contains("no line that matches --only"));
  options.terms = {"Fall=2030-09-03"};
  CHECK_THAT(area_format_from(options).why().detail, Contains("--term must be"));
}

TEST_CASE("catalogue: limits on credits keep their value when the unit changes", "[tools][areas]") {
  auto whole = listed("Code,Capacity,Credits,Eligible\nA,1,3,seniors\n", {});
  auto halves = listed("Code,Capacity,Credits,Eligible\nA,1,\"1,5\",seniors\n", {});
  auto first = built(whole);
  CHECK(first.credit_decimals == 0);
  first.credits_per_user = 18;
  first.buyer_groups.at(0).credits_per_user = 21;
  auto second = with_settings_of(first, built(halves, first));
  CHECK(second.credit_decimals == 1);
  CHECK(second.areas.at(0).credits == 15);
  CHECK(second.credits_per_user == 180);
  CHECK(second.buyer_groups.at(0).credits_per_user == 210);
  CHECK(with_settings_of(second, built(whole, second)) == first);
}

TEST_CASE("catalogue: a line that continues a section has its dates", "[tools][catalogue]") {
  CHECK(first_slots(listed(
            "Code,Name,Capacity,End date,Times\nCS1,Intro,30,2030-04-26,Mon 09:00-10:00\n,,,,Wed 09:00-10:00\n")) ==
        "Mon 09:00-10:00 until 2030-04-26, Wed 09:00-10:00 until 2030-04-26");
}

TEST_CASE("catalogue: a letter after a time is a room's only before a number", "[tools][catalogue]") {
  CHECK(meetings_of("Mon 7:00-8:15 p") == "Mon 19:00-20:15");
  CHECK(meetings_of("Mon 9:00-10:15 P 12") == "Mon 09:00-10:15 @P 12");
}

TEST_CASE("catalogue: without the option, a cancelled section is an error", "[tools][catalogue]") {
  CHECK_THAT(said(listed("Code,Name,Capacity,Times\nCS1,Intro,30,Cancelled\n", {})), Contains("error: "));
}

TEST_CASE("catalogue: codes are taken as they are written", "[tools][catalogue]") {
  auto d = built(listed("Code,Section,Capacity\nK0.0051,1,9\nK000.0051,1,9\nENE2008-01,,9\n"));
  REQUIRE(d.areas.size() == 3);
  CHECK(d.areas[0].groups != d.areas[1].groups);
  CHECK(d.areas[2].id == "ENE2008-01");
  CHECK(built(listed("Code,Section,Capacity\nK000.0051,1,9\n"), d).areas.at(0).id == "K000.0051-1");
}

TEST_CASE("catalogue: clock times need no table of periods", "[tools][catalogue]") {
  CHECK(meetings_of("화, 목 2.5교시(10:30) ~ 3.5교시(12:00)") == "Tue 10:30-12:00, Thu 10:30-12:00");
  CHECK(meetings_of("월1,2(09:10~10:40)") == "Mon 09:10-10:40");
  CHECK_THAT(meetings_of("월 1교시(09:00)"), Contains("error"));
  CHECK_THAT(meetings_of("금01-03(수205)"), Contains("Fri 09:00-11:50") && Contains("수205"));
}

TEST_CASE("catalogue: a refusal proposes the pattern that rewrites its column", "[tools][catalogue]") {
  const std::string table = "Code,Capacity\nA,60 (30)\nB,7\n";
  auto options = as_catalogue();
  options.rewrites = {R"(capacity:[ (/\[].*=)"};
  CHECK_THAT(said(listed(table)), Contains("--rewrite '" + options.rewrites[0] + "'"));
  CHECK(built(listed(table, options)).capacity() == 67);
  options.rewrites = {R"(capacity:.*\((\d+)\)=$1)", "capacity:^3=4"};
  CHECK(built(listed(table, options)).capacity() == 47);
  options.rewrites = {"code:(A+)+B="};
  CHECK_THAT(said(listed("Code,Capacity\n" + std::string(60, 'A') + ",1\n", options)), Contains("takes too long"));
  options.rewrites = {GENERATE("capacity:(=", "capacity:a=$1", "capacity:=1", "seats", "colour:a=b")};
  CHECK_FALSE(static_cast<bool>(area_format_from(options)));
}

TEST_CASE("catalogue: named columns link lectures with labs, and give cross-listed sections one capacity", "[import]") {
  std::string table = "Code,Section,Type,Capacity,Credits,With,Room limit\n"
                      "BIO1,A,Lecture,40,3,,\nBIO1,L1,Lab,20,0,,\nBIO1,L2,Lab,20,0,,\n"
                      "ART1,A,Lecture,20,3,\"ART1-A, HIS1-A\",25\nHIS1,A,Lecture,20,3,\"HIS1-A, ART1-A\",25\n";
  CHECK(std::ranges::none_of(built(listed(table)).groups, &domain::area_group_definition::has_group_rules));

  area_column_choices columns{
      {area_column::link, "Code"}, {area_column::cross_list, "With"}, {area_column::shared_capacity, "Room limit"}};
  auto d = built(listed(table, as_catalogue(), columns));
  auto group = [&d](const std::string& id) {
    return *std::ranges::find(d.groups, id, &domain::area_group_definition::id);
  };
  CHECK(group("BIO1-Lecture").needs == std::vector<std::string>{"BIO1-Lab"});
  CHECK(group("BIO1-Lab").needs == std::vector<std::string>{"BIO1-Lecture"});
  CHECK(group("BIO1-Lab").limit_per_user == 1);
  CHECK(group("BIO1").limit_per_user == 2);
  CHECK(d.areas[3].groups.back() == d.areas[4].groups.back());
  CHECK(group(d.areas[3].groups.back()).capacity == 25);

  SECTION("a restriction of the course outlasts the next import") {
    d.buyer_groups = {{"passed"}};
    d.groups.front().eligible = {"passed"};
    CHECK(built(listed(table, as_catalogue(), columns), d).groups.front().eligible == d.groups.front().eligible);
  }
  SECTION("lines that name only each other are refused") {
    table.replace(table.find("ART1-A, "), 8, "").replace(table.find("HIS1-A, "), 8, "");
    CHECK_THAT(said(listed(table, as_catalogue(), columns)), Contains("list all sections of the class"));
  }
  SECTION("buyers are anonymous") {
    CHECK(d.identity == domain::identity_mode::anonymous);
  }
  SECTION("lines of one class must agree") {
    table.replace(table.rfind("25"), 2, "30");
    CHECK_THAT(said(listed(table, as_catalogue(), columns)),
               Contains("'HIS1-A' another shared capacity than 'ART1-A' in line 5"));
    auto options = as_catalogue();
    options.shared_capacity = "sum";
    CHECK(listed(table, options, columns).areas.back().shared_capacity == 55);
  }
  SECTION("a link that counts only within its course is not taken across courses") {
    CHECK_THAT(said(listed(table, as_catalogue(), {{area_column::link, "Credits"}})), Contains("link=Code+Link"));
  }
}

TEST_CASE("catalogue: a section requires exactly the other types of its link, whatever the link is called",
          "[import]") {
  struct section {
    std::string course, type, link;
  };

  std::mt19937 random{1};
  auto one_of = [&random](std::vector<std::string> values) { return values[random() % values.size()]; };
  domain::event_definition d; // each table is imported over the one before
  for (int round = 0; round < 300; ++round) {
    std::vector<section> sections;
    std::string table = "Code,Section,Type,Capacity,Credits,Link\n";
    for (int i = 0; i < 6; ++i) {
      auto course = one_of({"BIO1", "BIO1", "ART1"});
      const auto& s = sections.emplace_back(
          section{course, one_of({"Lecture", "Lab"}), one_of({"", course, course, course + "x", "ART1"})});
      table += s.course + "," + std::to_string(i) + "," + s.type + ",9,3," + s.link + "\n";
    }
    auto list = listed(table, as_catalogue(), {{area_column::link, "Link"}});
    if (!list.errors.empty()) // one type of a link is in two courses
      continue;
    d = built(list, d);
    for (std::size_t a = 0; a < sections.size(); ++a) {
      std::set<std::size_t> promised;
      std::set<std::size_t> required;
      for (std::size_t b = 0; b < sections.size(); ++b) {
        if (!sections[a].link.empty() && sections[a].link == sections[b].link && sections[a].type != sections[b].type)
          promised.insert(b);
        for (const auto& group : d.groups)
          if (std::ranges::count(d.areas[a].groups, group.id) > 0 &&
              std::ranges::find_first_of(d.areas[b].groups, group.needs) != d.areas[b].groups.end())
            required.insert(b);
      }
      CAPTURE(table, a);
      REQUIRE(required == promised);
    }
  }
}

TEST_CASE("catalogue: every refusal names the line and the section", "[import]") {
  auto list = listed("Code,Section,Capacity,Credits\nART1,A,many,3\n");
  CHECK(list.errors.at(0).line == 2);
  CHECK_THAT(list.errors.at(0).detail, Contains("ART1-A"));

  list = listed("Code,Section,Capacity,Credits\nART1,A,20,3\nART1,B,20,3\n");
  for (std::uint32_t minute = 0; minute <= domain::slots_per_area_max; ++minute)
    list.areas[1].slots.push_back({minute, 1});
  import_options options;
  options.id = "term";
  auto refused = build_areas(list, options, {}).errors.at(0);
  CHECK(refused.line == 3);
  CHECK_THAT(refused.detail, Contains("ART1-B"));
}

} // namespace catalogue_import_test
