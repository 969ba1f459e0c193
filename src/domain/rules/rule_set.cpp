#include "domain/rules/rule_set.hpp"

#include "domain/definition/lookups.hpp"
#include "domain/publications.hpp"

#include <algorithm>
#include <map>
#include <string_view>

namespace sluice::domain {

namespace {

const std::string& name_or_id(const auto& item) {
  return item.name.empty() ? item.id : item.name;
}

void add_category_rules(const placed_event& placed, rule_set& rules) {
  std::map<std::string_view, const category_definition*> defined;
  for (const auto& category : placed.definition.categories)
    defined.emplace(category.id, &category);
  for (const auto& id : placed.categories) {
    auto& added = rules.categories.emplace_back(scope_rules{id, id});
    if (auto found = defined.find(id); found != defined.end())
      added = {id, name_or_id(*found->second), found->second->limit_per_user, found->second->eligible};
  }
}

void add_area_rules(const placed_event& placed, rule_set& rules) {
  std::map<std::string_view, const area_definition*> defined;
  for (const auto& area : placed.definition.areas)
    defined.emplace(area.id, &area);
  for (const auto& block : placed.blocks) {
    auto found = defined.find(block.id);
    if (!block.area || found == defined.end())
      continue;
    const auto& area = *found->second;
    scope_rules own{area.id, name_or_id(area), area.limit_per_user, area.eligible};
    auto& added = rules.areas.emplace_back(area_rules{block.number, std::move(own), block.category, area.groups,
                                                      area.credits, area.slots, area.cancelled});
    std::erase_if(added.groups, [&](const std::string& group) { return rules.group(group) == nullptr; });
  }
}

} // namespace

const area_rules* rule_set::area(block_number block) const {
  auto found = std::lower_bound(areas.begin(), areas.end(), block,
                                [](const area_rules& a, block_number wanted) { return a.block < wanted; });
  return found != areas.end() && found->block == block ? &*found : nullptr;
}

const scope_rules* rule_set::category(std::uint32_t number) const {
  return number < categories.size() ? &categories[number] : nullptr;
}

const scope_rules* rule_set::group(const std::string& id) const {
  auto found = std::lower_bound(groups.begin(), groups.end(), id,
                                [](const scope_rules& g, const std::string& wanted) { return g.id < wanted; });
  return found != groups.end() && found->id == id ? &*found : nullptr;
}

const type_rules* rule_set::type(const std::string& id) const {
  return find_by_id(types, id);
}

rule_set rules_of(const placed_event& placed) {
  const auto& d = placed.definition;
  rule_set rules;
  if (!uses_routed_holds(d))
    return rules;
  for (const auto& group : d.groups)
    if (group.limit_per_user > 0)
      rules.groups.push_back({group.id, name_or_id(group), group.limit_per_user});
  std::sort(rules.groups.begin(), rules.groups.end(),
            [](const scope_rules& a, const scope_rules& b) { return a.id < b.id; });
  for (const auto& type : d.ticket_types)
    rules.types.push_back({type.id, name_or_id(type), type.quota, type.eligible});
  add_category_rules(placed, rules);
  add_area_rules(placed, rules);
  rules.credits = d.credits_per_user;
  return rules;
}

} // namespace sluice::domain
