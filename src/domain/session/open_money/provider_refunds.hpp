// Compares a reservation's refunds with those that the provider reports.
#pragma once

#include "domain/session/reservation_handle.hpp"

namespace sluice::domain {

/// Updates the states of the known refunds, and records the others in full, as unassigned money. Reports can be old or repeated,
/// so a state only moves forward. `is_current`: no refund has changed since the report was read, so its total counts too.
void record_provider_refunds(reservation_handle r, const payment_report& report, bool is_current);

/// Its debts were resolved below feature level 8, and nothing has changed since. They still explain what the provider has refunded.
bool was_settled_by_hand(const std::vector<refund_record>& refunds, std::uint32_t revision);

} // namespace sluice::domain
