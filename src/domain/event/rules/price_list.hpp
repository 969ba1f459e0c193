// What each ticket type costs in each category, with fee and tax, and who gets which type.
#pragma once

#include "domain/model/rules/rule_check.hpp"
#include "domain/model/rules/type_counts.hpp"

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

  /// Gives a ticket that is already sold the price of its type, or else that of its category.
  void price_sold(const rule_set& rules, line_item& item) const;

  /// A booking's tax is that of its payment, so an exchange must not bring in another rate.
  std::optional<refusal> why_tax_differs(const std::vector<line_item>& gives,
                                         const std::vector<line_item>& takes) const;

private:
  struct category_prices {
    std::int64_t own = 0;
    std::vector<std::optional<std::int64_t>> by_type = {}; // as `rule_set::types`; empty: no type is sold here
    price_breakdown includes = {};                         // of a ticket that is not free

    /// `listed`: the price in the event file, which is without the fee.
    void set_price(line_item& item, std::int64_t listed) const;
  };

  class assignment;

  std::vector<category_prices> categories_; // by number
};

} // namespace sluice::domain
