#include "sim/clients/shop.hpp"

#include "sim/clients/session_finder.hpp"

#include <utility>

namespace sluice::simulation {

void shop::check_out(const hold_id& hold, std::int64_t amount, const std::string& user) {
  order o{hold, user, "order-" + std::to_string(++orders_made_), amount};
  if (const auto* asked = checkers_.asked.hold(hold);
      asked != nullptr && run_.level() >= domain::counter_level && orders_made_ % 8 != 0)
    o.items = asked->parts;
  if (run_.stormy && !o.items.empty() &&
      dice_.below(5) < 2) // the payment arrives at about the hold's end, and perhaps twice
    for (auto copies = dice_.between(1, 2); copies > 0; --copies)
      book(o, dice_.between(5, 12) * second);
  else
    begin_checkout(o);
}

void shop::begin_checkout(const order& o) {
  milliseconds window{dice_.between(2'000, 12'000)};
  if (dice_.below(4) == 0) // pinning the hold is optional
    return meets_stop(o) ? book_during_stop(o) : take_payment(o, window);
  send(
      o,
      [this, hold = o.hold, window] {
        return domain::begin_external_checkout{hold, fresh_id(hold), window};
      },
      [this, o, window](const outcome&) { take_payment(o, window); });
}

void shop::take_payment(const order& o, milliseconds window) {
  if (!run_.stormy)
    return book(o, 0);
  auto soon = dice_.spread(10, 2'000) * ms;
  auto choice = dice_.below(100);
  if (choice < 6)
    return; // the buyer walks away
  if (choice < 20)
    release(o, soon);
  if (choice < 13)
    return;
  auto takes = choice < 85 ? soon : (window.count() + dice_.between(-300, 2'000)) * ms;
  if (dice_.below(6) == 0) {
    auto wrong = o;
    if (dice_.coin())
      ++wrong.amount;
    else
      wrong.currency = "CHF";
    book(wrong, dice_.between(0, 2 * takes));
  }
  book(o, takes);
  if (dice_.below(4) == 0)
    book(o, takes + dice_.spread(1, 5'000) * ms);
  if (dice_.below(4) == 0) {
    auto other = o;
    other.id = "order-" + std::to_string(++orders_made_);
    book(other, takes + dice_.spread(1, 2'000) * ms);
  }
}

/// By chance alone, hardly any order arrives during a stop. In an audited run, the auditor decides what is stopped.
bool shop::meets_stop(const order& o) const {
  return run_.stormy && !run_.settings.is_audited && run_.level() >= domain::keyed_order_level && !o.items.empty() &&
         orders_made_ % 4 == 1;
}

/// Reconciliation stops the sale for a moment. A delayed copy of the order arrives after that.
void shop::book_during_stop(const order& o) {
  auto event = entity_ref::of_event(o.hold.event());
  domain::note_mismatches stop{{1, "in doubt", {o.items.front().block}}};
  net_.call(
      event, [stop] { return stop; },
      [this, o, event](const outcome&) {
        book(o, 0);
        run_.time.after(300 * ms, [this, event] {
          net_.call(
              event, [] { return domain::note_mismatches{}; }, [](const outcome&) {});
        });
        book(o, second);
      });
}

void shop::book(const order& o, micros after) {
  run_.time.after(after, [this, o] {
    send(
        o,
        [this, o] {
          bool is_keyed = run_.level() >= domain::keyed_order_level;
          return domain::book_external{o.hold, fresh_id(o.hold), o.id, o.amount, o.currency, {}, o.items, is_keyed};
        },
        [this, user = o.user](const outcome& booked) {
          const auto* r = booked.as<domain::reservation_reply>();
          if (r != nullptr && run_.stormy && dice_.below(8) == 0) // the buyer tries to cancel without the shop
            net_.call(
                entity_ref::of_session(r->hold.event(), user),
                [id = r->reservation] { return domain::cancel_reservation{id}; }, [](const outcome&) {});
        });
  });
}

void shop::release(const order& o, micros after) {
  run_.time.after(after, [this, o] { send(o, [hold = o.hold] { return domain::release_external{hold}; }); });
}

void shop::send(const order& o, network::maker make, network::handler done) {
  call_owner(net_, checkers_, reservation_id{o.hold.bytes}, o.user, std::move(make), std::move(done));
}

reservation_id shop::fresh_id(const hold_id& hold) {
  return draw_id<reservation_id>(dice_, hold.event(), hold.queue_entry());
}

} // namespace sluice::simulation
