// Which rule refused a hold, and because of which items.
#pragma once

#include "base/core/ids.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace sluice::domain {

/// Where the event file sets the rule.
enum class rule_kind : std::uint8_t {
  event = 0,
  area = 1,
  category = 2,
  group = 3,
  ticket_type = 4,
  credits = 5,
  slot = 6,
  stock = 7,       // no rule: one area among several items has too few places
  phase = 8,       // the buyer's own, which has not begun
  requirement = 9, // `id` is the group that the buyer lacks
};

constexpr bool is_known(rule_kind kind) {
  return kind <= rule_kind::requirement;
}

constexpr std::string_view word_of(rule_kind kind) {
  constexpr std::string_view words[] = {"event",   "area", "category", "group", "ticketType",
                                        "credits", "slot", "stock",    "phase", "requires"};
  return words[static_cast<std::size_t>(kind)];
}

/// A seat, or an area.
struct item_ref {
  block_number block;
  std::optional<seat_index> seat = std::nullopt; // empty: an area

  static void fields(auto& m, auto& f) { f(1, m.block)(2, m.seat); }

  friend bool operator==(const item_ref&, const item_ref&) = default;
};

struct broken_rule {
  rule_kind kind{};
  std::string id = {}; // of the area, category, group, ticket type or phase
  std::string name = {};
  std::optional<std::uint32_t> limit = std::nullopt;
  std::optional<item_ref> item = std::nullopt;           // the wanted one
  std::optional<item_ref> conflicts_with = std::nullopt; // one that the buyer has, or wants as well

  static void fields(auto& m, auto& f) { f(1, m.kind)(2, m.id)(3, m.name)(4, m.limit)(5, m.item)(6, m.conflicts_with); }

  friend bool operator==(const broken_rule&, const broken_rule&) = default;
};

} // namespace sluice::domain
