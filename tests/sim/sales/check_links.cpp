#include "sim/sales/check_links.hpp"

#include <algorithm>
#include <utility>

namespace sluice::simulation {

void link_checker::on(const entry_stamp&, event_number event, const domain::event_changed& f) {
  if (f.what == "defined")
    sales_[event].checked_holds.clear();
}

void link_checker::on(const entry_stamp& at, event_number event, const domain::group_grant_changed& f) {
  if (f.is_granted || at.level < domain::eligibility_level)
    return;
  for (const auto& rules : model_.rules(at, event))
    for (const auto& [hold, has] : model_.holds_of(event, f.user))
      if (std::ranges::any_of(has, [&rules](const item& i) { return rules.is_restricted(i); }))
        stock_.may_end(hold);
}

void link_checker::on(const entry_stamp& at, event_number event, const domain::items_held& f) {
  if (!model_.is_redefined(at, event))
    sales_[event].checked_holds.insert(f.hold);
}

void link_checker::note_loss(const entry_stamp& at, event_number event, const std::string& user) {
  auto& b = sales_[event].buyers[user];
  b.is_changed = true;
  b.lost_at = at.index;
  auto booked = model_.booked_by(event, user);
  for (const auto& rules : model_.rules(at, event))
    for (const auto& [hold, has] : model_.holds_of(event, user))
      if (!rules.lacking(has, rules.without_cancelled(merged(booked, has))).empty())
        stock_.may_end(hold);
}

void link_checker::excuse_holds(const entry_stamp& at, event_number event, const std::string& user, const items& had) {
  const auto& booked = sales_[event].buyers[user].booked;
  for (const auto& rules : model_.rules(at, event))
    for (const auto& [hold, has] : model_.holds_of(event, user))
      if (rules.lacking(has, merged(booked, has)).size() > rules.lacking(has, merged(had, has)).size())
        sales_[event].checked_holds.erase(hold);
}

void link_checker::on(const entry_stamp& at, event_number event, const domain::items_exchanged& f) {
  note_loss(at, event, f.user);
  sales_[event].buyers[f.user].is_excused |= f.overrides.which.limits;
}

void link_checker::on(const entry_stamp&, event_number event, const domain::reservation_moved& f) {
  auto& s = sales_[event];
  s.buyers[f.user].is_changed = true;
  if (f.state == domain::reservation_state::confirmed)
    s.buyers[f.user].is_excused |= !s.checked_holds.contains(f.hold);
}

void link_checker::on(const entry_stamp& at, event_number event, const domain::refund_moved& f) {
  if (!f.is_new || f.refund.parts.empty())
    return;
  auto& b = sales_[event].buyers[f.user];
  if (f.refund.is_dependant) {
    ++run_.counts[deed::dependant_removed];
    auto returned = items_in(f.refund.parts);
    auto requires_something = [&](const naive_rules& rules) { return rules.lacking(returned, {}) == returned; };
    // A payment can delay the removal, and the buyer may have booked again meanwhile.
    bool is_now = b.lost_at == at.index && !sales_[event].buyers[f.user].is_excused && !model_.is_redefined(at, event);
    if (!b.lost_at || (is_now && std::ranges::none_of(model_.rules(at, event), requires_something)))
      return fail_at(run_, "links", at, event, f.user + " loses an item that required nothing that they have lost");
  }
  note_loss(at, event, f.user);
  b.is_excused |= f.refund.keeps_dependants;
  b.gave_up |= f.refund.source == domain::refund_source::buyer;
}

void link_checker::on(const entry_stamp&, event_number event, const domain::ticket_scanned& f) {
  auto& b = sales_[event].buyers[f.user];
  b.undone.erase({f.reservation, f.ticket});
  (f.undone ? b.undone : b.used).emplace(f.reservation, f.ticket);
}

items link_checker::used_items(event_number event, const buyer& b) const {
  std::map<reservation_id, std::set<block_number>> blocks;
  for (const auto& [booking, ticket] : b.used)
    blocks[booking].insert(ticket.block);
  items found;
  for (const auto& [booking, used] : blocks)
    for (const auto& i : model_.items_of_booking(event, booking))
      if (used.contains(i.block))
        found = merged(found, {i});
  return found;
}

void link_checker::on(const entry_stamp&, event_number event, const domain::payment_noted& f) {
  if (f.what == "assigned")
    sales_[event].buyers[f.user].is_changed = true;
}

void link_checker::check_room(const entry_stamp& at, event_number event, const naive_rules& rules,
                              const std::vector<acquisition>& acquired) {
  const auto* room = with_id(rules.definition().groups, "room");
  auto in_room = [&](const items& some) {
    return std::ranges::count_if(rules.without_cancelled(some), [&](const item& i) {
      return rules.area_of(i) != nullptr && std::ranges::count(rules.area_of(i)->groups, "room") > 0;
    });
  };
  auto grows = [&](const acquisition& a) { return in_room(a.took) > in_room(a.gave); };
  if (room == nullptr || std::ranges::none_of(acquired, grows) ||
      std::ranges::any_of(acquired, [](const acquisition& a) { return a.overrides.capacity; }))
    return;
  std::int64_t taken = 0;
  for (const auto& block : model_.placed(event)->blocks)
    taken += in_room({{block.number, block.area}}) * stock_.taken(event, block.number);
  if (taken > room->capacity.value())
    fail_at(run_, "links", at, event,
            std::to_string(taken) + " places are taken in a room for " + std::to_string(*room->capacity));
}

void link_checker::end_entry(const entry_stamp& at, event_number event, const std::vector<acquisition>& acquired) {
  auto rules = model_.is_redefined(at, event) ? std::vector<naive_rules>{} : model_.rules(at, event);
  if (!rules.empty())
    check_room(at, event, rules.front(), acquired);
  for (auto& [user, b] : sales_[event].buyers) {
    bool is_excused = std::exchange(b.is_excused, false) || model_.was_assigned(at, event, user);
    auto spared = std::exchange(b.gave_up, false) ? used_items(event, b) : items{};
    for (const auto& ticket : std::exchange(b.undone, {}))
      b.used.erase(ticket);
    if (!std::exchange(b.is_changed, false) && !is_excused)
      continue;
    auto before = std::exchange(b.booked, model_.booked_by(event, user));
    if (is_excused)
      excuse_holds(at, event, user, before);
    if (!rules.empty() && !is_excused &&
        rules.front().lacking(beyond(b.booked, spared), b.booked).size() >
            rules.front().lacking(beyond(before, spared), before).size())
      return fail_at(run_, "links", at, event, user + " has booked an item without what it requires");
  }
}

} // namespace sluice::simulation
