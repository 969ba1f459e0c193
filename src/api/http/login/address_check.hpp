// A token from a link by mail reaches only what has its address now. Staff may have corrected that since it was issued.
#pragma once

#include "api/http/bridge.hpp"

#include <functional>
#include <optional>

namespace sluice::http {

/// Always true for other tokens.
bool may_reach(const auth::claims& who, const domain::booking_tickets& booked);

/// Calls `then` if the token reaches the reservation, or without one the user's offers and waiting lists. Otherwise it answers
/// the call.
void check_address(bridge& b, const call_ptr& c, const auth::claims& who, const std::optional<reservation_id>& id,
                   std::function<void()> then);
/// The same for c->who and the subject of the call's route.
void check_address(bridge& b, const call_ptr& c, std::function<void()> then);

} // namespace sluice::http
