#include "domain/model/privacy/retention.hpp"

#include "domain/model/definition/event_definition.hpp"

#include <algorithm>
#include <array>
#include <charconv>

namespace sluice::domain {

namespace {

struct retention_unit {
  std::uint32_t seconds = 0;
  std::array<std::string_view, 3> names; // the first one is used for writing
};

constexpr std::array<retention_unit, 3> retention_units{{
    {86'400, {"d", "day", "days"}},
    {3'600, {"h", "hour", "hours"}},
    {1, {"s", "second", "seconds"}},
}};

} // namespace

std::optional<std::uint32_t> retention_from(std::string_view text) {
  std::uint32_t count = 0;
  auto parsed = std::from_chars(text.data(), text.data() + text.size(), count);
  auto name = text.substr(static_cast<std::size_t>(parsed.ptr - text.data()));
  if (name.starts_with(' '))
    name.remove_prefix(1);
  for (const auto& unit : retention_units)
    if (count > 0 && count <= retention_seconds_max / unit.seconds && std::ranges::count(unit.names, name) > 0)
      return count * unit.seconds;
  return std::nullopt;
}

std::string retention_text(std::uint32_t seconds) {
  const auto& unit = *std::ranges::find_if(retention_units, [&](const auto& u) { return seconds % u.seconds == 0; });
  return std::to_string(seconds / unit.seconds).append(unit.names.front());
}

std::optional<wall_time> retention_ends(const event_definition& definition, wall_time last_sale) {
  if (definition.retention_seconds == 0)
    return std::nullopt;
  return std::max({definition.starts_at, definition.sale_closes_at.value_or(wall_time{}), last_sale}) +
         std::chrono::seconds{definition.retention_seconds};
}

bool hastens_erasure(const event_definition* before, const event_definition& after, wall_time now) {
  constexpr std::chrono::days notice_min{30};
  auto ends = retention_ends(after);
  if (!ends)
    return false;
  auto ended = before != nullptr ? retention_ends(*before) : std::nullopt;
  if (!ended || after.retention_seconds < before->retention_seconds)
    return true;
  auto notice = std::max<std::chrono::seconds>(std::chrono::seconds{after.retention_seconds}, notice_min);
  return *ends < *ended && *ends < now + notice;
}

} // namespace sluice::domain
