// The refunds of one reservation. From feature level 5 on, each is a record. Its seats go back on sale and its amount is
// taken from what is left at once; the provider then gets one refund at a time, in order.
#pragma once

#include "domain/model/session/session_messages.hpp"
#include "domain/session/reservation_handle.hpp"

#include <cstdint>
#include <string_view>

namespace sluice::domain {

refund_record refund_by(refund_source source, std::string_view reason = {}, std::string_view by = {});

/// The state that a new refund is given to `add_refund` in. `is_paid_out`: the box office hands the money over now.
refund_state first_state(const reservation& r, bool is_paid_out);

/// Returns all items of a confirmed reservation.
void cancel_booking(reservation_handle r, refund_record refund);
/// Makes the refund one of this value. A lost dispute has returned the money already, and during an open one it is only owed.
void set_value(const reservation& r, refund_record& refund, std::int64_t value, std::uint32_t level);
/// The refund is not sent. It succeeds if the provider has it, and otherwise waits for an operator.
void leave_to_reconciliation(reservation& r, refund_record& next);
/// Returns items at their value, and cannot be refused.
void return_items(reservation_handle r, refund_record refund, divided_parts parts,
                  const std::vector<priced_part>& passed_on = {});
/// Returns `parts.returned`, and records and sends the refund. It cancels the reservation if no seat is kept.
/// `passed_on`: those of them that their blocks have given to another booking.
void make_refund(reservation_handle r, refund_record refund, divided_parts parts,
                 const std::vector<priced_part>& passed_on = {});
/// Appends a record. `is_new`: its seats and amount leave the sale's totals.
void add_refund(reservation_handle r, refund_record refund, bool is_new);
/// The next refund that is added pays the amount of `owed` instead.
void replace_by_next(reservation_handle r, refund_record& owed);
void move_refund(reservation_handle r, std::uint32_t number, refund_state state,
                 const resolve_refund* resolution = nullptr);
/// Sends the next refund if none is being sent, and publishes the reservation in the state that its refunds give it.
/// `reported`: the total of the refunds that the provider has just named.
void advance_refunds(reservation_handle r, std::int64_t reported = 0);
/// Applies the provider's answer to the refund that is being sent.
void settle_refund(reservation_handle r, const charge_settled& c);

} // namespace sluice::domain
