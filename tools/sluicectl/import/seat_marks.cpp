#include "sluicectl/import/seat_marks.hpp"

#include "sluicectl/import/words.hpp"

#include <algorithm>
#include <map>
#include <unordered_map>

namespace sluice::ctl {

namespace {

void visit_seats(auto& definition, auto visit) {
  for (auto& section : definition.sections)
    for (auto& block : section.blocks)
      for (auto& row : block.rows)
        for (auto& seat : row.seats)
          visit(seat);
}

struct category_mark {
  domain::seat_kind kind = domain::seat_kind::standard;
  bool is_off_sale = false;
};

/// Gives `imported` these groups, and after them those of its own that they lack.
void append_off_sale_to(std::vector<domain::off_sale_definition> groups, domain::event_definition& imported) {
  std::vector<std::uint32_t> renumbered{0};
  for (const auto& group : imported.off_sale) {
    auto index = std::ranges::find(groups, group.id, &domain::off_sale_definition::id) - groups.begin();
    if (index == std::ssize(groups))
      groups.push_back(group);
    renumbered.push_back(static_cast<std::uint32_t>(index + 1));
  }
  visit_seats(imported, [&renumbered](domain::seat_definition& seat) { seat.off_sale = renumbered.at(seat.off_sale); });
  imported.off_sale = std::move(groups);
}

} // namespace

std::optional<domain::seat_kind> seat_kind_named(std::string_view text) {
  auto words = words_of(text);
  auto has = [&words](std::string_view list) {
    return std::ranges::any_of(words, [list](const auto& word) { return is_listed(word, list); });
  };
  if (has("companion carer begleitung begleitperson begleitplatz accompagnateur acompanante 동반석 동반 보호자석 보호자"))
    return domain::seat_kind::companion;
  if (has("wheelchair rollstuhl rollstuhlplatz pmr 휠체어 휠체어석"))
    return domain::seat_kind::wheelchair;
  return std::nullopt;
}

bool names_off_sale(std::string_view category) {
  std::string joined;
  for (const auto& word : words_of(category))
    joined += word;
  return is_listed(joined,
                   "notavailable unavailable notforsale notonsale nosale offsale blocked killed gesperrt "
                   "nichtverfugbar nichtbuchbar keinverkauf indisponible nondisponible nodisponible 판매제외 판매불가");
}

void mark_categories(seating& seats, const category_marks& marks) {
  std::map<std::string, category_mark> marked;
  auto mark_of = [&](const std::string& name, const char* option) -> category_mark& {
    auto known = std::ranges::find(seats.categories, match_key(name), match_key);
    if (known != seats.categories.end())
      return marked[*known];
    seats.errors.push_back(
        {errc::bad_value, "/categories", "contain no '" + name + "', which " + option + " names", 0});
    return marked[name];
  };
  for (const auto& name : marks.off_sale)
    mark_of(name, "--off-sale").is_off_sale = true;
  for (const auto& name : marks.wheelchair)
    mark_of(name, "--wheelchair").kind = domain::seat_kind::wheelchair;
  for (const auto& name : marks.companion)
    mark_of(name, "--companion").kind = domain::seat_kind::companion;
  bool has_kinds = false;
  for (auto& zone : seats.zones)
    for (auto& row : zone.rows)
      for (auto& seat : row.seats) {
        if (auto mark = marked.find(seat.category); mark != marked.end()) {
          seat.kind = std::max(seat.kind, mark->second.kind);
          if (mark->second.is_off_sale && seat.off_sale.empty())
            seat.off_sale = seat.category;
        }
        has_kinds = has_kinds || seat.kind != domain::seat_kind::standard;
      }
  for (const auto& name : seats.categories)
    if (auto kind = seat_kind_named(name); kind && !has_kinds)
      seats.notes.push_back(std::string{"the category '"}
                                .append(name)
                                .append("' has ordinary seats; --")
                                .append(domain::seat_kind_words[static_cast<std::size_t>(*kind)])
                                .append(" CATEGORY keeps them for those who need them"));
}

void keep_seat_marks(const domain::event_definition& earlier, domain::event_definition& imported) {
  std::unordered_map<std::string_view, const domain::seat_definition*> before;
  visit_seats(earlier, [&before](const domain::seat_definition& seat) { before.emplace(seat.id, &seat); });
  bool has_kinds = false;
  bool has_aisles = false;
  // A category that is off sale only because of its name adds to the earlier groups, and does not replace them.
  bool has_off_sale = !std::ranges::all_of(imported.off_sale, names_off_sale, &domain::off_sale_definition::name);
  if (!has_off_sale)
    append_off_sale_to(earlier.off_sale, imported);
  visit_seats(imported, [&](const domain::seat_definition& seat) {
    has_kinds = has_kinds || seat.kind != domain::seat_kind::standard;
    has_aisles = has_aisles || seat.aisle_after;
  });
  visit_seats(imported, [&](domain::seat_definition& seat) {
    auto was = before.find(seat.id);
    if (was == before.end())
      return;
    seat.kind = has_kinds ? seat.kind : was->second->kind;
    seat.aisle_after = has_aisles ? seat.aisle_after : was->second->aisle_after;
    seat.off_sale = has_off_sale || was->second->off_sale == 0 ? seat.off_sale : was->second->off_sale;
  });
  if (!imported.focal_point)
    imported.focal_point = earlier.focal_point;
}

} // namespace sluice::ctl
