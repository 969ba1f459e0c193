// Line items, ticket types and rules as JSON. Each function writes members of the object that is open.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/rules/rule_facts.hpp"
#include "platform/views/read_models.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace sluice::views {

/// Whether `seats`, `area` and `quantity` may not say everything about the parts.
bool needs_items(const plan_view& plan, const std::vector<domain::priced_part>& parts);

void write_items(json::json_writer& w, const plan_view& plan, const std::vector<domain::priced_part>& parts,
                 std::string_view key = "items");

/// `rule`, `item` and `conflictsWith`.
void write_broken_rule(json::json_writer& w, const plan_view& plan, const domain::broken_rule& rule);

/// `buyerGroups`.
void write_buyer_groups(json::json_writer& w, const std::vector<std::string>& groups);

/// `ticketTypes`, if any type has a quota.
void write_quotas(json::json_writer& w, const event_view& event, const plan_view& plan);

/// The data of feed records. Without a plan, items cannot be named and are left out.
void write_items_held(json::json_writer& w, const plan_view* plan, const domain::items_held& f);
void write_rule_set(json::json_writer& w, const domain::rule_set& rules);

} // namespace sluice::views
