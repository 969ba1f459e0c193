// Series files, and files that include others.
#include "base/json/times.hpp"
#include "tools/event_files.hpp"

#include <catch2/catch.hpp>

namespace series_file_test {

using namespace sluice;
using Catch::Contains;
using Catch::StartsWith;

namespace {

const std::string hall = R"(id: hall
name: Hall
startsAt: 2029-01-01T19:00
timeZone: UTC
categories:
  - {id: Front-row, name: Front row, price: 30.00}
  - {id: back, price: 20.00}
sections:
  - id: s
    blocks:
      - {id: A, category: Front-row, rows: [{id: R, seats: 4}]}
      - {id: B, category: back, rows: 2, seatsPerRow: 4}
)";

const std::string hamlet = R"(id: hamlet
name: Hamlet
include: hall.yaml
timeZone: Europe/Berlin
sale: {opensAt: 2030-01-10T10:00, closesAt: 30m}
offSale: [{id: house, seats: [{category: Front row}]}]
dates:
  - 2030-03-30T20:00
  - {startsAt: 2030-03-31T15:00, name: Matinee, categories: [{name: Front row, price: 25.00}], offSale: []}
  - {startsAt: 2030-03-31T20:00, sale: {closesAt: never}}
  - {startsAt: 2030-04-01T00:30, id: late}
)";

struct series_files : test::event_files {
  series_files() { write("hall.yaml", hall); }
};

} // namespace

TEST_CASE_METHOD(series_files, "series: each date is an event, in local time across a change of the clocks",
                 "[tools][series]") {
  REQUIRE(mistakes(hamlet).empty());
  std::string dates;
  for (const auto& file : read(hamlet)) {
    const auto& d = file.definition;
    CHECK(d.series == domain::series_link{"hamlet", "Hamlet"});
    CHECK(json::to_text(*d.sale_opens_at) == "2030-01-10T09:00:00.000Z");
    CHECK(definition(file.json()) == d);
    dates += d.id + " " + d.name + " " + json::to_text(d.starts_at).substr(5, 11) + " " +
             (d.sale_closes_at ? json::to_text(*d.sale_closes_at).substr(11, 5) : "never") + " " +
             std::to_string(d.categories[0].price) + "/" + std::to_string(d.categories[1].price) + " " +
             std::to_string(d.sections[0].blocks[0].rows[0].seats[0].off_sale) + "\n";
  }
  CHECK(dates == "hamlet-2030-03-30 Hamlet 03-30T19:00 18:30 3000/2000 1\n"
                 "hamlet-2030-03-31-1500 Matinee 03-31T13:00 12:30 2500/2000 0\n"
                 "hamlet-2030-03-31-2000 Hamlet 03-31T18:00 never 3000/2000 1\n"
                 "late Hamlet 03-31T22:30 22:00 3000/2000 1\n");
}

TEST_CASE_METHOD(series_files, "series: warnings are about single dates", "[tools][series]") {
  auto mistyped = read(with(hamlet, "name: Front row, price", "name: Frontrow, price"));
  CHECK_THAT(lines(domain::doubts_about(mistyped[1].definition, wall_time{})), Contains("('Frontrow') has no seats"));
  auto dates = read(with(hamlet, "03-31T15:00", "03-31T02:30"));
  CHECK_THAT(lines(dates[1].doubts), Contains("the clocks skip"));
  CHECK(dates[0].doubts.empty());
}

