#include "domain/session/payment/provider_change.hpp"

#include "domain/model/billing/tax_statement.hpp"
#include "domain/model/payment/dispute_failures.hpp"
#include "domain/session/open_money/provider_refunds.hpp"
#include "domain/session/open_money/unassigned_money.hpp"
#include "domain/session/payment/refund_ledger.hpp"
#include "domain/session/session_context.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

std::int64_t bounded_amount(const reservation& r, const payment_report& report) {
  return std::clamp<std::int64_t>(report.dispute_amount(), 0, 2 * r.amount);
}

bool changes_dispute(const reservation& r, const note_provider_change& c) {
  auto reported = c.report.dispute;
  if (c.revision_known && reported == r.dispute) // a second dispute can end like the first
    return bounded_amount(r, c.report) != 0 && bounded_amount(r, c.report) != r.dispute_amount;
  if (!c.dispute_known)
    return reported > r.dispute && reported != dispute_state::inquiry;
  return *c.dispute_known == r.dispute && reported != r.dispute && reported != dispute_state::none;
}

const char* dispute_note(dispute_state s) {
  return s == dispute_state::open      ? "disputed"
         : s == dispute_state::inquiry ? "dispute_inquiry"
         : s == dispute_state::won     ? "dispute_won"
                                       : "dispute_lost";
}

/// What a refund did not pay because the dispute was lost. Records from below feature level 7 do not say it: there it is the
/// value of a refund of 0 that nobody has asked for.
std::int64_t withheld_from(const reservation& r, const refund_record& refund, std::uint32_t level) {
  if (refund.withheld > 0) // a refund that is being sent may still count beside one at the provider that has paid it
    return std::clamp<std::int64_t>(split_of(r).revenue() + needed_by_running_refund(r), 0, refund.withheld);
  if (refund.amount != 0 || refund.assigned != 0 ||
      std::ranges::find(r.digests, refund.number, &refund_digest::number) != r.digests.end())
    return 0;
  if (level >= payment_split_level)
    return refund.rebooked_to ? 0 : std::min(price_of(refund.parts), r.left());
  return refund.number == r.cancelled_by ? r.left() : std::min(price_of(refund.parts), r.left());
}

refund_record owed_after_dispute(const reservation& r, const refund_record& earlier, std::int64_t amount,
                                 std::uint32_t level) {
  refund_record refund;
  if (level >= unassigned_level)
    refund.given_up = shares_not_refunded(statement_of(r.bought.empty() ? r.parts : r.bought, r.amount, r.refunds),
                                          r.refunds, earlier);
  refund.amount = amount;
  refund.state = refund_state::failed;
  refund.source = earlier.source;
  refund.withheld = -earlier.withheld;
  refund.reason = "withheld while the dispute was lost";
  refund.failure = disputed_failure;
  return refund;
}

/// After a won appeal. Older feature levels also reopen a refund that has been replaced.
bool is_owed_again(const refund_record& refund, std::uint32_t level) {
  return level >= unassigned_level ? refund.is_paid_by_dispute()
                                   : refund.state == refund_state::resolved && is_settled_by_dispute(refund.failure);
}

void update_dispute(reservation_handle r, const payment_report& report) {
  auto reported = report.dispute;
  bool has_appeals = r.context().now.level >= appeals_level;
  bool was_disputed = r->is_disputed();
  r->dispute = reported;
  auto amount = bounded_amount(*r, report);
  auto level = r.context().now.level;
  if (level >= unassigned_level) {
    r->dispute_amount = amount;
    r->refunds_at_loss = reported == dispute_state::lost ? static_cast<std::uint32_t>(r->refunds.size()) : 0;
  }
  bool has_amount = level >= (reported == dispute_state::lost ? billing_level : unassigned_level);
  r.record_note(dispute_note(reported), {}, has_amount ? amount : 0);
  bool is_money_back = was_disputed && !r->is_disputed() && has_appeals;
  for (auto& refund : r->refunds) {
    if (!has_appeals) { // with them, `advance_refunds` settles all that is owed
      if (reported == dispute_state::lost && refund.is_owed() && refund.failure == disputed_failure)
        move_refund(r, refund.number, refund_state::resolved);
    } else if (is_money_back && is_owed_again(refund, level)) {
      bool is_uncertain = refund.failure == dispute_lost_uncertain_failure;
      refund.failure = is_uncertain ? uncertain_failure : disputed_failure;
      move_refund(r, refund.number, is_uncertain ? refund_state::uncertain : refund_state::failed);
    }
  }
  while (is_money_back && r->refunds_reviewed < r->refunds.size()) {
    const auto& refund = r->refunds[r->refunds_reviewed++];
    if (auto withheld = withheld_from(*r, refund, level); withheld > 0)
      add_refund(r, owed_after_dispute(*r, refund, withheld, level), true);
  }
}

} // namespace

void apply_provider_change(reservation_handle r, const note_provider_change& c) {
  const auto& ctx = r.context();
  if (!c.report.currency.empty() && c.report.currency != r->currency)
    return ctx.refuse(errc::amount_mismatch, "the provider reports another currency than " + r->currency);
  auto effects_before = ctx.out.size();
  bool has_provider = r->pay.method == payment_method::card || r->pay.method == payment_method::redirect;
  bool has_records = has_provider && (r->state == reservation_state::confirmed || r->cancelled_by != 0);
  bool is_current = c.revision_known.value_or(r->revision) == r->revision;
  if (has_records)
    record_provider_refunds(r, c.report, is_current && c.refunds_known == r->refunds.size() && !r->pay.refunding);
  if ((has_records || (has_provider && r->is_cancelled_without_record())) && is_current && changes_dispute(*r, c))
    update_dispute(r, c.report);
  if (!c.accepted_by.empty() && is_current && split_of(*r).overlap == 0 && split_of(*r).moved == 0 && !r->pay.refunding)
    assign_all_to_goodwill(r, "the mismatch was accepted", c.accepted_by);
  if (ctx.out.size() > effects_before)
    advance_refunds(r);
  r.respond();
}

} // namespace sluice::domain
