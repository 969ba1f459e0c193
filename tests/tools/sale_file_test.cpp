// Ticket types, rules and special seats in event files.
#include "base/core/wire/wire_format.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/definition/sale_checks.hpp"
#include "domain/model/event/event_messages.hpp"
#include "formats/event_file/event_file.hpp"
#include "sluicectl/events/event_summary.hpp"
#include "tools/event_files.hpp"

#include <catch2/catch.hpp>

namespace sale_file_test {

using namespace sluice;
using Catch::Contains;
using Catch::StartsWith;
using test::event_files;

namespace {

const std::string plain = R"(id: show
name: Show
startsAt: 2030-04-12T20:00
timeZone: Europe/Berlin
identity: anonymous
categories: [{id: stalls, price: 30.00}]
sections: [{id: s, blocks: [{id: A, category: stalls, rows: [{id: R, seats: 4}]}]}]
areas: [{id: lab, category: stalls, capacity: 5}]
)";

const std::string full = R"(id: show
name: Show
startsAt: 2030-04-12T20:00
timeZone: Europe/Berlin
identity: signed
identityProvider: {issuer: me, audience: you, jwksUrl: "https://login.example/keys"}
buyerGroups:
  - {id: members, name: Members, codes: [club-27]}
  - {name: 4학년, claim: year, values: [4, senior]}
ticketTypes:
  - {id: adult, name: Adult}
  - {id: child, name: Child, prices: {stalls: 15.00, Circle: 9.00}, quota: 50}
  - {id: member, price: 20.00, eligible: members}
categories:
  - {id: stalls, price: 30.00, limitPerUser: 4, waitingList: yes}
  - {id: circle, name: Circle, price: 20.00, ticketTypes: [adult, Child]}
  - {id: extra, price: 0, ticketTypes: []}
groups: [{id: labs, name: Labs, limitPerUser: 1, eligible: [4학년]}]
sections:
  - id: s
    blocks:
      - {id: A, category: stalls, rows: [{id: R, seats: 12, aisleAfter: [6], wheelchair: 1-2, companion: [3]}]}
      - {id: B, category: circle, rows: 2, seatsPerRow: 4}
areas:
  - {id: lab, category: extra, capacity: 0, groups: [labs], credits: 3, slots: Mon/Wed 9:00-10:15, eligible: [4학년]}
  - {id: talk, category: extra, capacity: 9, limitPerUser: 1, slots: [2030-03-04 13:00-15:00], description: "Room: 1"}
offSale:
  - {id: house, name: House, seats: [A-R-5, A-R-7..A-R-8, {block: B, row: 2, seats: 1-2}]}
focalPoint: [10, -5]
creditsPerUser: 18
offerSeconds: 600
tickets: true
contact: required
sale: {opensAt: 30d, closesAt: 30m}
)";

domain::event_definition from_json(const std::string& json, event_file::file_of from,
                                   std::vector<json::document_error>& errors) {
  return event_file::read_event_file(*json::parse_json(json), errors, from);
}

} // namespace

TEST_CASE_METHOD(event_files, "sale settings: a file is read as written", "[tools][sale_file]") {
  REQUIRE(mistakes(full).empty());
  auto d = definition(full);
  CHECK(domain::buyer_groups_for(d, "CLUB-27") == std::vector{d.buyer_groups[0].id});
  CHECK(d.buyer_groups[1].values == std::vector<std::string>{"4", "senior"});
  CHECK(d.areas[0].eligible == std::vector{d.buyer_groups[1].id});
  auto price = [&d](std::size_t type, std::size_t category) {
    return domain::price_of(d.ticket_types[type], d.categories[category]).value_or(-1);
  };
  CHECK(std::vector{price(0, 0), price(1, 0), price(2, 0), price(1, 1), price(2, 1), price(0, 2)} ==
        std::vector<std::int64_t>{3000, 1500, 2000, 900, -1, -1});
  std::string marks;
  for (const auto& block : d.sections[0].blocks)
    for (const auto& row : block.rows)
      for (const auto& seat : row.seats)
        marks.append(1, seat.off_sale != 0 ? 'x' : ".wc"[static_cast<int>(seat.kind)])
            .append(seat.aisle_after ? "|" : "");
  CHECK(marks == "wwc.x.|xx........xx..");
  CHECK(d.areas[0].slots.size() == 2);
  CHECK(*d.sale_closes_at == d.starts_at - std::chrono::minutes{30});
  CHECK(d.notices == domain::notice_languages::english);
  CHECK(lines(domain::doubts_about(d, wall_time{})).empty());
  CHECK_THAT(ctl::summary_of(d), Contains("ticket type Child: stalls 15.00 EUR, Circle 9.00 EUR; at most 50") &&
                                     Contains("seats off sale as House: 5") && !Contains("CLUB"));
}

