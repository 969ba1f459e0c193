// The seats and places of a hold or a reservation, by block.
#pragma once

#include "core/ids.hpp"

#include <cstdint>
#include <vector>

namespace sluice::domain {

/// Seats of one block, or places of one area, as asked for.
struct wanted_part {
  block_number block;
  bool area = false;
  std::vector<seat_index> seats;
  std::uint32_t quantity = 0;

  static void fields(auto& m, auto& f) { f(1, m.block)(2, m.area)(3, m.seats)(4, m.quantity); }

  friend bool operator==(const wanted_part&, const wanted_part&) = default;
};

struct held_seat {
  seat_index seat = 0;
  std::uint32_t category = 0;
  std::int64_t price = 0;

  static void fields(auto& m, auto& f) { f(1, m.seat)(2, m.category)(3, m.price); }

  friend bool operator==(const held_seat&, const held_seat&) = default;
};

/// One block's or area's share of a hold or reservation, with the price frozen at the hold.
struct priced_part {
  block_number block;
  bool area = false;
  std::vector<held_seat> seats;
  std::uint32_t quantity = 0;
  std::uint32_t category = 0;
  std::int64_t price = 0; // each, of an area

  std::uint32_t count() const { return area ? quantity : static_cast<std::uint32_t>(seats.size()); }

  static void fields(auto& m, auto& f) {
    f(1, m.block)(2, m.area)(3, m.seats)(4, m.quantity)(5, m.category)(6, m.price);
  }

  friend bool operator==(const priced_part&, const priced_part&) = default;
};

} // namespace sluice::domain
