// A buyer who replaces her booking.
#pragma once

#include "base/core/slot.hpp"
#include "domain/exchange/counter_sale.hpp"

namespace sluice::test {

/// Ann has a free seat, which is all that her limit allows.
struct upgrade : counter_sale {
  reservation_id old;

  upgrade() {
    file.limit_per_user = 1;
    apply();
    enter("ann");
    old = book("ann", holds("ann", {seats(2, {0})}));
  }

  /// Events find a booking's owner by the queue entry in its id.
  reservation_id book(const std::string& user, const hold_reply& h, bool is_paid = true) {
    std::array<std::uint8_t, 14> random{static_cast<std::uint8_t>(++ids_made)};
    auto id = make_routed_id<reservation_id>(slot_of(number), number, random, visits.at(user).ticket);
    auto method = h.amount == 0 ? payment_method::free : payment_method::card;
    get<reservation_reply>(
        session_of(user), pay_hold{{"pay-" + std::to_string(ids_made)}, visits.at(user).id, h.hold, id, method, "tok"});
    if (h.amount > 0 && is_paid)
      completes_payment();
    return id;
  }

  void completes_payment() {
    settle("ann", charge_step::authorise, charge_outcome::done);
    settle("ann", charge_step::capture, charge_outcome::done);
  }

  request_hold replacing(std::vector<wanted_part> wanted, event_number of = number) {
    auto c = wish("ann", std::move(wanted));
    c.replaces = replaced_items{old, of, {seats(2, {0})}};
    return c;
  }

  hold_reply holds_instead(std::vector<wanted_part> wanted, event_number of = number) {
    return get<hold_reply>(session_of("ann"), replacing(std::move(wanted), of));
  }

  rebooking saga(const reservation_id& id) { return booking("ann", id).replaces.value(); }

  reservation_state old_state() { return booking("ann", old).state; }
};

} // namespace sluice::test
