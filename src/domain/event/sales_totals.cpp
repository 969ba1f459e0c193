#include "domain/event/sales_totals.hpp"

#include "domain/model/feature_level.hpp"

#include <algorithm>

namespace sluice::domain {

std::uint32_t sales_totals::seats_per_buyer(std::uint32_t limit_per_user) const {
  constexpr std::uint64_t at_first = 2;
  constexpr std::uint64_t enough = 5; // purchases, before their average counts
  auto average = state_.purchases < enough ? at_first : (state_.purchased + state_.purchases / 2) / state_.purchases;
  return static_cast<std::uint32_t>(std::clamp<std::uint64_t>(average, 1, limit_per_user));
}

void sales_totals::add(event_context& ctx, const sale_settled& t) {
  state_.sold = static_cast<std::uint64_t>(static_cast<std::int64_t>(state_.sold) + t.seats);
  state_.revenue += t.amount;
  state_.test_revenue += t.test_amount;
  if (t.seats > 0) {
    state_.last_sale = ctx.now().wall;
    if (ctx.is_active(schedule_level) && !t.is_by_operator && t.seats > t.extras) {
      state_.purchases += t.people;
      state_.purchased += static_cast<std::uint64_t>(t.seats) - t.extras;
    }
  }
  ctx.mark_board_changed();
}

void sales_totals::add(event_context& ctx, const check_ins_changed& t) {
  state_.checked_in = t.by > 0 ? state_.checked_in + 1 : state_.checked_in - 1;
  ctx.mark_board_changed();
}

void sales_totals::note_opening(const event_context& ctx) {
  if (state_.sold == 0 && state_.sold_out == wall_time{} && ctx.is_active(schedule_level))
    state_.opened = ctx.now().wall;
}

void sales_totals::detect_sell_out(event_context& ctx, const stock_counts& stock) {
  bool is_all_paid = state_.sold > 0 && state_.sold == stock.available + stock.held + stock.confirmed;
  if (is_all_paid && state_.opened != wall_time{} && state_.sold_out == wall_time{}) {
    state_.sold_out = ctx.now().wall;
    ctx.mark_board_changed();
  }
}

void sales_totals::describe(board_update& board) const {
  board.sold = state_.sold;
  board.revenue = state_.revenue;
  board.test_revenue = state_.test_revenue;
  board.opened = state_.opened;
  board.sold_out = state_.sold_out;
  board.checked_in = state_.checked_in;
}

} // namespace sluice::domain
