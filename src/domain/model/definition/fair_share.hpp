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

/// In queue entries; `client_table` says which of them count. All are 0 without `fairShare`.
struct allowance {
  std::uint32_t per_address = 0;
  std::uint32_t per_network = 0;
  std::uint32_t per_user = 0;
  milliseconds interval{}; // between two admissions from one overflow lane

  explicit operator bool() const { return per_address > 0; }
};

/// Takes time in proportion to the seats.
allowance allowance_of(const event_definition& d);

/// Why one script could take the sale, and how to prevent that; empty: the event has some protection.
std::string script_warning(const event_definition& d);

} // namespace sluice::domain
