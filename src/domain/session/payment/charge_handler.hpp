// Drives the payments in progress: passes each of the provider's answers to the step that awaits it, handles timeouts and
// retries, and follows a voided payment until nothing can come of it.
#pragma once

#include "domain/session/payment/checkout_handler.hpp"

namespace sluice::domain {

class charge_handler {
public:
  charge_handler(const session_context& ctx, reservation_table& reservations, const payment_saga& saga,
                 const checkout_handler& checkout)
      : ctx_{ctx}, reservations_{reservations}, saga_{saga}, checkout_{checkout} {}

  void on(const charge_settled& c);
  void on(const retry_charge& c);
  /// Does what is due, for all reservations.
  void advance();
  /// Ends the reservation's payment, unless it is being captured. The hold does not return.
  void on_event_cancelled(reservation_handle r);

private:
  void on_voided(reservation_handle r, const charge_settled& c);

  const session_context& ctx_;
  reservation_table& reservations_;
  payment_saga saga_;
  checkout_handler checkout_;
};

} // namespace sluice::domain
