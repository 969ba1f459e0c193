// What the event checks of a box office booking, beside all that it checks of any routed hold.
#pragma once

#include "domain/model/replies.hpp"
#include "domain/model/rules/route_messages.hpp"

#include <optional>
#include <vector>

namespace sluice::domain {

class owner_directory;
class sale_guard;
struct placed_event;

/// Bookings that the event lists with their owners. It leaves as much room for payments that are found after a restore.
constexpr std::size_t box_office_bookings_max = 100'000;

/// Why no booking can be made under this id. `is_granted`: another session was granted a hold for it in this entry.
std::optional<refusal> why_id_is_unusable(const owner_directory& owners, const hold_spec& wish, bool is_granted);

/// Why these parts cannot be booked. The definition must have them.
std::optional<refusal> why_not_book(const placed_event& placed, const sale_guard& guard, const hold_spec& wish,
                                    const std::vector<priced_part>& parts, override_set& needed);

} // namespace sluice::domain
