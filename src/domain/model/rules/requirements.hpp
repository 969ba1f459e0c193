// Items that require others: a lab needs its lecture, and parking needs a seat. Feature level 8.
//
// A booked item relies only on booked ones. An item of a hold also relies on its own hold, but never on another, which could lapse.
#pragma once

#include "domain/model/replies.hpp"
#include "domain/model/rules/rule_set.hpp"

#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

/// The groups of which the item's owner must have an item, or `any_admission`. Empty for a cancelled area.
std::vector<std::string_view> requirements_of(const rule_set& rules, const line_item& item);

/// Whether the item is of the required kind. It may be in a cancelled area.
bool is_of_required_kind(const rule_set& rules, const line_item& item, std::string_view requirement);

/// Refuses if more items of `after` lack a requirement than of `before`. So what staff have let pass can be kept, or exchanged
/// for as much.
std::optional<refusal> why_requirement_is_missing(const rule_set& rules, const std::vector<line_item>& before,
                                                  const std::vector<line_item>& after);

/// Moves those of `items` to `lost` that required a lost item, and have no other like it among `items` and `beside`. That can take
/// further ones. Returns those that it has moved.
std::vector<line_item> take_dependants(const rule_set& rules, std::vector<line_item>& items,
                                       const std::vector<line_item>& beside, std::vector<line_item>& lost);

} // namespace sluice::domain
