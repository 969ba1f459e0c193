// Sends a command to the session of a hold or a reservation, as a node does for a caller who has only the id.
#pragma once

#include "sim/clients/client.hpp"

#include "base/core/slot.hpp"

#include <array>
#include <string>

namespace sluice::simulation {

/// An id as a bridge draws it.
template <class Id>
Id draw_id(chance& dice, event_number event, ticket_number entry) {
  std::array<std::uint8_t, 14> random{};
  for (auto& byte : random)
    byte = static_cast<std::uint8_t>(dice.next());
  return make_routed_id<Id>(slot_of(event), event, random, entry);
}

/// Asks the event for the owner of `id`. For an id from before feature level 5 the answer may be wrong, and the command goes to
/// `searched_owner`, whom a search of the reservations finds.
void call_owner(network& net, const checkers& all, const reservation_id& id, const std::string& searched_owner,
                network::maker make, network::handler done);

} // namespace sluice::simulation
