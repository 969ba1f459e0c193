#include "sluicectl/import/hall_arrangement.hpp"

#include "sluicectl/import/row_order.hpp"
#include "sluicectl/import/section_order.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <utility>
#include <vector>

namespace sluice::ctl {

namespace {

/// Stored in events. The buyers' map recognises this text (buyer/seats/plan.js), and shows a notice in their language instead.
constexpr std::string_view schematic_label = "Schematic plan";
constexpr std::int32_t seat_pitch = 20;
constexpr std::int32_t row_pitch = 24;
constexpr std::int32_t zone_gap = 4 * seat_pitch;
constexpr std::int64_t missing_seats_max = 30; // a longer jump starts another series of numbers, such as 101

/// Each seat, with its distance from the first.
using spaced_row = std::vector<std::pair<seating_seat*, std::int32_t>>;

struct spaced_zone {
  std::vector<spaced_row> rows; // from the front
  std::int32_t width = 0;
  bool is_mirrored = false;
  std::vector<int> ends = {}; // of each row; see `end_of_part`
};

/// The empty places between two seats of a consecutively numbered row. A single skipped number, such as 13, leaves none.
std::int32_t places_between(const seating_seat& a, const seating_seat& b) {
  auto missing = std::abs(number_step(a, b)) - 1;
  return missing < 2 ? 0 : missing > missing_seats_max ? 1 : static_cast<std::int32_t>(missing);
}

/// An aisle is as wide as a seat, and there is one between the parts of a row.
spaced_row space_row(std::vector<seating_row>& rows, const row_parts& parts) {
  spaced_row spaced;
  for (auto part : parts) {
    auto& row = rows[part];
    bool is_consecutive = counting_direction(row) != 0;
    for (auto& seat : row.seats) {
      if (spaced.empty()) {
        spaced.emplace_back(&seat, 0);
        continue;
      }
      auto [previous, distance] = spaced.back();
      bool starts_part = &seat == row.seats.data();
      bool restarts_numbers = starts_part && number_step(*previous, seat) * counting_direction(row) < 0;
      auto gap = std::max(previous->aisle_after || starts_part ? 1 : 0,
                          is_consecutive && !restarts_numbers ? places_between(*previous, seat) : 0);
      spaced.emplace_back(&seat, distance + (1 + gap) * seat_pitch);
    }
  }
  return spaced;
}

/// For a part such as B2 whose row has no other: -1 if the B parts begin their rows, 1 if they end them, and otherwise 0.
int end_of_part(const seating_zone& zone, const std::vector<row_parts>& rows, std::size_t part) {
  auto mark_of = [&zone](std::size_t i) {
    auto mark = zone.rows[i].name;
    std::erase_if(mark, [](char c) { return c >= '0' && c <= '9'; });
    return mark;
  };
  for (auto mark = mark_of(part); const auto& parts : rows)
    if (parts.size() > 1 && (mark_of(parts.front()) == mark || mark_of(parts.back()) == mark))
      return mark_of(parts.front()) == mark ? -1 : 1;
  return 0;
}

spaced_zone space_zone(seating& seats, const ordered_section& section) {
  auto& zone = seats.zones[section.zone];
  std::ranges::for_each(zone.rows, order_seats);
  spaced_zone spaced{{}, 0, section.is_mirrored};
  bool has_note = false;
  auto rows = rows_from_front(zone.rows);
  for (const auto& parts : rows) {
    spaced.ends.push_back(parts.size() == 1 ? end_of_part(zone, rows, parts.front()) : 0);
    spaced.width = std::max(spaced.width, spaced.rows.emplace_back(space_row(zone.rows, parts)).back().second);
    if (parts.size() > 1 && !std::exchange(has_note, true))
      seats.notes.push_back("in " + zone.name + ", rows such as '" + zone.rows[parts[0]].name + "' and '" +
                            zone.rows[parts[1]].name + "' are drawn side by side, as parts of one row");
  }
  return spaced;
}

/// The rows of a zone beside the hall's axis line up along its inner edge. Other rows are centred.
void place_zone(const spaced_zone& zone, std::int32_t left, std::int32_t y) {
  for (std::size_t i = 0; i < zone.rows.size(); ++i) {
    const auto& row = zone.rows[i];
    auto width = row.back().second;
    auto spare = zone.width - width;
    auto side = zone.is_mirrored ? -zone.ends[i] : zone.ends[i];
    if (side == 0)
      side = left > 0 ? -1 : left + zone.width < 0 ? 1 : 0;
    auto start = left + (side + 1) * spare / 2;
    for (auto [seat, distance] : row)
      seat->at = {start + (zone.is_mirrored ? width - distance : distance), y};
    y += row_pitch;
  }
}

/// Returns the front of the next band.
std::int32_t place_band(seating& seats, const section_band& band, std::int32_t front) {
  std::vector<spaced_zone> zones;
  zones.reserve(band.size());
  auto left = zone_gap / 2;
  for (const auto& section : band)
    left -= (zones.emplace_back(space_zone(seats, section)).width + zone_gap) / 2;
  std::size_t depth = 0;
  for (const auto& zone : zones) {
    place_zone(zone, left, front);
    left += zone.width + zone_gap;
    depth = std::max(depth, zone.rows.size() - 1);
  }
  return front + static_cast<std::int32_t>(depth) * row_pitch + zone_gap;
}

} // namespace

bool is_schematic_notice(const domain::plan_shape& shape) {
  return shape.label == schematic_label;
}

std::string arrange_hall(seating& seats, std::string_view arrangement) {
  for (const auto& zone : seats.zones)
    for (const auto& row : zone.rows)
      if (std::ranges::any_of(row.seats, [](const seating_seat& seat) { return seat.at.has_value(); }))
        return {};
  auto bands = order_sections(seats.zones, arrangement);
  if (!bands)
    seats.errors.push_back({errc::bad_value, {}, bands.why().detail, 0});
  if (!bands || bands->empty())
    return {};
  std::int32_t front = 0;
  for (const auto& band : *bands)
    front = place_band(seats, band, front);
  auto& notice = seats.shapes.emplace_back().shape;
  notice.label = schematic_label;
  notice.label_at = domain::plan_point{0, schematic_front.y - 2 * row_pitch};
  std::string names;
  for (const auto& section : bands->front())
    names.append(names.empty() ? "'" : ", '").append(seats.zones[section.zone].name).append("'");
  return names;
}

} // namespace sluice::ctl
