// Refunds of a booking that was paid with the value of another. Such a refund is OWED until an operator or a cancellation has
// the old booking refund it, or an operator pays it out if no provider or shop has the money. Feature level 7.
#pragma once

#include "domain/model/payment/refund_messages.hpp"
#include "domain/model/rebooking/rebooking_messages.hpp"
#include "domain/model/rebooking/settlement.hpp"
#include "domain/session/reservation_table.hpp"

namespace sluice::domain {

/// Asks the old booking to pay a refund, which nobody can pay out meanwhile. A repeat asks again, since a restore can lose the
/// message.
void forward_to_original(reservation_handle r, const resolve_refund& c,
                         std::optional<provider_refund_is> decided = std::nullopt);

/// Sends that request for a refund that `is_forwarded`.
void ask_original(reservation_handle r, const refund_record& refund, provider_refund_is decision);

class moved_value_handler {
public:
  moved_value_handler(const session_context& ctx, reservation_table& reservations)
      : ctx_{ctx}, reservations_{reservations} {}

  /// For the old booking.
  void on(const relayed<forward_refund>& t);
  /// For the new one.
  void on(const relayed<refund_forwarded>& t);

private:
  /// Returns the failure; empty: there is none.
  std::string refund_moved_value(const relayed<forward_refund>& t);

  const session_context& ctx_;
  reservation_table& reservations_;
};

} // namespace sluice::domain
