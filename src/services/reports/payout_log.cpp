#include "services/reports/payout_log.hpp"

#include "domain/session/reservation.hpp"

#include <algorithm>

namespace sluice::reports {

void payout_log::follow_refund(wall_time at, const domain::refund_record& refund, bool is_by_operator) {
  bool is_settled = is_by_operator && refund.state == domain::refund_state::resolved && refund.replaced_by == 0;
  bool is_paid = is_settled || (refund.amount > 0 && refund.state == domain::refund_state::succeeded);
  const auto* earlier = standing(refund.number);
  if (earlier != nullptr && !is_paid)
    reverse(at, *earlier);
  else if (earlier == nullptr && is_paid) // an operator who settles an uncertain refund has seen it at the provider
    entries_.push_back({at, refund.number, false, is_settled && refund.failure != domain::uncertain_failure});
}

void payout_log::follow_dispute(wall_time at, const domain::payment_noted& noted) {
  bool is_lost = noted.what == "dispute_lost";
  if (!is_lost && noted.what != "dispute_won" &&
      noted.what != "dispute_inquiry") // during an appeal, the money stays away
    return;
  if (const auto* earlier = standing(0)) {
    if (is_lost && earlier->amount == noted.amount)
      return;
    reverse(at, *earlier);
  }
  if (is_lost)
    entries_.push_back({at, 0, false, false, noted.amount});
}

const payout* payout_log::standing(std::uint32_t refund) const {
  auto latest =
      std::find_if(entries_.rbegin(), entries_.rend(), [refund](const payout& p) { return p.refund == refund; });
  return latest == entries_.rend() || latest->is_reversal ? nullptr : &*latest;
}

void payout_log::reverse(wall_time at, payout earlier) {
  earlier.at = at;
  earlier.is_reversal = true;
  entries_.push_back(earlier);
}

} // namespace sluice::reports
