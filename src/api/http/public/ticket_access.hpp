// What the routes for tickets and those for the door share.
#pragma once

#include "api/http/routes.hpp"
#include "base/core/slot.hpp"
#include "formats/tickets/ticket_codes.hpp"

#include <algorithm>
#include <optional>

namespace sluice::http::routes {

/// Empty: the call was answered, because the node is not ready.
inline std::optional<tickets::ticket_signer> ticket_signer_of(bridge& b, const call_ptr& c) {
  if (!b.has_secrets(c))
    return std::nullopt;
  return tickets::ticket_signer{*b.services().models.catalogue()};
}

/// The id that a shop's order gets if a restore has lost its event: the event that is applied again has another number.
inline reservation_id rerouted(const reservation_id& id, event_number event) {
  std::array<std::uint8_t, 14> rest{};
  std::copy(id.bytes.end() - rest.size(), id.bytes.end(), rest.begin());
  return make_routed_id<reservation_id>(slot_of(event), event, rest);
}

} // namespace sluice::http::routes
