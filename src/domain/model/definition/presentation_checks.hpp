// Checks and compares what buyers see around the sale: the organiser, tax and fee, floors and shapes.
#pragma once

#include "domain/model/definition/definition_checker.hpp"

#include <map>
#include <string>

namespace sluice::domain {

void check_presentation(const event_definition& definition, definition_checker& c);

/// Adds these settings to a definition that is flattened for a dry run.
void flatten_presentation(const event_definition& definition, std::map<std::string, std::string>& flat);

} // namespace sluice::domain
