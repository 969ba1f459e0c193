#include "base/json/times.hpp"

#include "base/core/text/ascii.hpp"

#include <absl/time/civil_time.h>
#include <absl/time/time.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>

namespace __gnu_cxx {

/// libstdc++'s hook: it reads the database that Abseil reads, instead of the copy that it was built with.
const char* zoneinfo_dir_override() {
  const char* folder = std::getenv("TZDIR");
  return folder != nullptr && *folder != '\0' ? folder : "/usr/share/zoneinfo";
}

} // namespace __gnu_cxx

namespace sluice::json {

namespace {

absl::Time absl_time(wall_time t) {
  return absl::FromUnixMillis(to_ms(t));
}

/// Some systems have no file for older aliases, such as US/Eastern.
std::optional<absl::TimeZone> load_zone(const std::string& name) {
  absl::TimeZone zone;
  if (absl::LoadTimeZone(name, &zone))
    return zone;
  const auto& links = std::chrono::get_tzdb().links;
  auto alias = std::ranges::find(links, name, &std::chrono::time_zone_link::name);
  if (alias != links.end() && absl::LoadTimeZone(std::string{alias->target()}, &zone))
    return zone;
  return std::nullopt;
}

void append_digits(std::string& out, unsigned value, unsigned width) {
  char digits[8];
  for (unsigned i = width; i > 0; --i, value /= 10)
    digits[i - 1] = static_cast<char>('0' + value % 10);
  out.append(digits, width);
}

} // namespace

void append_time(std::string& out, wall_time t) {
  auto day = std::chrono::floor<std::chrono::days>(t);
  std::chrono::year_month_day date{day};
  auto ms = static_cast<unsigned>((t - day).count());
  append_digits(out, static_cast<unsigned>(static_cast<int>(date.year())), 4);
  out += '-';
  append_digits(out, static_cast<unsigned>(date.month()), 2);
  out += '-';
  append_digits(out, static_cast<unsigned>(date.day()), 2);
  out += 'T';
  append_digits(out, ms / 3'600'000, 2);
  out += ':';
  append_digits(out, ms / 60'000 % 60, 2);
  out += ':';
  append_digits(out, ms / 1'000 % 60, 2);
  out += '.';
  append_digits(out, ms % 1'000, 3);
  out += 'Z';
}

std::string to_text(wall_time t) {
  std::string text;
  append_time(text, t);
  return text;
}

std::optional<written_time> read_time(std::string_view written, const std::string& time_zone) {
  std::string text{written};
  if (text.size() > 7 && text[4] == '/' && text[7] == '/') // year first: no other order is meant
    text[4] = text[7] = '-';
  auto zone = load_zone(time_zone);
  if (!zone)
    return std::nullopt;
  // Also refuses a year of two digits and words like "infinite-future", which the parser would take.
  auto is_digit = [&](std::size_t at) { return at < text.size() && text[at] >= '0' && text[at] <= '9'; };
  bool year_first = is_digit(0) && is_digit(1) && is_digit(2) && is_digit(3) && text.compare(4, 1, "-") == 0;
  bool day_first = text.substr(0, 10).find('.') != std::string::npos;
  if (!year_first && !day_first)
    return std::nullopt;
  absl::Time parsed;
  std::string error;
  absl::string_view input{text.data(), text.size()};
  for (const char* format : {"%Y-%m-%d%ET%H:%M:%E*S%Ez", "%Y-%m-%d%ET%H:%M%Ez", "%Y-%m-%d %H:%M:%E*S%Ez",
                             "%Y-%m-%d %H:%M:%E*S %Ez", "%Y-%m-%d %H:%M%Ez", "%Y-%m-%d %H:%M %Ez"})
    if (year_first && absl::ParseTime(format, input, *zone, &parsed, &error))
      return written_time{wall_time_from_ms(absl::ToUnixMillis(parsed))};
  for (const char* format : {"%Y-%m-%d%ET%H:%M:%E*S", "%Y-%m-%d%ET%H:%M", "%Y-%m-%d %H:%M:%E*S", "%Y-%m-%d %H:%M",
                             "%d.%m.%Y %H:%M", "%d.%m.%Y, %H:%M", "%d.%m.%Y %H:%M:%S"})
    if (absl::ParseTime(format, input, absl::UTCTimeZone(), &parsed, &error)) {
      auto there = zone->At(absl::ToCivilSecond(parsed, absl::UTCTimeZone()));
      if (absl::ToCivilYear(parsed, absl::UTCTimeZone()).year() < 1000)
        return std::nullopt;
      auto part = parsed - absl::FromCivil(absl::ToCivilSecond(parsed, absl::UTCTimeZone()), absl::UTCTimeZone());
      return written_time{wall_time_from_ms(absl::ToUnixMillis(there.pre + part)), true,
                          there.kind == absl::TimeZone::TimeInfo::SKIPPED};
    }
  return std::nullopt;
}

std::optional<wall_time> time_from(std::string_view text, const std::string& time_zone) {
  auto read = read_time(text, time_zone);
  return read ? std::optional{read->at} : std::nullopt;
}

std::string time_zone_named(const std::string& text) {
  if (is_time_zone(text))
    return text;
  auto name_in = [wanted = ascii_lower_case(text)](const auto& zones) {
    auto found = std::ranges::find(zones, wanted, [](const auto& zone) { return ascii_lower_case(zone.name()); });
    return found == zones.end() ? std::string{} : std::string{found->name()};
  };
  const auto& database = std::chrono::get_tzdb();
  for (const auto& name : {name_in(database.zones), name_in(database.links)})
    if (!name.empty() && is_time_zone(name))
      return name;
  return {};
}

bool is_time_zone(const std::string& name) {
  return load_zone(name).has_value();
}

std::string local_date(wall_time t, const std::string& time_zone) {
  auto zone = load_zone(time_zone).value_or(absl::UTCTimeZone());
  return absl::FormatTime("%Y-%m-%d", absl_time(t), zone);
}

std::string zoned_text(wall_time t, const std::string& time_zone) {
  auto zone = load_zone(time_zone);
  if (!zone)
    return to_text(t);
  auto is_whole = to_ms(t) % 1000 == 0;
  return absl::FormatTime(is_whole ? "%Y-%m-%dT%H:%M:%S%Ez" : "%Y-%m-%dT%H:%M:%E3S%Ez", absl_time(t), *zone);
}

std::string editable_text(wall_time t, const std::string& time_zone) {
  auto zoned = zoned_text(t, time_zone);
  auto local = zoned.substr(0, zoned.find_last_of("+-"));
  if (local.ends_with(":00"))
    local.resize(local.size() - 3);
  return time_from(local, time_zone) == t ? local : zoned;
}

std::string local_text(wall_time t, const std::string& time_zone) {
  auto zone = load_zone(time_zone);
  return absl::FormatTime("%a %Y-%m-%d %H:%M ", absl_time(t), zone.value_or(absl::UTCTimeZone())) +
         (zone ? time_zone : "UTC");
}

std::string local_digits(wall_time t, const std::string& time_zone) {
  auto text = local_text(t, time_zone);
  return text.substr(text.find(' ') + 1);
}

} // namespace sluice::json
