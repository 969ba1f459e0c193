// Seats and places one by one, so that the checkers can treat holds as multisets.
#pragma once

#include "domain/model/stock/parts.hpp"

#include <compare>
#include <string>
#include <vector>

namespace sluice::simulation {

/// The only extra. It is one in every definition that has it.
constexpr const char* parking_area = "parking";

/// One seat, or one place of an area.
struct item {
  block_number block;
  bool area = false;
  seat_index seat = 0;
  std::string type = {};
  std::int64_t price = 0;
  std::uint32_t category = 0;

  bool is_at(const item& other) const { return block == other.block && seat == other.seat; }

  friend auto operator<=>(const item&, const item&) = default;
};

/// Always sorted.
using items = std::vector<item>;

items items_in(const std::vector<domain::priced_part>& parts);
/// Without prices and categories, and with an empty type where none is named.
items items_in(const std::vector<domain::wanted_part>& parts);

items merged(const items& a, const items& b);
/// Removes equal items. False: `from` lacks one.
bool remove_all(items& from, const items& gone);
/// Removes, for each wanted item, one at the same place and of its type, if it names one. False: `from` lacks one.
bool remove_wanted(items& from, const items& wanted);
/// Those of `a` that have no counterpart at the same place in `b`.
items beyond(items a, const items& b);
std::int64_t total_price(const items& all);

} // namespace sluice::simulation
