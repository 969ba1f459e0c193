// What happened to a payment at the provider: refunds that completed or failed later, refunds made in its dashboard, and
// disputes. Reports can be old, repeated or incomplete, so a refund's state only moves forward, and a dispute's changes
// only if nothing has been recorded since the reader began.
#pragma once

#include "domain/model/payment/refund_messages.hpp"
#include "domain/session/reservation_handle.hpp"

namespace sluice::domain {

/// Applies the report, and answers the command.
void apply_provider_change(reservation_handle r, const note_provider_change& c);

} // namespace sluice::domain
