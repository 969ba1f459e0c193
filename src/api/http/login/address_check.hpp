// A token from a link by mail reaches only what has its address now. Staff may have corrected that since it was issued.
#pragma once

#include "api/http/bridge.hpp"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace sluice::http {

/// Always true for other tokens.
bool may_reach(const auth::claims& who, const domain::booking_tickets& booked);

/// Whether a user's waiting lists belong to `address`. Offers fall back to the address of the latest booking, which may be a friend's,
/// so that one counts only if no booking has another. `of_bookings` begins with the latest.
bool has_offers_of(const std::string& address, const std::string& of_offers, std::vector<std::string> of_bookings);

/// Calls `then` if the token reaches the reservation, or without one the user's offers and waiting lists. Otherwise it answers
/// the call.
void check_address(bridge& b, const call_ptr& c, const auth::claims& who, const std::optional<reservation_id>& id,
                   std::function<void()> then);
/// The same for c->who and the subject of the call's route.
void check_address(bridge& b, const call_ptr& c, std::function<void()> then);

} // namespace sluice::http
