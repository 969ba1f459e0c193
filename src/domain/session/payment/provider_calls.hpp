// A reservation's calls to its payment provider: one step at a time, repeated until its outcome is known.
#pragma once

#include "domain/session/reservation_handle.hpp"

#include <cstdint>

namespace sluice::domain {

/// New idempotency keys that are tried in a row after a stored error.
constexpr std::uint32_t key_generations_max = 3;

/// Sends a step, or its next attempt.
void call_provider(reservation_handle r, charge_step step);
/// Stops waiting for the current step.
void close_call(reservation_handle r);
/// Schedules the next attempt of the current step. A reservation that has waited too long becomes STUCK.
void retry_later(reservation_handle r);
/// After a stored error, repeats the step under a new idempotency key. False: too many were tried.
bool retry_with_new_key(reservation_handle r);
/// Undoes whatever the provider has, or will have, of the payment.
void void_payment(reservation_handle r);
/// Publishes since when the provider has not answered.
void note_silence(reservation_handle r, bool is_silent);
/// Updates the event's counts of open charges, and of voided payments that the provider may still report.
void count_charges(reservation_handle r, std::int32_t open, std::int32_t resting = 0);

} // namespace sluice::domain
