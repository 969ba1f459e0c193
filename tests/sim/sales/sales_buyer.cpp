#include "sim/sales/sales_buyer.hpp"

#include "sim/clients/session_finder.hpp"
#include "sim/sales/naive_rules.hpp"

#include "base/core/hash/hash.hpp"

namespace sluice::simulation {

namespace {

/// The same number of places in another area of the shared capacity. Empty unless the parts are one area of it.
std::vector<domain::wanted_part> elsewhere_in_room(const domain::placed_event& plan,
                                                   const std::vector<domain::wanted_part>& parts) {
  std::vector<block_number> room;
  for (const auto& area : plan.definition.areas)
    if (!area.cancelled && std::ranges::contains(area.groups, "room"))
      room.push_back(with_id(plan.blocks, area.id)->number);
  if (parts.size() != 1 || std::erase(room, parts[0].block) == 0 || room.empty())
    return {};
  return {{room.front(), true, {}, parts[0].quantity}};
}

} // namespace

sales_buyer::sales_buyer(scene& run, checkers& all, network& net, user_client& user)
    : run_{run}, checkers_{all}, net_{net}, user_{user}, dice_{mix(run.options.seed ^ hash_of(user.name()) ^ 0x5A1E2)},
      wishes_{run, dice_.next()} {}

void sales_buyer::begin() {
  run_.time.after(dice_.about(2 * run_.settings.user_think), [this] {
    if (!run_.stormy)
      return;
    if (const auto* plan = checkers_.placed(user_.present_event()); plan != nullptr && wishes_.is_active())
      act(*plan);
    begin();
  });
}

void sales_buyer::act(const domain::placed_event& plan) {
  auto choice = dice_.below(100);
  const auto* old = run_.level() >= domain::rebooking_level && user_.admission() ? some_booking({}) : nullptr;
  if (old != nullptr && dice_.below(is_paid_outside(old->second.method) ? 10 : 2) == 0) {
    rebook(plan, old->first, old->second);
  } else if (choice < 12) {
    hold_twice(plan);
  } else if (choice < 27) {
    exchange_hold(plan);
  } else if (choice < 47) {
    exchange_booking(plan);
  } else if (choice < 51) {
    return_items(plan.number);
  } else if (choice < 55 && !exchanges_.empty()) {
    auto [event, again] = dice_.one_of(exchanges_);
    send_exchange(event, again);
  } else if (choice < 75) {
    join_list(plan);
  } else {
    read_lists(plan.number);
  }
}

hold_id sales_buyer::fresh_hold(event_number event) {
  return draw_id<hold_id>(dice_, event, checkers_.lines.ticket_of(event, user_.name()).value_or(ticket_number{}));
}

const std::pair<const reservation_id, booking>* sales_buyer::some_booking(event_number event) {
  std::vector<const std::pair<const reservation_id, booking>*> own;
  for (const auto& known : checkers_.money.bookings())
    if (const auto& b = known.second; (!event || b.event == event) && b.user == user_.name() &&
                                      b.state == domain::reservation_state::confirmed && !b.parts.empty())
      own.push_back(&known);
  return own.empty() ? nullptr : dice_.one_of(own);
}

/// Mostly the same wish, which the rules allow once but not twice.
void sales_buyer::hold_twice(const domain::placed_event& plan) {
  if (!user_.admission())
    return;
  domain::request_hold wish{{}, *user_.admission(), {}, wishes_.some_items(plan, 1)};
  wishes_.vary_hold(wish, plan);
  for (int copy = 0; copy < 2; ++copy) {
    wish.once = {fresh_key(), {dice_.next(), dice_.next()}};
    net_.call(
        session(plan.number),
        [this, event = plan.number, wish]() mutable {
          wish.hold = fresh_hold(event);
          return wish;
        },
        [this](const outcome& o) {
          if (const auto* h = o.as<domain::hold_reply>())
            user_.note_hold(*h);
        });
    if (dice_.below(3) == 0)
      wishes_.vary_hold(wish, plan);
  }
}

void sales_buyer::exchange_hold(const domain::placed_event& plan) {
  auto held = user_.hold_ids();
  if (held.empty() || !user_.admission())
    return;
  domain::exchange_items wish{fresh_key(), *user_.admission(), {}, dice_.one_of(held)};
  if (auto has = checkers_.sales.model.items_of_hold(*wish.of_hold); !has.empty()) {
    wishes_.draw_exchange(wish, has, plan);
    send_exchange(plan.number, exchanges_.emplace_back(plan.number, wish).second);
  }
}

void sales_buyer::exchange_booking(const domain::placed_event& plan) {
  const auto* chosen = some_booking(plan.number);
  if (chosen == nullptr)
    return;
  domain::exchange_items wish{fresh_key(), user_.admission().value_or(admission_id{}), {}, std::nullopt, chosen->first};
  wishes_.draw_exchange(wish, items_in(chosen->second.parts), plan);
  send_exchange(plan.number, exchanges_.emplace_back(plan.number, wish).second);
}

void sales_buyer::send_exchange(event_number event, const domain::exchange_items& wish) {
  net_.call(
      session(event),
      [this, event, again = wish]() mutable {
        again.hold = fresh_hold(event);
        return again;
      },
      [this](const outcome& o) {
        if (const auto* h = o.as<domain::hold_reply>())
          user_.note_hold(*h);
      });
}

void sales_buyer::return_items(event_number event) {
  const auto* chosen = some_booking(event);
  if (chosen == nullptr)
    return;
  domain::refund_reservation wish{chosen->first, fresh_key(), wishes_.some_of(items_in(chosen->second.parts))};
  wish.source = domain::refund_source::buyer;
  net_.call(
      session(event), [wish] { return wish; }, [](const outcome&) {});
}

/// For another date, a bridge first pins the old items, or below feature level 7 previews their return.
void sales_buyer::rebook(const domain::placed_event& plan, const reservation_id& id, const booking& b) {
  domain::request_hold wish{
      {fresh_key(), {dice_.next(), dice_.next()}}, *user_.admission(), {}, wishes_.some_items(plan, 1)};
  wishes_.vary_hold(wish, plan);
  wish.replaces = domain::replaced_items{id, b.event, wishes_.some_of(items_in(b.parts))};
  checkers_.sales.rebookings.expect_pin(*wish.replaces);
  bool has_pins = run_.level() >= domain::pin_level;
  if (b.event == plan.number) {
    if (has_pins && dice_.coin())
      wish.parts = wishes_.some_of(items_in(b.parts));
    if (auto others = elsewhere_in_room(plan, wish.replaces->parts); !others.empty()) {
      wish.parts = std::move(others);
      wish.best.reset();
    }
    return hold_replacement(plan.number, wish);
  }
  if (has_pins)
    wish.replaces->pin = {dice_.next(), plan.number, reservation_id{fresh_hold(plan.number).bytes},
                          run_.wall() + domain::pin_ref::interval};
  auto hold = [this, event = plan.number, wish](const outcome& o) {
    if (o.as<domain::change_preview>() != nullptr && run_.stormy)
      hold_replacement(event, wish);
  };
  if (domain::pin_items pin{*wish.replaces, b.user, plan.definition.series.id}; has_pins)
    return net_.call(
        entity_ref::of_event(b.event), [pin] { return pin; }, hold);
  domain::refund_reservation trial{id, {}, wish.replaces->parts};
  trial.source = domain::refund_source::buyer;
  trial.change.is_preview = true;
  net_.call(
      session(b.event), [trial] { return trial; }, hold);
}

void sales_buyer::hold_replacement(event_number event, domain::request_hold wish) {
  net_.call(
      session(event),
      [this, event, wish = std::move(wish)]() mutable {
        wish.hold = fresh_hold(event);
        return wish;
      },
      [this](const outcome& o) {
        if (const auto* h = o.as<domain::hold_reply>(); h != nullptr && run_.stormy) {
          user_.note_hold(*h);
          user_.pay_offer(h->hold, h->amount);
          if (h->amount > 0 && dice_.coin())
            have_cancelled(*h);
        }
      });
}

/// An operator cancels the new area or date while the buyer's payment is being captured.
void sales_buyer::have_cancelled(const domain::hold_reply& hold) {
  const auto* plan = checkers_.placed(hold.hold.event());
  auto stage = checkers_.stock.stage_of(hold.hold);
  if (plan == nullptr || !run_.stormy || !stage)
    return;
  if (stage != hold_stage::confirmed)
    return run_.time.after(5 * ms, [this, hold] { have_cancelled(hold); });
  auto area = std::ranges::find_if(hold.parts, &domain::priced_part::area);
  auto key = user_.name() + fresh_key();
  auto send = [&](const test::any_message& m) {
    net_.call(
        entity_ref::of_event(plan->number), [m] { return m; }, [](const outcome&) {});
  };
  if (area != hold.parts.end())
    send(domain::cancel_area{plan->blocks.at(area->block.value - 1).id, "the lecturer is ill", "operator", key});
  else
    send(domain::cancel_event{"the singer is ill", "operator", key});
}

void sales_buyer::join_list(const domain::placed_event& plan) {
  if (!domain::has_waiting_lists(plan.definition) && dice_.below(10) != 0)
    return;
  auto wish = wishes_.some_list(plan.definition);
  if (const auto* chosen = dice_.below(3) == 0 ? some_booking(plan.number) : nullptr) {
    wish.reservation = chosen->first;
    wish.give = wishes_.some_of(items_in(chosen->second.parts));
  }
  if (const auto* area = with_id(plan.definition.areas, wish.area);
      area != nullptr && std::ranges::count(area->groups, "practical") > 0)
    for (const auto& block : plan.blocks)
      if (const auto* other = with_id(plan.definition.areas, block.id);
          other != nullptr && std::ranges::count(other->groups, "lecture") > 0 && wish.with.empty() && dice_.coin())
        wish.with = {{block.number, true, {}, 1}};
  net_.call(
      session(plan.number),
      [this, event = plan.number, wish] {
        return domain::join_waiting_list{wish, fresh_hold(event)};
      },
      [this, event = plan.number](const outcome& o) {
        if (o.as<domain::waiting_list_reply>() != nullptr)
          listed_at_.insert(event);
      });
}

void sales_buyer::read_lists(event_number event) {
  if (listed_at_.contains(event))
    net_.ask(entity_ref::of_event(event), domain::ask_waiting_list{user_.name()}, [this, event](const outcome& o) {
      if (const auto* own = o.as<domain::waiting_list_reply>(); own != nullptr && run_.stormy)
        for (const auto& listed : own->entries)
          answer_entry(event, listed.entry);
    });
}

domain::waiting_wish sales_buyer::with_other_give(event_number event, domain::waiting_wish wish) {
  const auto* chosen = some_booking(event);
  wish.reservation = chosen != nullptr ? std::optional{chosen->first} : std::nullopt;
  wish.give = chosen != nullptr ? wishes_.some_of(items_in(chosen->second.parts)) : std::vector<domain::wanted_part>{};
  return wish;
}

void sales_buyer::answer_entry(event_number event, const domain::waiting_entry& entry) {
  auto choice = dice_.below(100);
  auto send = [this](const entity_ref& to, const test::any_message& m) {
    net_.call(
        to, [m] { return m; }, [](const outcome&) {});
  };
  bool is_offered = entry.state == domain::waiting_state::offered;
  if (choice < (is_offered ? 15 : 3))
    send(entity_ref::of_event(event), domain::leave_waiting_list{user_.name(), entry.number});
  else if (is_offered && choice < 30)
    send(session(event), domain::release_hold{{}, entry.offer()});
  else if (is_offered && choice < 90)
    user_.pay_offer(entry.offer(), total_price(checkers_.sales.model.items_of_hold(entry.offer())));
  else if (entry.state == domain::waiting_state::waiting && choice > 85 && run_.level() >= domain::eligibility_level)
    send(session(event), domain::join_waiting_list{with_other_give(event, entry.wish), {}, entry.number});
}

} // namespace sluice::simulation
