// Begins a visit for a request that comes to the gate without one, while there is room and nobody waits.
#pragma once

#include "api/http/bridge.hpp"

#include <functional>
#include <string>

namespace sluice::http {

struct instant_visit {
  bool passes = false;    // false: the client must queue
  ticket_number ticket{}; // none: it passes without a visit
  std::string token{};    // the visit's queue token
  std::string probe{};    // a value for its probe cookie, if it needs one
};

/// The client as `newcomers` and `pass_users` tell it from others.
views::newcomers::client gate_client(const abuse::caller& who, const net::request& r);

/// Calls `done`, unless the call is answered with an error or its client disconnects. Leaves no entry in the queue: a
/// client that must wait joins by itself. Call it only if `has_room_now`.
void enter_at_once(bridge& b, const call_ptr& c, const abuse::caller& who,
                   std::function<void(const instant_visit&)> done);

} // namespace sluice::http
