#include "domain/session/rebooking/replaced_booking.hpp"

#include "domain/model/billing/tax_statement.hpp"
#include "domain/model/exchange/exchange_rules.hpp"
#include "domain/model/payment/restores.hpp"
#include "domain/session/buyer_view.hpp"
#include "domain/session/changes/return_steps.hpp"
#include "domain/session/idempotency/key_store.hpp"
#include "domain/session/payment/refund_ledger.hpp"
#include "domain/session/purchase_limit.hpp"
#include "domain/session/rebooking/pin_rules.hpp"
#include "domain/session/rules/return_dependants.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

bool has_pin(const reservation& r, const replaced_items& old) {
  return r.pin && r.pin->ref == old.pin;
}

const refund_record* return_for(const reservation& r, const reservation_id& booking) {
  auto found = std::ranges::find(r.refunds, std::optional{booking}, &refund_record::rebooked_to);
  return found == r.refunds.end() ? nullptr : &*found;
}

/// Whether the cancellation of their date or area has returned all the old items.
bool are_cancelled(const reservation& r, const replaced_items& old) {
  std::vector<line_item> returned;
  for (const auto& refund : r.refunds)
    if (refund.source == refund_source::event)
      std::ranges::copy(items_of(refund.parts), std::back_inserter(returned));
  return !returned.empty() && divide(parts_of(std::move(returned)), old.parts);
}

/// Pinned items leave a booking only with a cancelled area, or with an item that they require.
refund_plan plan_for_pinned(const reservation& r, std::vector<wanted_part> wanted, std::uint32_t level) {
  std::erase_if(wanted, [&](const wanted_part& part) { return !divide(r.parts, {part}); });
  auto parts = divide(r.parts, wanted).value_or(divided_parts{{}, r.parts});
  auto value = r.value_of(parts, level);
  return {std::move(parts), value};
}

/// The refund of a move depends on the new items, unless the operator has set it.
bool may_pay_out(const reservation& r, const replaced_items& old, const refund_plan& plan) {
  return plan.amount > 0 && old.amount != 0 && r.pays_out(source_of(old));
}

} // namespace

void replaced_booking_handler::check_pins() {
  reservations_.open_each(ctx_, [this](reservation_handle r) {
    if (!r->pin || ctx_.now.log < r->pin->check_at)
      return;
    r->pin->check_at = ctx_.now.log + pin_ref::interval;
    send_to_event(ctx_.out, ctx_.event, r->pin->ref.event, check_pin{r.id(), ctx_.event, r->pin->ref});
  });
}

void replaced_booking_handler::on(const relayed<pin_items>& t) {
  const auto& old = t.message.old;
  auto r = reservations_.open_or_refuse(ctx_, old.reservation);
  if (!r)
    return;
  if (auto why = why_pin_is_stale(ctx_, old))
    return ctx_.respond(std::move(*why));
  if (r->pin && old.pin && !has_pin(*r, old) && old.pin->request != 0 && r->pin->ref.request == old.pin->request)
    return ctx_.respond(key_in_use_refusal());
  auto planned = has_pin(*r, old) ? plan_replacement(*r, old, ctx_.now.level) : items_to_replace(ctx_, buyer_, old);
  if (auto* why = std::get_if<refusal>(&planned))
    return ctx_.respond(std::move(*why));
  const auto& plan = std::get<refund_plan>(planned);
  if (t.is_frozen && (old.by.empty() || may_pay_out(*r, old, plan)))
    return ctx_.respond(frozen_refusal());
  auto dependants =
      t.requirements ? dependants_of_return(*t.requirements, buyer_, old.reservation, plan.parts) : return_dependants{};
  if (old.by.empty() && dependants.is_any_used)
    return ctx_.respond(used_dependant_refusal());
  if (old.pin && !has_pin(*r, old))
    r->pin = item_pin{*old.pin, old.parts, ctx_.now.log + pin_ref::interval + std::chrono::seconds{1}};
  auto preview = preview_of_return(*r, plan.parts, plan.amount);
  dependants.add_to(preview);
  ctx_.respond(std::move(preview));
}

void replaced_booking_handler::on(const relayed<release_pin>& t) {
  auto r = reservations_.open(ctx_, t.message.reservation);
  if (r && r->pin && r->pin->ref.id == t.message.pin)
    r->pin.reset();
}

