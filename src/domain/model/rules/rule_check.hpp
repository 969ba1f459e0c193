// Whether a buyer may have more items: eligibility, limits, credits, time slots and requirements.
#pragma once

#include "domain/model/replies.hpp"
#include "domain/model/rules/rule_set.hpp"

#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

/// A buyer before the items that they want.
struct buyer_position {
  std::vector<line_item> has = {};
  std::vector<line_item> gives = {}; // of `has`
  std::vector<std::string> groups = {};
  bool is_exempt = false; // from all rules per buyer; a ticket type that is not open to them must be named
  std::vector<line_item> replaces = {};  // of `has`: like `gives`, but they still count against quotas
  std::vector<line_item> relies_on = {}; // of `has`: what can meet a requirement; see requirements.hpp
};

bool is_eligible(const std::vector<std::string>& eligible, const std::vector<std::string>& groups);

item_ref ref_to(const line_item& item);

/// How many of the seats and places are neither extras nor in a cancelled area.
std::uint64_t live_count(const rule_set& rules, const std::vector<line_item>& items);

/// The first rule that `has - gives + wants` breaks. A buyer who is already over a limit, because it was lowered, may keep
/// or exchange what they have, but gets no more. Places in a cancelled area count against nothing. Ticket types are left
/// to `price_list`.
std::optional<refusal> check_rules(const rule_set& rules, const buyer_position& buyer,
                                   const std::vector<line_item>& wants);

/// Only whether the buyer may have this item at all.
std::optional<refusal> why_not_eligible(const rule_set& rules, const std::vector<std::string>& groups,
                                        const line_item& item);

/// For an operator who may override the rules: all that the change breaks.
std::vector<refusal> all_broken_rules(const rule_set& rules, const buyer_position& buyer,
                                      const std::vector<line_item>& wants);

} // namespace sluice::domain
