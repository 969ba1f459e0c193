#include "domain/model/definition/area_edits.hpp"

#include "domain/model/definition/credits.hpp"
#include "domain/model/definition/json_pointer.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/feature_level.hpp"

#include <algorithm>
#include <set>

namespace sluice::domain {

namespace {

/// Adds the category if the file lacks it.
std::uint32_t category_index_in(event_definition& file, const category_definition& category) {
  auto index = std::ranges::find(file.categories, category.id, &category_definition::id) - file.categories.begin();
  if (index == std::ssize(file.categories))
    file.categories.push_back({.id = category.id, .name = category.name, .price = category.price, .tax = category.tax});
  return static_cast<std::uint32_t>(index);
}

/// Those by which the loss of the area still takes other items with it, or its category stays that of an extra.
std::vector<std::string> linked_groups(const event_definition& file, const area_definition& area) {
  auto ids = area.groups;
  std::erase_if(ids, [&file](const std::string& id) {
    return std::ranges::none_of(file.groups, [&id](const area_group_definition& group) {
      return (group.id == id && group.is_extra) || std::ranges::count(group.needs, id) > 0;
    });
  });
  return ids;
}

} // namespace

std::vector<area_edit> area_edits(const event_definition& before, const event_definition& file) {
  std::vector<area_edit> edits;
  id_index listed{file.areas};
  for (const auto& was : before.areas) {
    const auto* area = listed.find(was.id);
    if (area == nullptr) {
      edits.push_back({was});
      continue;
    }
    area_edit edit{};
    edit.cancels = area->cancelled && !was.cancelled;
    edit.reopens = was.cancelled && !area->cancelled;
    if (!area->cancelled) {
      edit.has_new_name = was.name != area->name;
      edit.has_new_times = !std::ranges::is_permutation(was.slots, area->slots);
      edit.has_new_credits = credit_hundredths(was.credits, before.credit_decimals) !=
                             credit_hundredths(area->credits, file.credit_decimals);
    }
    if (area->capacity < was.capacity)
      edit.lower_capacity = area->capacity;
    if (!edit.cancels && !edit.reopens && !edit.has_new_terms() && !edit.has_new_name && !edit.lower_capacity)
      continue;
    edit.before = was;
    edit.pointer = pointer_to("/areas", static_cast<std::size_t>(area - file.areas.data()));
    edits.push_back(std::move(edit));
  }
  return edits;
}

bool needs_confirmation(const std::vector<area_edit>& edits, const taken_places& taken) {
  return std::ranges::any_of(edits, [&](const area_edit& edit) {
    return edit.reopens || (edit.is_missing() && !edit.before.cancelled && taken.in(edit.before.id) > 0) ||
           edit.is_cut_below(taken);
  });
}

void add_cancellations(event_definition& file, const event_definition& before, const std::vector<area_edit>& edits,
                       const taken_places& taken, apply_terms terms) {
  if (!terms.is_confirmed && terms.is_forced)
    return;
  std::set<std::string> kept_cancelled;
  for (const auto& edit : edits) {
    const auto& was = edit.before;
    if (edit.reopens && terms.is_confirmed && !terms.is_forced)
      kept_cancelled.insert(was.id);
    auto places = terms.is_confirmed ? static_cast<std::uint32_t>(taken.in(was.id)) : 0;
    if (edit.is_missing() && (was.cancelled || places > 0)) // without most rules, whose groups may be gone too
      file.areas.push_back({.id = was.id,
                            .name = was.name,
                            .category = category_index_in(file, before.categories[was.category]),
                            .capacity = std::max(was.capacity, places),
                            .groups = linked_groups(file, was),
                            .slots = was.slots,
                            .cancelled = true,
                            .description = was.description});
  }
  for (auto& area : file.areas)
    area.cancelled = area.cancelled || kept_cancelled.contains(area.id);
}

} // namespace sluice::domain
