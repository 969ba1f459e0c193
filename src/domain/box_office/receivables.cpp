#include "domain/box_office/receivables.hpp"

#include "domain/money.hpp"
#include "domain/payment/refund_ledger.hpp"
#include "domain/session/session_context.hpp"

namespace sluice::domain {

void receive_payment(reservation_handle r, const record_payment& c) {
  const auto& ctx = r.context();
  auto& sale = r->box_office.value();
  sale.is_unpaid = false;
  sale.received = payout_record{ctx.now.wall, clipped(c.by, reason_max), c.request};
  payment_noted noted{r.id(), ctx.user, "received", clipped(c.reason, reason_max), sale.received->by};
  noted.amount = c.amount.value_or(r->left());
  noted.original = sale.original;
  auto excess = refund_by(refund_source::admin, "paid for tickets that were already returned", c.by);
  excess.amount = noted.amount - r->left();
  excess.credited = -excess.amount;
  ctx.record(std::move(noted));
  if (excess.amount > 0)
    add_refund(r, std::move(excess), true);
  advance_refunds(r);
}

void pay_invoice(reservation_handle r, const record_payment& c) {
  const auto& ctx = r.context();
  const auto& sale = r->box_office;
  if (!sale || sale->paid_by != tender::invoice || !(sale->is_unpaid || sale->received))
    return ctx.refuse(errc::action_not_allowed, "this booking has no unpaid invoice");
  if (sale->received)
    return sale->received->request == c.request
               ? r.respond()
               : ctx.refuse(errc::action_not_allowed, "this payment was already recorded, by " + sale->received->by);
  if (auto amount = c.amount.value_or(r->left()); amount == 0 || amount < r->left() || amount > r->amount)
    return ctx.refuse(
        errc::amount_mismatch,
        "the invoice was for " + amount_text(r->amount, r->currency) + " " + r->currency + ", and " +
            amount_text(r->left(), r->currency) +
            " is due; give the amount that you received, between these two. For a discount, refund it first");
  receive_payment(r, c);
  r.respond();
}

} // namespace sluice::domain
