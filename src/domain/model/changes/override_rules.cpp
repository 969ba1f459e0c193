#include "domain/model/changes/override_rules.hpp"

#include "domain/model/billing/apportion.hpp"
#include "domain/model/publications.hpp"

#include <algorithm>
#include <map>

namespace sluice::domain {

std::optional<refusal> why_not_on_sale(const placed_event& placed, const std::vector<priced_part>& parts,
                                       const override_set& allowed, override_set& needed) {
  refusal blocked{errc::seat_not_available, {}, {}};
  for (const auto& part : parts)
    for (const auto& held : part.seats) {
      const auto& seat = placed.blocks[part.block.value - 1].seats[held.seat];
      bool is_only_off_sale = seat.off_sale && !seat.retired && !seat.withheld;
      needed.off_sale = needed.off_sale || is_only_off_sale;
      if (seat.on_sale() || (is_only_off_sale && allowed.off_sale))
        continue;
      blocked.seats.emplace_back(part.block, held.seat);
      if (is_only_off_sale)
        blocked.detail = "a seat is kept off sale; it needs the override offSale";
    }
  return blocked.seats.empty() ? std::nullopt : std::optional{std::move(blocked)};
}

std::vector<priced_part> without_off_sale(const placed_event& placed, std::vector<priced_part> parts) {
  for (auto& part : parts)
    std::erase_if(part.seats,
                  [&](const held_seat& held) { return placed.blocks[part.block.value - 1].seats[held.seat].off_sale; });
  std::erase_if(parts, [](const priced_part& part) { return part.count() == 0; });
  return parts;
}

bool may_exceed_available(const placed_event& placed, block_number area, const override_set& allowed) {
  return allowed.capacity || (allowed.off_sale && placed.blocks[area.value - 1].off_sale > 0);
}

std::vector<line_item> discounted_to(std::int64_t total, const std::vector<line_item>& items) {
  std::map<std::size_t, std::int64_t> weights;
  for (std::size_t i = 0; i < items.size(); ++i)
    weights[i] = items[i].price * items[i].quantity;
  std::vector<line_item> discounted;
  for (const auto& [i, share] : apportion(total, std::move(weights))) {
    const auto& item = items[i];
    auto add = [&](std::uint32_t quantity, std::int64_t price) {
      auto& added = discounted.emplace_back(item);
      added.quantity = quantity;
      added.price = price;
      added.includes = price > 0 ? item.includes : price_breakdown{};
      added.includes.fee = std::min(added.includes.fee, price);
    };
    auto dearer = static_cast<std::uint32_t>(share % item.quantity); // by one minor unit
    add(item.quantity - dearer, share / item.quantity);
    if (dearer > 0)
      add(dearer, share / item.quantity + 1);
  }
  return discounted;
}

} // namespace sluice::domain
