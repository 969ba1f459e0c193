// How much of a sale one client may take without being slowed.
#pragma once

#include "domain/model/definition/event_definition.hpp"

#include <cstdint>
#include <string>

namespace sluice::domain {

/// Entries beyond an allowance wait in these lanes. There are several, so that a campus does not wait behind a script.
constexpr std::uint32_t first_overflow_lane = lanes_max + 1;
constexpr std::uint32_t overflow_lanes = 8;

constexpr bool is_overflow_lane(std::uint32_t lane) {
  return lane >= first_overflow_lane;
}

/// The lane whose earlier entries go before an entry of this one. The order within an overflow lane depends on the clients, which the
/// feed does not show.
constexpr std::uint8_t lane_ahead_of(std::uint8_t lane) {
  return is_overflow_lane(lane) ? 0 : lane;
}

/// Seats that were held or bought keep stock from being spare for this long.
constexpr std::chrono::hours demand_memory{1};

/// `client_table` says what counts. All are 0 without `fairShare`.
struct allowance {
  // In front of another site, a visit counts as one seat.
  std::uint64_t order = 0; // the seats that one queue entry can get
  std::uint64_t address_seats = 0;
  std::uint64_t network_seats = 0;
  std::uint32_t per_user = 0; // visits that hold without booking
  milliseconds period{};      // after which spare stock returns
  // In entries: for the passes of a gate, the length of waiting lists, and the queue below `share_level`.
  std::uint32_t per_address = 0;
  std::uint32_t per_network = 0;
  milliseconds interval{}; // between two admissions from one overflow lane

  explicit operator bool() const { return per_address > 0; }
};

/// Takes time in proportion to the seats.
allowance allowance_of(const event_definition& d);

/// Why one script could take the sale, and how to prevent that; empty: the event has some protection.
std::string script_warning(const event_definition& d);

} // namespace sluice::domain
