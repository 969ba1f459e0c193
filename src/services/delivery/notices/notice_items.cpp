#include "services/delivery/notices/notice_items.hpp"

#include "domain/model/definition/credits.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/placed_lookups.hpp"
#include "domain/model/seating/places.hpp"

#include <algorithm>
#include <set>

namespace sluice::delivery {

namespace {

std::string times_text(const std::vector<domain::time_slot>& slots, const notice_wording& words) {
  std::string text;
  for (const auto& slot : slots)
    text.append(text.empty() ? "" : ", ").append(words.slot(slot));
  return text.empty() ? std::string{words.no_times} : text;
}

std::string area_name(const domain::area_definition& area, const notice_wording& words) {
  return area.name.empty() ? area.id : words.format.name(area.name);
}

} // namespace

std::vector<std::string> item_texts(std::span<const domain::priced_part> parts, const domain::placed_event& event,
                                    const notice_wording& words) {
  bool are_courses = event.definition.wording == domain::wording_style::courses;
  std::vector<std::string> texts;
  std::pair<block_number, std::string> place; // of the item before
  for (const auto& item : domain::items_of({parts.begin(), parts.end()})) {
    if (!item.block || item.block.value > event.blocks.size())
      continue;
    const auto& block = event.blocks[item.block.value - 1];
    if (!item.area && item.seat >= block.seats.size())
      continue;
    if (place.first != item.block)
      place = {item.block, domain::place_name(event, block)};
    auto& text = texts.emplace_back(item.area ? words.format.name(place.second) : place.second);
    if (!item.area)
      text.append(", ").append(words.format.seat(block.seats[item.seat]));
    else if (!are_courses || item.quantity > 1)
      text.append(" × ").append(std::to_string(item.quantity));
    if (const auto* type = domain::find_by_id(event.definition.ticket_types, item.type))
      text.append(" (").append(words.format.ticket_type(type->id)).append(")");
    if (const auto* course = are_courses && item.area ? area_at(event, item.block) : nullptr;
        course != nullptr && !course->slots.empty())
      text.append(" · ").append(times_text(course->slots, words));
  }
  return texts;
}

std::vector<domain::area_move> standing_moves(const domain::areas_moved& f, const domain::placed_event& event) {
  auto moves = f.moves;
  std::erase_if(moves, [&](const domain::area_move& move) {
    const auto* area = area_at(event, move.block);
    if (area == nullptr || area->cancelled)
      return true;
    auto credits = domain::credit_hundredths(area->credits, event.definition.credit_decimals);
    return std::ranges::is_permutation(area->slots, move.before) && move.credits_before.value_or(credits) == credits;
  });
  return moves;
}

move_texts describe_moves(const domain::areas_moved& f, const domain::placed_event& event,
                          const notice_wording& words) {
  move_texts texts;
  std::set<block_number> compared;
  for (const auto& move : standing_moves(f, event)) {
    const auto& area = *area_at(event, move.block);
    auto& text = texts.areas.emplace_back(describe_area(area, event.definition, words));
    if (move.credits_before)
      text.credits_before = domain::credits_text(*move.credits_before, domain::credit_decimals_max);
    if (std::ranges::is_permutation(area.slots, move.before))
      continue;
    text.times_before = times_text(move.before, words);
    compared.insert(move.block);
    for (auto block : f.booked) {
      const auto* other = compared.contains(block) ? nullptr : area_at(event, block);
      if (other == nullptr || other->cancelled)
        continue;
      if (const auto* slot = domain::first_clash(area.slots, other->slots))
        texts.clashes.push_back(area_name(area, words) + " · " + words.slot(*slot) + " / " + area_name(*other, words) +
                                " · " + words.slot(*domain::first_clash(other->slots, {slot, 1})));
    }
  }
  return texts;
}

bool has_new_times(const domain::areas_moved& f, const domain::placed_event& event) {
  return std::ranges::any_of(standing_moves(f, event), [&event](const domain::area_move& move) {
    return !std::ranges::is_permutation(area_at(event, move.block)->slots, move.before);
  });
}

move_texts::area describe_area(const domain::area_definition& area, const domain::event_definition& event,
                               const notice_wording& words) {
  return {area_name(area, words),
          times_text(area.slots, words),
          {},
          domain::credits_text(area.credits, event.credit_decimals)};
}

} // namespace sluice::delivery
