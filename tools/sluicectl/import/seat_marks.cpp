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
  bool has_off_sale = !imported.off_sale.empty();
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
    seat.off_sale = has_off_sale ? seat.off_sale : was->second->off_sale;
  });
  if (!has_off_sale)
    imported.off_sale = earlier.off_sale;
  if (!imported.focal_point)
    imported.focal_point = earlier.focal_point;
}

} // namespace sluice::ctl
