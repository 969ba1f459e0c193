// What happens at the provider, and how staff settle money that is owed.
#include "model/operations.hpp"

#include <utility>

namespace sluice::model {

namespace {

void reconcile(sale& s, const booking& b, const std::string& news) {
  s.api.note("reconciliation of " + b.id + " finds " + news);
  auto& payment = s.provider.payments[b.id];
  payment.record.refunded = payment.refunded();
  s.office.reconcile(b.id, payment.record);
}

booking* undisputed_payment(sale& s, dice& d) {
  return d.pick(s.bookings, [](const booking& b) { return b.has_provider() && !b.is_disputed(); });
}

void advance_dispute(sale& s, dice& d) {
  using enum domain::dispute_state;
  auto* b = d.pick(s.bookings,
                   [&](const booking& one) { return one.is_disputed() || s.provider.payments[one.id].balance() > 0; });
  if (b == nullptr)
    return;
  auto& payment = s.provider.payments[b->id];
  auto& state = payment.record.dispute;
  state = state == none   ? d.one_of({inquiry, open, open, lost})
          : state == open ? d.one_of({won, lost})
          : state == lost ? won
                          : open;
  payment.record.lost_to_disputes = state == lost ? payment.balance() : 0;
  b->set_dispute(std::string{word_of(state)});
  reconcile(s, *b, "the dispute " + b->dispute);
}

void refund_in_dashboard(sale& s, dice& d) {
  constexpr std::int64_t amount = 333; // no other refund has it, so it settles none
  auto* b = undisputed_payment(s, d);
  if (b == nullptr || b->revenue() < amount)
    return;
  b->give_back({}, amount);
  s.provider.payments[b->id].refund_in_dashboard(amount);
  reconcile(s, *b, "a refund in the dashboard");
}

void fail_refund_later(sale& s, dice& d) {
  auto* b = undisputed_payment(s, d);
  auto* refund = b != nullptr
                     ? d.pick(s.provider.payments[b->id].record.refunds, [](const auto& r) { return r.number != 0; })
                     : nullptr;
  if (refund == nullptr)
    return;
  refund->state = domain::refund_state::failed;
  reconcile(s, *b, "that " + refund->provider_id + " has failed");
}

void switch_refunds(sale& s, dice&) {
  s.provider.refuses_refunds = !s.provider.refuses_refunds;
  s.api.note(s.provider.refuses_refunds ? "the provider refuses refunds" : "the provider accepts refunds");
}

/// Staff return a moved booking's money in the provider's dashboard, and a colleague retries its refund.
void refund_moved_in_dashboard(sale& s, booking& b, std::int64_t debt, const request& resolve) {
  auto& payment = s.provider.payments[b.source->id];
  payment.refund_in_dashboard(debt);
  reconcile(s, *b.source, "that moved value was refunded in the dashboard");
  auto refunds = payment.record.refunds.size();
  auto retry = resolve;
  retry.body["retry"] = "true";
  s.api.send(retry);
  expect(payment.balance() == 0 || s.api.send(resolve).is_ok(), "staff can confirm a refund in the dashboard", b.id);
  expect_equal(payment.record.refunds.size(), refunds, "a refund in the dashboard is not paid again", b.id);
  b.forward(debt);
}

bool has_dashboard_refund(sale& s, const booking& b) {
  return b.has_provider() &&
         std::ranges::any_of(s.provider.payments[b.id].record.refunds, [](const auto& r) { return r.number == 0; });
}

void settle_debt(sale& s, dice& d) {
  auto debts = s.api
                   .get("/admin/v1/events/" + std::string{d.one_of({"friday", "friday", "saturday"})} +
                        "/refunds?state=owed")["refunds"]
                   .items();
  const auto* debt = d.pick(debts);
  if (debt == nullptr)
    return;
  auto found = std::ranges::find(s.bookings, (*debt)["reservationId"].text(), &booking::id);
  expect(found != s.bookings.end(), "the list of money owed agrees", debt->json());
  auto& b = *found;
  auto refund = (*debt)["refund"];
  request resolve{"POST",
                  "/admin/v1/reservations/" + b.id + "/refunds/" + refund["number"].json() + "/resolve",
                  {{"reason", R"("settled")"}}};
  bool can_forward = b.has_moved_online_payment();
  expect(!can_forward || !s.api.send(resolve).is_ok(), "an online payment is not returned in cash");
  if (can_forward && b.source->has_provider() && b.source->dispute.empty() && b.source->refunded == 0 && d.chance(50)) {
    refund_moved_in_dashboard(s, b, refund["amount"].number(), resolve);
  } else if (d.chance(40) || can_forward) {
    resolve.body["retry"] = "true";
    if (can_forward && has_dashboard_refund(s, b.original())) // refunds in the dashboard were goodwill
      resolve.body["payAnyway"] = "true";
    expect_equal(s.api.send(resolve).is_ok(), can_forward || (b.has_provider() && !b.is_disputed()),
                 "money owed can be settled");
    if (can_forward)
      b.forward(refund["amount"].number());
  } else if (b.has_provider() && !b.is_disputed() && d.chance(40)) {
    s.provider.payments[b.id].refund_in_dashboard(refund["amount"].number());
    if (d.chance(50) || b.paid_by_hand > 0) // as the manual asks
      s.api.send(resolve);
    reconcile(s, b, "that the debt was paid in the dashboard");
  } else {
    expect(s.api.send(resolve).is_ok(), "money owed can be settled");
    b.paid_by_hand += refund["amount"].number();
    expect(b.has_provider() || !s.api.send(resolve).is_ok(), "a second clerk's payout is refused");
  }
}

/// The customer pays what is due, or the invoice as it was before their returns.
void pay_invoice(sale& s, dice& d) {
  auto* b = d.pick(s.bookings, [](const booking& one) { return one.payment == "invoice"; });
  if (b == nullptr)
    return;
  request call{"POST", "/admin/v1/reservations/" + b->id + "/payment", {{"reason", R"("bank statement")"}}};
  bool pays_all = d.chance(40) || b->revenue() == 0;
  if (pays_all)
    call.body["amount"] = std::to_string(b->amount);
  expect_equal(s.api.send(call).is_ok(), !b->is_paid, "the payment of an invoice is recorded once", b->id);
  if (!std::exchange(b->is_paid, true) && pays_all)
    b->refunded = std::exchange(b->credited, 0);
}

void resolve_rebooking(sale& s, dice& d) {
  if (const auto* b = d.pick(s.bookings, [](const booking& one) { return one.replaced_refund; }))
    s.api.send({"POST", "/admin/v1/reservations/" + b->id + "/rebooking/resolve", {{"reason", R"("checked")"}}});
}

} // namespace

operation_list money_operations() {
  return {
      {"advance a dispute", 3, advance_dispute},
      {"refund in the dashboard", 1, refund_in_dashboard},
      {"fail a refund later", 2, fail_refund_later},
      {"refuse or accept refunds", 2, switch_refunds},
      {"settle money owed", 4, settle_debt},
      {"resolve a rebooking", 1, resolve_rebooking},
      {"pay an invoice", 2, pay_invoice},
  };
}

} // namespace sluice::model
