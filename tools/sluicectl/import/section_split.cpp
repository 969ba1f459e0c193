#include "sluicectl/import/section_split.hpp"

#include "base/core/text/edited_text.hpp"
#include "sluicectl/import/row_order.hpp"
#include "sluicectl/import/words.hpp"

#include <algorithm>
#include <set>

namespace sluice::ctl {

namespace {

bool names_floor(const std::string& label) {
  return std::ranges::any_of(words_of(label), [](const std::string& word) {
    return is_listed(word, "floor level stalls orchestra circle balcony gallery mezzanine parkett rang balkon empore "
                           "etage balcon platea lantai 층");
  });
}

void note_floors(seating& seats) {
  for (const auto& zone : seats.zones) {
    std::set<std::string> labels;
    for (const auto& drawn : seats.shapes)
      if (drawn.zone == zone.key && names_floor(drawn.shape.label))
        labels.insert(drawn.shape.label);
    if (labels.size() > 1)
      seats.notes.push_back("it labels floors such as '" + *labels.rbegin() +
                            "', but has them in one zone, so all their tickets say '" + zone.name +
                            "'; --section 'NAME=FIRST-LAST' gives rows a section of their own");
  }
}

bool is_among(const std::string& row, std::string_view list) {
  while (!list.empty()) {
    auto item = list.substr(0, list.find(','));
    list.remove_prefix(std::min(item.size() + 1, list.size()));
    auto dash = item.find('-', 1);
    if (match_key(item) == match_key(row) ||
        (dash != std::string_view::npos && !is_counted_before(row, trimmed_view(item.substr(0, dash), " ")) &&
         !is_counted_before(trimmed_view(item.substr(dash + 1), " "), row)))
      return true;
  }
  return false;
}

} // namespace

void split_sections(seating& seats, const std::vector<std::string>& options) {
  if (options.empty())
    return note_floors(seats);
  auto fail = [&seats](const std::string& option, const char* why) {
    seats.errors.push_back({errc::bad_value, "", "does not fit --section '" + option + "': " + why, 0});
  };
  std::vector<seating_zone> added;
  for (const auto& option : options) {
    auto equals = option.rfind('=');
    auto name = trimmed(option.substr(0, equals));
    if (equals == std::string::npos || name.empty())
      return fail(option, "write NAME=ROWS, such as 'Balcony=AA-AG'");
    auto& section = added.emplace_back(seating_zone{name, name, {}});
    for (auto& zone : seats.zones) {
      auto moving = std::stable_partition(zone.rows.begin(), zone.rows.end(), [&](const seating_row& row) {
        return !is_among(row.name, option.substr(equals + 1));
      });
      if (moving != zone.rows.end() && !section.rows.empty())
        return fail(option, "several zones have such rows");
      std::move(moving, zone.rows.end(), std::back_inserter(section.rows));
      zone.rows.erase(moving, zone.rows.end());
    }
    if (section.rows.empty())
      return fail(option, "no row has such a name, or an earlier --section has taken it");
  }
  std::erase_if(seats.zones, [](const seating_zone& zone) { return zone.rows.empty(); });
  std::ranges::move(added, std::back_inserter(seats.zones));
}

} // namespace sluice::ctl
