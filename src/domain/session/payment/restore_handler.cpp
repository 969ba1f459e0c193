#include "domain/session/payment/restore_handler.hpp"

#include "base/core/text/text_id.hpp"
#include "domain/model/changes/override_rules.hpp"
#include "domain/model/money.hpp"
#include "domain/session/payment/payment_saga.hpp"
#include "domain/session/payment/provider_calls.hpp"
#include "domain/session/rules/quota_usage.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

constexpr std::string_view restored_prefix = "restored:";
constexpr std::string_view restored_suffix =
    " (a payment that was recovered after a restore from a backup, and is not yet assigned to its buyer)";
constexpr std::size_t restored_owner_size = restored_prefix.size() + 32 + restored_suffix.size();
static_assert(restored_owner_size > 128, "a buyer's id must not be able to match");

bool is_complete(const restore_payment& c) {
  bool has_provider = c.method == payment_method::card || c.method == payment_method::redirect;
  auto is_short = [](const std::string& text) { return text.size() <= reason_max; };
  return c.amount >= 0 && c.amount <= amount_max && are_well_formed(c.parts) && (has_provider || !c.parts.empty()) &&
         c.method != payment_method::box_office && (c.method != payment_method::free || c.amount == 0) &&
         (c.method == payment_method::external ? is_valid_order_id(c.order_id) : c.order_id.empty()) &&
         is_short(c.currency) && is_short(c.account.name) && is_short(c.ref.checkout) && is_short(c.ref.payment);
}

reservation_handle add_restored(const session_context& ctx, reservation_table& reservations, const restore_payment& c) {
  auto r = reservations.add(ctx, c.reservation);
  r->hold = c.hold;
  r->fence = ctx.index;
  r->state = reservation_state::paying;
  r->reason = "RESTORED";
  r->amount = c.amount;
  r->currency = c.currency;
  r->created = ctx.now.wall;
  r->pay.method = c.method;
  r->pay.account = c.account;
  r->pay.ref = c.ref;
  r->order_id = c.order_id;
  r->restored = true;
  auto hold = c.parts.empty() ? std::nullopt : std::optional{c.hold};
  ctx.tell_event(owner_changed{c.reservation, hold, ctx.user});
  return r;
}

/// Empty unless `paid` has a valid price for every item.
std::vector<priced_part> with_paid_prices(const std::vector<priced_part>& parts, std::vector<line_item> paid) {
  std::vector<line_item> priced;
  for (auto item : items_of(parts)) {
    for (auto& old : paid) {
      if (std::tie(old.block, old.seat, old.type) != std::tie(item.block, item.seat, item.type) || old.price < 0 ||
          old.price > amount_max / std::max(count_of(parts), 1U))
        continue;
      auto& added = priced.emplace_back(item);
      added.quantity = std::min(item.quantity, old.quantity);
      added.price = old.price;
      added.includes.fee = std::min(item.includes.fee, old.price);
      item.quantity -= added.quantity;
      old.quantity -= added.quantity;
    }
    if (item.quantity > 0)
      return {};
  }
  return parts_of(std::move(priced));
}

/// A backup can have a hold, but lack its payment. The blocks free its seats before the payment's owner asks for them.
void end_paid_hold(const restore_handler::dependencies& d, const restore_payment& c) {
  auto paid = std::ranges::find_if(d.holds, [&](const auto& hold) {
    return !d.buyer.pins.contains(hold.first) && have_same_items(wanted_of(hold.second.parts), c.parts);
  });
  if (paid == d.holds.end())
    return;
  auto id = paid->first;
  d.holds.lapse(d.ctx, id);
  end_visit_if_done(d.ctx, d.buyer);
}

} // namespace

std::string restored_owner(const reservation_id& id) {
  return std::string{restored_prefix}.append(to_text(id)).append(restored_suffix);
}

bool is_restored_owner(std::string_view user) {
  return user.size() == restored_owner_size && user.starts_with(restored_prefix);
}

