#include "domain/model/definition/time_slot.hpp"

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

std::string date_text(std::uint32_t days_since_1970) {
  std::chrono::year_month_day date{std::chrono::sys_days{std::chrono::days{days_since_1970}}};
  return std::to_string(static_cast<int>(date.year())) + "-" + two_digits(static_cast<unsigned>(date.month())) + "-" +
         two_digits(static_cast<unsigned>(date.day()));
}

std::string day_text(const time_slot& slot) {
  constexpr std::array names{"Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"};
  return slot.dated ? date_text(slot.start / time_slot::day_minutes) : names.at(slot.weekday());
}

std::string text_of(const time_slot& slot) {
  auto from = slot.start % time_slot::day_minutes;
  auto until = from + slot.minutes;
  if (until > time_slot::day_minutes)
    until -= time_slot::day_minutes;
  return day_text(slot) + " " + clock_text(from) + "-" + clock_text(until) +
         (slot.first_day != 0 ? " from " + date_text(slot.first_day) : "") +
         (slot.last_day != 0 ? " until " + date_text(slot.last_day) : "");
}

} // namespace sluice::domain
