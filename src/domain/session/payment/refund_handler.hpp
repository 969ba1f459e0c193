// The commands by which buyers, shops and operators cancel and refund a booking.
#pragma once

#include "domain/model/session/session_messages.hpp"
#include "domain/session/reservation_table.hpp"

namespace sluice::domain {

struct buyer_view;

class refund_handler {
public:
  refund_handler(const session_context& ctx, const buyer_view& buyer, reservation_table& reservations)
      : ctx_{ctx}, buyer_{buyer}, reservations_{reservations} {}

  void on(const cancel_reservation& c);

  void on(const refund_reservation& c) { execute(c, nullptr); }

  void on(const resolve_refund& c) { execute(c, nullptr); }

  void on(const refund_checked& t);

private:
  // `checked`: the event's reply; null: it was not asked yet.
  void execute(const cancel_reservation& c, const refund_checked* checked);
  void execute(const refund_reservation& c, const refund_checked* checked);
  void execute(const resolve_refund& c, const refund_checked* checked);
  /// False: the booking is frozen and the command was refused, or it comes back in this entry with the event's reply.
  bool clear_with_event(refund_request wish, const refund_checked* checked);

  const session_context& ctx_;
  const buyer_view& buyer_;
  reservation_table& reservations_;
};

} // namespace sluice::domain
