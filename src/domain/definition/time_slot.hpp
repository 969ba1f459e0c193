// When an area takes place, for the rule that a buyer's items must not clash: every week, or on one date.
#pragma once

#include <cstdint>
#include <span>
#include <string>

namespace sluice::domain {

/// A half-open range of local time in the event's time zone, so 09:00-10:00 and 10:00-11:00 do not clash.
struct time_slot {
  static constexpr std::uint32_t day_minutes = 24 * 60;
  static constexpr std::uint32_t week_minutes = 7 * day_minutes;

  std::uint32_t start = 0;   // minutes since Monday 00:00 if weekly, since 1970-01-01 00:00 if dated
  std::uint32_t minutes = 0; // 1 .. day_minutes
  bool dated = false;

  /// Minutes since Monday 00:00. 1970-01-01 was a Thursday.
  constexpr std::uint32_t start_in_week() const {
    return (start % week_minutes + (dated ? 3 * day_minutes : 0)) % week_minutes;
  }

  /// 0 is Monday.
  constexpr std::uint32_t weekday() const { return start_in_week() / day_minutes; }

  static void fields(auto& m, auto& f) { f(1, m.start)(2, m.minutes)(3, m.dated); }

  friend bool operator==(const time_slot&, const time_slot&) = default;
};

/// A weekly slot clashes with a dated one on the same weekday, whatever the date.
constexpr bool overlap(const time_slot& a, const time_slot& b) {
  if (a.dated && b.dated)
    return a.start < std::uint64_t{b.start} + b.minutes && b.start < std::uint64_t{a.start} + a.minutes;
  constexpr auto week = time_slot::week_minutes;
  auto ahead = (b.start_in_week() + week - a.start_in_week()) % week;
  return ahead < a.minutes || week - ahead < b.minutes;
}

/// The first slot of `a` that overlaps one of `b`; null if there is none.
constexpr const time_slot* first_clash(std::span<const time_slot> a, std::span<const time_slot> b) {
  for (const auto& mine : a)
    for (const auto& other : b)
      if (overlap(mine, other))
        return &mine;
  return nullptr;
}

/// "Mon" or "2030-03-04".
std::string day_text(const time_slot& slot);

/// "Mon 09:00-10:30" or "2030-03-04 13:00-15:00".
std::string text_of(const time_slot& slot);

} // namespace sluice::domain
