// How staff settle a refund of a booking that was paid with the value of another.
#pragma once

#include "domain/model/replies.hpp"
#include "domain/model/session/reservation.hpp"

namespace sluice::domain {

/// Whether a provider or a shop has the money that has moved to this booking.
bool has_original_payment(const reservation& r);

/// How staff can settle a refund that is OWED.
enum class settlement : std::uint8_t { payout, retry, retry_or_payout, retry_or_confirm };

/// Only the old booking knows whether a dispute or a refund at the provider has returned the money already. So it is paid by hand
/// only if that booking has answered with a `failure` that lasts.
settlement settlement_of(const std::optional<box_office_sale>& sale, std::string_view failure = {});

std::optional<refusal> why_no_payout(const reservation& r, std::string_view failure = {});

} // namespace sluice::domain
