#include "sluicectl/import/section_order.hpp"

#include "base/core/text/edited_text.hpp"
#include "sluicectl/import/words.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <string>
#include <utility>

namespace sluice::ctl {

namespace {

constexpr std::size_t stacked_sections_max = 12;
constexpr std::size_t blocks_abreast = 8;

/// Removes the text up to the next separator from `rest`, and returns it.
std::string_view take_until(std::string_view& rest, char separator) {
  auto part = rest.substr(0, rest.find(separator));
  rest.remove_prefix(std::min(part.size() + 1, rest.size()));
  return trimmed_view(part);
}

/// `*` stands for any text.
bool matches_wildcards(std::string_view name, std::string_view pattern) {
  if (pattern.find('*') == std::string_view::npos)
    return name == pattern;
  auto prefix = take_until(pattern, '*');
  if (!name.starts_with(prefix))
    return false;
  name.remove_prefix(prefix.size());
  while (pattern.find('*') != std::string_view::npos) {
    auto part = take_until(pattern, '*');
    auto at = name.find(part);
    if (at == std::string_view::npos)
      return false;
    name.remove_prefix(at + part.size());
  }
  return name.ends_with(pattern);
}

std::string name_with_floor(const seating_zone& zone) {
  return zone.name.starts_with(zone.floor) ? zone.name : zone.floor + " " + zone.name;
}

class section_orderer {
public:
  explicit section_orderer(const std::vector<seating_zone>& zones) : zones_{zones}, unplaced_(zones.size()) {
    std::iota(unplaced_.begin(), unplaced_.end(), 0);
  }

  result<std::vector<section_band>> run(std::string_view arrangement) {
    while (!arrangement.empty()) {
      section_band band;
      for (auto names = take_until(arrangement, ';'); !names.empty();)
        if (auto name = take_until(names, ','); !place_named(name, band))
          return unknown_section(name);
      if (!band.empty())
        bands_.push_back(std::move(band));
    }
    group_by_floor_and_tier();
    place_remaining();
    return std::move(bands_);
  }

private:
  bool place_named(std::string_view name, section_band& band) {
    bool is_mirrored = name.ends_with('<');
    auto pattern = code_key(name.substr(0, name.size() - (is_mirrored ? 1 : 0)));
    auto is_named = [&](std::size_t zone) {
      return matches_wildcards(code_key(zones_[zone].name), pattern) ||
             matches_wildcards(code_key(name_with_floor(zones_[zone])), pattern);
    };
    for (auto zone : unplaced_)
      if (is_named(zone))
        band.push_back({zone, is_mirrored});
    return std::erase_if(unplaced_, is_named) > 0;
  }

  error unknown_section(std::string_view name) const {
    std::string names;
    for (auto zone : unplaced_)
      names.append(names.empty() ? "'" : ", '").append(name_with_floor(zones_[zone])).append("'");
    return {errc::bad_value, "does not fit --arrange: '" + std::string{name} +
                                 "' matches no section, or only those named before it; " +
                                 (names.empty() ? "remove it" : "choose from " + names + ", with * for any text")};
  }

  void group_by_floor_and_tier() {
    std::map<std::string, std::size_t> floors;
    std::map<std::pair<std::string, std::string>, std::size_t> tiers;
    std::vector<std::pair<std::size_t, std::size_t>> ranks(zones_.size());
    for (auto i : unplaced_) {
      auto floor = match_key(zones_[i].floor);
      auto tier = match_key(zones_[i].tier);
      ranks[i] = {floors.try_emplace(floor, i).first->second,
                  tier.empty() ? i : tiers.try_emplace({floor, tier}, i).first->second};
    }
    std::ranges::stable_sort(unplaced_, {}, [&ranks](std::size_t i) { return ranks[i]; });
  }

  /// The blocks of one section share a band. Many sections form a grid, since a column of them would not fit a screen.
  /// The first section stays alone in front of that grid, so that it has the best seats.
  void place_remaining() {
    auto columns =
        unplaced_.size() <= stacked_sections_max ? 1 : static_cast<std::size_t>(std::ceil(std::sqrt(unplaced_.size())));
    const seating_zone* previous = nullptr;
    for (auto i : unplaced_) {
      const auto& zone = zones_[i];
      auto size_max = !zone.tier.empty() ? std::max(columns, blocks_abreast) : bands_.size() > 1 ? columns : 1;
      if (previous == nullptr || match_key(previous->floor) != match_key(zone.floor) ||
          match_key(previous->tier) != match_key(zone.tier) || bands_.back().size() >= size_max)
        bands_.emplace_back();
      bands_.back().push_back({i});
      previous = &zone;
    }
  }

  const std::vector<seating_zone>& zones_;
  std::vector<std::size_t> unplaced_;
  std::vector<section_band> bands_;
};

} // namespace

result<std::vector<section_band>> order_sections(const std::vector<seating_zone>& zones, std::string_view arrangement) {
  return section_orderer{zones}.run(arrangement);
}

} // namespace sluice::ctl
