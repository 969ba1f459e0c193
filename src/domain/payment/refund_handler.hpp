// The commands by which buyers, shops and operators cancel and refund a booking.
#pragma once

#include "domain/session/reservation_table.hpp"
#include "domain/session/session_messages.hpp"

namespace sluice::domain {

class refund_handler {
public:
  refund_handler(const session_context& ctx, reservation_table& reservations)
      : ctx_{ctx}, reservations_{reservations} {}

  void on(const cancel_reservation& c);
  void on(const cancel_deadline_is& t);

  void on(const refund_reservation& c) { refund(c, nullptr); }

  void on(const return_deadline_is& t) { refund(t.wish, &t); }

  void on(const resolve_refund& c);

private:
  /// `deadline`: the event's reply about a buyer's return; null: it was not asked.
  void refund(const refund_reservation& c, const return_deadline_is* deadline);

  const session_context& ctx_;
  reservation_table& reservations_;
};

} // namespace sluice::domain
