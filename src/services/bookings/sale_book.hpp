// An event's reservations, rebuilt from its feed records. Pure: the simulator uses it too.
#pragma once

#include "services/bookings/booking.hpp"

#include <map>
#include <vector>

namespace sluice::bookings {

/// Pass it the event's facts in order.
class sale_book {
public:
  void take(wall_time at, const domain::fact& f);
  /// Stands for the earlier facts of a reservation that it does not have.
  void resume(booking b);

  /// Oldest first.
  const std::vector<booking>& all() const { return all_; }

  const booking* find(const reservation_id& id) const;

  std::int64_t sold = 0;    // seats and places of confirmed reservations
  std::int64_t revenue = 0; // what is left of their payments

private:
  void add_if_new(wall_time at, const domain::reservation_moved& m);
  void count(const booking& b, int sign);

  std::vector<booking> all_;
  std::map<reservation_id, std::size_t> by_id_;
  std::map<hold_id, std::vector<domain::priced_part>> pinned_; // until their reservation is made, in the same entry
  domain::contact_noted early_contact_; // it directly precedes the first record of a booking that is confirmed at once
};

} // namespace sluice::bookings
