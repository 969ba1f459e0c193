#include "services/reconciliation/repair_stock.hpp"

#include "domain/model/definition/lookups.hpp"
#include "domain/model/exchange/exchange_rules.hpp"
#include "domain/model/session/reservation.hpp"

#include <algorithm>

namespace sluice::reconciliation {

repair_stock::repair_stock(const sale_snapshot& sale)
    : sale_{sale}, cancelled_areas_{domain::cancelled_areas(*sale.placed)} {}

void repair_stock::release(const wanted_parts& parts) {
  for (const auto& part : parts)
    released_places_[part.block] += make_available(part);
}

bool repair_stock::is_resold(const wanted_parts& released) {
  return std::ranges::any_of(released, [this](const domain::wanted_part& part) {
    auto has_owner = [&](seat_index s) { return resold_.contains({part.block, s}); };
    return stock_of(part.block).available < released_places_[part.block] || std::ranges::any_of(part.seats, has_owner);
  });
}

void repair_stock::end_paid_hold(const reservation_id& payment, const wanted_parts& parts) {
  if (!holds_) {
    holds_.emplace();
    for (const auto& [id, held] : sale_.records.open_holds)
      holds_->emplace(id.queue_entry(), id);
  }
  auto [first, last] = holds_->equal_range(payment.queue_entry());
  auto paid = std::find_if(first, last, [&](const auto& hold) {
    const auto& items =
        sale_.records.rebooking_holds.contains(hold.second) ? sale_.records.rebooking_holds : sale_.records.open_holds;
    return domain::have_same_items(items.at(hold.second), parts);
  });
  if (paid == last)
    return;
  for (const auto& part : sale_.records.open_holds.at(paid->second))
    make_available(part);
  holds_->erase(paid);
}

bool repair_stock::claim(const wanted_parts& parts) {
  auto is_free = [this](const domain::wanted_part& part) {
    const auto& left = stock_of(part.block);
    return left.available >= part.quantity && std::ranges::all_of(part.seats, [&](seat_index s) {
             return s < left.seats.size() && left.seats[s] == domain::seat_status::available;
           });
  };
  if (!domain::are_well_formed(parts) || !std::ranges::all_of(parts, is_free))
    return false;
  for (const auto& part : parts) {
    auto& left = stock_of(part.block);
    left.available -= part.quantity;
    left.taken += part.quantity;
    for (auto seat : part.seats)
      left.seats[seat] = domain::seat_status::confirmed;
  }
  return true;
}

void repair_stock::mark_resold(const wanted_parts& parts) {
  for (const auto& part : parts)
    for (auto seat : part.seats)
      resold_.emplace(part.block, seat);
}

repair_stock::wanted_parts repair_stock::without_resold(const wanted_parts& parts, std::int64_t paid,
                                                        std::int64_t refunded) {
  std::int64_t count = 0;
  for (const auto& part : parts)
    count += part.count();
  wanted_parts kept;
  for (const auto& part : parts) {
    domain::wanted_part rest{part.block, part.area, {}, part.quantity};
    for (std::size_t i = 0; i < part.seats.size(); ++i)
      if (!resold_.contains({part.block, part.seats[i]})) {
        rest.seats.push_back(part.seats[i]);
        if (!part.types.empty())
          rest.types.push_back(part.types[i]);
      }
    if (part.area) {
      auto lacking = part.quantity - std::min(part.quantity, stock_of(part.block).available);
      if (auto price = lacking * place_price(part.block, paid / std::max<std::int64_t>(count, 1)); price <= refunded) {
        refunded -= price;
        rest.quantity -= lacking;
      }
      rest.types = part.types;
      rest.types.resize(std::min<std::size_t>(rest.types.size(), rest.quantity));
    }
    if (rest.count() > 0)
      kept.push_back(std::move(rest));
  }
  return kept;
}

block_stock& repair_stock::stock_of(block_number block) {
  auto [left, is_new] = left_.try_emplace(block);
  if (auto known = sale_.stock.find(block); is_new && known != sale_.stock.end())
    left->second = known->second;
  return left->second;
}

std::uint32_t repair_stock::make_available(const domain::wanted_part& part) {
  if (part.block.value > sale_.placed->blocks.size()) // the records can be newer than the plan
    return 0;
  const auto& block = sale_.placed->blocks.at(part.block.value - 1);
  auto& left = stock_of(part.block);
  for (auto seat : part.seats)
    if (seat < std::min(left.seats.size(), block.seats.size()) && block.seats[seat].on_sale())
      left.seats[seat] = domain::seat_status::available;
  left.taken -= std::min(left.taken, part.quantity);
  if (!part.area || std::ranges::binary_search(cancelled_areas_, part.block))
    return 0;
  auto freed = std::min(part.quantity, block.capacity - std::min(block.capacity, block.off_sale + left.taken));
  left.available += freed;
  return freed;
}

std::int64_t repair_stock::place_price(block_number area, std::int64_t average) const {
  const auto& placed = *sale_.placed;
  const auto* category =
      domain::find_by_id(placed.definition.categories, placed.categories.at(placed.blocks.at(area.value - 1).category));
  return category != nullptr && category->price > 0 ? std::min(category->price, average) : average;
}

} // namespace sluice::reconciliation
