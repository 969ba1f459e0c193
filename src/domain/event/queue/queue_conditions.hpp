// What the state of the sale means for its queue.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/states.hpp"

#include <cstdint>
#include <optional>

namespace sluice::domain {

/// The stock, as admission by stock sees it.
struct seat_supply {
  std::uint32_t available = 0; // to the public
  std::uint32_t per_buyer = 1;
};

/// The stock that shares and spare stock refer to, without extras. In front of another site, a visit counts as a seat.
struct shared_stock {
  std::uint32_t free = 0;
  std::uint32_t held = 0;
};

/// A snapshot, which the event takes for each call of its queue.
struct queue_conditions {
  event_phase phase{};
  bool is_draining = false; // also while another phase hides that
  bool awaits_draw = false; // the raffle's entry has closed; a pause can hide that
  bool has_waiting_lists = false;
  bool routes_holds = false;
  bool has_owners = false;           // anything is held or sold
  ticket_number last_drawn;          // the last queue number that the raffle gave out
  ticket_number last_before_phase;   // the last one of earlier sale phases
  log_time earliest_resumption{};    // of suspended timeouts
  std::optional<seat_supply> supply; // empty: the event does not admit by stock
  shared_stock stock = {};
  std::uint32_t seats_per_buyer = 1;
};

} // namespace sluice::domain
