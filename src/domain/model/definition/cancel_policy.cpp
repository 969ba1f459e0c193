#include "domain/model/definition/cancel_policy.hpp"

#include "base/core/text/ascii.hpp"

#include <algorithm>
#include <array>
#include <chrono>

namespace sluice::domain {

namespace {

struct duration_unit {
  std::uint32_t seconds = 0;
  std::array<std::string_view, 4> names; // the first one is used for writing
};

/// Largest first.
constexpr std::array<duration_unit, 4> duration_units{{
    {86'400, {"d", "day", "days"}},
    {3'600, {"h", "hour", "hours"}},
    {60, {"m", "min", "minute", "minutes"}},
    {1, {"s", "sec", "second", "seconds"}},
}};

/// Removes the leading characters from `first` to `last` and the blanks after them, and returns those characters.
std::string_view take_characters(std::string_view& text, char first, char last) {
  std::size_t size = 0;
  while (size < text.size() && text[size] >= first && text[size] <= last)
    ++size;
  auto taken = text.substr(0, size);
  text.remove_prefix(std::min(text.find_first_not_of(' ', size), text.size()));
  return taken;
}

/// Of a text in lower case. Saturates just above the limit.
std::optional<std::uint32_t> duration_seconds(std::string_view text) {
  constexpr std::uint64_t too_long = std::uint64_t{cancel_policy::seconds_before_max} + 1;
  std::uint64_t total = 0;
  do {
    auto digits = take_characters(text, '0', '9');
    auto name = take_characters(text, 'a', 'z');
    const auto* unit = std::find_if(duration_units.begin(), duration_units.end(), [name](const duration_unit& u) {
      return std::find(u.names.begin(), u.names.end(), name) != u.names.end();
    });
    if (digits.empty() || name.empty() || unit == duration_units.end())
      return std::nullopt;
    std::uint64_t count = 0;
    for (char digit : digits)
      count = std::min(count * 10 + static_cast<std::uint64_t>(digit - '0'), too_long);
    total = std::min(total + count * unit->seconds, too_long);
  } while (!text.empty() && text != "before");
  return static_cast<std::uint32_t>(total);
}

} // namespace

std::optional<wall_time> cancel_policy::deadline(wall_time starts_at) const {
  if (never)
    return std::nullopt;
  return at.value_or(starts_at - std::chrono::seconds{seconds_before});
}

std::optional<cancel_policy> relative_cancel_policy(std::string_view text) {
  auto lower = ascii_lower_case(text);
  if (lower == "never")
    return cancel_policy{.never = true};
  if (lower == "startsat")
    return cancel_policy{};
  if (auto seconds = duration_seconds(lower))
    return cancel_policy{.seconds_before = *seconds};
  return std::nullopt;
}

std::string relative_text(const cancel_policy& policy) {
  if (policy.never)
    return "never";
  for (const auto& unit : duration_units)
    if (policy.seconds_before > 0 && policy.seconds_before % unit.seconds == 0)
      return std::to_string(policy.seconds_before / unit.seconds).append(unit.names.front());
  return "startsAt";
}

} // namespace sluice::domain
