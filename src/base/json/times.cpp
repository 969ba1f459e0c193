#include "base/json/times.hpp"

#include <absl/time/civil_time.h>
#include <absl/time/time.h>

#include <cstdlib>
#include <fstream>
#include <map>
#include <sstream>
#include <utility>

namespace sluice::json {

namespace {

absl::Time absl_time(wall_time t) {
  return absl::FromUnixMillis(to_ms(t));
}

/// The zone of each alias, from the lines "L ZONE ALIAS" of the time zone database.
std::map<std::string, std::string> read_zone_aliases() {
  const char* folder = std::getenv("TZDIR");
  std::ifstream database{std::string{folder != nullptr && *folder != '\0' ? folder : "/usr/share/zoneinfo"} +
                         "/tzdata.zi"};
  std::map<std::string, std::string> aliases;
  std::string zone;
  std::string alias;
  for (std::string line; std::getline(database, line);)
    if (line.starts_with("L ") && std::istringstream{line.substr(2)} >> zone >> alias)
      aliases.emplace(alias, zone);
  return aliases;
}

/// Some systems have no file for older aliases, such as US/Eastern.
std::optional<absl::TimeZone> load_zone(const std::string& name) {
  absl::TimeZone zone;
  if (absl::LoadTimeZone(name, &zone))
    return zone;
  static const auto aliases = read_zone_aliases();
  if (auto alias = aliases.find(name); alias != aliases.end() && absl::LoadTimeZone(alias->second, &zone))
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
  // "europe/berlin" is Europe/Berlin, "utc" is UTC.
  std::string words;
  std::string upper;
  for (char c : text) {
    bool begins = words.empty() || words.back() == '/' || words.back() == '_' || words.back() == '-';
    bool is_low = c >= 'a' && c <= 'z';
    bool is_high = c >= 'A' && c <= 'Z';
    words += begins && is_low     ? static_cast<char>(c - 'a' + 'A')
             : !begins && is_high ? static_cast<char>(c - 'A' + 'a')
                                  : c;
    upper += is_low ? static_cast<char>(c - 'a' + 'A') : c;
  }
  for (const auto& [big, small] : {std::pair{"_Es_", "_es_"}, {"-Au-", "-au-"}, {"_Of_", "_of_"}})
    if (auto at = words.find(big); at != std::string::npos)
      words.replace(at, 4, small);
  for (const auto& name : {words, upper})
    if (is_time_zone(name))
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
