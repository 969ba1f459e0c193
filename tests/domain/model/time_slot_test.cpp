#include "domain/model/definition/slot_text.hpp"

#include <catch2/catch.hpp>

#include <random>
#include <set>

namespace time_slot_test {

using namespace sluice::domain;
using Catch::Contains;

namespace {

std::string read(const std::string& text) {
  auto slots = slots_from(text);
  if (!slots)
    return "refused: " + slots.why().detail;
  std::string all;
  for (const auto& slot : *slots)
    all.append(all.empty() ? "" : ", ").append(text_of(slot));
  return all;
}

/// Every quarter of an hour that the slot covers in the first five weeks of 1970, which begin on a Thursday.
std::set<std::uint32_t> quarters_of(const time_slot& slot) {
  std::set<std::uint32_t> quarters;
  for (std::uint32_t week = 0; week < (slot.dated ? 1U : 5U); ++week) {
    auto start = slot.dated ? slot.start : slot.start + week * time_slot::week_minutes + 4 * time_slot::day_minutes;
    for (auto minute = start; minute < start + slot.minutes; minute += 15)
      quarters.insert(minute / 15);
  }
  return quarters;
}

} // namespace

TEST_CASE("time slots: timetables are read as they are written", "[domain][slots]") {
  const std::pair<const char*, const char*> cases[] = {
      {"Mon 09:00-10:30", "Mon 09:00-10:30"},
      {"Mon/Wed 9:00-10:15", "Mon 09:00-10:15, Wed 09:00-10:15"},
      {"MWF 9:00-9:50am", "Mon 09:00-09:50, Wed 09:00-09:50, Fri 09:00-09:50"},
      {"M-W-F 0900-0950", "Mon 09:00-09:50, Wed 09:00-09:50, Fri 09:00-09:50"},
      {"TR 1:00-2:15 PM", "Tue 13:00-14:15, Thu 13:00-14:15"},
      {"TTh 11:30-12:45p", "Tue 11:30-12:45, Thu 11:30-12:45"},
      {"TuTh 11:30 a.m. – 1 p.m.", "Tue 11:30-13:00, Thu 11:30-13:00"},
      {"Fri 12:00-1:00pm", "Fri 12:00-13:00"},
      {"Friday 9am to 11am", "Fri 09:00-11:00"},
      {"Mon 9:00:00 AM-10:15:00 AM", "Mon 09:00-10:15"},
      {"M-F 8:00-8:30", "Mon 08:00-08:30, Tue 08:00-08:30, Wed 08:00-08:30, Thu 08:00-08:30, Fri 08:00-08:30"},
      {"Di., Do. 10.15-11.45 Uhr", "Tue 10:15-11:45, Thu 10:15-11:45"},
      {"월 09:00-10:30", "Mon 09:00-10:30"},
      {"월수 09:00~10:15", "Mon 09:00-10:15, Wed 09:00-10:15"},
      {"월(09:00~10:15)/목요일(13:30~14:45)", "Mon 09:00-10:15, Thu 13:30-14:45"},
      {"화~목 오후 1시~2시 30분", "Tue 13:00-14:30, Wed 13:00-14:30, Thu 13:00-14:30"},
      {"Mon 09:00-10:00, 14:00-15:00; Sun 22:00-01:00", "Mon 09:00-10:00, Mon 14:00-15:00, Sun 22:00-01:00"},
      {"2030-03-04 13:00-24:00", "2030-03-04 13:00-24:00"},
      {"2030.3.4 (월) 13:00-15:00", "2030-03-04 13:00-15:00"},
      {"04.03.2030 13:00-15:00", "2030-03-04 13:00-15:00"},
  };
  for (const auto& [written, meant] : cases) {
    INFO(written);
    CHECK(read(written) == meant);
    CHECK(read(meant) == meant);
  }
}

TEST_CASE("time slots: a text with two readings is refused with the fix", "[domain][slots]") {
  const std::pair<const char*, const char*> cases[] = {
      {"Mon 1:00-2:15", "add am or pm"},
      {"Mon 11:30-1:00", "add am or pm"},
      {"Mon 11:30-01:00", "does not end after"},
      {"월1,2", "class period"},
      {"Mon 9-11", "class period"},
      {"Mon-Wed 09:00-10:00", "list them with commas"},
      {"TT 09:00-10:00", "ambiguous weekday"},
      {"FS 09:00-10:00", "ambiguous weekday"},
      {"Mondy 09:00-10:00", "ambiguous weekday"},
      {"03/04/2030 09:00-10:00", "swapped"},
      {"2030-02-30 09:00-10:00", "does not exist"},
      {"Tue 2030-03-04 09:00-10:00", "not that of its date"},
      {"2030-03-04 - 2030-06-01 09:00-10:00", "refused"},
      {"Mon 09:00-25:00", "does not exist"},
      {"Mon 09:00", "without an end"},
      {"Mon 09:00-10:00, Wed", "no time of day"},
      {"09:00-10:00", "no weekday"},
      {"", "no time of day"},
  };
  for (const auto& [written, why] : cases) {
    INFO(written);
    CHECK_THAT(read(written), Catch::StartsWith("refused") && Contains(why));
  }
}

TEST_CASE("time slots: two overlap if and only if they share a minute of the calendar", "[domain][slots]") {
  std::mt19937 random{38};
  auto below = [&random](std::uint32_t bound) { return static_cast<std::uint32_t>(random() % bound); };
  auto any_slot = [&] {
    bool dated = below(2) == 0;
    auto start = dated ? 14 * time_slot::day_minutes + below(10 * 96) * 15 : below(7 * 96) * 15;
    return time_slot{start, (1 + below(96)) * 15, dated};
  };
  int clashes = 0;
  for (int i = 0; i < 1'000; ++i) {
    auto a = any_slot();
    auto b = any_slot();
    auto mine = quarters_of(a);
    bool share = std::ranges::any_of(quarters_of(b), [&mine](auto quarter) { return mine.contains(quarter); });
    INFO(text_of(a) << " and " << text_of(b));
    REQUIRE(overlap(a, b) == share);
    clashes += share ? 1 : 0;
  }
  CHECK(clashes > 50);
  CHECK_FALSE(overlap({540, 60, false}, {600, 60, false}));
}

} // namespace time_slot_test
