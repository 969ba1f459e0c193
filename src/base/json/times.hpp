// Times as people write them.
#pragma once

#include "base/core/time/time.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace sluice::json {

/// RFC 3339 UTC with milliseconds: "2026-12-24T18:30:00.000Z".
std::string to_text(wall_time t);
void append_time(std::string& out, wall_time t);

/// A time as somebody wrote it.
struct written_time {
  wall_time at;
  bool is_local = false;   // without an offset: in the time zone that was given
  bool is_skipped = false; // clocks go forward over it; `at` is as much later
};

/// Reads RFC 3339 with an offset, or a local time without one in `time_zone`: "2026-12-24T19:30", "2026-12-24 19:30:00",
/// "24.12.2026 19:30". Empty when it is none of these, the year has not four digits, or the zone is unknown.
std::optional<written_time> read_time(std::string_view text, const std::string& time_zone);
std::optional<wall_time> time_from(std::string_view text, const std::string& time_zone);

bool is_time_zone(const std::string& name);
/// The IANA name of a zone written in any letter case; empty if there is none.
std::string time_zone_named(const std::string& text);

// These use UTC in place of a zone that this machine lacks.

/// YYYY-MM-DD of `t` in that zone.
std::string local_date(wall_time t, const std::string& time_zone);
/// RFC 3339 with that zone's offset: "2030-06-21T20:00:00+02:00".
std::string zoned_text(wall_time t, const std::string& time_zone);
/// For files that people edit: local time, "2030-06-21T20:00", so that another date keeps the hour. With the offset only
/// in the hour that the clocks repeat.
std::string editable_text(wall_time t, const std::string& time_zone);
/// For people, "Fri 2030-06-21 20:00 Europe/Berlin".
std::string local_text(wall_time t, const std::string& time_zone);
/// The same without the English weekday, for texts in any language.
std::string local_digits(wall_time t, const std::string& time_zone);

} // namespace sluice::json
