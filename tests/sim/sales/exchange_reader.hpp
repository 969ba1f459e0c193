// In the feed, a block restates a hold's whole part when an exchange changes it. This reads those records as one change, and
// checks that every block follows the session's record of the exchange within the log entry.
#pragma once

#include "sim/checkers/queue/check_line.hpp"
#include "sim/scene.hpp"

#include "domain/model/facts.hpp"

#include <span>
#include <vector>

namespace sluice::simulation {

struct part_replaced {
  struct stock {
    std::vector<seat_index> seats; // ascending
    std::uint32_t quantity = 0;

    std::uint32_t count() const { return quantity + static_cast<std::uint32_t>(seats.size()); }

    friend bool operator==(const stock&, const stock&) = default;
  };

  hold_id hold;
  block_number block;
  bool is_booked = false;
  stock before = {};
  stock after = {};
};

/// Lives for one log entry.
class exchange_reader {
public:
  void on(const domain::items_exchanged& f);
  void on(const domain::refund_moved& f);
  /// If `facts` begins with an expected change, returns it and drops its records.
  std::optional<part_replaced> read(std::span<const domain::fact>& facts);
  void end_entry(scene& run, const entry_stamp& at) const;

private:
  /// Its record looks like that of an exchange which gives up the booking's other places.
  struct returned_places {
    reservation_id reservation;
    block_number block;
    std::uint32_t quantity = 0;
    std::optional<hold_id> hold = {}; // known once the booking is exchanged too
  };

  std::vector<part_replaced> expected_;
  std::vector<returned_places> returns_; // whose records are yet to come
};

} // namespace sluice::simulation