TEST_CASE_METHOD(series_files, "series: a mistake is reported once, where it is written", "[tools][series]") {
  const std::tuple<const char*, const char*, const char*, const char*> cases[] = {
      {"opensAt:", "opens:", "e.yaml:5 /sale/opens", "did you mean opensAt?"},
      {"price: 25.00", "price: cheap", "e.yaml:9 /categories/0/price", "(in hamlet-2030-03-31-1500)"},
      {"2030-03-30T20:00", "2030-03-30", "e.yaml:8 /dates/0", "must be a time"},
      {"03-31T15:00", "03-31T20:00", "e.yaml:10 /dates/2", "the same id"},
      {"id: late", "id: hamlet", "e.yaml:11 /dates/3/id", "the id of the series"},
      {"2030-03-30T20:00", "2029-03-30T20:00", "e.yaml:5 /sale/closesAt", "(in hamlet-2029-03-30)"},
      {"dates:", "startsAt: 2030-01-01T20:00\ndates:", "e.yaml:7 /startsAt", "cannot be combined"},
      {"hall.yaml", "hal.yaml", "e.yaml:3 /include", "cannot read"},
      {"hall.yaml", "seats.csv", "e.yaml:3 /include", "import-seats"},
      {"hall.yaml", "e.yaml", "e.yaml:3 /include", "move these"},
  };
  for (const auto& [from, to, where, fix] : cases) {
    auto told = mistakes(with(hamlet, from, to));
    CHECK_THAT(told, StartsWith(where) && Contains(fix));
    CHECK(std::ranges::count(told, '\n') == 1);
  }
  write("hall.yaml", hall + "currency: EUR\n");
  CHECK_THAT(mistakes(with(hamlet, "dates:", "currency: USD\ndates:")),
             StartsWith("e.yaml:7 /currency") && Contains("--currency"));
  write("hall.yaml", with(hall, "category: back", "category: bakc"));
  CHECK(mistakes(hamlet) ==
        "hall.yaml:12 /sections/0/blocks/1/category names no category of this event; did you mean back?\n");
}

TEST_CASE_METHOD(series_files, "include: a file completes an import, and keeps its own identity", "[tools][series]") {
  write("hall.yaml", with(hall, ", price: 20.00", ""));
  std::string show = "include: [hall.yaml]\nid: show\nname: Show\ncategories: [{id: back, price: 9.00}]\n"
                     "sections: [{id: s, blocks: [{id: A, rows: [{id: R, wheelchair: [1]}]}]}]\n";
  CHECK_THAT(mistakes(show), Contains("/startsAt is required"));
  auto d = definition(show + "startsAt: 2030-04-12T20:00\n");
  CHECK(d.capacity() == 12);
  CHECK(d.categories[1].price == 900);
  CHECK(d.sections[0].blocks[0].rows[0].seats[0].kind == domain::seat_kind::wheelchair);
  CHECK(d.series.id.empty());
}

TEST_CASE_METHOD(series_files, "include: an import with the event's own id gets a warning", "[tools][series]") {
  auto warnings = [&](const std::string& id) {
    return lines(read("include: hall.yaml\nid: " + id + "\nname: Show\nstartsAt: 2030-04-12T20:00\n").front().doubts);
  };
  CHECK_THAT(warnings(definition(hall).id), Contains("stay in force after you delete them here"));
  CHECK_THAT(warnings("show"), !Contains("stay in force"));
}

TEST_CASE_METHOD(series_files, "include: an import resets no setting of another included file", "[tools][series]") {
  write("sale.yaml", "timeZone: Asia/Seoul\nidentity: keyed\nadmission: {usersPerMinute: 7}\n");
  std::string show = "include: [sale.yaml, hall.yaml]\nid: show\nname: Show\nstartsAt: 2030-04-12T20:00\n";
  auto imported = definition(hall + "admission: {maxActiveUsers: 5}\ncontact: required\nnotices: off\n");
  auto included = [&](const std::set<std::string>& omitted) {
    CHECK(definition(ctl::write_yaml(imported)) == imported);
    write("hall.yaml", ctl::write_yaml(imported, {}, {}, omitted));
    return definition(show);
  };
  auto d = included({"timeZone"});
  CHECK(d.time_zone == "Asia/Seoul");
  CHECK(d.identity == domain::identity_mode::keyed);
  CHECK(d.sale_closes_at == d.starts_at);
  CHECK(d.admission == definition(hall + "admission: {maxActiveUsers: 5, usersPerMinute: 7}\n").admission);
  CHECK(included({}).time_zone == "UTC");

  write("sale.yaml", "currency: KRW\n");
  CHECK(included({}).currency == "EUR"); // prices keep their currency
  CHECK_THAT(read(show).at(0).doubts.at(0).detail, Catch::Contains("replaces KRW"));
}

} // namespace series_file_test
