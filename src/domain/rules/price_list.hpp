// What each ticket type costs in each category, and who gets which type.
#pragma once

#include "domain/rules/rule_check.hpp"
#include "domain/rules/type_counts.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

/// Of one definition. Immutable.
class price_list {
public:
  price_list() = default;
  explicit price_list(const placed_event& placed);

  /// Gives each item its price, and the default type where it names none: the first that is sold in its category, open to
  /// the buyer and not sold out. An item of an area is split where a quota ends within it. `taken` counts the tickets of all
  /// buyers, this one's included. `rules` must be of the same definition.
  std::optional<refusal> assign(const rule_set& rules, const buyer_position& buyer, const type_counts& taken,
                                std::vector<line_item>& items) const;

  /// The price of a ticket that is already sold: that of its type, or else that of its category.
  std::int64_t price_of_sold(const rule_set& rules, const line_item& item) const;

private:
  struct category_prices {
    std::int64_t own = 0;
    std::vector<std::optional<std::int64_t>> by_type = {}; // as `rule_set::types`; empty: no type is sold here
  };

  class assignment;

  std::vector<category_prices> categories_; // by number
};

} // namespace sluice::domain
