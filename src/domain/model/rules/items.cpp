// Converts between parts, which name each block once, and line items.
#include "domain/model/stock/parts.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace sluice::domain {

namespace {

void add_places(priced_part& part, line_item& item) {
  part.quantity += item.quantity;
  auto* last = part.places.empty() ? nullptr : &part.places.back();
  if (last != nullptr && last->type == item.type && last->price == item.price && last->includes == item.includes)
    last->quantity += item.quantity;
  else
    part.places.push_back({std::move(item.type), item.quantity, item.price, item.includes});
}

} // namespace

std::uint32_t count_of(const std::vector<priced_part>& parts, const extra_areas& except) {
  std::uint32_t count = 0;
  for (const auto& part : parts)
    count += std::ranges::binary_search(except, part.block) ? 0 : part.count();
  return count;
}

std::int64_t price_of(const std::vector<priced_part>& parts) {
  std::int64_t price = 0;
  for (const auto& part : parts) {
    price += part.places.empty() ? part.price * part.quantity : 0;
    for (const auto& places : part.places)
      price += places.price * places.quantity;
    for (const auto& seat : part.seats)
      price += seat.price;
  }
  return price;
}

std::vector<line_item> items_of(const std::vector<priced_part>& parts) {
  std::vector<line_item> items;
  for (const auto& part : parts) {
    for (const auto& seat : part.seats)
      items.push_back({part.block, false, seat.seat, 1, seat.category, seat.type, seat.price, seat.includes});
    for (const auto& places : part.places)
      items.push_back(
          {part.block, true, 0, places.quantity, part.category, places.type, places.price, places.includes});
    if (part.area && part.places.empty())
      items.push_back({part.block, true, 0, part.quantity, part.category, {}, part.price});
  }
  return items;
}

std::vector<priced_part> parts_of(std::vector<line_item> items) {
  std::stable_sort(items.begin(), items.end(), [](const line_item& a, const line_item& b) {
    return std::tie(a.block, a.seat, b.price, a.type) < std::tie(b.block, b.seat, a.price, b.type); // dearest first
  });
  std::vector<priced_part> parts;
  for (auto& item : items) {
    if (item.quantity == 0)
      continue;
    if (parts.empty() || parts.back().block != item.block)
      parts.push_back({item.block, item.area, {}, 0, item.area ? item.category : 0, item.area ? item.price : 0});
    if (item.area)
      add_places(parts.back(), item);
    else
      parts.back().seats.push_back({item.seat, item.category, item.price, std::move(item.type), item.includes});
  }
  for (auto& part : parts)
    if (part.places.size() == 1 && part.places.front().type.empty() &&
        part.places.front().includes == price_breakdown{})
      part.places.clear();
  return parts;
}

std::vector<wanted_part> wanted_of(const std::vector<priced_part>& parts) {
  std::vector<wanted_part> wanted;
  wanted.reserve(parts.size());
  for (const auto& part : parts) {
    auto& named = wanted.emplace_back(wanted_part{part.block, part.area, {}, part.quantity});
    for (const auto& seat : part.seats) {
      named.seats.push_back(seat.seat);
      named.types.push_back(seat.type);
    }
    for (const auto& places : part.places)
      named.types.insert(named.types.end(), places.quantity, places.type);
    if (std::all_of(named.types.begin(), named.types.end(), [](const auto& type) { return type.empty(); }))
      named.types.clear();
  }
  return wanted;
}

bool names_types(const std::vector<wanted_part>& parts) {
  return std::any_of(parts.begin(), parts.end(), [](const auto& part) { return !part.types.empty(); });
}

bool have_same_items(const std::vector<wanted_part>& a, const std::vector<wanted_part>& b) {
  return std::ranges::is_permutation(a, b, [](const wanted_part& x, const wanted_part& y) {
    return x.block == y.block && x.count() == y.count() && std::ranges::is_permutation(x.seats, y.seats);
  });
}

void sort_seats(wanted_part& part) {
  if (part.types.size() != part.seats.size())
    return std::sort(part.seats.begin(), part.seats.end());
  std::vector<std::pair<seat_index, std::string>> typed;
  typed.reserve(part.seats.size());
  for (std::size_t i = 0; i < part.seats.size(); ++i)
    typed.emplace_back(part.seats[i], std::move(part.types[i]));
  std::sort(typed.begin(), typed.end());
  for (std::size_t i = 0; i < typed.size(); ++i)
    std::tie(part.seats[i], part.types[i]) = std::move(typed[i]);
}

void add_wanted(std::vector<wanted_part>& parts, const line_item& item) {
  auto at = std::lower_bound(parts.begin(), parts.end(), item.block,
                             [](const wanted_part& part, block_number block) { return part.block < block; });
  if (at == parts.end() || at->block != item.block)
    at = parts.insert(at, wanted_part{item.block, item.area, {}, 0});
  if (!item.type.empty() || !at->types.empty()) {
    at->types.resize(at->count());
    at->types.insert(at->types.end(), item.quantity, item.type);
  }
  if (item.area)
    at->quantity += item.quantity;
  else
    at->seats.push_back(item.seat);
}

std::optional<std::vector<line_item>> take_items(std::vector<line_item>& items, const wanted_part& wanted) {
  std::vector<line_item> taken;
  auto take = [&](seat_index seat, const std::string& type, std::uint32_t quantity) {
    while (quantity > 0) {
      line_item* cheapest = nullptr;
      for (auto& item : items)
        if (item.block == wanted.block && item.area == wanted.area && item.seat == seat && item.quantity > 0 &&
            (type.empty() || item.type == type) && (cheapest == nullptr || item.price < cheapest->price))
          cheapest = &item;
      if (cheapest == nullptr)
        return false;
      auto count = std::min(quantity, cheapest->quantity);
      taken.emplace_back(*cheapest).quantity = count;
      cheapest->quantity -= count;
      quantity -= count;
    }
    return true;
  };
  const std::string any;
  for (std::size_t i = 0; i < wanted.seats.size(); ++i)
    if (!take(wanted.seats[i], wanted.types.empty() ? any : wanted.types[i], 1))
      return std::nullopt;
  if (!wanted.area)
    return taken;
  auto untyped = wanted.quantity;
  for (const auto& type : wanted.types) {
    if (type.empty())
      continue;
    if (!take(0, type, 1))
      return std::nullopt;
    --untyped;
  }
  return take(0, any, untyped) ? std::optional{std::move(taken)} : std::nullopt;
}

std::vector<priced_part> net_parts(const std::vector<priced_part>& takes, const std::vector<priced_part>& gives) {
  if (gives.empty())
    return takes;
  auto items = items_of(takes);
  for (auto& given : items_of(gives))
    for (auto& item : items)
      if (item.block == given.block && item.seat == given.seat) {
        auto count = std::min(item.quantity, given.quantity);
        item.quantity -= count;
        given.quantity -= count;
      }
  return parts_of(std::move(items));
}

std::vector<wanted_part> in_all_blocks(const std::vector<priced_part>& some, const std::vector<priced_part>& all) {
  auto wanted = wanted_of(some);
  for (const auto& part : all)
    if (std::ranges::count(some, part.block, &priced_part::block) == 0)
      wanted.push_back({part.block, part.area, {}, 0});
  return wanted;
}

} // namespace sluice::domain
