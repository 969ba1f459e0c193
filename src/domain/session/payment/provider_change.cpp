#include "domain/session/payment/provider_change.hpp"

#include "domain/session/open_money/provider_refunds.hpp"
#include "domain/session/open_money/unassigned_money.hpp"
#include "domain/session/payment/disputes.hpp"
#include "domain/session/payment/refund_ledger.hpp"
#include "domain/session/replay/early_disputes.hpp"
#include "domain/session/session_context.hpp"

namespace sluice::domain {

namespace {

bool changes_dispute(const reservation& r, const note_provider_change& c) {
  auto reported = c.report.dispute;
  if (c.revision_known && reported == r.dispute) // a second dispute can end like the first
    return disputed_amount(r, c.report) != 0 && disputed_amount(r, c.report) != r.dispute_amount;
  if (!c.dispute_known)
    return reported > r.dispute && reported != dispute_state::inquiry;
  return *c.dispute_known == r.dispute && reported != r.dispute && reported != dispute_state::none;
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
    ctx.now.level >= unassigned_level ? update_dispute(r, c.report) : update_dispute_below_level_8(r, c.report);
  if (!c.accepted_by.empty() && is_current && split_of(*r).overlap == 0 && split_of(*r).moved == 0 && !r->pay.refunding)
    assign_all_to_goodwill(r, "the mismatch was accepted", c.accepted_by);
  if (ctx.out.size() > effects_before)
    advance_refunds(r);
  r.respond();
}

} // namespace sluice::domain
