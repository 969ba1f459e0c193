#include "domain/session/box_office/receivables.hpp"

#include "domain/model/money.hpp"
#include "domain/session/payment/refund_ledger.hpp"
#include "domain/session/session_context.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

constexpr std::chrono::hours day_length{24};
constexpr std::size_t reversals_max = 20;

bool is_owed_at_counter(const refund_record& refund) {
  return refund.state == refund_state::payout_due && !refund.is_forwarded;
}

void reverse_payment(reservation_handle r, const record_payment& c) {
  const auto& ctx = r.context();
  auto& sale = r->box_office.value();
  auto has_used_it = [](const refund_record& refund) {
    return refund.moved != 0 || (refund.amount > 0 && refund.replaced_by == 0 && !is_owed_at_counter(refund));
  };
  if (!sale.received)
    return ctx.refuse(errc::action_not_allowed, "no payment of this invoice is recorded");
  if (std::ranges::any_of(r->refunds, has_used_it))
    return ctx.refuse(errc::action_not_allowed,
                      "a part of this payment has been paid out or moved since, so the entry cannot be reversed");
  if (r->reversed.size() >= 2 * reversals_max)
    return ctx.refuse(errc::action_not_allowed, "this payment has been reversed too often");
  r->reversed.insert(r->reversed.end(), {sale.received->request, c.request});
  sale.is_unpaid = true;
  sale.received.reset();
  sale.received_as.reset();
  ctx.record(payment_noted{r.id(), ctx.user, "reversed", clipped(c.reason, reason_max), clipped(c.by, reason_max)});
  for (std::uint32_t number = 1; number <= r->refunds.size(); ++number) {
    auto& owed = r->refunds[number - 1];
    if (!is_owed_at_counter(owed))
      continue;
    auto credit = refund_by(refund_source::admin, "the payment was reversed", c.by);
    credit.amount = owed.amount;
    replace_by_next(r, owed);
    move_refund(r, number, refund_state::resolved);
    add_refund(r, std::move(credit), false);
  }
  advance_refunds(r);
  r.respond();
}

} // namespace

void receive_payment(reservation_handle r, const record_payment& c) {
  const auto& ctx = r.context();
  auto& sale = r->box_office.value();
  sale.is_unpaid = false;
  auto at = c.day ? std::min(std::max(*c.day + day_length / 2, r->created), ctx.now.wall) : ctx.now.wall;
  sale.received = payout_record{at, clipped(c.by, reason_max), c.request};
  sale.received_as = c.received_as;
  payment_noted noted{r.id(), ctx.user, "received", clipped(c.reason, reason_max), sale.received->by};
  noted.amount = c.amount.value_or(r->left());
  noted.original = sale.original;
  noted.received_as = c.received_as;
  noted.paid_at = c.day ? at : wall_time{};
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
  if (c.request != 0 && std::ranges::count(r->reversed, c.request) > 0)
    return c.reverses
               ? r.respond()
               : ctx.refuse(errc::idempotency_key_reused, "the payment with this key was reversed; use a new key");
  if (c.reverses)
    return reverse_payment(r, c);
  if (c.received_as && c.received_as != tender::cash && c.received_as != tender::terminal)
    return ctx.refuse(errc::bad_value, "an invoice is paid by transfer, in cash or at the terminal");
  if (c.day && (*c.day > ctx.now.wall || *c.day < r->created - day_length))
    return ctx.refuse(errc::bad_value, "the day of the payment must be between that of the booking and today");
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
