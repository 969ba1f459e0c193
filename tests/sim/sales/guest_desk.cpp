#include "sim/sales/guest_desk.hpp"

#include "sim/clients/session_finder.hpp"

namespace sluice::simulation {

void guest_desk::begin() {
  if (run_.options.seed % 3 != 0)
    return;
  run_.time.after(dice_.about(1'500 * ms), [this] {
    if (!run_.stormy)
      return;
    if (const auto* plan = checkers_.placed(dice_.one_of(operators_.shows()).number);
        plan != nullptr && wishes_.is_active())
      book(*plan);
    begin();
  });
}

guest_desk::request guest_desk::draw(const domain::placed_event& plan) {
  request r{dice_.coin() ? "user" + std::to_string(dice_.between(1, run_.settings.users))
                         : "guest" + std::to_string(dice_.between(1, 4)),
            {}};
  domain::request_hold items;
  items.parts = wishes_.some_items(plan, 1 + dice_.below(3));
  wishes_.vary_hold(items, plan);
  ticket_number for_short_codes{static_cast<std::uint32_t>(dice_.between(100'000, 300'000))};
  r.wish = {draw_id<reservation_id>(dice_, plan.number, for_short_codes), {}, std::move(items.parts), items.best};
  r.wish.sale = {static_cast<domain::tender>(dice_.below(4)), dice_.coin(), "operator"};
  r.wish.contact.name = dice_.coin() ? "A guest" : "";
  r.wish.takes_off_sale = dice_.coin();
  r.wish.is_after_restore = dice_.below(5) == 0;
  return r;
}

/// Sometimes an earlier key is used again, for the same guest or by mistake for another.
void guest_desk::book(const domain::placed_event& plan) {
  auto r = draw(plan);
  if (!sent_.empty() && dice_.below(4) == 0) {
    const auto& earlier = dice_.one_of(sent_);
    if (earlier.wish.reservation.event() == plan.number && dice_.coin())
      r.wish.reservation = earlier.wish.reservation;
    else
      r = earlier;
  }
  sent_.push_back(r);
  send(r);
  if (dice_.below(6) == 0) { // perhaps into the same log entry
    r.user = "guest0";
    send(r);
  }
}

void guest_desk::send(const request& r) {
  auto id = r.wish.reservation;
  net_.call(
      entity_ref::of_session(id.event(), r.user),
      [this, id, wish = r.wish]() mutable {
        wish.hold = draw_id<hold_id>(dice_, id.event(), id.queue_entry());
        return wish;
      },
      [this, id](const outcome& o) {
        if (o.as<domain::reservation_reply>() != nullptr)
          net_.ask(entity_ref::of_event(id.event()), domain::ask_owner{id}, [](const outcome&) {});
      });
}

} // namespace sluice::simulation