void restore_handler::on(const dependencies& d, const restore_payment& c) {
  if (d.ctx.user != restored_owner(c.reservation) || !is_complete(c))
    return d.ctx.refuse(errc::bad_value, "the payment's seats, amount, method or ids are not valid");
  if (auto known = d.reservations.open(d.ctx, c.reservation))
    return known->order_id == c.order_id
               ? known.respond()
               : d.ctx.refuse(errc::order_conflict, "the reservation was restored with another orderId");
  auto request = c;
  if (request.hold == hold_id{})
    request.hold = hold_id{c.reservation.bytes};
  for (auto& part : request.parts)
    sort_seats(part);
  d.ctx.tell_event(check_restore{std::move(request)});
}

void restore_handler::on(const dependencies& d, const restore_checked& t) {
  const auto& c = t.wish;
  if (auto owner = restored_owner(c.reservation); d.ctx.user != owner) {
    // Blocks, and the event's list of owners, could not tell the two apart.
    if (d.buyer.is_in_use(c.hold) || d.buyer.is_in_use(hold_id{c.reservation.bytes}))
      return d.ctx.refuse(errc::order_conflict,
                          "this is the id of a hold; send the reservationId that `book` returned");
    end_paid_hold(d, c);
    return d.ctx.tell_session(std::move(owner), t);
  }
  if (running_)
    return; // the first copy of the command answers the same client
  if (auto known = d.reservations.open(d.ctx, c.reservation))
    return known.respond();
  if (c.parts.empty()) {
    auto r = add_restored(d.ctx, d.reservations, c);
    r.move_to(reservation_state::failed);
    void_payment(r);
    count_charges(r, 1);
    return r.respond();
  }
  for (const auto& part : c.parts)
    d.ctx.tell_stock(part, hold_lost_sale{c.hold, d.ctx.user, part.seats, part.quantity});
  running_ = pending_restore{c, t.priced, c.parts.size(), {}};
}

void restore_handler::on(const dependencies& d, const part_held& t) {
  running_->held.push_back({t.block, t.seats.empty(), t.seats, t.quantity, t.category, t.price});
  count_reply(d);
}

void restore_handler::on(const dependencies& d, const part_refused& t) {
  running_->refused.why = t.why;
  for (auto s : t.taken)
    running_->refused.seats.emplace_back(t.block, s);
  count_reply(d);
}

void restore_handler::count_reply(const dependencies& d) {
  if (--running_->outstanding > 0)
    return;
  auto replies = std::move(*running_);
  running_.reset();
  const auto& c = replies.request;
  if (auto& refused = replies.refused; refused.why != errc::ok) {
    for (const auto& part : replies.held)
      d.ctx.tell_stock(part, release_hold_part{c.hold, d.ctx.index});
    std::sort(refused.seats.begin(), refused.seats.end());
    refused.detail = refused.why == errc::seat_not_available
                         ? "some of the payment's seats or places are held or sold; nothing was booked"
                         : "the event changed meanwhile; nothing was booked, try again";
    return d.ctx.respond(std::move(refused));
  }
  auto r = add_restored(d.ctx, d.reservations, c);
  r->parts = std::move(replies.priced.empty() ? replies.held : replies.priced);
  std::sort(r->parts.begin(), r->parts.end(), [](const auto& x, const auto& y) { return x.block < y.block; });
  // The prices may have changed since, and the refund of an item must be what was paid for it.
  auto as_paid = with_paid_prices(r->parts, items_of(c.paid));
  r->has_paid_prices = !as_paid.empty();
  if (r->has_paid_prices)
    r->parts = std::move(as_paid);
  else if (auto listed = price_of(r->parts); c.has_all_items && listed > 0 && listed != c.amount)
    r->parts = parts_of(discounted_to(c.amount, items_of(r->parts)));
  r.confirm_seats();
  d.saga.confirm(r);
  d.quotas.report(d.ctx, d.buyer);
  r.respond();
}

} // namespace sluice::domain
