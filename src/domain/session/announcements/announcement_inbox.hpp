// Turns what an event announces into feed records for one user's bookings.
#pragma once

#include "domain/model/announcements/message_types.hpp"

#include <cstdint>

namespace sluice::domain {

class reservation_table;
struct event_rescheduled;
struct session_context;

class announcement_inbox {
public:
  /// Also undoes the check-ins of a postponed event, so that the tickets admit their holders on the new date.
  static void on(const session_context& ctx, const event_rescheduled& t, reservation_table& reservations);
  void on(const session_context& ctx, const deliver_message& t, const reservation_table& reservations);

  static void fields(auto& m, auto& f) { f(242, m.last_message_); }

  bool operator==(const announcement_inbox&) const = default;

private:
  std::uint32_t last_message_ = 0; // the number of the last one that was recorded
};

} // namespace sluice::domain
