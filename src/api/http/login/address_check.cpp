#include "api/http/login/address_check.hpp"

#include "base/core/text/ascii.hpp"
#include "base/core/text/text_id.hpp"

#include <utility>

namespace sluice::http {

/// A failed payment has lost its address, and has nothing to protect.
bool may_reach(const auth::claims& who, const domain::booking_tickets& booked) {
  return who.address.empty() || ascii_lower_case(booked.contact.email) == who.address ||
         booked.booking.state == domain::reservation_state::failed;
}

void check_address(bridge& b, const call_ptr& c, const auth::claims& who, const std::optional<reservation_id>& id,
                   std::function<void()> then) {
  if (who.address.empty())
    return then();
  auto on_reply = [&b, c, who, then = std::move(then)](const domain::reply& reply, log_index) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b.fail(c, *why);
    if (const auto* found = std::get_if<domain::tickets_reply>(&reply))
      return may_reach(who, found->bookings.at(0))
                 ? then()
                 : b.fail(c, errc::reservation_unknown, "there is no such reservation");
    if (ascii_lower_case(std::get<domain::contact_reply>(reply).contact.email) != who.address)
      return b.fail(c, errc::forbidden, "this buyer's offers go to another e-mail address");
    then();
  };
  auto session = entity_ref::of_session(who.event, who.user);
  if (id)
    b.partitions().ask(session, domain::ask_tickets{id}, std::move(on_reply));
  else
    b.partitions().ask(session, domain::ask_contact{}, std::move(on_reply));
}

void check_address(bridge& b, const call_ptr& c, std::function<void()> then) {
  if (c->matched->needs.event)
    return check_address(b, c, c->who, std::nullopt, std::move(then));
  if (c->parameters.empty())
    return then(); // the list of reservations, which checks each
  check_address(b, c, c->who, reservation_id_from(c->parameters.front()).value_or(reservation_id{}), std::move(then));
}

} // namespace sluice::http
