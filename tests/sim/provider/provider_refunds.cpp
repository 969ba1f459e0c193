// What happens to a payment after its capture: refunds by Sluice, refunds in the provider's dashboard, and disputes.
#include "sim/provider/sim_provider.hpp"

#include "base/core/text/text_id.hpp"

namespace sluice::simulation {

using domain::call_fault;
using domain::dispute_state;
using domain::refund_state;

provider_answer sim_provider::refund(const provider_request& r, payment& p) {
  bool is_card = p.account.empty();
  bool is_itemised = !is_card || r.is_partial;
  auto number = r.details.refund_number;
  auto refuse = [&](const char* code) {
    if (!is_card)
      return error(bad_request, call_fault::invalid, code);
    auto refusal = say(refused_for_good, p);
    if (run_.has_accounts_level())
      refusal.reason = code;
    return refusal;
  };
  if (is_card && r.is_partial) {
    if (run_.settings.payments.whole_refunds_only)
      run_.fail("money", "a part of " + to_text(r.reservation) + " is refunded by a provider that cannot do that");
    for (const auto& known : p.refunds) // this provider pays a number at most once, whatever the key
      if (known.report.number == number)
        return say(ok, p);
  }
  if (forbids_refunds(p.dispute))
    return refuse("charge_disputed");
  auto amount = is_itemised ? r.amount : p.left();
  if (amount <= 0 || amount > p.left())
    return refuse("amount_too_large");
  if ((is_card || number > 0) && p.refunds_refused < 2 &&
      run_.strikes(fault::refund_refused, run_.settings.refund_refused)) {
    ++p.refunds_refused;
    return refuse("refund_refused");
  }
  if (number > 0 && p.refund_numbered(number) != nullptr)
    run_.fail("money", "refund " + std::to_string(number) + " of " + to_text(r.reservation) + " is paid twice");
  add_refund(r.reservation, p, number, amount, is_itemised);
  // Only refunds that Sluice records are followed.
  if (is_itemised && number > 0) {
    auto nth = p.refunds.size() - 1;
    const auto& habits = run_.settings.payments;
    bool is_pending = has_account_habit(fault::pending_refund, habits.pending_refund);
    bool fails = has_account_habit(fault::failed_refund, habits.failed_refund);
    if (is_pending)
      p.refunds[nth].report.state = refund_state::pending;
    if (is_pending && (!fails || accounts_dice_.coin()))
      move_refund_later(r.reservation, nth, refund_state::succeeded, accounts_dice_.between(0, 5 * second));
    if (fails) // later than any call that was on its way
      move_refund_later(r.reservation, nth, refund_state::failed, accounts_dice_.between(6 * second, 12 * second));
  }
  return say(ok, p);
}

void sim_provider::add_refund(const reservation_id& id, payment& p, std::uint32_t number, std::int64_t amount,
                              bool is_itemised) {
  p.refunds.push_back({{"re_" + std::to_string(++ids_made_), number, amount, refund_state::succeeded}, is_itemised});
  note_change(id);
}

void sim_provider::move_refund_later(const reservation_id& id, std::size_t nth, refund_state to, micros after) {
  run_.time.after(after, [this, id, nth, to] {
    auto& moved = ledger_.at(id).refunds.at(nth).report;
    moved.state = to;
    if (to == refund_state::failed)
      moved.failure = "expired_or_canceled_card";
    if (run_.telling())
      run_.say("provider " + to_text(id) + " refund " + std::to_string(moved.number) + " is " +
               std::string{word_of(to)});
    changed_unasked(id);
  });
}

void sim_provider::plan_later_changes(const reservation_id& id) {
  const auto& habits = run_.settings.payments;
  const auto& p = ledger_.at(id);
  if (!run_.has_accounts_level() || p.captured_after_error || (p.account.empty() && habits.whole_refunds_only))
    return;
  if (has_account_habit(fault::dashboard_refund, habits.dashboard_refund))
    run_.time.after(accounts_dice_.between(0, 10 * second), [this, id] { refund_in_dashboard(id); });
  if (has_account_habit(fault::dispute, habits.dispute))
    run_.time.after(accounts_dice_.between(second, 10 * second), [this, id] { open_dispute(id); });
}

void sim_provider::refund_in_dashboard(const reservation_id& id) {
  auto& p = ledger_.at(id);
  if (p.left() == 0 || p.dispute != dispute_state::none)
    return;
  auto amount = accounts_dice_.coin() ? p.left() : accounts_dice_.between(1, p.left());
  add_refund(id, p, 0, amount, true);
  if (run_.telling())
    run_.say("provider " + to_text(id) + " refunds " + std::to_string(amount) + " in its dashboard");
  changed_unasked(id);
}

void sim_provider::open_dispute(const reservation_id& id) {
  const auto& p = ledger_.at(id);
  if (p.left() == 0 || p.account == toss_account)
    return;
  bool is_inquiry = run_.level() >= domain::appeals_level && p.account == stripe_account && accounts_dice_.coin();
  move_dispute(id, is_inquiry ? dispute_state::inquiry : dispute_state::open);
}

/// An inquiry is closed or escalates. A decided dispute may be appealed, or be followed by a second one.
void sim_provider::move_dispute(const reservation_id& id, dispute_state to) {
  constexpr std::size_t reopened_before = 4; // changes
  auto& p = ledger_.at(id);
  p.dispute = to;
  p.dispute_history.push_back(to);
  if (run_.telling())
    run_.say("provider " + to_text(id) + " has a dispute that is " + std::string{word_of(to)});
  changed_unasked(id);
  bool may_reopen = run_.level() >= domain::appeals_level && p.dispute_history.size() < reopened_before;
  if (is_decided(to) && !(may_reopen && (to == dispute_state::lost || accounts_dice_.coin())))
    return;
  run_.time.after(accounts_dice_.between(second, 8 * second), [this, id, to] {
    auto other = to == dispute_state::open ? dispute_state::lost : dispute_state::open;
    move_dispute(id, to != dispute_state::won && accounts_dice_.coin() ? dispute_state::won : other);
  });
}

void sim_provider::changed_unasked(const reservation_id& id) {
  note_change(id);
  if (on_change)
    on_change(id);
}

} // namespace sluice::simulation
