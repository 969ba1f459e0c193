// The providers' hosted pages, and what buyers do there.
#include "sim/provider/sim_provider.hpp"

#include "base/core/text/text_id.hpp"

namespace sluice::simulation {

using domain::call_fault;
using domain::payment_state;

provider_answer sim_provider::open_page(const provider_request& r, payment& p) {
  if (++p.pages > 1)
    run_.fail("money", "reservation " + to_text(r.reservation) + " gets a second page at the provider");
  create(r, p);
  p.is_open = true;
  if (p.account == stripe_account) {
    p.ref.checkout = "cs_" + std::to_string(++ids_made_);
  } else {
    p.ref.payment = "key_" + std::to_string(++ids_made_);
    p.is_hidden = has_account_habit(fault::hidden_payment, run_.settings.payments.hidden_payment);
  }
  return say(ok, p);
}

void sim_provider::pay_on_page(const reservation_id& id, const return_port& returned) {
  auto found = ledger_.find(id);
  if (found == ledger_.end() || !found->second.is_open || found->second.is_submitted)
    return;
  found->second.is_submitted = true;
  bool is_late = has_account_habit(fault::late_payment, run_.settings.payments.late_payment);
  auto takes = is_late ? accounts_dice_.between(second, very_late) : accounts_dice_.between(20, 400) * ms;
  run_.time.after(takes, [this, id, returned] {
    auto& p = ledger_.at(id);
    p.is_submitted = false;
    // Stripe's page shows a decline itself, and stays open for another card.
    if (p.is_open && p.account == stripe_account && has_account_habit(fault::declined, run_.settings.declined)) {
      if (accounts_dice_.below(4) != 0)
        pay_on_page(id, returned);
      return;
    }
    if (p.is_open)
      authorise_on_page(id, p);
    if (p.authorised > 0)
      returned({p.ref.payment, p.amount});
  });
}

void sim_provider::authorise_on_page(const reservation_id& id, payment& p) {
  p.is_mismatched = has_account_habit(fault::wrong_amount, run_.settings.payments.wrong_amount);
  if (p.is_mismatched) {
    auto what = p.account == stripe_account ? accounts_dice_.below(4) : 0;
    if (what == 3)
      p.mode = domain::account_mode::live;
    else if (what == 2)
      p.currency = "CHF";
    else
      p.amount += p.amount > 1 && accounts_dice_.coin() ? -1 : 1;
  }
  if (p.account == stripe_account)
    p.ref.payment = "pi_" + std::to_string(++ids_made_);
  p.is_open = false;
  p.authorised = p.amount;
  p.authorised_at = run_.time.now();
  if (run_.telling())
    run_.say("provider " + to_text(id) + " is authorised on its page" + (p.is_mismatched ? ", wrongly" : ""));
  note_change(id);
  send_webhook(id);
}

provider_answer sim_provider::capture_on_page(const provider_request& r, payment& p) {
  if (p.state() != payment_state::authorised || r.details.ref.payment != p.ref.payment)
    return error(bad_request, call_fault::invalid, "unexpected_state");
  if (p.account == toss_account && has_account_habit(fault::declined, run_.settings.declined)) {
    p.declined = true;
    auto declined = say(refused_for_good, p);
    declined.reason = "REJECT_CARD_PAYMENT";
    return declined;
  }
  if (p.account == stripe_account && has_account_habit(fault::capture_refused, run_.settings.capture_refused)) {
    p.voided = true; // the bank has withdrawn the authorisation
    return error(bad_request, call_fault::invalid, "charge_expired_for_capture");
  }
  if (r.amount != p.authorised)
    run_.fail("money", "reservation " + to_text(r.reservation) + " is captured with another amount than was approved");
  before_capture(r.reservation);
  take_money(r.reservation, p);
  return say(ok, p);
}

provider_answer sim_provider::cancel_on_page(const provider_request& r, payment& p) {
  bool closes_page = r.found == payment_state::open;
  if (closes_page && p.is_open && p.is_submitted && accounts_dice_.coin())
    authorise_on_page(r.reservation, p); // between Sluice's read and this call
  if (p.state() != (closes_page ? payment_state::open : payment_state::authorised))
    return error(bad_request, call_fault::invalid, "unexpected_state");
  p.is_open = false;
  (closes_page ? p.expired : p.voided) = true;
  note_change(r.reservation);
  send_webhook(r.reservation);
  return say(ok, p);
}

void sim_provider::send_webhook(const reservation_id& id) const {
  if (on_webhook && ledger_.at(id).pages > 0)
    on_webhook(id);
}

} // namespace sluice::simulation
