// The seats and places of a hold or a reservation, by block.
#pragma once

#include "base/core/ids.hpp"
#include "domain/model/billing/tax.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

/// Seats of one block, or places of one area, as asked for.
struct wanted_part {
  block_number block;
  bool area = false;
  std::vector<seat_index> seats;
  std::uint32_t quantity = 0;
  /// The ticket type of each seat or place, where "" is the default; empty: all are. Feature level 5.
  std::vector<std::string> types = {};

  std::uint32_t count() const { return area ? quantity : static_cast<std::uint32_t>(seats.size()); }

  static void fields(auto& m, auto& f) { f(1, m.block)(2, m.area)(3, m.seats)(4, m.quantity)(100, m.types); }

  friend bool operator==(const wanted_part&, const wanted_part&) = default;
};

struct held_seat {
  seat_index seat = 0;
  std::uint32_t category = 0;
  std::int64_t price = 0;
  std::string type = {}; // id of its ticket type; empty: it has none
  price_breakdown includes = {};

  static void fields(auto& m, auto& f) {
    f(1, m.seat)(2, m.category)(3, m.price)(100, m.type).unless(price_breakdown{}, 240, m.includes);
  }

  friend bool operator==(const held_seat&, const held_seat&) = default;
};

/// Places of an area that have the same ticket type and price.
struct typed_places {
  std::string type;
  std::uint32_t quantity = 0;
  std::int64_t price = 0; // each
  price_breakdown includes = {};

  static void fields(auto& m, auto& f) {
    f(1, m.type)(2, m.quantity)(3, m.price).unless(price_breakdown{}, 240, m.includes);
  }

  friend bool operator==(const typed_places&, const typed_places&) = default;
};

/// One block's or area's share of a hold or reservation, with the price frozen at the hold.
struct priced_part {
  block_number block;
  bool area = false;
  std::vector<held_seat> seats;
  std::uint32_t quantity = 0;
  std::uint32_t category = 0;
  std::int64_t price = 0;                // each, of an area; with `places`, that of the first
  std::vector<typed_places> places = {}; // of an area with ticket types, tax or a fee; they add up to `quantity`

  std::uint32_t count() const { return area ? quantity : static_cast<std::uint32_t>(seats.size()); }

  static void fields(auto& m, auto& f) {
    f(1, m.block)(2, m.area)(3, m.seats)(4, m.quantity)(5, m.category)(6, m.price)(100, m.places);
  }

  friend bool operator==(const priced_part&, const priced_part&) = default;
};

/// A line of an order: one seat, or places of one area with the same ticket type and price.
struct line_item {
  block_number block;
  bool area = false;
  seat_index seat = 0;
  std::uint32_t quantity = 1;
  std::uint32_t category = 0;
  std::string type = {};
  std::int64_t price = 0; // each
  price_breakdown includes = {};

  friend bool operator==(const line_item&, const line_item&) = default;
};

/// Areas whose places count as no seats. Ascending.
using extra_areas = std::vector<block_number>;

std::uint32_t count_of(const std::vector<priced_part>& parts, const extra_areas& except = {});
std::int64_t price_of(const std::vector<priced_part>& parts);
std::vector<line_item> items_of(const std::vector<priced_part>& parts);
/// One part for each block, in the order of the plan.
std::vector<priced_part> parts_of(std::vector<line_item> items);
/// What names exactly these seats and places, with their ticket types.
std::vector<wanted_part> wanted_of(const std::vector<priced_part>& parts);
/// Whether any part names a ticket type, which needs feature level 5.
bool names_types(const std::vector<wanted_part>& parts);
/// Whether both name the same seats and places, in any order and with any ticket types. Each must name a block only once.
bool have_same_items(const std::vector<wanted_part>& a, const std::vector<wanted_part>& b);
/// Sorts the seats together with their types.
void sort_seats(wanted_part& part);
/// Adds the item to its block's part, and keeps the parts in the order of the plan.
void add_wanted(std::vector<wanted_part>& parts, const line_item& item);
/// Moves what the well-formed `wanted` names out of `items`, which keeps emptied items. A place that is named without a type is
/// the cheapest. Empty if `items` lacks something.
std::optional<std::vector<line_item>> take_items(std::vector<line_item>& items, const wanted_part& wanted);
/// What an exchange needs from the blocks: `takes` without the seats and the number of places that `gives` has too.
std::vector<priced_part> net_parts(const std::vector<priced_part>& takes, const std::vector<priced_part>& gives);
/// One part for each block of `all`: that of `some`, or else an empty one.
std::vector<wanted_part> in_all_blocks(const std::vector<priced_part>& some, const std::vector<priced_part>& all);

} // namespace sluice::domain
