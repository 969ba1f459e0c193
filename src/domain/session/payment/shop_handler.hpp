// External checkout: the shop's server pins a hold, takes the money itself, and books the hold. No provider is called.
#pragma once

#include "domain/session/payment/checkout_handler.hpp"

#include <optional>

namespace sluice::domain {

class shop_handler {
public:
  shop_handler(const session_context& ctx, const buyer_view& buyer, reservation_table& reservations, pending_pins& pins,
               const payment_saga& saga, const checkout_handler& checkout)
      : ctx_{ctx}, buyer_{buyer}, reservations_{reservations}, pins_{pins}, saga_{saga}, checkout_{checkout} {}

  template <class Command>
  void on(const Command& c) {
    if (!pins_.defer(ctx_, c))
      execute(c);
  }

  /// The same without waiting for another command's pin.
  void execute(const begin_external_checkout& c);
  void execute(const book_external& c);
  void execute(const release_external& c);

private:
  std::optional<refusal> why_not_pin(const hold_id& hold, const reservation_id& id) const;
  void pin_and_book(const book_external& c);

  const session_context& ctx_;
  const buyer_view& buyer_;
  reservation_table& reservations_;
  pending_pins& pins_;
  payment_saga saga_;
  checkout_handler checkout_;
};

} // namespace sluice::domain
