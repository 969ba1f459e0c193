// What can happen to a Stripe checkout, with the events that each change publishes. `c` is the stored checkout, and shows
// the change afterwards. A change that its state does not allow throws api_error.
#pragma once

#include "sandbox-provider/dialects/store.hpp"

namespace sluice::sandbox::dialects::stripe {

/// The buyer submits a card on the open page. `outcome` is `retrying`, `challenged` or `authorised`.
void submit_card(store& state, const checkout& c, checkout_phase outcome, wall_time now);

void expire_session(store& state, const checkout& c, wall_time now);
/// Without an amount, captures all of it.
void capture_intent(store& state, const checkout& c, std::optional<std::int64_t> amount, wall_time now);
void cancel_intent(store& state, const checkout& c, std::string reason, wall_time now);

/// An amount of 0 refunds what is left.
void add_refund(store& state, const checkout& c, refund wanted, wall_time now);
void settle_refund(store& state, const checkout& c, std::size_t index, refund_status status, wall_time now);
/// Opens the dispute if there is none, as an inquiry if the status begins with "warning_", and gives it the status.
void set_dispute(store& state, const checkout& c, const std::string& status, wall_time now);

} // namespace sluice::sandbox::dialects::stripe
