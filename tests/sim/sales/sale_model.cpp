#include "sim/sales/sale_model.hpp"

#include "sim/sales/sale_definitions.hpp"

#include "base/core/text/text_id.hpp"

#include <utility>

namespace sluice::simulation {

void fail_at(scene& run, std::string_view checker, const entry_stamp& at, event_number event, const std::string& what) {
  run.fail(checker, "event " + std::to_string(event.value) + ", " + to_string(at) + ": " + what);
}

void sale_model::fail(const entry_stamp& at, const hold_id& hold, const std::string& what) {
  fail_at(run_, "items", at, hold.event(), "hold " + to_text(hold) + " " + what);
}

// ---- feed records --------------------------------------------------------------------------------------------------

void sale_model::on(const entry_stamp& at, event_number event, const domain::event_changed& f) {
  for (std::string_view what : {"defined", "checked", "release", "withhold", "area_cancelled", "cancelled", "removed"})
    if (f.what == what)
      sales_[event].redefined_at = at.index;
}

void sale_model::on(const entry_stamp& at, event_number event, const domain::sale_checked&) {
  sales_[event].redefined_at = at.index;
}

void sale_model::on(const entry_stamp& at, event_number event, const domain::user_joined& f) {
  auto& buyers = sales_[event].buyers;
  buyers[f.user].groups = f.groups;
  buyers[f.user].changed_at = at.index;
  for (const auto& member : f.party)
    buyers[member].was_in_party = buyers[f.user].was_in_party = true;
}

void sale_model::on(const entry_stamp& at, event_number event, const domain::group_grant_changed& f) {
  auto& b = sales_[event].buyers[f.user];
  b.grants[f.group] = f.is_granted ? std::nullopt : std::optional{at.index};
  b.changed_at = at.index;
  run_.counts[deed::group_granted] += f.is_granted ? 1 : 0;
}

void sale_model::on(const entry_stamp& at, event_number event, const domain::stock_moved& f) {
  auto& s = sales_[event];
  s.stock_moved_at = at.index;
  s.touched.insert(f.hold);
}

void sale_model::on(const entry_stamp& at, event_number event, const domain::items_held& f) {
  auto& s = sales_[event];
  const auto* asked = asked_.hold(f.hold);
  bool is_late_order = asked != nullptr && !asked->late_items.empty() && f.purpose == domain::hold_purpose::booking;
  if (is_late_order)
    s.holdings.erase(f.hold); // it may have ended in this entry
  if (asked == nullptr || asked->user != f.user || (asked->purpose != f.purpose && !is_late_order))
    return fail(at, f.hold, "was not asked for by " + f.user + " for this purpose");
  if (!s.holdings.emplace(f.hold, holding{f.user, items_in(f.parts)}).second)
    return fail(at, f.hold, "is itemized twice");
  if (asked->ignores_limits())
    s.buyers[f.user].assigned_at = at.index;
  s.touched.insert(f.hold);
  s.acquired.push_back({f.hold, f.user, f.purpose, items_in(f.parts), {}, true, f.groups});
  auto& a = s.acquired.back();
  a.overrides = asked->overrides;
  (f.takes_over ? a.gave : a.replaces) = s.holdings.at(f.hold).replaces = items_in(f.replaces);
  a.is_late_order = is_late_order;
  if (asked->booking) {
    a.source = domain::refund_source::admin;
    a.may_be_off_sale = asked->booking->takes_off_sale || a.overrides.off_sale;
  }
}

void sale_model::on(const entry_stamp& at, event_number event, const domain::items_exchanged& f) {
  auto& s = sales_[event];
  auto found = s.holdings.find(f.hold);
  if (found == s.holdings.end() || found->second.user != f.user)
    return fail(at, f.hold, "is exchanged, but " + f.user + " does not have it");
  auto& h = found->second;
  auto gave = items_in(f.gave);
  auto took = items_in(f.took);
  auto after = items_in(f.parts);
  auto before = merged(after, gave);
  if (!remove_all(before, took) || !(h.is_priced ? remove_all : remove_wanted)(before, h.all) || !before.empty())
    return fail(at, f.hold, "does not have what it had, without what it gave, and with what it took");
  h = {.user = f.user, .all = std::move(after), .is_booked = h.is_booked};
  if (asked_.hold(f.hold)->ignores_limits() || f.overrides.which.limits)
    s.buyers[f.user].assigned_at = at.index;
  s.touched.insert(f.hold);
  s.stock_moved_at = at.index;
  if (!took.empty())
    s.acquired.push_back({f.hold, f.user, domain::hold_purpose::exchange, std::move(took), std::move(gave), true,
                          std::nullopt, f.reservation, f.source, std::nullopt, f.overrides.which.off_sale,
                          f.overrides.which});
}

void sale_model::on(const entry_stamp& at, event_number event, const domain::waiting_entry_moved& f) {
  bool is_offer = f.state == domain::waiting_state::offered;
  if (!is_offer && f.state != domain::waiting_state::exchanged)
    return;
  for (auto& a : sales_[event].acquired)
    if (!a.entry && a.user == f.user && a.took == items_in(f.parts) &&
        (is_offer ? a.hold == f.hold : a.reservation && a.reservation == f.wish.reservation)) {
      a.entry = f.entry;
      return;
    }
  fail_at(run_, "waiting_lists", at, event,
          "entry " + std::to_string(f.entry.value) + " did not get what the feed says");
}

void sale_model::on(const entry_stamp& at, event_number event, const domain::reservation_moved& f) {
  auto& s = sales_[event];
  s.hold_of[f.reservation] = f.hold;
  if (f.restored && f.state == domain::reservation_state::confirmed)
    s.redefined_at = at.index;
  bool has_items = f.state == domain::reservation_state::paying || f.state == domain::reservation_state::confirmed;
  if (!has_items || f.parts.empty() || asked_.hold(f.hold) == nullptr)
    return;
  holding booked{
      .user = f.user, .all = items_in(f.parts), .is_booked = f.state == domain::reservation_state::confirmed};
  if (auto known = s.holdings.find(f.hold);
      known != s.holdings.end() && known->second.is_priced && known->second.all != booked.all)
    return fail(at, f.hold, "is booked with other items, ticket types or prices than it was held with");
  if (auto known = s.holdings.find(f.hold); known != s.holdings.end() && f.state == domain::reservation_state::paying)
    booked.replaces = known->second.replaces;
  s.holdings.insert_or_assign(f.hold, std::move(booked));
  s.touched.insert(f.hold);
}

void sale_model::on(const entry_stamp& at, event_number event, const domain::refund_moved& f) {
  auto& s = sales_[event];
  auto found = s.holdings.find(s.hold_of[f.reservation]);
  if (!f.is_new || found == s.holdings.end())
    return;
  auto& h = found->second;
  if (!h.is_priced) // booked below feature level 4
    h.all = beyond(h.all, items_in(f.refund.parts));
  else if (!remove_all(h.all, items_in(f.refund.parts)))
    fail(at, found->first, "is refunded for items that it does not have at this ticket type and price");
}

void sale_model::on(const entry_stamp& at, event_number event, const domain::payment_noted& f) {
  auto& s = sales_[event];
  auto found = s.holdings.find(s.hold_of[f.reservation]);
  if (f.what != "assigned" || found == s.holdings.end())
    return;
  s.buyers[std::exchange(found->second.user, f.user)].assigned_at = at.index;
  s.buyers[f.user].assigned_at = at.index;
}

void sale_model::add_direct_hold(event_number event, sale& s, const hold_id& hold) {
  const auto& asked = *asked_.hold(hold);
  auto all = items_in(asked.parts);
  if (const auto* names = placed(event))
    for (auto& i : all)
      if (const auto& block = names->blocks.at(i.block.value - 1); i.area || i.seat < block.seats.size())
        i.category = i.area ? block.category : block.seats[i.seat].category;
  s.holdings.emplace(hold, holding{asked.user, all, false});
  s.acquired.push_back({hold, asked.user, asked.purpose, std::move(all), {}, false});
}

std::vector<acquisition> sale_model::end_entry(const entry_stamp& at, event_number event) {
  auto& s = sales_[event];
  for (const auto& hold : std::exchange(s.touched, {})) {
    const auto* asked = asked_.hold(hold);
    if (asked == nullptr)
      continue; // a lost sale, which has no session
    bool exists = stock_.stage_of(hold).has_value();
    if (exists && !s.holdings.contains(hold))
      add_direct_hold(event, s, hold);
    auto known = s.holdings.find(hold);
    if (known == s.holdings.end())
      continue;
    s.buyers[known->second.user].changed_at = at.index;
    if (!exists)
      s.holdings.erase(known);
  }
  return std::exchange(s.acquired, {});
}

// ---- questions -----------------------------------------------------------------------------------------------------

const sale_model::sale& sale_model::sale_of(event_number event) const {
  static const sale none;
  auto found = sales_.find(event);
  return found == sales_.end() ? none : found->second;
}

const sale_model::buyer& sale_model::buyer_of(event_number event, const std::string& user) const {
  static const buyer nobody;
  const auto& buyers = sale_of(event).buyers;
  auto found = buyers.find(user);
  return found == buyers.end() ? nobody : found->second;
}

std::vector<naive_rules> sale_model::rules(const entry_stamp& at, event_number event) const {
  std::vector<naive_rules> all;
  if (const auto* names = placed(event))
    for (const auto* d : lines_.in_force(event, at.index))
      all.emplace_back(*d, *names);
  return all;
}

bool sale_model::is_redefined(const entry_stamp& at, event_number event) const {
  return sale_of(event).redefined_at == at.index;
}

bool sale_model::is_quiet(const entry_stamp& at, event_number event) const {
  const auto& s = sale_of(event);
  auto commands = s.commands.find(at.index);
  return s.redefined_at < at.index && s.stock_moved_at < at.index && commands != s.commands.end() &&
         commands->second.size() == 1 && commands->second.begin()->second == 1;
}

bool sale_model::is_idle(const entry_stamp& at, event_number event, const std::string& user) const {
  const auto& s = sale_of(event);
  auto commands = s.commands.find(at.index);
  return buyer_of(event, user).changed_at < at.index && !was_assigned(at, event, user) &&
         (commands == s.commands.end() || !commands->second.contains(entity_ref::of_session(event, user)));
}

bool sale_model::was_assigned(const entry_stamp& at, event_number event, const std::string& user) const {
  return buyer_of(event, user).assigned_at == at.index;
}

items sale_model::items_of_user(event_number event, const std::string& user) const {
  items all;
  for (const auto& [hold, h] : sale_of(event).holdings)
    if (h.user == user)
      all = merged(all, h.all);
  return all;
}

items sale_model::booked_by(event_number event, const std::string& user) const {
  items all;
  for (const auto& [hold, h] : sale_of(event).holdings)
    if (h.user == user && h.is_booked)
      all = merged(all, h.all);
  return all;
}

std::map<hold_id, items> sale_model::holds_of(event_number event, const std::string& user) const {
  std::map<hold_id, items> all;
  for (const auto& [hold, h] : sale_of(event).holdings)
    if (h.user == user && !h.is_booked)
      all.emplace(hold, h.all);
  return all;
}

std::uint64_t sale_model::count_of_type(event_number event, const std::string& type) const {
  std::uint64_t count = 0;
  for (const auto& [hold, h] : sale_of(event).holdings)
    count += std::ranges::count(h.all, type, &item::type);
  return count;
}

items sale_model::items_being_replaced(event_number event, const std::string& user) const {
  items all;
  for (const auto& [hold, h] : sale_of(event).holdings)
    if (user.empty() || h.user == user)
      all = merged(all, h.replaces);
  return all;
}

items sale_model::items_of_hold(const hold_id& hold) const {
  const auto& holdings = sale_of(hold.event()).holdings;
  auto found = holdings.find(hold);
  return found == holdings.end() ? items{} : found->second.all;
}

items sale_model::items_of_booking(event_number event, const reservation_id& booking) const {
  const auto& hold_of = sale_of(event).hold_of;
  auto found = hold_of.find(booking);
  return found == hold_of.end() ? items{} : items_of_hold(found->second);
}

group_ids sale_model::least_groups(event_number event, const std::string& user) const {
  auto groups = buyer_of(event, user).groups;
  for (const auto& [group, revoked_at] : buyer_of(event, user).grants)
    if (!revoked_at)
      groups.push_back(group);
  return groups;
}

group_ids sale_model::most_groups(const entry_stamp& at, event_number event, const std::string& user) const {
  const auto& grants = buyer_of(event, user).grants;
  group_ids groups;
  for (const auto& group : simulated_buyer_groups())
    if (auto grant = grants.find(group.id); asked_.showed(event, user, group.id) ||
                                            asked_.showed(event, user, group.codes.front()) ||
                                            (grant != grants.end() && grant->second.value_or(at.index) == at.index))
      groups.push_back(group.id);
  return groups;
}

bool sale_model::was_in_party(event_number event, const std::string& user) const {
  return buyer_of(event, user).was_in_party;
}

} // namespace sluice::simulation
