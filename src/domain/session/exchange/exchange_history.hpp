// The exchanges that a session's holds and bookings have had, to recognise repeats and to bound their number.
#pragma once

#include "domain/session/exchange/exchange_state.hpp"

#include <map>
#include <span>

namespace sluice::domain {

struct buyer_view;

class exchange_history {
public:
  bool empty() const { return logs_.empty(); }

  /// Of a hold, and of the booking that it became. Valid until the next change.
  std::span<const exchange_digest> of(const hold_id& hold) const;
  void add(const hold_id& hold, const exchange_items& c);
  /// Forgets the holds that have ended without a booking.
  void prune(const buyer_view& buyer);
  /// For an erasure. The hashes still recognise a shop's repeat.
  void erase_keys();

  static void fields(auto& m, auto& f) { f(120, m.logs_); }

  bool operator==(const exchange_history&) const = default;

private:
  std::map<hold_id, exchange_log> logs_;
};

} // namespace sluice::domain
