// Finds the session that has a hold or a reservation, for callers without the buyer's token.
#pragma once

#include "api/http/routes.hpp"

namespace sluice::http::routes {

/// Reads a reservation, and calls `then(user, reply)` with its owner and the reservation, or with a refusal. Queries write
/// nothing, so an invented id never reaches the log.
template <class Then>
void read_without_token(bridge& b, event_number event, const reservation_id& id, Then then) {
  auto on_owner = [&b, event, id, then = std::move(then)](const domain::reply& reply, log_index) {
    const auto* owner = std::get_if<domain::owner_reply>(&reply);
    if (owner == nullptr)
      return then(std::string{}, reply);
    b.partitions().ask(entity_ref::of_session(event, owner->user), domain::ask_reservation{id},
                       [then, user = owner->user](const domain::reply& found, log_index) { then(user, found); });
  };
  b.partitions().ask(entity_ref::of_event(event), domain::ask_owner{id}, std::move(on_owner));
}

/// Calls `then` with the session, on the bridge's thread. If there is none, it answers the call itself: with `unknown`, or with
/// the error of a cluster that is unavailable. `c->event` must be set.
template <class Id, class Then>
void with_owner(bridge& b, const call_ptr& c, const Id& id, errc unknown, Then then) {
  auto event = c->event->number();
  b.partitions().ask(entity_ref::of_event(event), domain::ask_owner{reservation_id{id.bytes}},
                     [&b, c, event, unknown, then = std::move(then)](const domain::reply& reply, log_index) mutable {
                       if (const auto* owner = std::get_if<domain::owner_reply>(&reply))
                         return then(entity_ref::of_session(event, owner->user));
                       const auto& why = std::get<domain::refusal>(reply);
                       if (why.why == errc::reservation_unknown)
                         return b.fail(c, unknown, "the event has nothing with this id");
                       b.fail(c, why);
                     });
}

} // namespace sluice::http::routes
