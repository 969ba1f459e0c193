#include "domain/model/definition/group_warnings.hpp"

#include "base/core/text/ascii.hpp"
#include "domain/model/definition/json_pointer.hpp"
#include "domain/model/definition/lookups.hpp"

#include <array>
#include <map>

namespace sluice::domain {

namespace {

bool is_named_like_an_extra(const area_definition& area) {
  constexpr auto words = std::to_array<std::string_view>({"parking", "car park", "parkplatz", "parkschein", "shuttle",
                                                          "cloakroom", "garderobe", "locker", "voucher",
                                                          "programme book", "program book", "programmheft", "merch",
                                                          "drink", "주차", "셔틀", "프로그램북", "음료", "물품보관"});
  auto name = ascii_lower_case(area.id + ' ' + area.name);
  return std::ranges::any_of(words, [&name](std::string_view word) { return name.find(word) != std::string::npos; });
}

void warn_of_extras(const event_definition& d, std::vector<definition_error>& warnings) {
  auto looks_like_one = [&d](const area_definition& area) {
    const auto& category = d.categories.at(area.category);
    return is_named_like_an_extra(area) || (!d.ticket_types.empty() && area.slots.empty() && area.credits == 0 &&
                                            category.lists_ticket_types && category.ticket_types.empty());
  };
  if (d.wording == wording_style::courses || (d.sections.empty() && std::ranges::all_of(d.areas, looks_like_one)))
    return;
  for (std::size_t i = 0; i < d.areas.size(); ++i) {
    const auto& area = d.areas[i];
    const auto& category = d.categories.at(area.category);
    auto has_any_price = [&](const auto& type) { return type.price && price_of(type, category); };
    if (extra_group_of(d, area) == nullptr) {
      if (looks_like_one(area))
        warnings.push_back(
            risk(pointer_to("/areas", i), "('" + area.name +
                                              "') looks like an extra, but counts as a seat and admits its "
                                              "holder: put it into a group with `extra: true`"));
    } else if (!category.lists_ticket_types && std::ranges::any_of(d.ticket_types, has_any_price)) {
      warnings.push_back(
          risk(pointer_to("/areas", i), "('" + area.id +
                                            "') is an extra, but is also sold at the prices of the ticket types: give "
                                            "its category `ticketTypes: []`"));
    }
  }
}

void warn_of_restrictions(const event_definition& d, std::vector<definition_error>& warnings) {
  std::map<std::string_view, std::vector<const area_definition*>> members;
  for (const auto& area : d.areas)
    for (const auto& id : area.groups)
      if (!area.cancelled)
        members[id].push_back(&area);
  id_index groups{d.groups};
  auto is_open = [&groups](const area_definition* area) {
    auto is_restricted = [&groups](const auto& id) { return groups.find(id) && !groups.find(id)->eligible.empty(); };
    return area->eligible.empty() && std::ranges::none_of(area->groups, is_restricted);
  };
  std::vector<std::size_t> alike;
  for (std::size_t i = 0; i < d.groups.size(); ++i) {
    const auto& group = d.groups[i];
    const auto& areas = members[group.id];
    auto restricted = std::ranges::find_if(areas, [](const auto* area) { return !area->eligible.empty(); });
    // The codes of a cross-listed class share a capacity, and may differ in who can take them, but none is for everybody.
    if (group.capacity && group.limit_per_user == 1 && group.eligible.empty())
      restricted = std::ranges::find_if_not(areas, is_open);
    if (group.limit_per_user != 1 || !group.eligible.empty() || restricted == areas.end())
      continue;
    if (auto open = std::ranges::find_if(areas, is_open); open != areas.end())
      warnings.push_back(risk(pointer_to("/groups", i),
                              "('" + group.id + "') has '" + (*open)->id + "', which is open to everybody, although '" +
                                  (*restricted)->id + "' is restricted" +
                                  ((*restricted)->eligible.empty() ? "" : " to " + (*restricted)->eligible.front()) +
                                  ": to restrict all its areas, give the group `eligible`"));
    else if (!group.capacity)
      alike.push_back(i);
  }
  if (!alike.empty())
    warnings.push_back({pointer_to("/groups", alike.front()),
                        "('" + d.groups[alike.front()].id + "')" +
                            (alike.size() > 1 ? ", like " + std::to_string(alike.size() - 1) + " more," : "") +
                            " is restricted only on its areas, so one that is added later is open to everybody: give "
                            "the group `eligible`"});
}

} // namespace

std::vector<std::string> groups_requiring(const event_definition& d, const std::string& id) {
  const auto* area = find_by_id(d.areas, id);
  auto is_met_by_area = [&](const std::string& required) {
    return find_by_id(d.groups, required) != nullptr ? std::ranges::count(area->groups, required) > 0
                                                     : extra_group_of(d, *area) == nullptr;
  };
  std::vector<std::string> names;
  for (const auto& group : d.groups)
    if (area != nullptr && std::ranges::any_of(group.needs, is_met_by_area))
      names.push_back(group.name.empty() ? group.id : group.name);
  return names;
}

std::vector<definition_error> warnings_about_groups(const event_definition& definition) {
  std::vector<definition_error> warnings;
  warn_of_extras(definition, warnings);
  warn_of_restrictions(definition, warnings);
  return warnings;
}

} // namespace sluice::domain
