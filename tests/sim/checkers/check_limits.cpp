#include "sim/checkers/check_limits.hpp"

#include "sim/sales/items.hpp"

#include "base/core/text/text_id.hpp"

#include <algorithm>
#include <utility>

namespace sluice::simulation {

namespace {

/// A bipartite matching of seats to people with capacities, by augmenting paths.
class seat_matching {
public:
  using people = std::vector<std::string>;

  explicit seat_matching(std::map<std::string, std::uint32_t> capacities) : capacities_{std::move(capacities)} {}

  /// Gives each of `seats` to one of `candidates`, which must outlive this object. False: they do not fit.
  bool add(const people& candidates, std::uint32_t seats) {
    for (; seats > 0; --seats)
      if (std::set<std::string> visited; !place(candidates, visited))
        return false;
    return true;
  }

private:
  bool place(const people& candidates, std::set<std::string>& visited) {
    for (const auto& person : candidates) {
      if (!visited.insert(person).second)
        continue;
      auto& own = seats_[person];
      if (own.size() < capacities_[person]) {
        own.push_back(&candidates);
        return true;
      }
      for (auto& seat : own)
        if (place(*seat, visited)) {
          seat = &candidates;
          return true;
        }
    }
    return false;
  }

  std::map<std::string, std::uint32_t> capacities_;
  std::map<std::string, std::vector<const people*>> seats_; // a seat is known by who may have it
};

/// An offer counts against its owner's limit alone, but like any hold of a visit it serves the whole party.
std::vector<std::string> served_by(const line_checker& lines, const hold_id& hold, ticket_number visit,
                                   const std::vector<std::string>& people) {
  auto entry = hold.queue_entry();
  if (!entry && !people.empty()) // its owner's join was still on its way
    entry = lines.last_visit_of(hold.event(), people.front()).value_or(entry);
  const auto* listed_with = visit ? nullptr : lines.find(hold.event(), entry);
  return listed_with == nullptr ? people : listed_with->people();
}

} // namespace

void limit_checker::on(const entry_stamp& at, event_number event, const domain::turn_claimed& f) {
  const auto* t = lines_.find(event, f.ticket);
  if (t != nullptr && !t->party.empty() && at.level < queue_rules_level)
    for (const auto& person : t->people())
      sales_[event].exempt.insert(person);
}

void limit_checker::on(const entry_stamp&, event_number event, const domain::payment_noted& f) {
  if (f.what == "assigned")
    sales_[event].assignees.insert(f.user);
}

void limit_checker::on(const entry_stamp& at, event_number event, const domain::stock_moved& f) {
  using enum domain::stock_move;
  auto& s = sales_[event];
  auto seats = f.quantity + static_cast<std::uint32_t>(f.seats.size());
  if (f.move == held) {
    bool was_begun = s.begun.contains(f.hold);
    add_seats(at, event, s, f.hold, seats);
    if (!was_begun && stock_.is_extra(event, f.block))
      s.begun.erase(f.hold);
  } else if (f.move == released || f.move == lapsed || f.move == returned) {
    remove_seats(at, event, s, f.hold, seats);
  } else if (auto found = s.purchases.find(f.hold); f.move == confirmed && found != s.purchases.end()) {
    found->second.was_confirmed = true;
  }
  if (auto found = s.purchases.find(f.hold); found != s.purchases.end() && f.quantity > 0) {
    auto& places = found->second.places[f.block];
    places = f.move == held                                                 ? f.quantity
             : f.move == released || f.move == lapsed || f.move == returned ? places - f.quantity
                                                                            : places;
  }
}

/// Until it is booked, a rebooking counts only what it adds.
void limit_checker::on(const entry_stamp&, event_number event, const domain::items_held& f) {
  auto& s = sales_[event];
  auto found = s.purchases.find(f.hold);
  if (found == s.purchases.end() || f.replaces.empty())
    return;
  auto& p = found->second;
  p.shared = static_cast<std::uint32_t>(items_in(f.parts).size()) - p.seats;
  for (const auto& part : f.parts)
    if (stock_.is_extra(event, part.block))
      p.places[part.block] = part.count();
  p.replaced = stock_.admissions_in(event, f.replaces);
  p.is_unlimited = !f.takes_over; // below feature level 7, a rebooking can exceed the limit
  if (stock_.admissions_in(event, f.parts) <= p.replaced)
    s.begun.erase(f.hold);
}

/// The new seats count against the people who had the old ones.
void limit_checker::on(const entry_stamp&, event_number event, const domain::refund_moved& f) {
  auto& purchases = sales_[event].purchases;
  auto next = f.is_new && f.refund.rebooked_to ? purchases.find(hold_of_[*f.refund.rebooked_to]) : purchases.end();
  if (next == purchases.end())
    return;
  auto& p = next->second;
  p.seats += std::exchange(p.shared, 0);
  if (std::exchange(p.replaced, 0) == 0)
    return;
  auto old = purchases.find(hold_of_[f.reservation]);
  if (old == purchases.end() || old->second.is_unlimited) { // by an override or a restore
    p.is_unlimited = true;
    return;
  }
  // The old booking's own rebooking may have failed, which left its buyer with both.
  p.replaced = std::min(old->second.replaced, static_cast<std::uint32_t>(items_in(f.refund.parts).size()));
  old->second.replaced -= p.replaced;
  p.limit = std::max(p.limit, old->second.limit);
  for (const auto& person : old->second.people)
    if (std::ranges::count(p.people, person) == 0)
      p.people.push_back(person);
}

/// The buyer alone is charged for what an exchange adds, under the limit of the moment.
void limit_checker::on(const entry_stamp&, event_number event, const domain::items_exchanged& f) {
  auto& s = sales_[event];
  auto found = s.purchases.find(f.hold);
  if (found == s.purchases.end())
    return;
  auto& p = found->second;
  p.is_unlimited = p.is_unlimited || f.overrides.which.limits;
  p.seats = p.seats + items_in(f.took).size() - items_in(f.gave).size();
  if (stock_.admissions_in(event, f.took) > stock_.admissions_in(event, f.gave))
    s.begun.insert(f.hold);
}

void limit_checker::on(const entry_stamp&, event_number event, const part_replaced& f) {
  auto& s = sales_[event];
  if (auto found = s.purchases.find(f.hold); found != s.purchases.end())
    found->second.places[f.block] = f.after.quantity;
}

void limit_checker::on(const entry_stamp&, event_number event, const domain::reservation_moved& f) {
  if (f.state != domain::reservation_state::confirmed)
    return;
  hold_of_[f.reservation] = f.hold;
  const auto* visit = lines_.find(event, lines_.last_visit_of(event, f.user).value_or(ticket_number{}));
  sales_[event].buyers_max += visit == nullptr ? 1 : 1 + visit->party.size();
}

void limit_checker::on(const entry_stamp&, event_number event, const domain::sale_checked& f) {
  sales_[event].buyers_max += f.what == "repaired" ? 1 : 0;
}

void limit_checker::add_seats(const entry_stamp& at, event_number event, sale& s, const hold_id& hold,
                              std::uint32_t seats) {
  const auto* asked = asked_.hold(hold);
  if (asked == nullptr || asked->is_restore || asked->purpose == domain::hold_purpose::exchange)
    return;
  bool is_late_order = !asked->late_items.empty();
  if (asked->booking || is_late_order)
    s.assignees.insert(asked->user);
  if (asked->ignores_limits())
    return;
  bool is_offer =
      asked->purpose == domain::hold_purpose::offer || asked->booking || is_late_order; // these need no visit
  auto visit = is_offer ? ticket_number{} : lines_.last_visit_of(event, asked->user);
  if (!visit)
    return run_.fail("limits", asked->user + " holds seats without a visit");
  auto& p = s.purchases[hold];
  p.seats += seats;
  p.visit = *visit;
  p.people = is_offer ? std::vector{asked->user} : lines_.find(event, *visit)->people();
  // Where blocks do not know the event's limit from the beginning, that of the visit counts until they do.
  p.limit = chairs_.named_from_the_start(event) ? 0 : lines_.limit_of(event, asked->user);
  for (const auto* d : lines_.in_force(event, at.index))
    p.limit = std::max(p.limit, d->limit_per_user);
  s.begun.insert(hold);
}

void limit_checker::remove_seats(const entry_stamp& at, event_number event, sale& s, const hold_id& hold,
                                 std::uint32_t seats) {
  auto found = s.purchases.find(hold);
  if (found == s.purchases.end())
    return;
  auto& p = found->second;
  p.seats -= std::min(p.seats, seats);
  if (p.seats > 0)
    return;
  bool is_given_up = !p.was_confirmed && p.visit && lines_.find(event, p.visit)->state == domain::ticket_state::active;
  for (const auto& person : served_by(lines_, hold, p.visit, p.people))
    (is_given_up ? s.gave_up : s.had_seat)[person] = at.index;
  s.purchases.erase(found);
}

void limit_checker::end_entry(const entry_stamp& at, event_number event) {
  auto& s = sales_[event];
  for (const auto& hold : std::exchange(s.begun, {})) {
    auto found = s.purchases.find(hold);
    if (found == s.purchases.end() || at.level < queue_rules_level || is_exempt(s, found->second))
      continue;
    auto& p = found->second;
    for (const auto* d : lines_.in_force(event, at.index))
      p.limit = std::max(p.limit, d->limit_per_user);
    run_.counts[deed::held_for_party] += p.people.size() > 1 ? 1 : 0;
    if (!fits(event, s, p))
      return run_.fail("limits", "event " + std::to_string(event.value) + ", " + to_string(at) + ": hold " +
                                     to_text(hold) + " of " + std::to_string(p.seats) + " seats takes " +
                                     p.people.front() + " or one of " + std::to_string(p.people.size() - 1) +
                                     " companions over the limit of " + std::to_string(p.limit));
  }
}

bool limit_checker::is_exempt(const sale& s, const purchase& p) {
  return p.is_unlimited ||
         std::ranges::any_of(p.people, [&s](const auto& person) { return s.exempt.contains(person); });
}

std::uint32_t limit_checker::counted(event_number event, const purchase& p) const {
  const auto& blocks = stock_.placed(event)->blocks; // may lack one that this entry has added
  auto count = p.count_without([&](block_number area) {
    return stock_.was_cancelled(event, area) ||
           (area.value <= blocks.size() && blocks[area.value - 1].id == parking_area);
  });
  return count - std::min(count, p.replaced);
}

bool limit_checker::fits(event_number event, const sale& s, const purchase& added) const {
  std::vector<const purchase*> earlier;
  std::map<std::string, std::uint32_t> limits; // a lower limit takes nothing away
  for (const auto& [hold, p] : s.purchases) {
    if (&p == &added || is_exempt(s, p))
      continue;
    earlier.push_back(&p);
    for (const auto& person : p.people)
      limits[person] = std::max(limits[person], p.limit);
  }
  for (auto subset = (1u << added.people.size()) - 1; subset > 0; --subset) {
    seat_matching::people takers;
    auto capacities = limits;
    for (std::size_t i = 0; i < added.people.size(); ++i)
      if ((subset >> i & 1u) != 0) {
        takers.push_back(added.people[i]);
        capacities[added.people[i]] = added.limit;
      }
    seat_matching matching{std::move(capacities)};
    if (matching.add(takers, counted(event, added)) &&
        std::ranges::all_of(earlier, [&](const auto* p) { return matching.add(p->people, counted(event, *p)); }))
      return true;
  }
  return false;
}

bool limit_checker::has_seat(event_number event, const std::string& user) const {
  auto s = sales_.find(event);
  return s != sales_.end() && !s->second.exempt.contains(user) &&
         std::ranges::any_of(s->second.purchases, [&](const auto& known) {
           const purchase& p = known.second;
           return p.visit && p.people.size() == 1 && p.people.front() == user &&
                  p.count_without([&](block_number area) { return stock_.is_extra(event, area); }) > 0;
         });
}

bool limit_checker::may_have_seat(event_number event, const std::string& user, log_index since, log_index now) const {
  auto found = sales_.find(event);
  if (found == sales_.end())
    return false;
  const auto& s = found->second;
  auto is_since = [&user](const std::map<std::string, log_index>& entries, log_index index) {
    auto known = entries.find(user);
    return known != entries.end() && known->second >= index;
  };
  return s.exempt.contains(user) || s.assignees.contains(user) || is_since(s.had_seat, since) ||
         is_since(s.gave_up, now) || std::ranges::any_of(s.purchases, [&](const auto& known) {
           return std::ranges::count(served_by(lines_, known.first, known.second.visit, known.second.people), user) > 0;
         });
}

bool limit_checker::has_seats(event_number event, ticket_number visit) const {
  auto s = sales_.find(event);
  return s != sales_.end() &&
         std::ranges::any_of(s->second.purchases, [visit](const auto& known) { return known.second.visit == visit; });
}

std::uint64_t limit_checker::buyers_max(event_number event) const {
  auto s = sales_.find(event);
  return s == sales_.end() ? 0 : s->second.buyers_max;
}

} // namespace sluice::simulation
