#include "sluicectl/import/courses/section_relations.hpp"

#include "sluicectl/import/words.hpp"

#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <map>
#include <set>

namespace sluice::ctl {

namespace {

using first_by_type = std::map<std::string, const listed_area*>;

void fail_beside(area_list& list, const listed_area& area, const listed_area& other, const std::string& what,
                 const std::string& fix) {
  list.errors.push_back(
      {errc::bad_value,
       {},
       "gives '" + area.key + "' " + what + " '" + other.key + "' in line " + std::to_string(other.line) + fix,
       area.line});
}

std::map<std::string, first_by_type> types_by_link(area_list& list) {
  std::map<std::string, first_by_type> links;
  for (const auto& area : list.areas) {
    if (area.link.empty())
      continue;
    const auto& first = *links[code_key(area.link)].try_emplace(match_key(area.type), &area).first->second;
    if (code_key(first.family) != code_key(area.family) && list.errors.empty())
      fail_beside(list, area, first, "the same link and type as",
                  ", which is of another course: if links count within a course, join the columns, as in --column "
                  "link=Code+Link");
  }
  return links;
}

void link_sections(area_list& list) {
  auto links = types_by_link(list);
  std::map<std::string, std::set<std::string>> linked_types; // by course
  for (auto& area : list.areas) {
    for (const auto& [type, first] : links[code_key(area.link)])
      if (type != match_key(area.type))
        area.requires_types.push_back(first->type);
    if (!area.requires_types.empty() && !area.family.empty())
      linked_types[code_key(area.family)].insert(match_key(area.type));
  }
  for (auto& area : list.areas)
    if (auto found = linked_types.find(code_key(area.family)); found != linked_types.end())
      area.family_types = static_cast<std::uint32_t>(found->second.size());
  std::map<std::string, std::vector<const listed_area*>> by_types;
  for (const auto& [link, types] : links) {
    std::string names;
    for (const auto& [type, first] : types)
      names.append(names.empty() ? "" : " + ").append(first->type);
    if (types.size() > 1)
      by_types[names].push_back(types.begin()->second);
  }
  for (const auto& [names, firsts] : by_types)
    list.notes.push_back("links that require " + names + ", such as '" + firsts.front()->link + "' in line " +
                         std::to_string(firsts.front()->line) + ": " + std::to_string(firsts.size()));
}

/// Lines that name only each other, such as PH301 for CS301 and CS301 for PH301, would be classes of one section each.
void refuse_lone_sections(area_list& list, const std::map<std::string, std::vector<listed_area*>>& classes) {
  std::map<std::string, const listed_area*> by_code;
  for (const auto& area : list.areas)
    for (const auto& code : {area.key, area.family})
      by_code.emplace(code_key(code), &area);
  for (const auto& [key, members] : classes)
    for (auto name : absl::StrSplit(members.front()->cross_list, ',', absl::SkipWhitespace{}))
      if (auto other = by_code.find(code_key(std::string{absl::StripAsciiWhitespace(name)}));
          members.size() == 1 && other != by_code.end() && other->second->family != members.front()->family)
        return fail_beside(list, *members.front(), *other->second, "another cross-listing than",
                           ", which it names: list all sections of the class in each of their lines");
}

void settle_cross_lists(area_list& list, const std::string& choice) {
  constexpr std::size_t errors_max = 3; // one option corrects them all
  std::map<std::string, std::vector<listed_area*>> classes;
  for (auto& area : list.areas)
    if (!area.cross_list.empty())
      classes[code_key(area.cross_list)].push_back(&area);
  refuse_lone_sections(list, classes);
  std::size_t differing = 0;
  for (const auto& [key, members] : classes) {
    const auto& first = *members.front();
    auto other =
        std::ranges::find_if(members, [&](const auto* area) { return area->shared_capacity != first.shared_capacity; });
    if (other == members.end())
      continue;
    if (++differing <= errors_max && choice.empty())
      fail_beside(list, **other, first, "another shared capacity than",
                  ", with which it is cross-listed: write the capacity of the whole class in both lines, or give "
                  "--shared-capacity largest or sum");
    std::uint32_t capacity = 0;
    for (const auto* area : members)
      capacity = choice == "sum" ? capacity + area->shared_capacity : std::max(capacity, area->shared_capacity);
    for (auto* area : members)
      area->shared_capacity = capacity;
  }
  if (!classes.empty())
    list.notes.push_back("cross-listed classes that share a capacity: " + std::to_string(classes.size()) +
                         (differing > 0 ? "; their lines differ in " + std::to_string(differing) : ""));
}

} // namespace

void relate_sections(area_list& list, const area_format_options& options) {
  link_sections(list);
  settle_cross_lists(list, options.shared_capacity);
}

} // namespace sluice::ctl
