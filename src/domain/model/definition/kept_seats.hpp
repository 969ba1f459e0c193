// What a new definition means for seats that are held or sold. Part of `placement`.
#pragma once

#include "domain/model/definition/placement.hpp"

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace sluice::domain {

/// What tickets call a block, by its id.
struct block_names {
  std::string section;
  std::string block;

  friend bool operator==(const block_names&, const block_names&) = default;
};

std::map<std::string_view, block_names> names_in(const event_definition& d);

/// Refuses `made` where it would take held or sold seats from their owners, or give another seat what their tickets say. With
/// `force` these seats stay as they were, `kept`, and every seat of `made` that may be the same chair is `withheld`.
/// Seats that were kept before need no force again, and are ordinary ones once a definition has them at their place.
std::optional<error> keep_owned_seats(const placed_event& before, placed_event& made, const taken_stock& taken,
                                      bool force);

} // namespace sluice::domain
