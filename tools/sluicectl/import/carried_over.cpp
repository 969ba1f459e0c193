#include "sluicectl/import/carried_over.hpp"

#include "sluicectl/import/words.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <utility>

namespace sluice::ctl {

namespace {

using name_list = std::vector<std::string>;

std::string abridged(const name_list& names, std::size_t shown_max) {
  std::string text;
  for (std::size_t i = 0; i < std::min(names.size(), shown_max); ++i)
    text.append(i == 0 ? "" : ", ").append(names[i]);
  return names.size() > shown_max ? text + " and " + std::to_string(names.size() - shown_max) + " more" : text;
}

} // namespace

std::vector<std::string> describe_carried_over(const std::vector<domain::definition_change>& carried) {
  constexpr std::size_t ids_shown_max = 5;
  name_list settings;
  std::map<std::pair<std::string, std::string>, name_list> ids_by_field; // of the pointers /LIST/ID/FIELD
  for (const auto& change : carried) {
    auto path = change.pointer.substr(1);
    auto list = path.substr(0, path.find('/'));
    if (list == path ||
        !is_listed(list, "areas blocks buyerGroups categories groups lanes offSale seats sections ticketTypes")) {
      settings.push_back(path);
      continue;
    }
    path.erase(0, list.size() + 1);
    auto slash = path.find('/');
    ids_by_field[{list, slash == std::string::npos ? "place" : path.substr(slash + 1)}].push_back(
        path.substr(0, slash));
  }
  std::map<std::pair<std::string, name_list>, name_list> fields_by_ids;
  for (auto& [field, ids] : ids_by_field)
    fields_by_ids[{field.first, std::move(ids)}].push_back(field.second);
  std::vector<std::string> lines;
  if (!settings.empty())
    lines.push_back(abridged(settings, settings.size()));
  for (const auto& [parts, fields] : fields_by_ids) {
    const auto& [list, ids] = parts;
    bool shows_all = std::ranges::count(fields, "cancelled") > 0;
    lines.push_back(list + " " + abridged(ids, shows_all ? ids.size() : ids_shown_max) + ": " +
                    abridged(fields, fields.size()));
  }
  return lines;
}

} // namespace sluice::ctl