TEST_CASE_METHOD(event_files, "sale settings: YAML, JSON and the log keep all of them", "[tools][sale_file]") {
  auto d = definition(full + (GENERATE(true, false) ? "notices: off\n" : ""));
  CHECK(definition(ctl::write_yaml(d)) == d);
  std::vector<json::document_error> errors;
  CHECK(from_json(event_file::write_event_file(d), event_file::file_of::people, errors) == d);
  CHECK(errors.empty());
  domain::event_definition logged;
  REQUIRE(wire::read(wire::write(d), logged));
  CHECK(logged == d);
}

TEST_CASE_METHOD(event_files, "sale settings: half credits, dates and claims survive every form",
                 "[tools][sale_file]") {
  auto file = with(full, "claim: year, values: [4, senior]", "claims: {year: 4, dept: [CS, EE]}, creditsPerUser: 19.5");
  auto d = definition(with(file, "9:00-10:15", "9:00-10:15 until 2030-04-26"));
  CHECK(std::tuple{d.credit_decimals, d.credits_per_user, d.areas[0].credits} == std::tuple{1U, 180U, 30U});
  CHECK(d.buyer_groups[1].claims == std::vector<domain::claim_condition>{{"dept", {"CS", "EE"}}, {"year", {"4"}}});
  CHECK(definition(ctl::write_yaml(d)) == d);
  std::vector<json::document_error> errors;
  CHECK(from_json(event_file::write_event_file(d), event_file::file_of::people, errors) == d);
  std::string changed;
  for (const auto& change : domain::difference(definition(full), d))
    changed += change.pointer.substr(change.pointer.rfind('/')) + "=" + change.after + " ";
  CHECK(changed == "/slots=Mon 09:00-10:15 until 2030-04-26, Wed 09:00-10:15 until 2030-04-26 /claim= /dept=CS, EE "
                   "/year=4 /creditsPerUser=19.5 /values= ");
  CHECK(domain::doubts_about_rule_change(d, definition(full), {1, {{"lab", 1}}}).empty());
  CHECK_THAT(mistakes(with(file, "claims:", "claim: a, values: b, claims:")), Contains("cannot be combined"));
}

TEST_CASE_METHOD(event_files, "sale settings: phases and reserved places survive every form", "[tools][sale_file]") {
  auto file =
      with(plain, "capacity: 5", "capacity: 5, reserved: {for: [Seniors], places: 2, until: 2030-03-02T09:00}") + R"(
buyerGroups: [{id: y4, name: Seniors}]
raffle: true
preQueueSeconds: 600
wording: courses
sale:
  phases:
    - {name: Day 1, opensAt: 2030-03-01T10:00, eligible: Seniors}
    - {id: all, opensAt: 2030-03-02T10:00, closesAt: startsAt, raffle: no}
)";
  auto d = definition(file);
  REQUIRE(d.phases.size() == 2);
  CHECK(d.phases[0].closes_at == *d.phases[1].opens_at - std::chrono::minutes{10});
  CHECK(std::tuple{d.phases[0].raffle, d.phases[1].raffle, d.sale_closes_at} == std::tuple{true, false, d.starts_at});
  CHECK(d.phases[0].eligible == d.areas[0].reserved.at(0).groups);
  CHECK(domain::needs_registration_level(d));
  CHECK(definition(ctl::write_yaml(d)) == d);
  std::vector<json::document_error> errors;
  CHECK(from_json(event_file::write_event_file(d), event_file::file_of::people, errors) == d);
  CHECK_THAT(ctl::summary_of(d), Contains("phase Day 1: from") && Contains("2 reserved for y4 until"));
  CHECK_THAT(mistakes(with(file, "eligible: Seniors", "closesAt: 2030-03-02T09:55")), Contains("cannot overlap"));
  CHECK_THAT(mistakes(with(file, "eligible: Seniors", "eligible: y5")), Contains("not in `buyerGroups`"));
  CHECK_THAT(mistakes(with(file, "opensAt: 2030-03-02T10:00, ", "")), Contains("is required in every phase"));
  CHECK_THAT(mistakes(with(file, "sale:", "sale:\n  opensAt: 2030-03-01T10:00")), Contains("cannot be combined"));
  CHECK_THAT(mistakes(with(file, "places: 2", "places: 6")), Contains("reserve fewer"));
}

