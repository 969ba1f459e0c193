// What an event file means where it is silent, and that `event show` writes a stored event with its meaning.
#include "formats/event_file/event_file.hpp"
#include "tools/event_files.hpp"

#include <catch2/catch.hpp>

namespace defaults_test {

using namespace sluice;
using Catch::Contains;
using test::event_files;

namespace {

struct short_files : event_files {
  const std::string header = "id: show\nname: Show\nstartsAt: \"2030-04-12T20:00\"\ntimeZone: Asia/Seoul\n";
  const std::string shortest = header + R"(currency: EUR
categories:
  - {id: a, price: 30.00}
areas:
  - {id: floor, category: a, capacity: 5}
)";

  const std::string with_parking = header + R"(currency: EUR
limitPerUser: 4
categories: [{id: a, price: 30.00}, {id: car, price: 8.00}]
groups: [{id: cars, extra: true}]
areas: [{id: floor, category: a, capacity: 5}, {id: parking, category: car, capacity: 90, groups: cars}]
)";
};

} // namespace

TEST_CASE_METHOD(short_files, "defaults: buyers are anonymous, and the sale closes at the start", "[tools][defaults]") {
  auto d = definition(shortest);
  CHECK(d.identity == domain::identity_mode::anonymous);
  CHECK(d.sale_closes_at == d.starts_at);
  CHECK(ctl::write_yaml(d) == shortest);
  CHECK(definition(shortest + "sale: {phases: [{id: all, opensAt: 30d}]}").phases.at(0).closes_at == d.starts_at);
  CHECK_FALSE(definition(shortest + "sale: {closesAt: never}").sale_closes_at);
  CHECK_FALSE(definition(header + "gate: fixed").sale_closes_at);
  CHECK_THAT(mistakes(shortest + "sale: {opensAt: startsAt}"), Contains("/sale/closesAt is required"));
  CHECK_THAT(mistakes(shortest + "identityKey: x"), Contains("only used with `identity: signed`"));
}

TEST_CASE_METHOD(short_files, "defaults: a whole price is refused in YAML, unless it has one meaning",
                 "[tools][defaults]") {
  for (const char* more : {"bookingFee: 2", "bookingFee: {amount: 2}", "ticketTypes: [{id: t, price: 2}]",
                           "ticketTypes: [{id: t, prices: {a: 2}}]"})
    CHECK_THAT(mistakes(shortest + more), Contains("write 2.00 for 2 EUR, or 0.02"));
  CHECK(definition(with(shortest, "30.00", "0")).categories[0].price == 0);
  CHECK(definition(with(with(shortest, "30.00", "30000"), "EUR", "KRW")).categories[0].price == 30'000);
  CHECK_THAT(mistakes(with(with(shortest, "30.00", "30000"), "EUR", "WON")),
             Contains("/currency") && !Contains("decimals: write"));
  CHECK(read(with(shortest, "30.00", "0.50")).at(0).doubts.empty());
  auto json = read(shortest).at(0).json();
  auto from_json = [&](const char* price) {
    return ctl::read_events({write("e.json", with(json, "30.00", price))}).at(0);
  };
  CHECK(from_json("120").definition.categories[0].price == 120);
  CHECK_THAT(lines(from_json("50").doubts), Contains("is 0.50 EUR"));
}

TEST_CASE_METHOD(short_files, "defaults: prices are not taken for euros where the euro is foreign",
                 "[tools][defaults]") {
  auto silent = with(shortest, "currency: EUR\n", "");
  auto told = mistakes(with(silent, "30.00", "55000"));
  CHECK_THAT(told, Contains("/currency is required") && Contains("write KRW") && !Contains("decimals"));
  CHECK_THAT(mistakes(with(silent, "Asia/Seoul", "Europe/London")), Contains("write GBP"));
  for (const auto& file :
       {with(silent, "Asia/Seoul", "Europe/Berlin"), with(silent, "Asia/Seoul", "UTC"), with(silent, "30.00", "0")})
    CHECK(definition(file).currency == "EUR");
}

TEST_CASE_METHOD(short_files, "defaults: an extra has the event's limit, unless it sets its own", "[tools][defaults]") {
  auto limit = [&](const char* from, const char* to) {
    return definition(with(with_parking, from, to)).areas[1].limit_per_user;
  };
  CHECK(definition(with_parking).areas[1].limit_per_user == 4);
  CHECK(limit("groups: cars", "groups: cars, limitPerUser: 9") == 9);
  CHECK(limit("groups: cars", "groups: cars, limitPerUser: none") == 0);
  CHECK(limit("extra: true", "extra: true, limitPerUser: 9") == 0);
}

TEST_CASE_METHOD(short_files, "defaults: an event with the defaults of version 1.1 is shown with its meaning",
                 "[tools][defaults]") {
  auto stored = definition(with_parking + GENERATE("", "sale: {phases: [{id: all, opensAt: 30d}]}"));
  stored.identity = domain::identity_mode::trusted;
  stored.sale_closes_at.reset();
  for (auto& phase : stored.phases)
    phase.closes_at.reset();
  stored.areas[1].limit_per_user = 0;
  stored.fee.amount = 5;
  CHECK(definition(ctl::write_yaml(stored)) == stored);
  CHECK(ctl::read_events({write("e.json", event_file::write_event_file(stored))}).at(0).definition == stored);
}

} // namespace defaults_test
