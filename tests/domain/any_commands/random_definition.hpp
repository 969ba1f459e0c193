// Small event definitions, and edits of them. Most are valid, and settings often have their lowest or highest value.
#pragma once

#include "domain/any_commands/dice.hpp"
#include "domain/model/definition/event_definition.hpp"

namespace sluice::test {

domain::event_definition random_definition(dice& d, const entry_time& now);

void edit_definition(dice& d, const entry_time& now, domain::event_definition& definition);

domain::admission_patch random_patch(dice& d);

} // namespace sluice::test
