// The time that a buyer spends on the provider's page or in the shop's checkout. The seats stay pinned, and no call is open
// unless the payment is being read. A hold never has two pages on which it can be paid.
#pragma once

#include "domain/session/payment/payment_saga.hpp"

#include <chrono>
#include <string>

namespace sluice::domain {

class checkout_handler {
public:
  /// For the link to the provider's page. The page's expiry is fixed when the payment begins, and leaves five minutes.
  static constexpr std::chrono::minutes link_wait{4};
  /// For the last read of a payment, and again for its page to be closed.
  static constexpr std::chrono::seconds closing_wait{15};

  checkout_handler(const session_context& ctx, const buyer_view& buyer, reservation_table& reservations,
                   const payment_saga& saga)
      : ctx_{ctx}, buyer_{buyer}, reservations_{reservations}, saga_{saga} {}

  void on(const payment_hint& c);
  void on(const abandon_payment& c);
  void on_opened(reservation_handle r, const charge_settled& c);
  void on_checked(reservation_handle r, const charge_settled& c);

  /// The reservation whose page can still take a payment for this hold; null: none.
  const reservation_id* open_page_of(const hold_id& hold) const;
  void start(reservation_handle r, checkout_terms terms);
  /// Does what is due.
  void advance(reservation_handle r);
  /// Fails the reservation, at once or when its page is closed.
  void fail(reservation_handle r, std::string reason);
  /// Fails a checkout that was closing. The hold returns only if the page is closed.
  void finish_closing(reservation_handle r, bool is_closed);

private:
  void start_buyer_time(reservation& r) const;
  void credit_link_wait(reservation& r) const;
  void check_payment(reservation_handle r);
  void capture(reservation_handle r);

  const session_context& ctx_;
  const buyer_view& buyer_;
  reservation_table& reservations_;
  payment_saga saga_;
};

} // namespace sluice::domain
