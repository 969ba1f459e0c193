// A request for the best available seats, and its result.
#pragma once

#include "base/core/errc.hpp"
#include "base/core/ids.hpp"
#include "domain/model/feature_level.hpp"

#include <compare>
#include <cstdint>
#include <vector>

namespace sluice::domain {

constexpr std::uint32_t best_quantity_max = 100;

struct seat_ref {
  block_number block;
  seat_index seat = 0;

  friend auto operator<=>(const seat_ref&, const seat_ref&) = default;
};

struct seat_request {
  std::uint32_t quantity = 0;        // 1 .. best_quantity_max, wheelchair spaces included
  std::uint32_t wheelchair = 0;      // at most `quantity`; with 0, no wheelchair space or companion seat is chosen
  bool allow_split = false;          // if no row has the seats side by side
  std::vector<bool> categories = {}; // allowed ones, by category number; empty: all
  std::vector<seat_ref> except = {}; // never chosen
};

struct seat_choice {
  errc why = errc::ok;              // or no_adjacent_seats, not_enough_seats, sale_stopped
  std::vector<seat_ref> seats = {}; // piece by piece, each in the order of its row
  bool is_together = true;
};

} // namespace sluice::domain
