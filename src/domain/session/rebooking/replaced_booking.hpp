// A session's part in a rebooking, for the old booking: it pins the items, and returns them.
#pragma once

#include "domain/model/payment/refund_rules.hpp"
#include "domain/model/rebooking/rebooking_messages.hpp"
#include "domain/session/reservation_table.hpp"

namespace sluice::domain {

class purchase_limit;
struct buyer_view;

class replaced_booking_handler {
public:
  replaced_booking_handler(const session_context& ctx, const buyer_view& buyer, reservation_table& reservations,
                           purchase_limit& limit)
      : ctx_{ctx}, buyer_{buyer}, reservations_{reservations}, limit_{limit} {}

  /// Asks about the pins that are due.
  void check_pins();

  void on(const relayed<pin_items>& t);
  void on(const relayed<release_pin>& t);
  void on(const relayed<replace_items>& t);

private:
  errc replace(reservation_handle r, const relayed<replace_items>& t);
  /// Gives the new booking of this session the stock and the party's shares of the `returned` items.
  void hand_over(const reservation& old, const std::vector<priced_part>& returned, reservation& next);

  const session_context& ctx_;
  const buyer_view& buyer_;
  reservation_table& reservations_;
  purchase_limit& limit_;
};

} // namespace sluice::domain
