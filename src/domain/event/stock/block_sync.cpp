#include "domain/event/stock/block_sync.hpp"

#include "domain/model/definition/lookups.hpp"
#include "domain/model/exchange/exchange_rules.hpp"
#include "domain/model/feature_level.hpp"

#include <algorithm>
#include <map>
#include <string_view>

namespace sluice::domain {

namespace {

/// By category number; 0 for a category that was removed.
std::vector<std::int64_t> prices_of(const placed_event& placed) {
  std::map<std::string_view, std::int64_t> price_of;
  for (const auto& category : placed.definition.categories)
    price_of.emplace(category.id, category.price);
  std::vector<std::int64_t> prices;
  for (const auto& id : placed.categories) {
    auto known = price_of.find(id);
    prices.push_back(known == price_of.end() ? 0 : known->second);
  }
  return prices;
}

/// By id, of the areas that have any.
std::map<std::string_view, area_shares> shares_in(const placed_event* placed) {
  std::map<std::string_view, area_shares> shares;
  if (placed != nullptr)
    for (const auto& area : placed->definition.areas)
      if (!area.reserved.empty())
        shares.emplace(area.id, area.reserved);
  return shares;
}

area_shares shares_of(const std::map<std::string_view, area_shares>& shares, const placed_block& block) {
  auto found = block.area ? shares.find(block.id) : shares.end();
  return found == shares.end() ? area_shares{} : found->second;
}

/// Records the row and number of each seat for which they are new.
void name_seats(event_context& ctx, const placed_block* before, const placed_block& block) {
  seats_named named{block.number, block.id, {}};
  for (seat_index i = 0; i < block.seats.size(); ++i) {
    const auto& seat = block.seats[i];
    bool is_told = before != nullptr && i < before->seats.size() && before->seats[i].row == seat.row &&
                   before->seats[i].number == seat.number;
    if (!is_told)
      named.seats.push_back({i, seat.id, seat.row, seat.number});
  }
  if (!named.seats.empty())
    ctx.record(std::move(named));
}

} // namespace

void block_sync::send_placement(event_context& ctx, const placed_event* before, sale_flags flags) {
  auto prices = prices_of(ctx.placed());
  auto cancelled = cancelled_areas(ctx.placed());
  bool same_terms = before && prices_of(*before) == prices && cancelled_areas(*before) == cancelled;
  auto shares = shares_in(&ctx.placed());
  auto former_shares = shares_in(before);
  for (const auto& block : ctx.placed().blocks) {
    auto reserved = shares_of(shares, block);
    const auto* known =
        before && block.number.value <= before->blocks.size() ? &before->blocks[block.number.value - 1] : nullptr;
    if (known && same_terms && reserved == shares_of(former_shares, block) && *known == block)
      continue;
    if (block.area) {
      auto capacity = std::binary_search(cancelled.begin(), cancelled.end(), block.number) ? 0 : block.capacity;
      ctx.send(entity_ref::of_area(ctx.number(), block.number),
               define_area{capacity, block.category, block.retired ? 0 : prices.at(block.category), block.off_sale,
                           std::move(reserved)});
    } else {
      define_seats seats;
      seats.seats.reserve(block.seats.size());
      for (const auto& seat : block.seats)
        seats.seats.push_back({seat.category, seat.retired ? 0 : prices.at(seat.category), !seat.on_sale()});
      ctx.send(entity_ref::of_seat_block(ctx.number(), block.number), std::move(seats));
      if (ctx.is_active(seat_ownership_level))
        name_seats(ctx, known, block);
    }
    if (known)
      continue;
    if (flags.tracks_seats && !block.area)
      ctx.send(entity_ref::of_seat_block(ctx.number(), block.number), track_seats{});
    if (is_open())
      ctx.send(ctx.address_of(block), sale_window{true});
    if (has_sent_terms())
      ctx.send(ctx.address_of(block), state_.terms);
  }
  send_terms(ctx, flags);
}

void block_sync::send_terms(event_context& ctx, sale_flags flags) {
  if (!ctx.is_active(seat_ownership_level))
    return;
  const auto& d = ctx.definition();
  sale_terms current{d.currency, d.limit_per_user, d.payment, flags.is_cancelled,
                     uses_routed_holds(d) || flags.tracks_seats};
  if (current == state_.terms)
    return;
  state_.terms = current;
  for (const auto& block : ctx.placed().blocks)
    ctx.send(ctx.address_of(block), current);
}

bool block_sync::send_window(event_context& ctx, bool is_open) {
  if (is_open == state_.is_open)
    return false;
  state_.is_open = is_open;
  for (const auto& block : ctx.placed().blocks)
    ctx.send(ctx.address_of(block), sale_window{is_open});
  return is_open;
}

} // namespace sluice::domain
