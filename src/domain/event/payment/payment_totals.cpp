#include "domain/event/payment/payment_totals.hpp"

#include <algorithm>

namespace sluice::domain {

open_money payment_totals::open() const {
  auto all = state_.open; // the older counters also have the bookings from below that level
  auto forwarded = all[open_kind::forwarded];
  all[open_kind::failed] = {state_.refunds_failed, state_.money_owed};
  all[open_kind::owed] = {state_.payouts_due - forwarded.count, state_.payout_amount - forwarded.amount};
  return all;
}

void payment_totals::add(event_context& ctx, const charges_changed& t) {
  state_.charges_open += t.by;
  state_.charges_resting += t.rests;
  state_.checkouts_open += static_cast<std::uint32_t>(t.checkouts);
  state_.checkouts_total += t.begun;
  state_.refunds_failed += static_cast<std::uint32_t>(t.failed);
  state_.money_owed += t.owed;
  state_.payouts_due += static_cast<std::uint32_t>(t.payouts);
  state_.payout_amount += t.payout;
  state_.rebookings_failed += static_cast<std::uint32_t>(t.rebookings);
  state_.open.add(t.open);
  // A payment that got stuck below `payment_recovery_level` was not counted.
  state_.payments_stuck =
      static_cast<std::uint32_t>(std::max<std::int64_t>(std::int64_t{state_.payments_stuck} + t.stuck, 0));
  ctx.mark_board_changed();
}

void payment_totals::describe(board_update& board) const {
  board.charges_open = static_cast<std::uint32_t>(std::max<std::int64_t>(state_.charges_open, 0));
  board.payments_stuck = state_.payments_stuck;
  board.checkouts_open = state_.checkouts_open;
  board.checkouts_total = state_.checkouts_total;
  board.refunds_failed = state_.refunds_failed;
  board.money_owed = state_.money_owed;
  board.payouts_due = state_.payouts_due;
  board.payout_amount = state_.payout_amount;
  board.rebookings_failed = state_.rebookings_failed;
  board.open = open();
}

} // namespace sluice::domain
