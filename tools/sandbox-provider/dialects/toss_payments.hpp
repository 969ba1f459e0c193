// A Toss Payments payment: its JSON, and what can happen to it. `c` is the stored checkout, and shows the change
// afterwards. A change that its state does not allow throws api_error.
#pragma once

#include "sandbox-provider/dialects/api.hpp"

namespace sluice::sandbox::dialects::toss {

api_reply error_reply(unsigned status, std::string_view code, std::string_view message);

std::string payment_json(const store& state, const checkout& c);

/// The payment's status after its first `cancels` cancellations.
std::string_view status_after(const checkout& c, std::size_t cancels);

/// In Korea's time zone, as Toss writes times: "2030-06-21T20:00:00+09:00".
std::string korean_time(wall_time t);

/// The buyer submits a card in the open window. `outcome` is `retrying`, `challenged` or `authorised`.
void submit_card(store& state, const checkout& c, checkout_phase outcome, bool lacks_funds, wall_time now);
void confirm_payment(store& state, const checkout& c, wall_time now);
/// An amount of 0 cancels what is left.
void cancel_payment(store& state, const checkout& c, refund wanted, wall_time now);
void expire_payment(store& state, const checkout& c, wall_time now);

} // namespace sluice::sandbox::dialects::toss
