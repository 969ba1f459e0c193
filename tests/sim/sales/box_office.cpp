#include "sim/sales/box_office.hpp"

#include "sim/clients/session_finder.hpp"

namespace sluice::simulation {

void box_office::begin() {
  run_.time.after(dice_.about(800 * ms), [this] {
    if (!run_.stormy)
      return;
    const auto& chosen = dice_.one_of(operators_.shows());
    if (const auto* plan = checkers_.placed(chosen.number); plan != nullptr && wishes_.is_active())
      act(chosen, *plan);
    begin();
  });
}

void box_office::act(const show& chosen, const domain::placed_event& plan) {
  auto choice = dice_.below(100);
  if (choice < 25)
    set_off_sale(plan);
  else if (choice < 29)
    cancel_area(chosen, plan);
  else if (choice < 36)
    send(plan.number, domain::leave_waiting_list{{}, {static_cast<std::uint32_t>(dice_.spread(1, 20))}, "operator"});
  else if (choice < 44 && run_.level() >= domain::announcements_level)
    send(plan.number,
         domain::message_holders{"Doors", "They open at seven.", dice_.coin() ? "" : dice_.one_of(plan.blocks).id,
                                 "operator", fresh_key()});
  else
    exchange(plan);
}

void box_office::set_off_sale(const domain::placed_event& plan) {
  domain::set_off_sale wish{dice_.below(3) == 0, {}, {}, "operator", fresh_key()};
  const auto& block = dice_.one_of(plan.blocks);
  if (block.seats.empty() || dice_.below(3) == 0)
    wish.group = "house";
  else
    wish.seats = {dice_.one_of(block.seats).id};
  send(plan.number, wish);
}

/// Sometimes the event file is not updated, and the next one is refused or forced.
void box_office::cancel_area(const show& chosen, const domain::placed_event& plan) {
  if (plan.definition.areas.empty())
    return;
  const auto& id = dice_.one_of(plan.definition.areas).id;
  if (dice_.below(4) != 0)
    chosen.book->cancel_area(id);
  send(plan.number, domain::cancel_area{id, "the lecturer is ill", "operator", fresh_key()});
}

void box_office::exchange(const domain::placed_event& plan) {
  std::vector<reservation_id> confirmed;
  for (const auto& [id, b] : checkers_.money.bookings())
    if (b.event == plan.number && b.state == domain::reservation_state::confirmed && !b.parts.empty())
      confirmed.push_back(id);
  if (confirmed.empty())
    return;
  auto id = dice_.one_of(confirmed);
  const auto& b = *checkers_.money.find(id);
  domain::exchange_items wish{fresh_key(), {}, {}, std::nullopt, id};
  bool is_shop = b.method == domain::payment_method::external && dice_.coin();
  wish.source = is_shop ? domain::refund_source::shop : domain::refund_source::admin;
  wish.reason = "a better view";
  wish.by = "operator";
  wishes_.draw_exchange(wish, items_in(b.parts), plan);
  call_owner(
      net_, checkers_, id, b.user,
      [this, id, wish]() mutable {
        wish.hold = draw_id<hold_id>(dice_, id.event(), id.queue_entry());
        return wish;
      },
      [](const outcome&) {});
}

void box_office::send(event_number event, const test::any_message& m) {
  net_.call(
      entity_ref::of_event(event), [m] { return m; }, [](const outcome&) {});
}

} // namespace sluice::simulation
