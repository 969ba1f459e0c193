#include "domain/session/payment/disputes.hpp"

#include "domain/model/billing/tax_statement.hpp"
#include "domain/model/payment/dispute_failures.hpp"
#include "domain/session/open_money/provider_refunds.hpp"
#include "domain/session/open_money/unassigned_money.hpp"
#include "domain/session/payment/refund_ledger.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

void update_dispute(reservation_handle r, const payment_report& report) {
  bool was_disputed = r->is_disputed();
  r->dispute = report.dispute;
  r->dispute_amount = disputed_amount(*r, report);
  r->refunds_at_loss = r->dispute == dispute_state::lost ? static_cast<std::uint32_t>(r->refunds.size()) : 0;
  r.record_note(dispute_note(r->dispute), {}, r->dispute_amount);
  if (!was_disputed || r->is_disputed())
    return;
  for (auto& refund : r->refunds)
    if (refund.is_paid_by_dispute())
      reopen_refund(r, refund);
  while (r->refunds_reviewed < r->refunds.size()) {
    const auto& earlier = r->refunds[r->refunds_reviewed++];
    if (auto withheld = withheld_from(*r, earlier); withheld > 0) {
      auto owed = owed_after_dispute(earlier, withheld);
      owed.given_up = shares_not_refunded(statement_of(r->bought.empty() ? r->parts : r->bought, r->amount, r->refunds),
                                          r->refunds, earlier);
      add_refund(r, std::move(owed), true);
    }
  }
}

std::int64_t disputed_amount(const reservation& r, const payment_report& report) {
  return std::clamp<std::int64_t>(report.dispute_amount(), 0, 2 * r.amount);
}

const char* dispute_note(dispute_state s) {
  return s == dispute_state::open      ? "disputed"
         : s == dispute_state::inquiry ? "dispute_inquiry"
         : s == dispute_state::won     ? "dispute_won"
                                       : "dispute_lost";
}

void reopen_refund(reservation_handle r, refund_record& refund) {
  bool is_uncertain = refund.failure == dispute_lost_uncertain_failure;
  refund.failure = is_uncertain ? uncertain_failure : disputed_failure;
  move_refund(r, refund.number, is_uncertain ? refund_state::uncertain : refund_state::failed);
}

/// Records from below feature level 7 do not say it: there it is the value of a refund of 0 that nobody has asked for.
std::int64_t withheld_from(const reservation& r, const refund_record& refund) {
  if (refund.withheld > 0) // a refund that is being sent may still count beside one at the provider that has paid it
    return std::clamp<std::int64_t>(split_of(r).revenue() + needed_by_running_refund(r), 0, refund.withheld);
  if (refund.amount != 0 || refund.assigned != 0 || refund.rebooked_to ||
      std::ranges::contains(r.digests, refund.number, &refund_digest::number))
    return 0;
  return std::min(price_of(refund.parts), r.left());
}

refund_record owed_after_dispute(const refund_record& earlier, std::int64_t amount) {
  refund_record refund;
  refund.amount = amount;
  refund.state = refund_state::failed;
  refund.source = earlier.source;
  refund.withheld = -earlier.withheld;
  refund.reason = "withheld while the dispute was lost";
  refund.failure = disputed_failure;
  return refund;
}

} // namespace sluice::domain
