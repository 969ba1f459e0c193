// What a whole catalogue needs of a definition: its size, fractions of credits, and slots with dates.
#include "domain/model/definition/lookups.hpp"
#include "domain/model/definition/sale_checks.hpp"
#include "domain/model/definition/slot_text.hpp"
#include "support/ruled_sale.hpp"

#include <random>
#include <set>

namespace catalogue_settings_test {

using namespace sluice;
using namespace sluice::test;

namespace {

time_slot slot(std::string_view text) {
  auto read = slots_from(text);
  REQUIRE(read);
  return read->front();
}

std::set<std::uint32_t> hours_of(const time_slot& s, std::uint32_t from_day, std::uint32_t to_day) {
  std::set<std::uint32_t> hours;
  for (auto day = from_day; day < to_day; ++day) {
    bool is_in_range = day >= s.first_day && (s.last_day == 0 || day <= s.last_day);
    if (s.dated ? day == s.start / time_slot::day_minutes : is_in_range && (day + 3) % 7 == s.weekday())
      for (std::uint32_t hour = 0; hour < s.minutes / 60; ++hour)
        hours.insert(day * 24 + s.start % time_slot::day_minutes / 60 + hour);
  }
  return hours;
}

} // namespace

TEST_CASE("slots: they clash exactly if they share an hour of the calendar", "[domain][rules]") {
  constexpr std::uint32_t first = 22'000;
  std::mt19937 random{59};
  auto below = [&](std::uint32_t n) { return static_cast<std::uint32_t>(random() % n); };
  auto some_day = [&] { return below(3) == 0 ? 0 : first + below(21); };
  auto some_slot = [&] {
    auto start = 60 * below(24);
    auto minutes = 60 * (1 + below(24));
    return below(4) == 0 ? time_slot{(first + below(21)) * time_slot::day_minutes + start, minutes, true}
                         : time_slot{below(7) * time_slot::day_minutes + start, minutes, false, some_day(), some_day()};
  };
  int clashes = 0;
  for (int i = 0; i < 10'000; ++i) {
    auto a = some_slot();
    auto b = some_slot();
    auto others = hours_of(b, first - 14, first + 35);
    bool is_shared =
        std::ranges::any_of(hours_of(a, first - 14, first + 35), [&](auto h) { return others.contains(h); });
    INFO(text_of(a) << " and " << text_of(b));
    REQUIRE(overlap(a, b) == is_shared);
    clashes += is_shared ? 1 : 0;
  }
  CHECK(clashes > 300);
}

TEST_CASE("slots: a range of dates applies to the times before it", "[domain][rules]") {
  auto read = slots_from(
      "Mon/Wed 9:00-10:15 from 2030-03-04 until 2030-04-26; Fri 13:00-14:00 until 30.06.2030, Sat 10:00-11:00");
  REQUIRE(read);
  std::string texts;
  for (const auto& one : *read) {
    texts += text_of(one) + "\n";
    CHECK(slot(text_of(one)) == one);
  }
  CHECK(texts == "Mon 09:00-10:15 from 2030-03-04 until 2030-04-26\nWed 09:00-10:15 from 2030-03-04 until 2030-04-26\n"
                 "Fri 13:00-14:00 until 2030-06-30\nSat 10:00-11:00\n");
  for (const char* wrong :
       {"from 2030-03-04 Mon 09:00-10:00", "Mon 09:00-10:00 from", "Mon 09:00-10:00 until 03/04/30",
        "Mon 09:00-10:00 from 2030-03-05 until 2030-03-10", "2030-03-04 09:00-10:00 until 2030-04-01"})
    CHECK_FALSE(slots_from(wrong));
}

TEST_CASE("credits: they have up to two decimals, and the event has no more than it needs", "[domain][rules]") {
  for (const char* text : {"0", "3", "1.5", "0.25", "0.05", "20"})
    CHECK(credits_text(credits_from(text).value(), 2) == text);
  CHECK(credits_from("3.000") == 300);
  for (const char* wrong : {"", ".", "1.255", "-1", "1,5", "1e2", "3.0/3.0", "99999999"})
    CHECK_FALSE(credits_from(wrong));
  event_definition d;
  d.credit_decimals = 2;
  d.credits_per_user = 1'950;
  d.areas = {{"a", "", 0, 1, 0, {}, 300}};
  reduce_credit_decimals(d);
  CHECK(std::tuple{d.credit_decimals, d.credits_per_user, d.areas[0].credits} == std::tuple{1U, 195U, 30U});
  d.credits_per_user = 180;
  reduce_credit_decimals(d);
  CHECK_FALSE(needs_catalogue_level(d));
}

TEST_CASE("catalogue: what nodes of level 5 would refuse or misread needs level 6", "[domain][rules]") {
  auto level_with = [](auto change) {
    ruled_sale g;
    change(g.file);
    return define_event{g.file, 0, "ann"}.level();
  };
  CHECK(level_with([](auto& d) { d.buyer_groups.resize(32); }) == sale_settings_level);
  CHECK(level_with([](auto& d) { d.buyer_groups.resize(33); }) == catalogue_level);
  CHECK(level_with([](auto& d) { d.areas.resize(1'998); }) < catalogue_level); // beside two blocks
  CHECK(level_with([](auto& d) { d.areas.resize(1'999); }) == catalogue_level);
  CHECK(level_with([](auto& d) { d.groups.resize(2'001); }) == catalogue_level);
  CHECK(level_with([](auto& d) { d.credit_decimals = 1; }) == catalogue_level);
  CHECK(level_with([](auto& d) { d.buyer_groups.emplace_back().credits_per_user = 1; }) == catalogue_level);
  CHECK(level_with([](auto& d) { d.buyer_groups.emplace_back().claims = {{"year", {"4"}}}; }) == catalogue_level);
  CHECK(level_with([](auto& d) { d.areas[0].slots = {slot("Mon 09:00-10:00 until 2030-04-26")}; }) == catalogue_level);
}

TEST_CASE("catalogue: below level 6, buyer groups stay once somebody has joined", "[domain][rules]") {
  ruled_sale g;
  g.file.buyer_groups = {{"a"}, {"b"}};
  g.apply();
  g.enter("ann");
  g.file.buyer_groups = {{"c"}, {"b"}, {"a"}};
  CHECK(g.refused(g.queue, define_event{g.file, 0, "operator"}) == errc::event_in_sale);
  g.file.buyer_groups = {{"a"}, {"b"}, {"c"}};
  CHECK(g.get<event_reply>(g.queue, define_event{g.file, 0, "operator"}).revision == 2);
}

} // namespace catalogue_settings_test
