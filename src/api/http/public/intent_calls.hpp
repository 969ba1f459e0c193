// Holds what a visitor asked for when joining, as soon as the turn is claimed.
#pragma once

#include "api/http/routes.hpp"

#include <functional>

namespace sluice::http::routes {

/// Tries to hold c->who.intent, and calls `then` with the hold or the refusal, or with null if there is no intent.
/// Repeated for the same visit, it gives the same hold.
void hold_intent(bridge& b, const call_ptr& c, const domain::visit_reply& visit,
                 std::function<void(const domain::reply* held)> then);

/// Writes `hold` or `intentRefused` into an open object; nothing if `held` is null.
void write_intent_outcome(json::json_writer& w, const views::plan_view& plan, const domain::reply* held);

} // namespace sluice::http::routes
