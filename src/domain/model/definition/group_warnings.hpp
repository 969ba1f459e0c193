// Warnings about areas that probably lack a rule of a group.
#pragma once

#include "domain/model/definition/event_definition.hpp"

#include <vector>

namespace sluice::domain {

/// Areas that look like extras, and restrictions that stand on a course's sections instead of the course.
std::vector<definition_error> warnings_about_groups(const event_definition& definition);

/// The names of the groups whose buyers can lose their items with this area.
std::vector<std::string> groups_requiring(const event_definition& definition, const std::string& area);

} // namespace sluice::domain
