#include "domain/model/rules/requirements.hpp"

#include "domain/model/definition/sale_settings.hpp"

#include <algorithm>
#include <map>

namespace sluice::domain {

namespace {

bool is_met_by(const rule_set& rules, const std::vector<line_item>& items, std::string_view requirement) {
  return std::ranges::any_of(items, [&](const line_item& item) {
    const auto* area = rules.area(item.block);
    return (area == nullptr || !area->cancelled) && is_of_required_kind(rules, item, requirement);
  });
}

struct lacking_items {
  std::uint64_t count = 0;
  block_number last;
};

std::map<std::string_view, lacking_items> unmet_requirements(const rule_set& rules,
                                                             const std::vector<line_item>& items) {
  std::map<std::string_view, lacking_items> unmet;
  for (const auto& item : items)
    for (auto requirement : requirements_of(rules, item))
      if (!is_met_by(rules, items, requirement))
        unmet[requirement] = {unmet[requirement].count + item.quantity, item.block};
  return unmet;
}

} // namespace

std::vector<std::string_view> requirements_of(const rule_set& rules, const line_item& item) {
  std::vector<std::string_view> all;
  if (const auto* area = item.area ? rules.area(item.block) : nullptr; area != nullptr && !area->cancelled)
    for (const auto& id : area->groups)
      for (const auto& requirement : rules.group(id)->needs)
        all.emplace_back(requirement);
  return all;
}

bool is_of_required_kind(const rule_set& rules, const line_item& item, std::string_view requirement) {
  if (requirement == any_admission && rules.group(std::string{requirement}) == nullptr)
    return !rules.is_extra(item.block);
  const auto* area = rules.area(item.block);
  return area != nullptr && std::ranges::count(area->groups, requirement) > 0;
}

std::optional<refusal> why_requirement_is_missing(const rule_set& rules, const std::vector<line_item>& before,
                                                  const std::vector<line_item>& after) {
  for (const auto& [requirement, lacking] : unmet_requirements(rules, after)) {
    if (lacking.count <= unmet_requirements(rules, before)[requirement].count)
      continue;
    std::string id{requirement};
    const auto* group = rules.group(id);
    return refusal{errc::requirement_missing,
                   rules.area(lacking.last)->own.name + " requires " +
                       (group != nullptr ? "one of " + group->name : "an admission"),
                   {},
                   broken_rule{rule_kind::requirement, id, group != nullptr ? group->name : "", std::nullopt,
                               item_ref{lacking.last}}};
  }
  return std::nullopt;
}

std::vector<line_item> take_dependants(const rule_set& rules, std::vector<line_item>& items,
                                       const std::vector<line_item>& beside, std::vector<line_item>& lost) {
  auto is_lost = [&](std::string_view requirement) {
    return std::ranges::any_of(lost, [&](const auto& item) { return is_of_required_kind(rules, item, requirement); }) &&
           !is_met_by(rules, items, requirement) && !is_met_by(rules, beside, requirement);
  };
  auto depends = [&](const line_item& item) { return std::ranges::any_of(requirements_of(rules, item), is_lost); };
  std::vector<line_item> taken;
  for (auto next = std::ranges::find_if(items, depends); next != items.end();
       next = std::ranges::find_if(items, depends)) {
    taken.push_back(*next);
    lost.push_back(*next);
    items.erase(next);
  }
  return taken;
}

} // namespace sluice::domain
