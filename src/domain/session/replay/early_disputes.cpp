#include "domain/session/replay/early_disputes.hpp"

#include "domain/model/payment/dispute_failures.hpp"
#include "domain/session/payment/disputes.hpp"
#include "domain/session/payment/refund_ledger.hpp"
#include "domain/session/session_context.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

std::int64_t withheld_below_level_7(const reservation& r, const refund_record& refund) {
  if (refund.withheld > 0)
    return withheld_from(r, refund);
  if (refund.amount != 0 || refund.assigned != 0 ||
      std::ranges::contains(r.digests, refund.number, &refund_digest::number))
    return 0;
  return refund.number == r.cancelled_by ? r.left() : std::min(price_of(refund.parts), r.left());
}

} // namespace

void update_dispute_below_level_8(reservation_handle r, const payment_report& report) {
  auto level = r.context().now.level;
  bool was_disputed = r->is_disputed();
  r->dispute = report.dispute;
  bool is_lost = r->dispute == dispute_state::lost;
  r.record_note(dispute_note(r->dispute), {}, is_lost && level >= billing_level ? disputed_amount(*r, report) : 0);
  if (level < appeals_level) { // from then on, `advance_refunds` settles all that is owed
    for (const auto& refund : r->refunds)
      if (is_lost && refund.is_owed() && refund.failure == disputed_failure)
        move_refund(r, refund.number, refund_state::resolved);
    return;
  }
  if (!was_disputed || r->is_disputed())
    return;
  for (auto& refund : r->refunds) // also one that has been replaced
    if (refund.state == refund_state::resolved && is_settled_by_dispute(refund.failure))
      reopen_refund(r, refund);
  while (r->refunds_reviewed < r->refunds.size()) {
    const auto& earlier = r->refunds[r->refunds_reviewed++];
    auto withheld = level >= payment_split_level ? withheld_from(*r, earlier) : withheld_below_level_7(*r, earlier);
    if (withheld > 0)
      add_refund(r, owed_after_dispute(earlier, withheld), true);
  }
}

} // namespace sluice::domain
