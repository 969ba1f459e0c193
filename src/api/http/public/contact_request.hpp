// The `email` and `name` of a request, and the limit on how much mail one client can cause.
#pragma once

#include "api/http/routes.hpp"
#include "domain/model/tickets/contact.hpp"

#include <functional>
#include <string>

namespace sluice::http::routes {

/// Reads `email`, and reports one that is no address. Empty if it is missing or empty.
std::string read_email(json::object_reader& r);

/// The best of the event's complete languages for the optional `language`. Empty if the event lists none.
std::string read_language(json::object_reader& r, const domain::event_definition& event);

/// The same for a checkout or a waiting list. An event with `contact: off` keeps no address.
domain::buyer_contact read_contact(json::object_reader& r, const views::plan_view& plan);

/// Reads `name`. An event with `buyerName: off` keeps none.
std::string read_buyer_name(json::object_reader& r, const views::plan_view& plan);

/// Counts a mail that costs its client nothing, and mutes the contact if that was one too many. The booking goes ahead either
/// way, since many people can share a network address.
domain::buyer_contact counted_contact(bridge& b, const call_ptr& c, domain::buyer_contact contact);

/// Stores the address for offers from waiting lists, if there is one, and calls `then`. If that fails, it answers the call.
void keep_offer_contact(bridge& b, const call_ptr& c, const domain::buyer_contact& contact, std::function<void()> then);

} // namespace sluice::http::routes
