#include "domain/model/definition/kept_places.hpp"

#include "domain/model/definition/lookups.hpp"

#include <algorithm>
#include <map>

namespace sluice::domain {

namespace {

const placed_block* known(const placed_event& placed, block_number number) {
  return number.value <= placed.blocks.size() ? &placed.blocks[number.value - 1] : nullptr;
}

bool is_extra_in(const event_definition& d, const std::string& id) {
  const auto* area = find_by_id(d.areas, id);
  return area != nullptr && extra_group_of(d, *area) != nullptr;
}

/// Tickets for an area say its name alone.
std::optional<error> keep_sold_names(const placed_event& before, placed_event& made, const taken_stock& taken) {
  for (auto& area : made.blocks) {
    const auto* was = known(before, area.number);
    if (!area.area || was == nullptr)
      continue;
    if (auto count = taken.counts.find(area.number); count == taken.counts.end() || count->second == 0)
      area.sold_as.clear();
    else if (was->name != area.name && !std::ranges::contains(area.sold_as, was->name))
      area.sold_as.push_back(was->name);
  }
  std::multimap<std::string_view, const placed_block*> by_sold_name; // equal ones in the order of the blocks
  for (const auto& area : made.blocks)
    if (area.area && !area.retired)
      for (const auto& name : area.sold_as)
        by_sold_name.emplace(name, &area);
  for (const auto& area : made.blocks) {
    const auto* was = known(before, area.number);
    if (!area.area || area.retired || (was != nullptr && !was->retired && was->name == area.name))
      continue;
    for (auto [at, end] = by_sold_name.equal_range(area.name); at != end; ++at)
      if (const auto& other = *at->second; other.number != area.number)
        return error{errc::event_in_sale, "'" + area.id + "' cannot be called '" + area.name + "': places of '" +
                                              other.id + "' are held or sold under that name"};
  }
  return std::nullopt;
}

/// Areas that are new since may have the room of one that is gone; those of the same name surely do.
void share_rooms(placed_event& made) {
  for (const auto& gone : made.blocks) {
    if (gone.kept == 0 || !gone.retired)
      continue;
    std::vector<placed_block*> heirs;
    for (auto& area : made.blocks)
      if (area.area && !area.retired && area.since >= gone.since)
        heirs.push_back(&area);
    auto others =
        std::stable_partition(heirs.begin(), heirs.end(), [&](const auto* a) { return a->name == gone.name; });
    if (others != heirs.begin())
      heirs.erase(others, heirs.end());
    auto rest = gone.kept;
    for (auto* area : heirs) {
      auto taken = std::min(area->capacity, rest);
      area->capacity -= taken;
      area->off_sale = std::min(area->off_sale, area->capacity);
      rest -= taken;
    }
  }
}

} // namespace

std::string too_few_places(const std::string& area, std::uint32_t taken) {
  return "area '" + area + "' has " + std::to_string(taken) + " places held or sold; its capacity cannot be lower";
}

std::string can_not_go(const std::string& place) {
  return "'" + place + "' has seats held or sold and cannot be removed";
}

std::optional<error> keep_owned_places(const placed_event& before, placed_event& made, const taken_stock& taken,
                                       bool force, bool allows_cuts) {
  for (auto& area : made.blocks) {
    if (!area.area)
      continue;
    const auto* was = known(before, area.number);
    if (was == nullptr || was->retired != area.retired)
      area.since = made.revision;
    auto count = taken.counts.find(area.number);
    if (count == taken.counts.end())
      continue; // nothing was asked: nothing is lost
    area.kept = count->second > area.capacity ? count->second - area.capacity : 0;
    if (area.kept > 0 && area.retired && is_extra_in(before.definition, area.id)) // not even by force
      return error{errc::event_in_sale, "'" + area.id +
                                            "' is an extra with places held or sold, which would count as admissions "
                                            "without it; keep it in the file, or cancel the area"};
    bool is_lower = was != nullptr && area.capacity < was->capacity;
    if (area.kept > 0 && is_lower && !force && (area.retired || !allows_cuts))
      return error{errc::event_in_sale, area.retired ? can_not_go(area.id) : too_few_places(area.id, count->second)};
  }
  if (auto why = keep_sold_names(before, made, taken))
    return why;
  share_rooms(made);
  return std::nullopt;
}

} // namespace sluice::domain
