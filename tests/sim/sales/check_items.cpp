#include "sim/sales/check_items.hpp"

#include "base/core/text/text_id.hpp"

namespace sluice::simulation {

using domain::hold_purpose;

void item_checker::end_entry(const entry_stamp& at, event_number event, const std::vector<acquisition>& acquired) {
  auto rules = acquired.empty() ? std::vector<naive_rules>{} : model_.rules(at, event);
  for (const auto& a : acquired) {
    bool is_named = !rules.empty() &&
                    std::ranges::none_of(a.took, [&rules](const item& i) { return rules.front().id_of(i).empty(); });
    if (!is_named)
      continue; // this very entry defined the items
    run_.counts[deed::held_with_type] += std::ranges::count(a.took, "", &item::type) < std::ssize(a.took) ? 1 : 0;
    run_.counts[deed::exchanged] += a.purpose == hold_purpose::exchange ? 1 : 0;
    if (!a.entry) // waiting_list_checker compares those
      check_request(at, event, a);
    if (!a.overrides.price) // money_checker requires the old price
      check_prices(at, event, a);
    if (model_.is_redefined(at, event))
      continue;
    check_quotas(at, event, a, rules.front());
    if (!model_.was_assigned(at, event, a.user))
      check_rules(at, event, a, rules.front());
  }
}

bool item_checker::fulfils(const entry_stamp& at, const acquisition& a, const std::vector<domain::wanted_part>& wanted,
                           const std::optional<domain::best_wish>& best) const {
  auto chosen = a.took;
  for (auto& i : chosen) // a booking keeps the price that was paid, which `maxPrice` does not limit
    for (const auto& old : a.gave)
      if (a.reservation && old.category == i.category && old.type == i.type && old.price == i.price)
        i.price = 0;
  return remove_wanted(chosen, items_in(wanted)) &&
         (best ? seating_.is_valid_choice(at, a.hold.event(), *best, chosen) : chosen.empty());
}

void item_checker::check_request(const entry_stamp& at, event_number event, const acquisition& a) {
  auto complain = [&](const char* checker, const char* what) {
    fail_at(run_, checker, at, event, "hold " + to_text(a.hold) + " " + what);
  };
  if (a.purpose == hold_purpose::offer)
    return complain("waiting_lists", "is an offer that no entry of a waiting list got");
  if (a.purpose == hold_purpose::hold || a.purpose == hold_purpose::booking) {
    const auto& asked = *asked_.hold(a.hold);
    run_.counts[deed::best_chosen] += asked.best ? 1 : 0;
    if (a.is_late_order ? !fulfils(at, a, asked.late_items, std::nullopt) : !fulfils(at, a, asked.parts, asked.best))
      complain(asked.best ? "seating" : "items", "has other items than were asked for");
    return;
  }
  auto requests = asked_.exchanges_of(a.reservation ? hold_id{a.reservation->bytes} : a.hold);
  bool was_asked = std::ranges::any_of(requests, [&](const auto& known) {
    const auto& wish = known.second;
    auto gave = a.gave;
    return wish.source == a.source && remove_wanted(gave, items_in(wish.give)) && gave.empty() &&
           fulfils(at, a, wish.take, wish.best);
  });
  if (!was_asked)
    complain("exchanges", "was exchanged in a way that nobody asked for");
  else if (++exchanges_[a.reservation ? hold_id{a.reservation->bytes} : a.hold] > requests.size())
    complain("exchanges", "was exchanged twice under one key");
}

void item_checker::check_prices(const entry_stamp& at, event_number event, const acquisition& a) {
  auto is_priced_by = [&a, is_free = asked_.hold(a.hold)->is_complimentary()](const naive_rules& rules) {
    return std::ranges::all_of(a.took, [&](const item& i) {
      const auto* category = rules.category_for_sale(i);
      if (category == nullptr || rules.is_retired(i)) // it stays with its owner against the definition
        return beyond({i}, merged(a.gave, a.replaces)).empty() ||
               (category != nullptr && rules.price(*category, i.type).has_value());
      auto price = rules.price(*category, i.type);
      if (price > 0 && rules.id_of(i) != parking_area)
        *price += rules.definition().fee.amount;
      auto was_paid = [&](const item& old) {
        return a.reservation && old.category == i.category && old.type == i.type && old.price == i.price;
      };
      return price && (!a.is_routed || (is_free ? 0 : *price) == i.price || std::ranges::any_of(a.gave, was_paid));
    });
  };
  // Below this level, an item that the entry puts back on sale could get its price from before.
  bool may_be_old = at.level < domain::deferral_level && model_.is_redefined(at, event);
  if (!may_be_old && !std::ranges::any_of(model_.rules(at, event), is_priced_by))
    fail_at(run_, "items", at, event,
            "hold " + to_text(a.hold) + " has a price or ticket type that the event does not have");
}

/// Where no type is named, only a quota may keep the buyer from the first one that is open to them.
void item_checker::check_default_types(const entry_stamp& at, event_number event, const acquisition& a,
                                       const naive_rules& rules) {
  const auto& asked = *asked_.hold(a.hold);
  if (domain::names_types(asked.parts) || (asked.best && !asked.best->types.empty()))
    return;
  for (const auto& i : a.took) {
    const auto* category = rules.category_for_sale(i);
    if (category == nullptr || rules.is_retired(i))
      continue; // a removed or changed seat that its owner keeps
    for (const auto* type : rules.types_for(*category, *a.groups)) {
      if (type->id == i.type)
        break;
      if (!type->quota)
        return fail_at(run_, "items", at, event, a.user + " got the type " + i.type + " instead of " + type->id);
    }
  }
}

void item_checker::check_rules(const entry_stamp& at, event_number event, const acquisition& a,
                               const naive_rules& rules) {
  auto groups = model_.most_groups(at, event, a.user);
  if (a.groups && !std::ranges::all_of(*a.groups, [&groups](const auto& id) { return is_admissible({id}, groups); }))
    return fail_at(run_, "rules", at, event, a.user + " is in a buyer group without its code or claim");
  auto has = beyond(model_.items_of_user(event, a.user),
                    at.level < domain::pin_level ? a.replaces : model_.items_being_replaced(event, a.user));
  auto broken = rules.broken(has, a.took, merged(a.gave, a.replaces), a.groups.value_or(groups),
                             a.groups ? known_groups::exactly : known_groups::at_most);
  if (!broken.empty())
    return fail_at(run_, "rules", at, event,
                   "hold " + to_text(a.hold) + " of " + a.user + " should have been refused with " +
                       std::string{code_of(*broken.begin())});
  if (a.purpose == hold_purpose::hold && a.groups)
    check_default_types(at, event, a, rules);
}

void item_checker::check_quotas(const entry_stamp& at, event_number event, const acquisition& a,
                                const naive_rules& rules) {
  for (const auto& type : rules.definition().ticket_types) {
    bool adds = std::ranges::count(a.took, type.id, &item::type) > std::ranges::count(a.gave, type.id, &item::type);
    auto leaving = std::ranges::count(model_.items_being_replaced(event), type.id, &item::type);
    if (adds && type.quota && std::cmp_greater(model_.count_of_type(event, type.id), *type.quota + leaving))
      return fail_at(run_, "rules", at, event, "hold " + to_text(a.hold) + " exceeds the quota of " + type.id);
  }
}

void item_checker::compare(const entry_stamp& at, const domain::board_update& board) {
  auto rules = model_.rules(at, board.event);
  if (rules.empty())
    return;
  for (const auto& type : rules.front().definition().ticket_types) {
    auto told = std::ranges::find(board.types_taken, type.id, &domain::type_count::type);
    auto shown = told == board.types_taken.end() ? 0 : told->count;
    if (auto counted = model_.count_of_type(board.event, type.id); type.quota && std::cmp_not_equal(shown, counted))
      fail_at(run_, "rules", at, board.event,
              "the board says " + std::to_string(shown) + " tickets of " + type.id + ", counted are " +
                  std::to_string(counted));
  }
}

// ---- answers -------------------------------------------------------------------------------------------------------

void item_checker::check_refusal(const entry_stamp& at, const entity_ref& to,
                                 const std::vector<domain::wanted_part>& wanted, const items& gave,
                                 const std::optional<reservation_id>& changed, const domain::refusal& r) {
  run_.counts[deed::share_refused] += r.why == errc::reserved_for_group ? 1 : 0;
  if (!r.rule || r.rule->kind == domain::rule_kind::event || r.rule->kind == domain::rule_kind::phase ||
      r.rule->kind == domain::rule_kind::stock)
    return;
  ++run_.counts[deed::rule_refused];
  auto rules = model_.rules(at, to.event);
  if (rules.empty() || !model_.is_quiet(at, to.event))
    return;
  auto took = items_in(wanted);
  const auto& names = *model_.placed(to.event);
  for (auto& i : took) {
    const auto& block = names.blocks.at(i.block.value - 1);
    i.category = i.area ? block.category : block.seats.at(i.seat).category;
  }
  auto all = merged(beyond(model_.items_of_user(to.event, to.user), gave), took);
  bool is_true = rules.front()
                     .broken(all, took, gave, model_.least_groups(to.event, to.user), known_groups::at_least)
                     .contains(r.why);
  if (const auto* type = with_id(rules.front().definition().ticket_types, r.rule->id);
      r.why == errc::ticket_type_sold_out)
    is_true = type != nullptr && type->quota && model_.count_of_type(to.event, type->id) + took.size() > *type->quota;
  if (r.why == errc::requirement_missing) { // the buyer's other holds count for nothing
    auto leaving = changed ? merged(gave, rebookings_.possibly_pinned(to.event, to.user, *changed)) : gave;
    auto sure = merged(beyond(model_.booked_by(to.event, to.user), leaving), took);
    is_true = !rules.front().lacking(all, rules.front().without_cancelled(sure)).empty();
  } else if (r.why == errc::ticket_type_unknown) { // a removed category has none
    is_true = is_true || std::ranges::any_of(took, [&](const item& i) { return !rules.front().category_for_sale(i); });
  } else if (r.why == errc::seat_not_available) {
    is_true =
        std::ranges::any_of(took, [&](const item& i) { return stock_.room_left(to.event, i.block) < took.size(); });
  }
  if (!is_true)
    fail_at(run_, "rules", at, to.event,
            to.user + " is refused with " + std::string{code_of(r.why)} + " for no reason");
}

void item_checker::answered(const entry_stamp& at, const entity_ref& to, const domain::request_hold& m,
                            const domain::refusal& r) {
  items replaced;
  if (auto has = model_.booked_by(to.event, to.user); m.replaces && r.why == errc::requirement_missing)
    replaced = beyond(has, beyond(has, items_in(m.replaces->parts)));
  if (!m.best)
    check_refusal(at, to, m.parts, replaced, m.replaces.transform([](const auto& old) { return old.reservation; }), r);
}

void item_checker::answered(const entry_stamp& at, const entity_ref& to, const domain::exchange_items& m,
                            const domain::refusal& r) {
  auto has = model_.items_of_user(to.event, to.user);
  if (!m.best)
    check_refusal(at, to, m.take, beyond(has, beyond(has, items_in(m.give))), m.reservation.value_or(reservation_id{}),
                  r);
}

void item_checker::answered(const entry_stamp& at, const entity_ref& to, const domain::ask_hold& m,
                            const domain::hold_reply& r) {
  auto shown = items_in(r.parts);
  if (r.amount != total_price(shown) || !remove_wanted(shown, model_.items_of_hold(m.hold)) || !shown.empty())
    fail_at(run_, "items", at, to.event, "hold " + to_text(m.hold) + " reads as other items, or another amount");
}

void item_checker::answered(const entry_stamp& at, const entity_ref& to, const domain::ask_reservation& m,
                            const domain::reservation_reply& r) {
  auto shown = items_in(r.parts);
  if (r.state == domain::reservation_state::confirmed &&
      (!remove_wanted(shown, model_.items_of_hold(r.hold)) || !shown.empty()))
    fail_at(run_, "items", at, to.event, "reservation " + to_text(m.reservation) + " reads as other items");
}

} // namespace sluice::simulation
