#include "domain/session/payment/assignment_handler.hpp"

#include "base/core/text/letters.hpp"
#include "base/core/text/text_id.hpp"
#include "domain/session/idempotency/key_store.hpp"
#include "domain/session/reservation_table.hpp"
#include "domain/session/rules/quota_usage.hpp"
#include "domain/session/session_context.hpp"

#include <memory>
#include <utility>

namespace sluice::domain {

void assignment_handler::on(const assign_reservation& c) {
  if (!is_valid_user(c.user))
    return ctx_.refuse(errc::bad_id, "userId must be 1 to 128 bytes of UTF-8 without control characters");
  auto r = reservations_.open(ctx_, c.reservation);
  if (!r)
    return ctx_.tell_event(check_assignment{c, ctx_.user});
  if (!r->restored)
    return ctx_.refuse(errc::action_not_allowed, "only a reservation that was restored can be assigned");
  if (c.user == ctx_.user)
    return r.respond();
  if (r->state != reservation_state::confirmed)
    return ctx_.refuse(errc::action_not_allowed, "only a CONFIRMED reservation can be assigned");
  if (r->pay.step) // its charge belongs to this session
    return ctx_.refuse(errc::payment_running, "a refund of the reservation is being sent; try again when it is done");
  quotas_.remove(r->parts);
  keys_.forget_payment(c.reservation);
  auto booking = std::make_shared<const reservation>(reservations_.take(c.reservation));
  ctx_.tell_session(c.user, adopt_reservation{c, std::move(booking), ctx_.user});
}

void assignment_handler::on(const adopt_reservation& t) {
  const auto& id = t.wish.reservation;
  // The backup may have had the same payment in progress. If that has failed and is settled, the booking replaces it.
  const auto* known = reservations_.find(id);
  if (known != nullptr && !t.from.empty() && (known->state != reservation_state::failed || known->pay.step)) {
    ctx_.tell_session(t.from, adopt_reservation{t.wish, t.booking, {}});
    return ctx_.refuse(errc::action_not_allowed, "this user has another record of the same payment");
  }
  auto r = reservations_.add(ctx_, id);
  *r = *t.booking;
  quotas_.add(r->parts);
  ctx_.tell_event(owner_changed{id, r->hold, ctx_.user});
  if (t.from.empty())
    return;
  r->changed = ctx_.now.wall;
  if (!std::exchange(r->contact.claims, {}).empty()) // they are the former owner's
    ctx_.record(contact_noted{ctx_.user, id, r->contact.email, r->contact.name, {}, r->contact.phone});
  ctx_.record(payment_noted{id, ctx_.user, "assigned", clipped(t.wish.reason, reason_max),
                            clipped(t.wish.by, reason_max), r->pay.ref});
  r.announce();
  r.respond();
}

void assignment_handler::on(const report_reservation& t) {
  ctx_.respond(reservations_.describe(t.id));
}

} // namespace sluice::domain
