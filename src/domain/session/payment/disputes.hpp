// What a change of a payment's dispute does to its booking.
#pragma once

#include "domain/session/reservation_handle.hpp"

namespace sluice::domain {

/// Records the reported dispute. If the money has come back, what was settled or withheld because of it is owed again.
void update_dispute(reservation_handle r, const payment_report& report);

/// Within what one payment can lose.
std::int64_t disputed_amount(const reservation& r, const payment_report& report);

// The steps of `update_dispute`.

const char* dispute_note(dispute_state s);
/// Makes a refund that the lost dispute had settled owed again.
void reopen_refund(reservation_handle r, refund_record& refund);
/// What a refund did not pay because the dispute was lost.
std::int64_t withheld_from(const reservation& r, const refund_record& refund);
refund_record owed_after_dispute(const refund_record& earlier, std::int64_t amount);

} // namespace sluice::domain
