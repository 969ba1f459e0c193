// Payments that a cluster restored from a backup does not know. Each gets a session of its own, until an operator assigns it
// to its buyer. The event keeps the list of their owners.
#include "domain/session/session.hpp"

#include "base/core/text/letters.hpp"
#include "base/core/text/text_id.hpp"

#include <algorithm>
#include <memory>
#include <utility>

namespace sluice::domain {

namespace {

constexpr std::string_view restored_prefix = "restored:";
constexpr std::string_view restored_suffix =
    " (a payment that was recovered after a restore from a backup, and is not yet assigned to its buyer)";
constexpr std::size_t restored_owner_size = restored_prefix.size() + 32 + restored_suffix.size();
static_assert(restored_owner_size > 128, "a buyer's id must not be able to match");

bool is_complete(const restore_payment& c) {
  constexpr std::int64_t amount_max = std::int64_t{1} << 53;
  bool has_provider = c.method == payment_method::card || c.method == payment_method::redirect;
  auto is_short = [](const std::string& text) { return text.size() <= reason_max; };
  return c.amount >= 0 && c.amount <= amount_max && are_well_formed(c.parts) && (has_provider || !c.parts.empty()) &&
         c.method != payment_method::box_office && (c.method != payment_method::free || c.amount == 0) &&
         (c.method == payment_method::external ? is_valid_order_id(c.order_id) : c.order_id.empty()) &&
         is_short(c.currency) && is_short(c.account.name) && is_short(c.ref.checkout) && is_short(c.ref.payment);
}

} // namespace

std::string restored_owner(const reservation_id& id) {
  return std::string{restored_prefix}.append(to_text(id)).append(restored_suffix);
}

bool is_restored_owner(std::string_view user) {
  return user.size() == restored_owner_size && user.starts_with(restored_prefix);
}

void session::on(const moment&, const restore_payment& c, effects& out) {
  auto say = [&](reply body) { out.push_back(answer{std::move(body)}); };
  if (user_ != restored_owner(c.reservation) || !is_complete(c))
    return say(refusal{errc::bad_value, "the payment's seats, amount, method or ids are not valid", {}});
  if (auto known = state_.reservations.find(c.reservation); known != state_.reservations.end())
    return known->second.order_id == c.order_id
               ? say(describe(known->first, known->second))
               : say(refusal{errc::order_conflict, "the reservation was restored with another orderId", {}});
  auto wish = c;
  if (wish.hold == hold_id{})
    wish.hold = hold_id{c.reservation.bytes};
  for (auto& part : wish.parts)
    sort_seats(part);
  out.push_back(tell{entity_ref::of_event(event_), check_restore{std::move(wish)}});
}

void session::on(const moment& at, const restore_checked& t, effects& out) {
  const auto& c = t.wish;
  if (auto owner = restored_owner(c.reservation); user_ != owner) {
    // Blocks, and the event's list of owners, could not tell the two apart.
    auto is_in_use = [this](const hold_id& id) { return state_.holds.contains(id) || reservation_of(id) != nullptr; };
    if (is_in_use(c.hold) || is_in_use(hold_id{c.reservation.bytes}))
      return out.push_back(answer{
          refusal{errc::order_conflict, "this is the id of a hold; send the reservationId that `book` returned", {}}});
    return out.push_back(tell{entity_ref::of_session(event_, std::move(owner)), t});
  }
  if (restoring_)
    return; // the first copy of the command answers the same asker
  if (state_.reservations.contains(c.reservation))
    return on(at, report_reservation{c.reservation}, out);
  if (c.parts.empty()) {
    auto& r = add_restored(at, c, out);
    move_to(at, c.reservation, r, reservation_state::failed, out);
    give_up(at, c.reservation, r, out);
    count_charge(1, out);
    out.push_back(answer{describe(c.reservation, r)});
    return;
  }
  for (const auto& part : c.parts)
    out.push_back(tell{entity_ref::of_stock(event_, part.block, part.area),
                       hold_lost_sale{c.hold, user_, part.seats, part.quantity}});
  restoring_ = asked_restore{c, t.priced, c.parts.size(), {}};
}

void session::settle_restore(const moment& at, effects& out) {
  if (--restoring_->outstanding > 0)
    return;
  auto asked = std::move(*restoring_);
  restoring_.reset();
  const auto& c = asked.request;
  if (auto& refused = asked.refused; refused.why != errc::ok) {
    for (const auto& part : asked.held)
      out.push_back(tell{block_of(part), release_hold_part{c.hold, at.index}});
    std::sort(refused.seats.begin(), refused.seats.end());
    refused.detail = refused.why == errc::seat_not_available
                         ? "some of the payment's seats or places are held or sold; nothing was booked"
                         : "the event changed meanwhile; nothing was booked, try again";
    out.push_back(answer{std::move(refused)});
    return;
  }
  auto& r = add_restored(at, c, out);
  r.parts = std::move(asked.priced.empty() ? asked.held : asked.priced);
  std::sort(r.parts.begin(), r.parts.end(), [](const auto& x, const auto& y) { return x.block < y.block; });
  confirm_parts(r, out);
  confirm(at, c.reservation, r, out);
  tell_types(out);
  out.push_back(answer{describe(c.reservation, r)});
}

reservation& session::add_restored(const moment& at, const restore_payment& c, effects& out) {
  auto& r = state_.reservations[c.reservation];
  r.hold = c.hold;
  r.fence = at.index;
  r.state = reservation_state::paying;
  r.reason = "RESTORED";
  r.amount = c.amount;
  r.currency = c.currency;
  r.created = at.now.wall;
  r.pay.method = c.method;
  r.pay.account = c.account;
  r.pay.ref = c.ref;
  r.order_id = c.order_id;
  r.restored = true;
  auto hold = c.parts.empty() ? std::nullopt : std::optional{c.hold};
  out.push_back(tell{entity_ref::of_event(event_), owner_changed{c.reservation, hold, user_}});
  return r;
}

void session::on(const moment&, const report_reservation& t, effects& out) {
  if (const auto* r = find_or_refuse(t.id, out))
    out.push_back(answer{describe(t.id, *r)});
}

void session::on(const moment&, const assign_reservation& c, effects& out) {
  auto refuse = [&](errc why, const char* detail) { out.push_back(answer{refusal{why, detail, {}}}); };
  if (!is_valid_user(c.user))
    return refuse(errc::bad_id, "userId must be 1 to 128 bytes of UTF-8 without control characters");
  auto found = state_.reservations.find(c.reservation);
  if (found == state_.reservations.end()) {
    out.push_back(tell{entity_ref::of_event(event_), check_assignment{c, user_}});
    return;
  }
  auto& r = found->second;
  if (!r.restored)
    return refuse(errc::action_not_allowed, "only a reservation that was restored can be assigned");
  if (c.user == user_) {
    out.push_back(answer{describe(c.reservation, r)});
    return;
  }
  if (r.state != reservation_state::confirmed)
    return refuse(errc::action_not_allowed, "only a CONFIRMED reservation can be assigned");
  if (r.pay.step) // its charge belongs to this session
    return refuse(errc::payment_running, "a refund of the reservation is being sent; try again when it is done");
  add_tickets(state_.types_counted, r.parts, -1); // the event goes on counting them
  out.push_back(tell{entity_ref::of_session(event_, c.user),
                     adopt_reservation{c, std::make_shared<const reservation>(std::move(r)), user_}});
  state_.reservations.erase(found);
  std::erase_if(state_.keys, [&](const auto& entry) { return entry.second.reservation == c.reservation; });
}

void session::on(const moment& at, const adopt_reservation& t, effects& out) {
  const auto& id = t.wish.reservation;
  // The backup may have had the same payment in progress. If that has failed and is settled, the booking replaces it.
  auto known = state_.reservations.find(id);
  if (known != state_.reservations.end() && !t.from.empty() &&
      (known->second.state != reservation_state::failed || known->second.pay.step)) {
    out.push_back(tell{entity_ref::of_session(event_, t.from), adopt_reservation{t.wish, t.booking, {}}});
    out.push_back(answer{refusal{errc::action_not_allowed, "this user has another record of the same payment", {}}});
    return;
  }
  auto& r = state_.reservations.insert_or_assign(id, *t.booking).first->second;
  add_tickets(state_.types_counted, r.parts);
  out.push_back(tell{entity_ref::of_event(event_), owner_changed{id, r.hold, user_}});
  if (t.from.empty())
    return;
  r.changed = at.now.wall;
  out.push_back(fact{payment_noted{id, user_, "assigned", clipped(t.wish.reason, reason_max),
                                   clipped(t.wish.by, reason_max), r.pay.ref}});
  announce(id, r, out);
  out.push_back(answer{describe(id, r)});
}

} // namespace sluice::domain
