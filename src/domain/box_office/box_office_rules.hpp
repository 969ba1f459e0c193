// What the event checks of a box office booking, beside all that it checks of any routed hold.
#pragma once

#include "domain/replies.hpp"
#include "domain/rules/route_messages.hpp"

#include <optional>
#include <vector>

namespace sluice::domain {

class owner_directory;
class sale_guard;
struct placed_event;

/// Bookings that the event lists with their owners. It leaves as much room for payments that are found after a restore.
constexpr std::size_t box_office_bookings_max = 100'000;

/// Why no booking can be made under this id. `is_granted`: another session was granted a hold for it in this entry.
std::optional<refusal> why_id_is_unusable(const owner_directory& owners, const booking_terms& terms, bool is_granted);

/// Why these parts cannot be booked. The definition must have them.
std::optional<refusal> why_not_book(const placed_event& placed, const sale_guard& guard, const booking_terms& terms,
                                    const std::vector<priced_part>& parts);

/// The parts without seats that are kept off sale, which neither the seat finder nor a waiting list counts.
std::vector<priced_part> without_off_sale(const placed_event& placed, std::vector<priced_part> parts);

} // namespace sluice::domain
