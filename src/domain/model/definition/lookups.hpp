// Questions about the ticket types, rules and special seats of a definition. All of them search linearly: index the
// results once per definition where speed matters.
#pragma once

#include "domain/model/definition/event_definition.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::domain {

/// The element with this id; null if there is none.
template <class Item>
const Item* find_by_id(const std::vector<Item>& items, std::string_view id) {
  auto found = std::find_if(items.begin(), items.end(), [id](const Item& item) { return item.id == id; });
  return found == items.end() ? nullptr : &*found;
}

/// For many lookups. The items must outlive it.
template <class Item>
class id_index {
public:
  explicit id_index(const std::vector<Item>& items) {
    for (const auto& item : items)
      items_.emplace(item.id, &item);
  }

  /// Null if there is none.
  const Item* find(std::string_view id) const {
    auto found = items_.find(id);
    return found == items_.end() ? nullptr : found->second;
  }

private:
  std::map<std::string_view, const Item*> items_;
};

/// Whether holds must pass through the event: it has ticket types, rules per buyer, waiting lists, a cancelled area,
/// reserved places, tax or a fee.
bool uses_routed_holds(const event_definition& definition);

/// Whether any area or category has a waiting list.
bool has_waiting_lists(const event_definition& definition);

bool has_reserved_places(const event_definition& definition);

/// Whether it exceeds the bounds of earlier levels, or has a setting that needs `group_rules_level`.
bool needs_group_rules_level(const event_definition& definition);

/// The group that makes the area an extra; null: it is an admission.
const area_group_definition* extra_group_of(const event_definition& definition, const area_definition& area);
/// Whether the category is that of an extra. It then has only extras.
bool is_extra_category(const event_definition& definition, const category_definition& category);

/// `sale_settings_level` if the definition uses anything of sale_settings.hpp or `capacity: 0`, otherwise 1.
std::uint32_t sale_settings_level_of(const event_definition& definition);

bool has_floors_or_shapes(const event_definition& definition);
bool has_tax_or_fee(const event_definition& definition);
/// Those, or anything else that needs `billing_level` and is not in `event_table`.
bool has_billing_settings(const event_definition& definition);

const tax_rule& tax_in_category(const event_definition& definition, const category_definition& category);
/// What the price of a ticket in this category includes, unless it is free.
price_breakdown breakdown_in(const event_definition& definition, const category_definition& category);
/// What a buyer pays for a ticket of the category that has this price in the event file.
std::int64_t with_fee(const event_definition& definition, const category_definition& category, std::int64_t price);

/// Whether it exceeds the bounds of earlier levels, or has a setting that needs `catalogue_level`.
bool needs_catalogue_level(const event_definition& definition);

/// Whether it has a setting that needs `registration_level` and is not in `event_table`.
bool needs_registration_level(const event_definition& definition);

/// The ids of the buyer groups that are `named`, or that have this access code, which is in capitals. In file order.
std::vector<std::string> buyer_groups_for(const event_definition& definition, std::string_view code,
                                          std::span<const std::string> named = {});

/// What the type costs in the category. Empty if the type is not sold there. A category in which no type is sold is sold
/// without a type, at its own price.
std::optional<std::int64_t> price_of(const ticket_type_definition& type, const category_definition& category);

} // namespace sluice::domain
