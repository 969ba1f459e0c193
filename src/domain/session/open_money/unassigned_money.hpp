// Money that was refunded at the provider, until staff say what it was for. Feature level 8.
//
// Sluice never concludes that from an amount. Two rules apply instead:
// - As much of the booking's other refunds waits as is unassigned, since it could be the same money. The rest is sent.
// - A buyer never gets more than they paid. What exceeds that is assigned to their refunds at once, since staff have no choice.
//
// Every assignment is a new record with `assigned`, so that earlier ledger lines and receipts stay as they are.
#pragma once

#include "domain/session/reservation_handle.hpp"

namespace sluice::domain {

/// What happens to a new refund and to the unassigned money.
struct payout_plan {
  std::int64_t waiting = 0;
  std::int64_t assigned = 0;
  std::int64_t unassigned = 0;
};

/// `assigned`: by the new record. `moved`: the value that it takes beside `amount`.
payout_plan plan_payout(const reservation& r, std::int64_t amount, std::int64_t assigned, std::int64_t moved = 0);

/// A refund that is being sent can exceed what a refund at the provider has left of the payment. It will then fail, and so much of the
/// unassigned money must still be there to settle it.
std::int64_t needed_by_running_refund(const reservation& r);

/// The unassigned money that has paid what a refund lacks, because no more was left.
std::int64_t explained_by_shortfall(const reservation& r, std::int64_t shortfall);
/// The same for returned items, also if staff refund nothing for them.
std::int64_t explained_by_return(const reservation& r, const divided_parts& parts, std::int64_t value);

/// Adds a refund. A part that has to wait becomes a record of its own.
void add_payable(reservation_handle r, refund_record refund, bool is_new);

/// These add `record`, whose `assigned` says how much, and return its number. Call `advance_refunds` afterwards.
std::uint32_t assign_to_debt(reservation_handle r, std::uint32_t debt, refund_record record);
std::uint32_t assign_to_goodwill(reservation_handle r, refund_record record);

/// Makes all unassigned money goodwill, if there is any.
void assign_all_to_goodwill(reservation_handle r, std::string_view reason, std::string_view by);

/// Applies the two rules after any change, and tells the event how that has changed the revenue.
void apply_unassigned_money(reservation_handle r);

} // namespace sluice::domain
