// Which seats are kept off sale: the event file sets them, and operators change them during the sale.
#pragma once

#include "base/core/result.hpp"
#include "domain/model/publications.hpp"
#include "domain/model/seating/seating_messages.hpp"

#include <vector>

namespace sluice::domain {

/// Sets `placed_seat::off_sale` in a new placement; `before` may be null. A seat follows the file if it is new or if the file
/// changes whether it is listed. Otherwise it stays as it was, so that applying a file again undoes no release.
void place_off_sale(const placed_event* before, placed_event& made);

/// What the command names. Fails if a seat, an area or the group does not exist, or if an area has too few such places.
result<std::vector<wanted_part>> items_named_by(const placed_event& placed, const set_off_sale& command);

/// The feed records for a new placement: none, or one for each direction. `before` may be null.
std::vector<off_sale_changed> off_sale_changes(const placed_event* before, const placed_event& after,
                                               const std::string& by);

} // namespace sluice::domain
