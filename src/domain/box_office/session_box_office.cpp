// A box office booking is a routed hold that the blocks pin at once, and that the session confirms in the same log entry.
// It leaves the guest's own visit alone, and calls no payment provider.
#include "base/core/planted.hpp"
#include "domain/idempotency/request_keys.hpp"
#include "domain/session/session.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

std::optional<refusal> why_malformed_booking(const book_at_box_office& c) {
  auto refuse = [](std::string detail) { return refusal{errc::bad_value, std::move(detail), {}}; };
  if (c.parts.empty() && !c.best)
    return refuse("a booking needs seats or places");
  if (!are_well_formed(c.parts) || (c.best && !c.best->is_well_formed()))
    return refuse("a booking names a seat or block twice, or nothing");
  if (!c.order_id.empty() && !is_valid_order_id(c.order_id))
    return refuse(std::string{"orderId "} + order_id_rule);
  if (c.sale.reason.size() > reason_max || c.contact.name.size() > guest_name_bytes_max ||
      c.contact.email.size() > email_bytes_max)
    return refuse("the reason, the name or the e-mail address is too long");
  return std::nullopt;
}

} // namespace

void session::on(const moment& at, const book_at_box_office& c, effects& out) {
  if (booking_.contains(c.hold))
    return; // its first copy answers the same asker
  auto say = [&](reply body) { out.push_back(answer{std::move(body)}); };
  if (auto why = why_malformed_booking(c))
    return say(std::move(*why));
  if (auto known = state_.reservations.find(c.reservation); known != state_.reservations.end())
    return known->second.booking_digest == digest_of(c)
               ? say(describe(known->first, known->second))
               : say(refusal{errc::idempotency_key_reused, "the key was used for another booking of this event", {}});
  if (std::ranges::any_of(booking_, [&](const auto& other) { return other.second.reservation == c.reservation; }))
    return say(refusal{errc::idempotency_key_in_use, "the first request with this key is still running", {}});
  if (state_.holds.contains(c.hold) || asking_.contains(c.hold) || reservation_of(c.hold) != nullptr)
    return say(refusal{errc::bad_value, "the hold id was used before", {}});
  if (state_.reservations.size() + booking_.size() >= reservations_max)
    return say(refusal{errc::action_not_allowed, "this user has too many reservations; leave out userId", {}});
  hold_spec wish{c.hold, hold_purpose::booking, c.parts, c.best};
  wish.deadline = at.now.log + std::chrono::minutes{1}; // it ends within this entry
  wish.terms = terms_for_operator(c.sale);
  wish.booking = booking_terms{c.reservation, c.amount, c.takes_off_sale, c.is_after_restore};
  booking_.emplace(c.hold, c);
  begin_hold(at, std::move(wish), out);
}

void session::settle_booking(const moment& at, const hold_spec& wish, std::variant<session_hold, refusal> outcome,
                             effects& out) {
  auto c = std::move(booking_.extract(wish.hold).mapped());
  if (auto* why = std::get_if<refusal>(&outcome))
    return refuse_for_good(at, key_of(c), std::move(*why), out);
  auto& held = std::get<session_hold>(outcome);
  note_held(wish, held, out);
  auto& r = state_.reservations[c.reservation];
  r.hold = c.hold;
  r.fence = at.index;
  r.parts = std::move(held.parts);
  r.amount = held.amount;
  r.currency = std::move(held.currency);
  r.created = at.now.wall;
  r.pay.method = payment_method::box_office;
  r.order_id = c.order_id;
  r.contact = c.contact;
  r.booking_digest = digest_of(c);
  r.box_office = c.sale;
  r.box_office->by = clipped(c.sale.by, reason_max);
  auto event = entity_ref::of_event(event_);
  if (!is_planted(planted::box_office_hides_owner))
    out.push_back(tell{event, owner_changed{c.reservation, std::nullopt, user_}});
  confirm_parts(r, out);
  note_contact(c.reservation, r, out);
  move_to(at, c.reservation, r, reservation_state::confirmed, out);
  out.push_back(tell{event, sale_settled{std::int64_t{r.count()}, r.amount, user_, 0, true}});
  out.push_back(answer{describe(c.reservation, r)});
}

} // namespace sluice::domain
