#include "domain/model/exchange/exchange_rules.hpp"

#include "domain/model/definition/lookups.hpp"
#include "domain/model/session/reservation.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace sluice::domain {

namespace {

part_stock stock_in(const priced_part& part) {
  part_stock stock{{}, part.quantity};
  for (const auto& seat : part.seats)
    stock.seats.push_back(seat.seat);
  std::sort(stock.seats.begin(), stock.seats.end());
  return stock;
}

} // namespace

std::optional<refusal> why_not_at_price(const hold_spec& wish, const std::vector<priced_part>& taken,
                                        const extra_areas& extras, const std::optional<wall_time>& cancel_deadline,
                                        wall_time now) {
  if (!wish.terms.is_booking && wish.replaces.empty())
    return std::nullopt;
  const auto& leaving = wish.terms.is_booking ? wish.gives : wish.replaces;
  auto difference = price_of(leaving) - price_of(taken);
  if (difference < 0 && wish.terms.is_booking)
    return refusal{errc::exchange_costs_more,
                   "the new items cost more than the old ones; book them as a replacement for the old ones",
                   {}};
  auto admissions_in = [&](std::vector<priced_part> parts) {
    std::erase_if(parts, [&](const priced_part& part) { return std::ranges::count(extras, part.block) > 0; });
    return parts;
  };
  auto is_less = [](const auto& a, const auto& b) { return price_of(a) < price_of(b) || count_of(a) < count_of(b); };
  bool is_for_less = is_less(taken, leaving) || is_less(admissions_in(taken), admissions_in(leaving));
  return is_for_less && wish.terms.is_by_buyer ? why_too_late(cancel_deadline, now) : std::nullopt;
}

std::optional<refusal> why_too_late(const std::optional<wall_time>& deadline, wall_time now) {
  if (deadline && now < *deadline)
    return std::nullopt;
  return refusal{errc::cancellation_closed,
                 deadline ? "the cancellation deadline (cancelUntil) has passed; contact the organiser"
                          : "this event does not allow buyers to cancel; contact the organiser",
                 {}};
}

std::vector<priced_part> joined(const std::vector<priced_part>& a, const std::vector<priced_part>& b) {
  auto items = items_of(a);
  for (auto& item : items_of(b))
    items.push_back(std::move(item));
  return parts_of(std::move(items));
}

std::vector<block_change> block_changes(const std::vector<priced_part>& before, const std::vector<priced_part>& after) {
  std::map<block_number, block_change> by_block;
  auto change_of = [&](const priced_part& part) -> block_change& {
    return by_block.try_emplace(part.block, block_change{part.block, part.area}).first->second;
  };
  for (const auto& part : before)
    change_of(part).before = stock_in(part);
  for (const auto& part : after)
    change_of(part).after = stock_in(part);
  std::vector<block_change> changes;
  for (auto& [block, change] : by_block)
    if (change.before != change.after)
      changes.push_back(std::move(change));
  return changes;
}

std::vector<block_number> cancelled_areas(const placed_event& placed) {
  std::set<std::string_view> ids;
  for (const auto& area : placed.definition.areas)
    if (area.cancelled)
      ids.insert(area.id);
  std::vector<block_number> blocks;
  for (const auto& block : placed.blocks)
    if (block.area && ids.contains(block.id))
      blocks.push_back(block.number);
  return blocks;
}

std::string reopened_area(const event_definition& before, const event_definition& next) {
  if (std::ranges::none_of(before.areas, &area_definition::cancelled))
    return {};
  id_index wished{next.areas};
  for (const auto& area : before.areas)
    if (const auto* after = wished.find(area.id); area.cancelled && after != nullptr && !after->cancelled)
      return "area '" + area.id + "' is cancelled; give it `cancelled: true`, or force the file to sell it again";
  return {};
}

const placed_block* area_named(const placed_event& placed, std::string_view id) {
  auto found = std::find_if(placed.blocks.begin(), placed.blocks.end(),
                            [id](const placed_block& block) { return block.area && !block.retired && block.id == id; });
  return found == placed.blocks.end() ? nullptr : &*found;
}

} // namespace sluice::domain
