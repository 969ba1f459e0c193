#include "domain/model/rebooking/settlement.hpp"

#include "domain/model/payment/dispute_failures.hpp"

namespace sluice::domain {

settlement settlement_of(const std::optional<box_office_sale>& sale, std::string_view failure) {
  if (!sale || sale->paid_by != tender::moved || sale->original)
    return settlement::payout;
  if (failure.empty() || failure == disputed_failure || failure == code_of(errc::reservation_frozen))
    return settlement::retry;
  return failure == maybe_refunded_failure ? settlement::retry_or_confirm : settlement::retry_or_payout;
}

bool has_original_payment(const reservation& r) {
  return settlement_of(r.box_office) != settlement::payout;
}

std::optional<refusal> why_no_payout(const reservation& r, std::string_view failure) {
  if (r.amount == 0 || settlement_of(r.box_office, failure) != settlement::retry)
    return std::nullopt;
  return refusal{
      errc::action_not_allowed,
      "this booking was first paid online, so hand nothing over; refund it from the original payment (`refund retry`)",
      {}};
}

} // namespace sluice::domain
