// The way of a rebooking: new session -> its event -> old event -> old session -> new event -> new session. The two messages
// between events are notes, or tells if both bookings are of one event. Feature level 6.
#pragma once

#include "domain/feature_level.hpp"
#include "domain/rebooking/rebooking_types.hpp"

namespace sluice::domain {

/// To the old event. It names no user, since an erasure can rename them meanwhile. A repeat refunds nothing more.
struct replace_items {
  reservation_id booking; // the new one
  event_number event;     // likewise
  replaced_items old;

  static constexpr std::uint32_t wire_number = 242;

  static void fields(auto& m, auto& f) { f(1, m.booking)(2, m.event)(3, m.old); }
};

/// To the new event.
struct replacement_settled {
  reservation_id booking;
  std::string failure = {}; // empty: the old items are returned

  static constexpr std::uint32_t wire_number = 243;

  static void fields(auto& m, auto& f) { f(1, m.booking)(2, m.failure); }
};

/// Tell of the new booking's session. Only its event knows whether the booking is about to be cancelled.
struct begin_replacement {
  replace_items request;
  std::vector<block_number> blocks; // of the new booking
};

/// Tell of the old event, to the old booking's session.
struct return_replaced {
  replace_items request;
  bool is_frozen = false;
};

/// Tell of the new event, to the new booking's session.
struct finish_rebooking {
  replacement_settled outcome;
};

/// Command of an operator who has seen to a failed rebooking. It moves no seat and no money. Answered with the reservation.
struct resolve_rebooking {
  reservation_id reservation;
  std::string reason = {};
  std::string by = {};

  static constexpr std::uint32_t wire_number = 244;

  static void fields(auto& m, auto& f) { f(1, m.reservation)(2, m.reason)(3, m.by); }

  static std::uint32_t level() { return rebooking_level; }
};

} // namespace sluice::domain
