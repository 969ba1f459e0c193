// The ticket types, rules and special seats of an event, for whoever wrote its file.
#pragma once

#include "domain/model/definition/event_definition.hpp"

#include <string>
#include <vector>

namespace sluice::ctl {

/// The first few items, with commas.
std::string short_list(const std::vector<std::string>& items);

/// One line for each setting that the event uses. The text is not escaped for a terminal.
std::vector<std::string> rule_summary(const domain::event_definition& definition);

/// An area's credits, times and rules, each after "; ". Empty if it has none.
std::string area_rule_summary(const domain::event_definition& d, const domain::area_definition& area);

} // namespace sluice::ctl