TEST_CASE_METHOD(event_files, "sale settings: a viewer's copy has no codes, and cannot be applied",
                 "[tools][sale_file]") {
  auto json = event_file::write_event_file(definition(full), event_file::access_codes::hidden);
  CHECK_THAT(json, !Contains("CLUB"));
  std::vector<json::document_error> errors;
  auto shown = from_json(json, event_file::file_of::node, errors);
  REQUIRE(errors.empty());
  CHECK_THAT(mistakes(ctl::write_yaml(shown)), Contains("/buyerGroups/0/codesHidden"));
}

TEST_CASE_METHOD(event_files, "sale settings: each needs level 5 and shows in a dry run", "[tools][sale_file]") {
  auto before = definition(plain + "fairShare: false");
  CHECK(domain::define_event{before, 0, {}}.level() == 1);
  CHECK_FALSE(domain::uses_routed_holds(before));
  std::vector<std::string> files;
  for (const char* line : {"buyerGroups: [{id: g}]", "ticketTypes: [{id: t}]", "groups: [{id: g}]", "creditsPerUser: 1",
                           "offerSeconds: 60", "tickets: true", "contact: optional", "focalPoint: [0, 0]",
                           "series: {id: s}", "offSale: [{id: h, seats: []}]"})
    files.push_back(plain + line);
  for (const char* field : {"0", "5, limitPerUser: 1", "5, credits: 1", "5, slots: Mon 09:00-10:00",
                            "5, waitingList: true", "5, cancelled: true", "5, description: x"})
    files.push_back(with(plain, "capacity: 5", std::string{"capacity: "} + field));
  for (const char* field : {"limitPerUser: 1", "waitingList: true", "ticketTypes: []"})
    files.push_back(with(plain, "30.00", std::string{"30.00, "} + field));
  for (const char* field : {"aisleAfter: 2", "wheelchair: 1", "companion: 1"})
    files.push_back(with(plain, "seats: 4", std::string{"seats: 4, "} + field));
  for (const auto& file : files) {
    INFO(file);
    auto d = definition(file + "\nfairShare: false");
    CHECK(domain::define_event{d, 0, {}}.level() == 5);
    CHECK_FALSE(domain::difference(before, d).empty());
  }
  auto empty_area = definition(with(plain, "capacity: 5", "capacity: 0"));
  CHECK(lines(domain::check(empty_area, true, 4)) == "/areas/0/capacity must be between 1 and 10000000\n");
}

TEST_CASE_METHOD(event_files, "sale settings: a mistake has its line, cause and fix", "[tools][sale_file]") {
  const std::tuple<const char*, const char*, const char*, const char*> cases[] = {
      {"eligible: members", "eligible: membres", "e.yaml:13 /ticketTypes/2/eligible/0", "did you mean members?"},
      {"{stalls: 15.00", "{stals: 15.00", "e.yaml:12 /ticketTypes/1/prices/stals", "did you mean stalls?"},
      {"stalls: 15.00", "stalls: 15,00", "e.yaml:12 /ticketTypes/1/prices/stalls", "put it in quotes"},
      {"quota: 50", "price: 1.00", "e.yaml:12 /ticketTypes/1/prices", "cannot be combined"},
      {", Circle: 9.00", "", "e.yaml:16 /categories/1/ticketTypes", "add a price"},
      {"groups: [labs]", "groups: [seminars]", "e.yaml:25 /areas/0/groups/0", "add it there"},
      {"credits: 3", "credits: 1.125", "e.yaml:25 /areas/0/credits", "two decimals"},
      {"9:00-10:15", "1:00-2:15", "e.yaml:25 /areas/0/slots", "am or pm"},
      {"limitPerUser: 4", "limitPerUser: 0", "e.yaml:15 /categories/0/limitPerUser", "leave it out"},
      {"claim: year, ", "", "e.yaml:9 /buyerGroups/1/values", "need a `claim`"},
      {"aisleAfter: [6]", "aisleAfter: [13]", "e.yaml:22 ", "has the seats 1 to 12"},
      {"companion: [3]", "companion: [2]", "e.yaml:22 ", "also a wheelchair seat"},
      {"A-R-5", "A5", "e.yaml:28 /offSale/0/seats/0", "such as A-R-1"},
      {"A-R-7..A-R-8", "A-R-7..B-1-1", "e.yaml:28 /offSale/0/seats/1", "within one row"},
      {"row: 2", "row: 3", "e.yaml:28 /offSale/0/seats/2", "matches no seat"},
      {"focalPoint:", "  - {id: press, seats: A-R-5}\nfocalPoint:", "e.yaml:29 /offSale/1/seats/0", "one group only"},
      {"creditsPerUser", "creditPerUser", "e.yaml:30 /creditPerUser", "did you mean creditsPerUser?"},
      {"contact:", "contacts:", "e.yaml:33 /contacts", "did you mean contact?"},
      {"closesAt: 30m", "closesAt: start", "e.yaml:34 /sale/closesAt", "or startsAt"},
  };
  for (const auto& [from, to, where, fix] : cases) {
    auto told = mistakes(with(full, from, to));
    CHECK_THAT(told, StartsWith(where) && Contains(fix));
    CHECK(std::ranges::count(told, '\n') == 1);
  }
  CHECK_THAT(mistakes(with(with(full, "id: R,", "id: 2,"), "A-R-5, A-R-7..A-R-8, {block: B, ", "{")),
             Contains("add `block`"));
  CHECK_THAT(mistakes(plain + "buyerGroups: [{id: g, claim: year, values: 4}]"), Contains("needs `identity: signed`"));
}

