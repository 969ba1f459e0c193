// The end of a run: every reservation is settled, and agrees with the provider's ledger to the cent.
#include "sim/checkers/check_money.hpp"

#include "base/core/text/text_id.hpp"
#include "domain/model/payment/dispute_failures.hpp"

#include <algorithm>

namespace sluice::simulation {

using domain::refund_state;
using domain::reservation_state;

namespace {

bool is_settled(const booking& b) {
  bool awaits_refund = b.state == reservation_state::refund_pending && !b.has_refund(refund_state::payout_due);
  return !b.awaits_provider() && !awaits_refund && !b.has_refund(refund_state::pending);
}

/// An uncertain refund is also replaced when money is assigned to it. Its rest then waits for staff, or for the provider's total.
bool was_sent_again(const booking& b, const payment& p, const domain::refund_record& refund) {
  if (refund.replaced_by == 0)
    return false;
  const auto& next = b.refunds.at(refund.replaced_by - 1);
  return std::ranges::none_of(b.refunds, &domain::refund_record::needs_purpose) ||
         p.refund_numbered(next.number) != nullptr || was_sent_again(b, p, next);
}

bool has_payable_page(const booking& b, const payment& p) {
  return b.has_link && p.account == stripe_account && p.is_open;
}

} // namespace

bool money_checker::has_open_work() const {
  return std::any_of(bookings_.begin(), bookings_.end(), [this](const auto& known) {
    const auto& [id, b] = known;
    const auto* p = provider_.find(id);
    if (lines_.removed(b.event) || (p != nullptr && p->is_tampered))
      return false;
    bool is_not_undone = b.state == reservation_state::failed && p != nullptr && !differs_unpaid(b, *p).empty();
    return !is_settled(b) || is_not_undone;
  });
}

void money_checker::at_the_end() {
  for (const auto& [id, b] : bookings_)
    check_books(id, b);
  for (const auto& [id, p] : provider_.ledger())
    if (!bookings_.contains(id) && !p.is_added)
      run_.fail("money", "the provider knows reservation " + to_text(id) + ", nobody else does");
}

void money_checker::check_books(const reservation_id& id, const booking& b) {
  auto state = std::string{domain::word_of(b.state)};
  const auto* known = provider_.find(id);
  if (known != nullptr && known->is_tampered)
    return;
  // An event can be removed while the provider has yet to pay out a refund that it accepted.
  if (lines_.removed(b.event) ? b.awaits_provider() : !is_settled(b))
    return run_.fail("liveness", "reservation " + to_text(id) + " is still " + state +
                                     (b.has_refund(refund_state::pending) ? " with a pending refund" : ""));
  if (b.state == reservation_state::confirmed && lines_.cancelled_at(b.event))
    return run_.fail("money", "reservation " + to_text(id) + " is still CONFIRMED, although its event was cancelled");
  const payment none;
  const auto& p = known == nullptr ? none : *known;
  auto difference = p.captures > 1    ? "money moved more than once"
                    : b.was_confirmed ? differs_paid(b, p)
                                      : differs_unpaid(b, p);
  if (!difference.empty())
    run_.fail("money", "reservation " + to_text(id) + " is " + state + " at the end, " + difference);
}

std::string money_checker::differs_unpaid(const booking& b, const payment& p) const {
  // Operators may remove an event although a payment given up is still looked after.
  bool is_removed = lines_.removed(b.event);
  if (p.captured > 0 && !p.captured_after_error && !p.is_added)
    return "captured are " + std::to_string(p.captured) + " of " + std::to_string(b.amount);
  if (p.left() > 0 && !is_removed)
    return "its late capture was never refunded";
  bool is_money_held = p.state() == domain::payment_state::authorised && p.account != toss_account;
  if (is_money_held && !(is_removed && p.authorised_at > b.failed_at))
    return "the authorisation was never voided";
  return has_payable_page(b, p) ? "its page is still open" : "";
}

std::string money_checker::differs_paid(const booking& b, const payment& p) const {
  if (p.captured != (is_paid_outside(b.method) ? 0 : b.amount))
    return "captured are " + std::to_string(p.captured) + " of " + std::to_string(b.amount);
  if (p.captured == 0 || (lines_.removed(b.event) && run_.has_accounts_level())) // later changes reach nobody
    return {};
  bool is_refunded_whole = b.state == reservation_state::refunded && b.refunds.empty(); // below feature level 5
  std::int64_t paid_out = is_refunded_whole ? b.amount : 0;
  for (const auto& refund : b.refunds) {
    const auto* theirs = p.refund_numbered(refund.number);
    if (theirs != nullptr && (refund.state == refund_state::failed || was_sent_again(b, p, refund)))
      return "refund " + std::to_string(refund.number) + " was paid, and is also owed or was sent again";
    if (refund.state == refund_state::succeeded || (theirs != nullptr && refund.replaced_by == 0))
      paid_out += refund.amount;
  }
  // A refund in the dashboard that overlaps one that is owed, or was paid in another way, has no record of its own.
  auto claimed = is_refunded_whole ? b.amount : refunded_amount(b.refunds);
  if (p.refunded() < paid_out || p.refunded() > claimed)
    return "the provider has refunded " + std::to_string(p.refunded()) + ", Sluice counts " + std::to_string(paid_out) +
           " as paid and " + std::to_string(claimed - paid_out) + " as owed or resolved";
  auto is_settled_by_bank = [](const domain::refund_record& refund) {
    return domain::is_settled_by_dispute(refund.failure);
  };
  if (b.dispute == domain::dispute_state::won &&
      (std::min(b.withheld, b.left()) > 0 || std::ranges::any_of(b.refunds, is_settled_by_bank)))
    return "its dispute is won, but what the lost one withheld is neither refunded nor owed";
  return b.dispute == p.dispute ? "" : "its dispute is " + std::string{word_of(p.dispute)} + " at the provider";
}

} // namespace sluice::simulation
