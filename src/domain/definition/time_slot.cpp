#include "domain/definition/time_slot.hpp"

#include <array>
#include <chrono>

namespace sluice::domain {

namespace {

std::string two_digits(unsigned value) {
  return (value < 10 ? "0" : "") + std::to_string(value);
}

std::string clock_text(std::uint32_t minute) {
  return two_digits(minute / 60) + ":" + two_digits(minute % 60);
}

} // namespace

std::string day_text(const time_slot& slot) {
  constexpr std::array names{"Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"};
  if (!slot.dated)
    return names.at(slot.weekday());
  std::chrono::year_month_day date{std::chrono::sys_days{std::chrono::days{slot.start / time_slot::day_minutes}}};
  return std::to_string(static_cast<int>(date.year())) + "-" + two_digits(static_cast<unsigned>(date.month())) + "-" +
         two_digits(static_cast<unsigned>(date.day()));
}

std::string text_of(const time_slot& slot) {
  auto from = slot.start % time_slot::day_minutes;
  auto until = from + slot.minutes;
  if (until > time_slot::day_minutes)
    until -= time_slot::day_minutes;
  return day_text(slot) + " " + clock_text(from) + "-" + clock_text(until);
}

} // namespace sluice::domain