TEST_CASE_METHOD(event_files, "sale settings: probable mistakes are warnings", "[tools][sale_file]") {
  auto warnings = [&](const std::string& more) {
    return lines(domain::doubts_about(definition(plain + more), wall_time{}));
  };
  CHECK(warnings("").empty());
  CHECK_THAT(warnings("ticketTypes: [{id: child, price: 15.00}]"),
             Contains("/categories/0/price of 'stalls' is not the price of any"));
  CHECK_THAT(warnings("buyerGroups: [{id: g}]"), Contains("gets no members"));
  CHECK_THAT(warnings("groups: [{id: g}]"), Contains("has no areas"));
  CHECK_THAT(warnings("creditsPerUser: 3"), Contains("no area has `credits`"));
  CHECK_THAT(warnings("contact: required\nnotices: off"), Contains("no mail is sent"));
}

TEST_CASE_METHOD(event_files, "sale settings: a stricter rule warns if buyers may break it", "[tools][sale_file]") {
  auto before = definition(full);
  domain::taken_places taken{3, {{"lab", 1}, {"talk", 2}}};
  auto warnings = [&](const char* from, const char* to) {
    return lines(domain::doubts_about_rule_change(before, definition(with(full, from, to)), taken));
  };
  CHECK(warnings("creditsPerUser: 18", "creditsPerUser: 19").empty());
  CHECK_THAT(warnings("creditsPerUser: 18", "creditsPerUser: 17"), StartsWith("/creditsPerUser is stricter"));
  CHECK_THAT(warnings("limitPerUser: 4", "limitPerUser: 3"), StartsWith("/categories/0/limitPerUser is stricter"));
  CHECK_THAT(warnings("quota: 50", "quota: 5"), StartsWith("/ticketTypes/1/quota is stricter"));
  CHECK_THAT(warnings("capacity: 9", "capacity: 9, groups: labs"), StartsWith("/groups/0/limitPerUser is stricter"));
  CHECK(warnings("13:00-15:00", "10:00-15:00").empty());
}

TEST_CASE("sale settings: making sold places an extra warns that their tickets stop admitting", "[tools][sale_file]") {
  domain::event_definition before;
  before.areas.emplace_back().id = "parking";
  auto after = before;
  after.groups = {{.id = "cars", .is_extra = true}};
  after.areas[0].groups = {"cars"};
  domain::taken_places taken{1, {{"parking", 1}}};
  CHECK(domain::doubts_about_rule_change(before, after, taken).at(0).pointer == "/groups/0/extra");
  CHECK(domain::doubts_about_rule_change(after, after, taken).empty());
}

TEST_CASE("sale settings: warnings say when some are left out", "[tools][sale_file]") {
  domain::event_definition before;
  domain::taken_places taken{200, {}};
  for (int n = 0; n < 200; ++n)
    taken.by_area[before.areas.emplace_back().id = std::to_string(n)] = 1;
  auto after = before;
  for (std::size_t n = 0; n < 100; ++n) {
    after.areas[n].limit_per_user = 1;
  }
  auto warnings = domain::doubts_about_rule_change(before, after, taken);
  CHECK_THAT(warnings.back().detail, Contains("left out"));
}

TEST_CASE_METHOD(event_files, "event files: YAML keeps how an event is paid", "[tools][sale_file]") {
  auto d = definition(full);
  d.payment = domain::external_payment;
  d.checkout_url = "https://shop.example/checkout";
  CHECK(definition(ctl::write_yaml(d)) == d);
}

} // namespace sale_file_test
