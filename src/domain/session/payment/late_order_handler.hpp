// A shop's payment can arrive after its hold has ended. The order is then a routed hold under the old id, which the blocks pin
// at once and the session confirms in the same log entry. Every rule of an ordinary hold applies. Feature level 6.
#pragma once

#include "domain/model/payment/checkout_messages.hpp"
#include "domain/session/idempotency/key_store.hpp"

#include <map>

namespace sluice::domain {

class hold_placer;
class payment_saga;
struct settled_hold;

class late_order_handler {
public:
  struct dependencies {
    const session_context& ctx;
    const buyer_view& buyer;
    const key_store& keys;
    reservation_table& reservations;
    const hold_placer& placer;
    const payment_saga& saga;
  };

  /// Whether the command has items, and is for a hold that this session had and that ended without a booking.
  static bool is_late(const dependencies& d, const book_external& c);

  bool is_running(const hold_id& hold) const { return running_.contains(hold); }

  void on(const dependencies& d, const book_external& c);
  /// Answers the command whose hold has settled.
  [[nodiscard]] keyed_refusal settle(const dependencies& d, settled_hold&& settled);

private:
  std::map<hold_id, book_external> running_; // empty between log entries
};

} // namespace sluice::domain
