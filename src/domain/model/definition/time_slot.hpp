// When an area takes place, for the rule that a buyer's items must not clash: every week, perhaps between two dates, or on one date.
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>
#include <string>
#include <utility>

namespace sluice::domain {

/// A half-open range of local time in the event's time zone, so 09:00-10:00 and 10:00-11:00 do not clash.
struct time_slot {
  static constexpr std::uint32_t day_minutes = 24 * 60;
  static constexpr std::uint32_t week_minutes = 7 * day_minutes;

  std::uint32_t start = 0;   // minutes since Monday 00:00 if weekly, since 1970-01-01 00:00 if dated
  std::uint32_t minutes = 0; // 1 .. day_minutes
  bool dated = false;
  // Of a weekly slot: it begins only on these days since 1970-01-01, and between them. 0: no bound. Since `catalogue_level`.
  std::uint32_t first_day = 0;
  std::uint32_t last_day = 0;

  constexpr bool has_date_range() const { return first_day != 0 || last_day != 0; }

  /// Minutes since Monday 00:00. 1970-01-01 was a Thursday.
  constexpr std::uint32_t start_in_week() const {
    return (start % week_minutes + (dated ? 3 * day_minutes : 0)) % week_minutes;
  }

  /// 0 is Monday.
  constexpr std::uint32_t weekday() const { return start_in_week() / day_minutes; }

  /// The earliest and the latest start, in minutes since 1970. The first is greater if it never takes place.
  constexpr std::pair<std::int64_t, std::int64_t> starts() const {
    if (dated)
      return {start, start};
    constexpr std::int64_t week = week_minutes;
    constexpr std::int64_t unbounded = std::int64_t{1} << 44;
    auto latest_before = [this](std::int64_t minute) {
      auto since = (minute - 1 + std::int64_t{3} * day_minutes - start) % week;
      return minute - 1 - (since + week) % week;
    };
    return {latest_before(first_day != 0 ? std::int64_t{first_day} * day_minutes : -unbounded) + week,
            latest_before(last_day != 0 ? (std::int64_t{last_day} + 1) * day_minutes : unbounded)};
  }

  static void fields(auto& m, auto& f) { f(1, m.start)(2, m.minutes)(3, m.dated)(240, m.first_day)(241, m.last_day); }

  friend bool operator==(const time_slot&, const time_slot&) = default;
};

/// Whether both take place in the same minute of some day.
constexpr bool overlap(const time_slot& a, const time_slot& b) {
  constexpr std::int64_t week = time_slot::week_minutes;
  auto meet = [&](std::int64_t ahead) { // `b` begins so many minutes after `a`
    if (ahead >= a.minutes || -ahead >= b.minutes)
      return false;
    auto [a_first, a_last] = a.starts();
    auto [b_first, b_last] = b.starts();
    return std::max(a_first, b_first - ahead) <= std::min(a_last, b_last - ahead);
  };
  auto ahead = (week + b.start_in_week() - a.start_in_week()) % week;
  return meet(ahead) || meet(ahead - week);
}

/// The first slot of `a` that overlaps one of `b`; null if there is none.
constexpr const time_slot* first_clash(std::span<const time_slot> a, std::span<const time_slot> b) {
  for (const auto& mine : a)
    for (const auto& other : b)
      if (overlap(mine, other))
        return &mine;
  return nullptr;
}

/// "2030-03-04".
std::string date_text(std::uint32_t days_since_1970);

/// "Mon" or "2030-03-04".
std::string day_text(const time_slot& slot);

/// "Mon 09:00-10:30", "Mon 09:00-10:30 from 2030-03-04 until 2030-04-26" or "2030-03-04 13:00-15:00".
std::string text_of(const time_slot& slot);

} // namespace sluice::domain
