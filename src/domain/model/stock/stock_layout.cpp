#include "domain/model/stock/stock_layout.hpp"

#include "domain/model/definition/lookups.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

using area_lists = std::map<std::string_view, std::vector<block_number>>;

area_lists areas_by_group(const placed_event& placed, bool with_cancelled) {
  id_index defined{placed.definition.areas};
  area_lists members;
  for (const auto& block : placed.blocks)
    if (const auto* area = block.area && !block.retired ? defined.find(block.id) : nullptr)
      for (const auto& id : area->groups)
        if (with_cancelled || !area->cancelled)
          members[id].push_back(block.number);
  return members;
}

/// Disjoint sets of areas.
class area_sets {
public:
  void join(block_number a, block_number b) {
    auto root = root_of(a);
    auto other = root_of(b);
    parents_[std::max(root, other)] = std::min(root, other);
  }

  /// By their first area.
  std::map<block_number, std::vector<block_number>> list() {
    std::map<block_number, std::vector<block_number>> sets;
    for (const auto& [block, parent] : parents_)
      sets[root_of(block)].push_back(block);
    return sets;
  }

private:
  block_number root_of(block_number block) {
    for (parents_.try_emplace(block, block); parents_.at(block) != block; block = parents_.at(block))
      parents_.at(block) = parents_.at(parents_.at(block));
    return block;
  }

  std::map<block_number, block_number> parents_;
};

} // namespace

stock_layout::stock_layout(const placed_event& placed) {
  const auto& groups = placed.definition.groups;
  if (std::ranges::none_of(groups, &area_group_definition::has_group_rules))
    return;
  auto all = areas_by_group(placed, true);
  auto on_sale = areas_by_group(placed, false);
  area_sets sets;
  for (const auto& group : groups) {
    const auto& areas = on_sale[group.id];
    if (group.is_extra)
      extras_.insert(extras_.end(), all[group.id].begin(), all[group.id].end());
    if (areas.empty() || (!group.capacity && group.needs.empty()))
      continue;
    for (auto area : areas) {
      sets.join(areas.front(), area);
      if (group.capacity)
        capacities_of_[area].push_back(static_cast<std::uint32_t>(capacities_.size()));
    }
    for (const auto& id : group.needs)
      for (auto area : on_sale[id])
        sets.join(areas.front(), area);
    if (group.capacity)
      capacities_.push_back({group.id, group.name.empty() ? group.id : group.name, *group.capacity, areas});
  }
  std::ranges::sort(extras_);
  extras_.erase(std::unique(extras_.begin(), extras_.end()), extras_.end());
  for (auto& [first, areas] : sets.list()) {
    for (auto area : areas)
      cluster_of_[area] = static_cast<std::uint32_t>(clusters_.size()) + 1;
    clusters_.push_back(std::move(areas));
  }
}

bool stock_layout::is_extra(block_number block) const {
  return std::ranges::binary_search(extras_, block);
}

std::span<const std::uint32_t> stock_layout::capacities_of(block_number block) const {
  auto found = capacities_of_.find(block);
  return found == capacities_of_.end() ? std::span<const std::uint32_t>{} : found->second;
}

std::map<std::uint32_t, std::uint32_t> stock_layout::growth(const std::vector<priced_part>& takes,
                                                            const std::vector<priced_part>& gives) const {
  std::map<std::uint32_t, std::uint32_t> grown;
  for (const auto& part : takes)
    for (auto index : capacities_of(part.block))
      grown[index] += part.quantity;
  for (const auto& part : gives)
    for (auto index : capacities_of(part.block))
      grown[index] -= std::min(grown[index], part.quantity);
  std::erase_if(grown, [](const auto& one) { return one.second == 0; });
  return grown;
}

std::uint32_t stock_layout::cluster_of(block_number block) const {
  auto found = cluster_of_.find(block);
  return found == cluster_of_.end() ? 0 : found->second;
}

std::uint32_t stock_layout::room_left(std::uint32_t index, const count_lookup& counts_of) const {
  auto room = capacities_[index].places;
  for (auto area : capacities_[index].areas) {
    auto counts = counts_of(area);
    room -= std::min(room, counts.held + counts.confirmed);
  }
  return room;
}

stock_layout::rooms stock_layout::rooms_left(const count_lookup& counts_of) const {
  rooms left;
  for (std::uint32_t index = 0; index < capacities_.size(); ++index)
    left.push_back(room_left(index, counts_of));
  return left;
}

stock_counts stock_layout::capped(block_number block, stock_counts own, const rooms& left) const {
  for (auto index : capacities_of(block)) {
    auto excess = own.available - std::min(own.available, left[index]);
    own.available -= excess;
    own.blocked += excess;
  }
  return own;
}

stock_counts stock_layout::allotted(block_number block, stock_counts own, rooms& left) const {
  own = capped(block, own, left);
  for (auto index : capacities_of(block))
    left[index] -= own.available;
  return own;
}

stock_counts stock_layout::admissions(stock_counts total, const count_lookup& counts_of, rooms left) const {
  for (auto block : extras_)
    total -= counts_of(block);
  for (const auto& [block, indexes] : capacities_of_)
    if (!is_extra(block)) {
      total -= counts_of(block);
      total += allotted(block, counts_of(block), left);
    }
  return total;
}

std::uint32_t stock_layout::surplus_held(const count_lookup& counts_of) const {
  auto unbooked = rooms_left([&](block_number block) {
    auto counts = counts_of(block);
    counts.held = 0;
    return counts;
  });
  std::uint32_t held = 0;
  for (const auto& [block, indexes] : capacities_of_)
    if (!is_extra(block) && std::ranges::any_of(indexes, [&](auto index) { return unbooked[index] == 0; }))
      held += counts_of(block).held;
  return held;
}

} // namespace sluice::domain
