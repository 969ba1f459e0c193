#include "sluicectl/import/hall_arrangement.hpp"

#include "sluicectl/import/row_order.hpp"
#include "sluicectl/import/words.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <numbers>
#include <span>

namespace sluice::ctl {

namespace {

constexpr double seat_pitch = 20;
constexpr double row_pitch = 24;
constexpr double zone_gap = 4 * seat_pitch;
constexpr std::size_t theatre_zones_max = 30;
constexpr std::size_t straight_tiers_max = 8;
constexpr std::size_t zones_abreast_max = 6;

struct arranged_zone {
  seating_zone* zone = nullptr;
  double width = 0; // between the centres of its outermost seats
  double depth = 0;
  int side = 0; // -1: left, 1: right
};

using tier = std::vector<arranged_zone>;

/// An aisle is as wide as a seat.
double row_width(const seating_row& row) {
  auto aisles =
      std::count_if(row.seats.begin(), row.seats.end() - 1, [](const auto& seat) { return seat.aisle_after; });
  return static_cast<double>(std::ssize(row.seats) - 1 + aisles) * seat_pitch;
}

int side_named_by(std::string_view word) {
  return is_listed(word, "left links linke linker linkes gauche izquierda sinistra 좌측 왼쪽")      ? -1
         : is_listed(word, "right rechts rechte rechter rechtes droite derecha destra 우측 오른쪽") ? 1
                                                                                                    : 0;
}

/// Equal for zones that stand side by side: "Stalls left" and "Stalls centre", "Block A" and "Block B". "Circle 1" and
/// "Circle 2" are behind each other.
std::string tier_key(const seating_zone& zone) {
  auto words = words_of(zone.tier.empty() ? zone.name : zone.tier);
  auto erased = std::erase_if(words, [](const std::string& word) {
    return side_named_by(word) != 0 || is_listed(word, "centre center middle mitte mittig milieu centro 중앙");
  });
  auto is_block_word = [](const std::string& word) {
    return is_listed(word, "block bloc bloque sector sektor secteur section box loge 구역 블록");
  };
  bool ends_with_mark = words.size() > 1 && words.back().size() == 1 && !is_digits(words.back());
  if (zone.tier.empty() && erased == 0) {
    if (auto block = std::ranges::find_if(words, is_block_word); block != words.end())
      words.erase(block + 1, words.end());
    else if (ends_with_mark)
      words.pop_back();
    else if (words.size() == 1 && words.front().size() == 1 && !is_digits(words.front()))
      words.clear();
    if (!words.empty() && words.back().ends_with("구역") && words.back().size() <= 9) // "A구역" is one word
      words.pop_back();
  }
  auto key = zone.floor;
  for (const auto& word : words)
    key.append("\n").append(word);
  return key;
}

/// Floors stay together, in the order in which the file first names them.
std::vector<tier> tiers_of(seating& seats) {
  std::map<std::string, std::size_t> floors;
  std::map<std::string, std::size_t> tier_at;
  std::vector<tier> tiers;
  for (auto& zone : seats.zones) {
    floors.try_emplace(zone.floor, floors.size());
    arranged_zone arranged{&zone, 0, static_cast<double>(zone.rows.size() - 1) * row_pitch};
    for (auto& row : zone.rows) {
      order_seats(row);
      arranged.width = std::max(arranged.width, row_width(row));
    }
    for (const auto& word : words_of(zone.name))
      arranged.side += side_named_by(word);
    auto at = tier_at.try_emplace(tier_key(zone), tiers.size()).first->second;
    tiers.resize(tier_at.size());
    tiers[at].push_back(arranged);
  }
  for (auto& zones : tiers)
    std::ranges::stable_sort(zones, {}, &arranged_zone::side);
  std::ranges::stable_sort(tiers, {}, [&floors](const tier& zones) { return floors.at(zones.front().zone->floor); });
  return tiers;
}

/// The middle of its front row is `offset` to the right of the stage's axis and `distance` from the stage, and then the
/// zone is turned around the stage. The rows of a side zone line up along the aisle.
void place_zone(const arranged_zone& arranged, double offset, double distance, double angle = 0) {
  auto& rows = arranged.zone->rows;
  for (auto index : rows_from_front(rows)) {
    auto width = row_width(rows[index]);
    auto x = offset - width / 2 - std::clamp(arranged.side, -1, 1) * (arranged.width - width) / 2;
    for (auto& seat : rows[index].seats) {
      seat.at = {static_cast<std::int32_t>(std::lround(x * std::cos(angle) + distance * std::sin(angle))),
                 static_cast<std::int32_t>(std::lround(distance * std::cos(angle) - x * std::sin(angle)))};
      x += seat.aisle_after ? 2 * seat_pitch : seat_pitch;
    }
    distance += row_pitch;
  }
}

void place_straight(const std::vector<tier>& tiers) {
  double distance = 0;
  for (const auto& zones : tiers) {
    double left = zone_gap / 2;
    double depth = 0;
    for (const auto& zone : zones)
      left -= (zone.width + zone_gap) / 2;
    for (const auto& zone : zones) {
      place_zone(zone, left + zone.width / 2, distance);
      left += zone.width + zone_gap;
      depth = std::max(depth, zone.depth);
    }
    distance += depth + zone_gap;
  }
}

double angle_taken_by(const arranged_zone& zone, double radius) {
  return 2 * std::atan((zone.width + zone_gap) / 2 / radius);
}

/// Fills one arc from the start of `zones`, removes those, and returns the radius of the next.
double place_arc(std::span<const arranged_zone>& zones, double radius) {
  constexpr double arc_max = 1.15 * std::numbers::pi;
  std::size_t count = 0;
  double arc = 0;
  for (; count < zones.size() && zones[count].zone->floor == zones.front().zone->floor; ++count) {
    auto more = angle_taken_by(zones[count], radius);
    if (count > 0 && arc + more > arc_max)
      break;
    arc += more;
  }
  auto angle = -arc / 2;
  auto outer = radius;
  for (const auto& zone : zones.first(count)) {
    auto own = angle_taken_by(zone, radius);
    place_zone(zone, 0, radius, angle + own / 2);
    angle += own;
    outer = std::max(outer, std::hypot(radius + zone.depth, zone.width / 2));
  }
  zones = zones.subspan(count);
  return outer + zone_gap;
}

void place_in_arcs(const std::vector<tier>& tiers) {
  tier all;
  for (const auto& zones : tiers)
    all.insert(all.end(), zones.begin(), zones.end());
  auto radius = std::max(20 * seat_pitch, 1.5 * all.front().width);
  for (std::span<const arranged_zone> rest{all}; !rest.empty();)
    radius = place_arc(rest, radius);
}

} // namespace

bool arrange_hall(seating& seats) {
  for (const auto& zone : seats.zones)
    for (const auto& row : zone.rows)
      if (std::ranges::any_of(row.seats, [](const seating_seat& seat) { return seat.at.has_value(); }))
        return false;
  auto tiers = tiers_of(seats);
  bool is_compact = tiers.size() <= straight_tiers_max &&
                    std::ranges::all_of(tiers, [](const tier& zones) { return zones.size() <= zones_abreast_max; });
  if (is_compact || seats.zones.size() <= theatre_zones_max) {
    place_straight(tiers);
  } else {
    place_in_arcs(tiers);
    seats.focal_point = domain::plan_point{};
  }
  return true;
}

} // namespace sluice::ctl