void replaced_booking_handler::on(const relayed<replace_items>& t) {
  const auto& [booking, event, old] = t.message;
  auto r = reservations_.open(ctx_, old.reservation);
  replacement_settled outcome{booking};
  if (auto why = r ? replace(r, t) : errc::reservation_unknown; why != errc::ok) {
    outcome.failure = code_of(why);
    outcome.are_items_gone = r && ctx_.now.level >= open_money_level && are_cancelled(*r, old);
  } else if (old.is_pinned) {
    const auto* made = return_for(*r, booking);
    outcome.refunded = made != nullptr ? made->amount : 0;
    if (const auto& sale = r->box_office)
      outcome.original = sale->paid_by == tender::moved ? sale->original : sale->received_as.value_or(sale->paid_by);
  }
  if (r && has_pin(*r, old))
    r->pin.reset();
  send_to_event(ctx_.out, ctx_.event, event, std::move(outcome));
}

errc replaced_booking_handler::replace(reservation_handle r, const relayed<replace_items>& t) {
  const auto& [booking, event, old] = t.message;
  if (return_for(*r, booking) != nullptr)
    return errc::ok;
  auto next = reservations_.open(ctx_, booking);
  bool is_own = next && next->is_replacing() && next->replaces->old == old && old.is_pinned && !old.pin;
  bool is_pinned = is_own || has_pin(*r, old);
  if (is_own ? next->state != reservation_state::confirmed : !old.carried.empty())
    return errc::event_closed;
  // A cancellation has returned them. That is no success if another rebooking made it, or if this one needs their money or stock.
  if (r->cancelled_by != 0)
    return old.is_paid_out || old.moved || !old.carried.empty() || r->refunds.at(r->cancelled_by - 1).rebooked_to
               ? errc::item_not_owned
               : errc::ok;
  if (!is_pinned && !next && ctx_.now.level >= pin_level && pinned_items(buyer_, old.reservation))
    return errc::not_exchangeable;
  bool is_promised = is_pinned && old.by.empty(); // the buyer has paid, so even a dispute does not stop it
  auto planned =
      is_promised ? plan_for_pinned(*r, old.parts, ctx_.now.level) : plan_replacement(*r, old, ctx_.now.level);
  if (const auto* why = std::get_if<refusal>(&planned))
    return why->why == errc::bad_value ? errc::item_not_owned : why->why;
  auto& plan = std::get<refund_plan>(planned);
  bool may_be_refunded = t.is_frozen && may_pay_out(*r, old, plan); // before the restore
  if (may_be_refunded && !is_promised)
    return errc::reservation_frozen;
  if (!net_parts(old.carried, plan.parts.returned).empty())
    return errc::item_not_owned;
  if (old.moved && *old.moved + old.refund > plan.amount)
    return errc::refund_too_large;
  if (is_own)
    hand_over(*r, plan.parts.returned, *next);
  auto refund = refund_by(source_of(old), {}, old.by);
  refund.state = first_state(*r, old.is_paid_out);
  refund.rebooked_to = booking;
  refund.keeps_dependants = old.keeps_dependants;
  if (may_be_refunded)
    leave_to_reconciliation(*r, refund);
  if (!is_promised) {
    refund.amount = old.moved ? old.refund : plan.amount;
    refund.moved = old.moved.value_or(0);
    if (!old.moved_shares.empty())
      refund.given_up = shares_beyond(plan.parts.returned, old.moved_shares);
    refund.withheld = plan.withheld;
    make_refund(r, std::move(refund), std::move(plan.parts), old.carried);
  } else if (!plan.parts.returned.empty()) {
    return_items(r, std::move(refund), std::move(plan.parts), old.carried);
  }
  return errc::ok;
}

void replaced_booking_handler::hand_over(const reservation& old, const std::vector<priced_part>& returned,
                                         reservation& next) {
  for (auto& block : block_changes(next.own_stock(next.parts), next.parts))
    ctx_.tell_stock(block, take_over_part{next.hold, next.fence, old.hold, block.before, block.after});
  next.replaces.value().old.carried.clear();
  limit_.hand_over(ctx_, buyer_, old, count_of(returned, buyer_.extras()), next);
}

} // namespace sluice::domain
