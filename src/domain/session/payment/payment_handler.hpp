// Begins a payment: pins the hold, turns it into a reservation, and starts the steps of its payment method.
#pragma once

#include "domain/session/idempotency/key_store.hpp"
#include "domain/session/payment/checkout_handler.hpp"

#include <optional>

namespace sluice::domain {

class payment_handler {
public:
  payment_handler(const session_context& ctx, const buyer_view& buyer, session_holds& holds,
                  reservation_table& reservations, key_store& keys, pending_pins& pins, const payment_saga& saga,
                  const checkout_handler& checkout)
      : ctx_{ctx}, buyer_{buyer}, holds_{holds},
        reservations_{reservations}, keys_{keys}, pins_{pins}, saga_{saga}, checkout_{checkout} {}

  void on(const pay_hold& c);
  /// The same without waiting for another command's pin.
  void execute(const pay_hold& c);
  /// Answers the command whose pin has all its replies.
  [[nodiscard]] keyed_refusal settle(pending_pin&& pin);

private:
  std::optional<refusal> why_not_pay(const pay_hold& c) const;
  keyed_refusal refuse(const pending_pin& pin);
  reservation_handle reserve(pending_pin& pin);

  const session_context& ctx_;
  const buyer_view& buyer_;
  session_holds& holds_;
  reservation_table& reservations_;
  key_store& keys_;
  pending_pins& pins_;
  payment_saga saga_;
  checkout_handler checkout_;
};

} // namespace sluice::domain
