// The part of an exchange or a rebooking in a seat block or an area. The feed gets the hold's whole part again, as if it had ended and begun
// anew, so that a consumer needs no knowledge of exchanges to count the stock.
#include "base/core/assert.hpp"
#include "domain/stock/area.hpp"
#include "domain/stock/seat_block.hpp"

#include <algorithm>
#include <iterator>

namespace sluice::domain {

void seat_block::on(const moment& at, const replace_part& t, effects& out) {
  bool is_booked = t.fence != 0;
  if (t.from)
    on(at, release_hold_part{*t.from, 0}, out);
  if (!t.before.empty() && is_booked)
    on(at, give_back{t.hold, t.fence, t.before.seats, 0, false}, out);
  else if (!t.before.empty())
    on(at, release_hold_part{t.hold, 0}, out);
  if (t.after.empty())
    return;
  for (auto s : t.after.seats) {
    SLUICE_ASSERT(s < state_.seats.size() && !is_taken(state_.seats[s].status), "an exchange took somebody's seat");
    mark(s, is_booked ? seat_status::confirmed : seat_status::held);
    state_.seats[s].hold = t.hold;
  }
  record(t.hold, stock_move::held, t.after.seats, out);
  if (is_booked) {
    state_.fences.insert_or_assign(t.hold, t.fence);
    record(t.hold, stock_move::confirmed, t.after.seats, out);
  } else {
    state_.holds.emplace(t.hold, block_hold{t.user, t.after.seats, t.deadline, 0});
    deadlines_.add(t.deadline, t.hold);
  }
}

void area::on(const moment&, const replace_part& t, effects& out) {
  bool is_booked = t.fence != 0;
  auto taken = state_.held + state_.confirmed;
  if (t.from)
    state_.shares.transfer(*t.from, t.hold, release(*t.from, 0, out));
  if (!t.before.empty() && is_booked)
    return_places(t.hold, t.before.quantity, out);
  else if (!t.before.empty())
    release(t.hold, 0, out);
  state_.shares.give_back(t.hold, t.before.quantity - std::min(t.before.quantity, t.after.quantity));
  if (t.after.empty())
    return;
  (is_booked ? state_.confirmed : state_.held) += t.after.quantity;
  SLUICE_ASSERT(state_.held + state_.confirmed <= taken, "an exchange took places that it had not held");
  record(t.hold, stock_move::held, t.after.quantity, out);
  if (is_booked) {
    record(t.hold, stock_move::confirmed, t.after.quantity, out);
  } else {
    state_.holds.add(t.hold, {t.user, t.after.quantity, t.deadline, 0});
    deadlines_.add(t.deadline, t.hold);
  }
}

void seat_block::on(const moment& at, const take_over_part& t, effects& out) {
  auto fence = state_.fences.find(t.from);
  SLUICE_ASSERT(fence != state_.fences.end(), "a rebooking took over seats that were not sold");
  give_back back{t.from, fence->second, {}};
  std::ranges::set_difference(t.after.seats, t.before.seats, std::back_inserter(back.seats));
  back.is_partial =
      std::ranges::count_if(state_.seats, [&](const auto& s) { return s.hold == t.from; }) > std::ssize(back.seats);
  on(at, back, out);
  on(at, give_back{t.hold, t.fence, t.before.seats}, out);
  on(at, replace_part{t.hold, t.fence, {}, {}, {}, t.after}, out);
}

void area::on(const moment&, const take_over_part& t, effects& out) {
  auto gained = t.after.quantity - t.before.quantity;
  state_.shares.transfer(t.from, t.hold, gained);
  return_places(t.from, gained, out);
  return_places(t.hold, t.before.quantity, out);
  state_.confirmed += t.after.quantity;
  record(t.hold, stock_move::held, t.after.quantity, out);
  record(t.hold, stock_move::confirmed, t.after.quantity, out);
}

} // namespace sluice::domain
