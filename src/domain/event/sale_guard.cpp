#include "domain/event/sale_guard.hpp"

#include "domain/model/feature_level.hpp"
#include "domain/model/payment/restores.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

/// Whether the seats in doubt could be anywhere, and so also in a block that a new definition adds.
bool awaits_all(const mismatches& m, const placed_event& placed) {
  return m.with_provider && m.stopped.size() == placed.blocks.size();
}

} // namespace

bool sale_guard::is_frozen(const entry_time& now, const reservation_id& id) const {
  return has_frozen(now) && state_.found.freezes(id);
}

bool sale_guard::has_frozen(const entry_time& now) const {
  return now.level >= freeze_level && state_.found.freezes_any();
}

void sale_guard::record_warm_up(event_context& ctx, const note_warm_up& c) {
  if (c.revision != ctx.placed().revision)
    return ctx.refuse(errc::action_not_allowed, "the event changed during its warm-up; run it again");
  state_.warm = {ctx.now().wall, c.failure};
  ctx.mark_board_changed();
  ctx.record(sale_checked{c.failure.empty() ? "warmed_up" : "warm_up_failed", {}, c.failure, c.by});
  ctx.respond(done{});
}

void sale_guard::follow_definition(event_context& ctx, const define_event& c, const placed_event* before) {
  state_.warm = {};
  if (!ctx.is_active(accounts_level))
    return;
  const auto& d = ctx.definition();
  auto is_paid = [&ctx](const event_definition& of) {
    auto has_price = [](const auto& category) { return category.price > 0; };
    return of.pays_externally() ||
           (ctx.is_active(type_prices_level) ? takes_money(of) : std::ranges::any_of(of.categories, has_price));
  };
  bool is_other_sale = before == nullptr || !is_paid(before->definition) || before->definition.payment != d.payment;
  auto found = state_.found;
  if (c.after_restore && is_other_sale && is_paid(d))
    found = stop_for_restore(ctx.placed(), found.awaits_list || !d.pays_externally(),
                             found.awaits_orders || d.pays_externally());
  else if (before != nullptr && awaits_all(found, *before))
    found.stopped = stop_for_restore(ctx.placed(), false, false).stopped;
  bool awaits_bookings = c.has_lost_bookings && before == nullptr;
  if (awaits_bookings && !found.is_waiting())
    found = stop_for_restore(ctx.placed(), false, false);
  found.awaits_operator = state_.found.awaits_operator || awaits_bookings;
  set_mismatches(ctx, std::move(found));
}

void sale_guard::set_mismatches(event_context& ctx, mismatches found) {
  const auto& blocks = ctx.placed().blocks;
  std::sort(found.stopped.begin(), found.stopped.end());
  std::erase_if(found.stopped, [&](block_number b) { return !b || b.value > blocks.size(); });
  std::sort(found.frozen.begin(), found.frozen.end());
  if (found.is_waiting()) // the sender may not know the latest definition
    found.stopped = stop_for_restore(ctx.placed(), false, false).stopped;
  if (found == state_.found)
    return;
  for (const auto& block : blocks)
    if (bool stops = std::ranges::binary_search(found.stopped, block.number); stops != is_stopped(block.number))
      ctx.send(ctx.address_of(block), sale_stop{stops});
  ctx.record(sale_checked{found.count > 0 ? "mismatch" : "agreed", {}, found.first, {}, found.stopped});
  state_.found = std::move(found);
  ctx.mark_board_changed();
}

std::optional<sale_settled> sale_guard::settle(event_context& ctx, const settle_mismatch& c, inventory& stock) const {
  const auto& blocks = ctx.placed().blocks;
  auto can_be_booked = [&](const wanted_part& part) {
    return is_stopped(part.block) && blocks[part.block.value - 1].area == part.area &&
           stock.find_or_add(part.block).available >= part.quantity + part.seats.size();
  };
  if (!std::all_of(c.parts.begin(), c.parts.end(), can_be_booked)) {
    ctx.refuse(errc::action_not_allowed, "the stock changed since it was compared; compare again");
    return std::nullopt;
  }
  ctx.record(sale_checked{c.what, c.mismatch, c.detail, c.by});
  ctx.respond(done{});
  if (!c.reservation || c.parts.empty())
    return std::nullopt;
  hold_id hold{c.reservation->bytes};
  reservation_moved booked{*c.reservation,           hold, {}, reservation_state::confirmed, 0, c.amount, "RESTORED",
                           ctx.definition().currency};
  for (const auto& part : c.parts) {
    const auto& block = blocks[part.block.value - 1];
    ctx.send(ctx.address_of(block), book_lost_sale{hold, part.seats, part.quantity});
    auto& told = booked.parts.emplace_back(priced_part{part.block, part.area, {}, part.quantity, block.category, 0});
    for (auto seat : part.seats)
      told.seats.push_back({seat, seat < block.seats.size() ? block.seats[seat].category : 0, 0});
    booked.seats += told.count();
  }
  sale_settled sale{booked.seats, c.amount};
  ctx.record(std::move(booked));
  return sale;
}

} // namespace sluice::domain
