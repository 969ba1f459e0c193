#include "api/http/login/address_check.hpp"

#include "base/core/text/ascii.hpp"
#include "base/core/text/text_id.hpp"

#include <algorithm>
#include <utility>

namespace sluice::http {

/// A failed payment has lost its address, and has nothing to protect.
bool may_reach(const auth::claims& who, const domain::booking_tickets& booked) {
  return who.address.empty() || ascii_lower_case(booked.contact.email) == who.address ||
         booked.booking.state == domain::reservation_state::failed;
}

bool has_offers_of(const std::string& address, const std::string& of_offers, std::vector<std::string> of_bookings) {
  auto is_own = [&address](const std::string& email) { return ascii_lower_case(email) == address; };
  std::erase(of_bookings, "");
  return is_own(of_offers) &&
         (of_bookings.empty() || !is_own(of_bookings.front()) || std::ranges::all_of(of_bookings, is_own));
}

namespace {

void check_offers(bridge& b, const call_ptr& c, const auth::claims& who, domain::tickets_reply booked,
                  std::function<void()> then) {
  std::ranges::sort(booked.bookings, std::greater{}, [](const auto& one) { return one.booking.created; });
  std::vector<std::string> addresses;
  for (const auto& one : booked.bookings)
    addresses.push_back(one.contact.email);
  auto on_reply = [&b, c, address = who.address, addresses, then = std::move(then)](const domain::reply& reply,
                                                                                    log_index) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b.fail(c, *why);
    if (!has_offers_of(address, std::get<domain::contact_reply>(reply).contact.email, addresses))
      return b.fail(c, errc::forbidden, "this buyer's offers go to another e-mail address");
    then();
  };
  b.partitions().ask(entity_ref::of_session(who.event, who.user), domain::ask_contact{}, std::move(on_reply));
}

} // namespace

void check_address(bridge& b, const call_ptr& c, const auth::claims& who, const std::optional<reservation_id>& id,
                   std::function<void()> then) {
  if (who.address.empty())
    return then();
  auto on_reply = [&b, c, who, id, then = std::move(then)](const domain::reply& reply, log_index) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b.fail(c, *why);
    const auto& found = std::get<domain::tickets_reply>(reply);
    if (!id)
      return check_offers(b, c, who, found, then);
    if (!may_reach(who, found.bookings.at(0)))
      return b.fail(c, errc::reservation_unknown, "there is no such reservation");
    then();
  };
  b.partitions().ask(entity_ref::of_session(who.event, who.user), domain::ask_tickets{id}, std::move(on_reply));
}

void check_address(bridge& b, const call_ptr& c, std::function<void()> then) {
  if (c->matched->needs.event)
    return check_address(b, c, c->who, std::nullopt, std::move(then));
  if (c->parameters.empty())
    return then(); // the list of reservations, which checks each
  check_address(b, c, c->who, reservation_id_from(c->parameters.front()).value_or(reservation_id{}), std::move(then));
}

} // namespace sluice::http
