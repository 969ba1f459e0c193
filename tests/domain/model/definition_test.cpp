#include "domain/model/definition/event_definition.hpp"
#include "support/group.hpp"

namespace definition_test {

using namespace sluice;
using namespace sluice::domain;

TEST_CASE("definition: every mistake is found, and pointed at", "[domain][definition]") {
  auto d = test::group::two_blocks_and_a_floor();
  CHECK(check(d).empty());
  d.categories[0].price = -1;
  d.areas[0].capacity = 10'000'001;
  d.areas[0].id = "A";
  d.admission.users_per_minute = 0;
  d.hold_ttl_seconds = 1;
  d.currency = "euro";
  std::vector<std::string> pointers;
  for (const auto& m : check(d))
    pointers.push_back(m.pointer);
  CHECK(pointers == std::vector<std::string>{"/currency", "/categories/0/price", "/areas/0/id", "/areas/0/capacity",
                                             "/admission/usersPerMinute", "/holdTtlSeconds"});
}

TEST_CASE("definition: a dry run names what would change", "[domain][definition]") {
  auto from = test::group::two_blocks_and_a_floor();
  auto to = from;
  CHECK(difference(from, to).empty());
  to.admission.users_per_minute = 5;
  to.areas[0].capacity = 60;
  to.sections[0].blocks[0].rows[0].seats.pop_back();
  auto changes = difference(from, to);
  REQUIRE(changes.size() == 4);
  CHECK(changes[0] == definition_change{"/admission/usersPerMinute", "60000", "5"});
  CHECK(changes[1] == definition_change{"/areas/floor/capacity", "50", "60"});
  CHECK(changes[2] == definition_change{"/blocks/A/seats", "10", "9"});
  CHECK(changes[3].pointer == "/seats/A-10");
  CHECK(changes[3].after.empty());
}

TEST_CASE("definition: names have no controls, and the place is told", "[domain][definition]") {
  auto d = test::group::two_blocks_and_a_floor();
  d.name = "여름밤 👩\u200D🎤 \u200Fحفلة";
  CHECK(check_texts(d).empty());
  d.name = "two\nlines";
  d.venue = "\x1b[2J";
  d.categories[0].name = "\u202Eyrogetac";
  d.sections[0].name = "a\tb";
  d.sections[0].blocks[0].name = "\u009B";
  d.sections[0].blocks[0].rows[0].id = "\r";
  d.sections[0].blocks[0].rows[0].seats[1].number = "1\u2028";
  d.areas[0].name = "\x7f";
  std::vector<std::string> pointers;
  for (const auto& m : check_texts(d))
    pointers.push_back(m.pointer);
  CHECK(pointers == std::vector<std::string>{"/name", "/venue", "/categories/0/name", "/sections/0/name",
                                             "/sections/0/blocks/0/name", "/sections/0/blocks/0/rows/0/id",
                                             "/sections/0/blocks/0/rows/0/seats/1/number", "/areas/0/name"});
  CHECK(check(d).empty()); // events that have such names go on
}

TEST_CASE("definition: a sale that one script could take is doubted", "[domain][definition]") {
  auto d = test::group::two_blocks_and_a_floor();
  d.starts_at = wall_time_from_ms(1'000);
  d.identity = identity_mode::anonymous;
  for (const auto& weak : {call_limit{limited_call::join, limit_scope::device}, call_limit{limited_call::hold},
                           call_limit{.dry_run = true}}) {
    d.limits = {weak};
    CHECK(doubts_about(d, {}).at(0).pointer == "/fairShare");
  }
  d.limits = {{limited_call::join, limit_scope::network}};
  CHECK(doubts_about(d, {}).empty());
  d.limits.clear();
  d.identity = identity_mode::keyed;
  CHECK(doubts_about(d, {}).empty());
}

TEST_CASE("definition: sites whose pages may call are named as browsers name them", "[domain]") {
  auto d = test::group::two_blocks_and_a_floor();
  d.origins = {"https://shop.example", "http://127.0.0.1:3000"};
  CHECK(check(d).empty());
  for (const auto* wrong : {"shop.example", "https://shop.example/tickets", "https://", "*", "https://Shop.example"}) {
    d.origins = {wrong};
    INFO(wrong);
    CHECK(check(d).size() == 1);
  }
}

TEST_CASE("definition: a limit and a dry run beside it differ on their own", "[domain][definition]") {
  event_definition from;
  from.limits = {{limited_call::join, limit_scope::address, 60, 60, limit_method::window, false},
                 {limited_call::join, limit_scope::address, 30, 60, limit_method::window, true}};
  auto to = from;
  to.limits[0].most = 50;
  const definition_change stricter{"/limits/join-address-window", "60 in 60 s, in any such time",
                                   "50 in 60 s, in any such time"};
  CHECK(difference(from, to) == std::vector{stricter});
}

} // namespace definition_test
