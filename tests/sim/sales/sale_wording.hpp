// The items, commands and feed records of the scenario `sales` as text, for traces.
#pragma once

#include "domain/model/facts.hpp"

#include "support/any_message.hpp"

#include <string>

namespace sluice::simulation {

std::string item_words(const std::vector<domain::priced_part>& parts);
std::string best_words(const std::optional<domain::best_wish>& best);
std::string rule_words(const domain::event_definition& d);

std::string sale_words(const domain::fact& f);
std::string sale_words(const test::any_message& m);

} // namespace sluice::simulation
