#include "sluicectl/import/courses/area_notes.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace sluice::ctl {

namespace {

/// If no course has two sections but names repeat, the file probably numbers its sections in another way.
std::string unlinked_sections_note(const area_list& list) {
  std::set<std::string_view> families;
  for (const auto& area : list.areas)
    if (!area.family.empty() && !families.insert(area.family).second)
      return {};
  std::map<std::string_view, const listed_area*> by_name;
  for (const auto& area : list.areas)
    if (auto [first, is_new] = by_name.try_emplace(area.family.empty() ? area.name : area.family_name, &area); !is_new)
      return "areas with one name, such as '" + first->second->key + "' and '" + area.key +
             "', are separate courses, so a student can book both; link sections with --section-in-code or "
             "--column course=HEADING";
  return {};
}

/// A student may need both a lecture and its lab.
std::string mixed_types_note(const area_list& list, const std::string& heading) {
  std::map<std::string_view, const listed_area*> by_family;
  for (const auto& area : list.areas)
    if (!area.family.empty() && area.family_types == 1)
      if (const auto* first = by_family.try_emplace(area.family, &area).first->second; first->type != area.type)
        return std::string{"sections of one course differ in '"}
            .append(heading)
            .append("', such as '" + first->key + "' and '" + area.key)
            .append("', and a student gets only one of them; for one of each type, give --column 'course=HEADING+")
            .append(heading + "', or --column link=HEADING if both are required");
  return {};
}

/// A code may be that of a size or of a product, so the name decides. That is wrong if two products have one name.
std::string product_codes_note(const area_list& list, const std::string& heading) {
  std::map<std::string_view, const listed_area*> by_name;
  std::map<std::string_view, const listed_area*> by_code;
  auto advice = "; if the code identifies the product, give --column 'course=" + heading + "'";
  for (const auto& area : list.areas) {
    if (area.product_code.empty())
      continue;
    if (const auto* first = by_name.try_emplace(area.family, &area).first->second;
        first->product_code != area.product_code)
      return "sizes with one name, such as '" + first->key + "' and '" + area.key +
             "', are one product and share its limit per user" + advice;
    if (const auto* first = by_code.try_emplace(area.product_code, &area).first->second; first->family != area.family)
      return "sizes with different names, such as '" + first->key + "' and '" + area.key +
             "', are separate products, so a buyer can have both" + advice;
  }
  return {};
}

} // namespace

std::vector<std::string> notes_about(const area_list& list, const area_header& header) {
  auto heading = [&header](area_column role) { return std::string{header.row.cell(header.columns.at(role))}; };
  auto count = [&list](auto is_counted) { return std::ranges::count_if(list.areas, is_counted); };
  std::vector<std::string> notes;
  if (list.is_timetable)
    notes.push_back(unlinked_sections_note(list));
  if (header.columns.contains(area_column::code))
    notes.push_back(product_codes_note(list, heading(area_column::code)));
  if (header.columns.contains(area_column::type))
    notes.push_back(mixed_types_note(list, heading(area_column::type)));
  if (header.columns.contains(area_column::audience))
    notes.push_back("the column '" + heading(area_column::audience) +
                    "' is shown in the descriptions, but restricts nobody; --column 'eligible=" +
                    heading(area_column::audience) + "' makes buyer groups of its names");
  if (auto restricted = count([](const listed_area& a) { return !a.eligible.empty(); }); restricted > 0)
    notes.push_back("areas that only members of buyer groups can book: " + std::to_string(restricted) +
                    "; if the column is free text, --column 'audience=" + heading(area_column::eligible) +
                    "' only shows it");
  if (auto cancelled = count([](const listed_area& a) { return a.cancelled; }); cancelled > 0)
    notes.push_back("cancelled sections, which are not sold: " + std::to_string(cancelled));
  std::erase(notes, "");
  return notes;
}

} // namespace sluice::ctl
