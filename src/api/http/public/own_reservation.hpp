// What the buyer's routes under /api/v1/reservations share.
#pragma once

#include "api/http/routes.hpp"

namespace sluice::http::routes {

/// Buyers can read and change their reservations with either kind of token, even an expired one.
inline constexpr preconditions reservation_owner{.token = token_need::any, .may_be_expired = true};

/// The id in the path, if it is of the token's event. Fills c->event and c->plan. Empty: the call was answered.
std::optional<reservation_id> own_reservation_in_path(bridge& b, const call_ptr& c);

std::string reservation_path(const reservation_id& id);

/// `waited`: the response honours `Prefer: wait`.
void answer_reservation(bridge& b, const call_ptr& c, const domain::reservation_reply& r, unsigned status,
                        bool waited = false);

} // namespace sluice::http::routes
