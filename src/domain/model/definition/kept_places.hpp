// What a new definition means for places of areas that are held or sold. Part of `placement`.
#pragma once

#include "domain/model/definition/placement.hpp"

#include <optional>
#include <string>

namespace sluice::domain {

std::string too_few_places(const std::string& area, std::uint32_t taken);
std::string can_not_go(const std::string& place);

/// Refuses fewer places in an area than are held or sold, and the name of another area whose tickets bear it. With `force`
/// places stay with their owners, and areas that are new since may have the same room: together they sell what remains of it.
std::optional<error> keep_owned_places(const placed_event& before, placed_event& made, const taken_stock& taken,
                                       bool force, bool allows_cuts);

} // namespace sluice::domain
