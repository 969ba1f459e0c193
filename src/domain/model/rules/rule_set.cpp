#include "domain/model/rules/rule_set.hpp"

#include "domain/model/definition/lookups.hpp"
#include "domain/model/publications.hpp"

#include <algorithm>
#include <set>

namespace sluice::domain {

namespace {

const std::string& name_or_id(const auto& item) {
  return item.name.empty() ? item.id : item.name;
}

const scope_rules* find_scope(const std::vector<scope_rules>& ascending, const std::string& id) {
  auto found = std::ranges::lower_bound(ascending, id, {}, &scope_rules::id);
  return found != ascending.end() && found->id == id ? &*found : nullptr;
}

void add_category_rules(const placed_event& placed, rule_set& rules) {
  id_index defined{placed.definition.categories};
  for (const auto& id : placed.categories) {
    auto& added = rules.categories.emplace_back(scope_rules{id, id});
    if (const auto* category = defined.find(id))
      added = {id, name_or_id(*category), category->limit_per_user, category->eligible};
  }
}

void add_area_rules(const placed_event& placed, rule_set& rules) {
  id_index defined{placed.definition.areas};
  for (const auto& block : placed.blocks) {
    const auto* found = defined.find(block.id);
    if (!block.area || found == nullptr)
      continue;
    const auto& area = *found;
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
  return find_scope(groups, id);
}

bool rule_set::is_extra(block_number block) const {
  const auto* rules = area(block);
  return rules != nullptr && std::ranges::any_of(rules->groups, [this](const auto& id) { return group(id)->is_extra; });
}

std::uint32_t rule_set::credits_for(const std::vector<std::string>& buyer_groups) const {
  std::uint32_t highest = 0;
  for (const auto& id : buyer_groups)
    if (const auto* own = find_scope(buyer_credits, id))
      highest = std::max(highest, own->limit);
  return highest != 0 ? highest : credits;
}

const type_rules* rule_set::type(const std::string& id) const {
  return find_by_id(types, id);
}

rule_set rules_of(const placed_event& placed) {
  const auto& d = placed.definition;
  rule_set rules;
  if (!uses_routed_holds(d))
    return rules;
  std::set<std::string_view> required;
  for (const auto& group : d.groups)
    required.insert(group.needs.begin(), group.needs.end());
  for (const auto& g : d.groups)
    if (g.limit_per_user > 0 || g.has_group_rules() || required.contains(g.id))
      rules.groups.push_back({g.id, name_or_id(g), g.limit_per_user, g.eligible, g.capacity, g.needs, g.is_extra});
  std::ranges::sort(rules.groups, {}, &scope_rules::id);
  for (const auto& group : d.buyer_groups)
    if (group.credits_per_user > 0)
      rules.buyer_credits.push_back({group.id, name_or_id(group), group.credits_per_user});
  std::ranges::sort(rules.buyer_credits, {}, &scope_rules::id);
  for (const auto& type : d.ticket_types)
    rules.types.push_back({type.id, name_or_id(type), type.quota, type.eligible});
  add_category_rules(placed, rules);
  add_area_rules(placed, rules);
  rules.credits = d.credits_per_user;
  rules.credit_decimals = d.credit_decimals;
  return rules;
}

} // namespace sluice::domain
