// Finds a reservation and its session by the reservation's id alone, for operators.
#pragma once

#include "api/http/routes.hpp"

namespace sluice::http::routes {

struct found_reservation {
  event_number event;
  std::string owner; // of the session; see domain::restored_owner
  domain::reservation_reply reservation;

  entity_at<entity_kind::session> session() const { return entity_ref::of_session(event, owner); }
};

/// The id in the first path parameter. Fills c->event and c->plan. Empty: the call was
/// answered.
std::optional<reservation_id> reservation_in_path(bridge& b, const call_ptr& c);

/// Calls `then` on the bridge's thread, or answers the call with the reason why it cannot. An id from before feature level 5
/// does not name its buyer's queue entry, so its owner comes from the event's archive.
void find_reservation(bridge& b, const call_ptr& c, const reservation_id& id,
                      std::function<void(const found_reservation&)> then);

/// Reads the reservation again while it waits for another event, for up to five seconds. That usually takes milliseconds.
void await_other_event(bridge& b, const found_reservation& found, std::function<void(const found_reservation&)> then,
                       int tries = 50);

} // namespace sluice::http::routes
