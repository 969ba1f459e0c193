// A booking's short number, for the phone and the counter. It is the queue entry from the reservation's id and five check
// digits, so it needs no counter or table. It uses no secret, and proves nothing.
#pragma once

#include "base/core/ids.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace sluice::domain {

/// Such as "482-109-375"; one more digit for each power of ten from queue entry 10 000 on. Bookings of different events can
/// share a number.
std::string booking_number_of(const reservation_id& id);

/// The number of the receipt for a booking's payment, or with `refund` above 0 for that refund: "E17-482-109-375-R1". It begins with the number of the event.
std::string receipt_number_of(const reservation_id& id, std::uint32_t refund);

/// A number as somebody typed it. Nothing about it is verified.
struct typed_booking_number {
  std::string text; // as `booking_number_of` writes it
  ticket_number entry;
};

/// Ignores spaces and hyphens. Also reads the number of a receipt.
std::optional<typed_booking_number> read_booking_number(std::string_view typed);

} // namespace sluice::domain
