#include "services/audit/verify/group_recount.hpp"

#include "base/core/overloaded.hpp"
#include "domain/model/definition/sale_settings.hpp"

#include <algorithm>
#include <functional>
#include <ranges>

namespace sluice::audit {

namespace {

using place_counts = std::map<block_number, std::int64_t>;

void add_places(place_counts& to, const std::vector<domain::priced_part>& parts, std::int64_t sign = 1) {
  for (const auto& part : parts)
    to[part.block] += sign * part.count();
}

/// The groups of each block that is not cancelled, with `any_admission` for those that are no extras.
std::vector<std::string> kinds_of(const domain::rule_set& rules, block_number block) {
  const auto* area = rules.area(block);
  if (area != nullptr && area->cancelled)
    return {};
  auto kinds = area != nullptr ? area->groups : std::vector<std::string>{};
  if (!rules.is_extra(block) && rules.group(std::string{domain::any_admission}) == nullptr)
    kinds.emplace_back(domain::any_admission);
  return kinds;
}

/// For each required kind, how many items lack it, apart from the `spared` ones.
std::map<std::string, std::int64_t> lacking_in(const domain::rule_set& rules, const place_counts& booked,
                                               place_counts spared) {
  std::map<std::string, std::int64_t> has;
  std::map<std::string, std::int64_t> checked;
  for (const auto& [block, count] : booked)
    for (const auto& kind : kinds_of(rules, block)) {
      has[kind] += count;
      checked[kind] += std::max<std::int64_t>(count - spared[block], 0);
    }
  std::map<std::string, std::int64_t> lacking;
  for (const auto& [kind, count] : checked)
    if (const auto* group = rules.group(kind))
      for (const auto& required : group->needs)
        if (auto found = has.find(required); found == has.end() || found->second <= 0)
          lacking[required] += count;
  return lacking;
}

} // namespace

group_recount::places group_recount::booked_by(const std::string& user) const {
  places all;
  if (auto own = bookings_.find(user); own != bookings_.end())
    for (const auto& [id, booking] : own->second)
      for (const auto& [block, count] : booking)
        all[block] += count;
  return all;
}

group_recount::places group_recount::used_by(const std::string& user) const {
  places all;
  for (const auto& [id, booking] : bookings_.at(user))
    if (auto tickets = used_.find(id); tickets != used_.end())
      for (const auto& [block, count] : booking)
        if (std::ranges::count(tickets->second, block, &domain::ticket_key::block) > 0)
          all[block] += count;
  return all;
}

group_recount::places& group_recount::change(const std::string& user, const reservation_id& booking) {
  if (!before_.contains(user))
    before_.emplace(user, booked_by(user));
  return bookings_[user][booking];
}

void group_recount::end_booking(const std::string& user, const reservation_id& booking) {
  if (auto own = bookings_.find(user); own != bookings_.end() && own->second.contains(booking)) {
    change(user, booking);
    own->second.erase(booking);
  }
}

void group_recount::excuse_holds(const domain::rule_set& rules, const std::string& user, const places& had) {
  auto lacking_beside = [&rules](const places& booked, places held) {
    for (const auto& [block, count] : booked)
      held[block] += count;
    return std::ranges::fold_left(lacking_in(rules, held, booked) | std::views::values, std::int64_t{0}, std::plus{});
  };
  std::erase_if(checked_holds_[user], [&](const auto& hold) {
    return lacking_beside(booked_by(user), hold.second) > lacking_beside(had, hold.second);
  });
}

void group_recount::take(const domain::fact& f) {
  auto note_overrides = [this](const std::string& user, const domain::override_set& overrides) {
    may_exceed_capacity_ = may_exceed_capacity_ || overrides.capacity;
    if (overrides.limits)
      excused_.insert(user);
  };
  std::visit(
      overloaded{
          [&](const domain::rules_defined& m) {
            checked_holds_.clear();
            has_groups_ = !m.rules.groups.empty();
          },
          [&](const domain::items_held& m) {
            if (has_groups_)
              add_places(checked_holds_[m.user][m.hold] = {}, m.parts);
            place_counts given_up;
            add_places(given_up, m.takes_over ? m.replaces : m.gives);
            add_places(given_up, m.parts, -1);
            for (const auto& [block, count] : given_up)
              leaving_[m.hold][block] = std::max<std::int64_t>(count, 0);
          },
          [&](const domain::stock_moved& m) {
            using enum domain::stock_move;
            auto sign = m.move == held ? 1 : m.move == released || m.move == lapsed || m.move == returned ? -1 : 0;
            taken_[m.block] += sign * std::int64_t{m.quantity};
            moved_[m.block] += sign * std::int64_t{m.quantity};
            if (m.move == held)
              held_[m.hold][m.block] += std::ssize(m.seats) + m.quantity;
            if (m.move == released || m.move == lapsed) {
              leaving_.erase(m.hold);
              held_.erase(m.hold);
            }
          },
          [&](const domain::reservation_moved& m) {
            if (m.state != domain::reservation_state::confirmed)
              return end_booking(m.user, m.reservation);
            leaving_.erase(m.hold);
            add_places(change(m.user, m.reservation) = m.parts.empty() ? held_[m.hold] : places{}, m.parts);
            held_.erase(m.hold);
            if (!has_groups_ || checked_holds_[m.user].erase(m.hold) == 0)
              excused_.insert(m.user);
            if (m.restored || m.reason == "RESTORED") {
              note_overrides(m.user, domain::override_set::all());
              owners_of_restored_[m.reservation] = m.user;
            }
            if (m.box_office)
              note_overrides(m.user, {.capacity = m.box_office->overrides.capacity,
                                      .limits = m.box_office->ignores_limits || m.box_office->overrides.limits});
          },
          [&](const domain::payment_noted& m) {
            auto owner = owners_of_restored_.find(m.reservation);
            if (m.what != "assigned" || owner == owners_of_restored_.end())
              return;
            auto former = std::exchange(owner->second, m.user);
            change(m.user, m.reservation) = std::exchange(change(former, m.reservation), {});
            excused_.insert({former, m.user});
          },
          [&](const domain::items_exchanged& m) {
            if (m.reservation)
              add_places(change(m.user, *m.reservation) = {}, m.parts);
            else if (has_groups_ && checked_holds_[m.user].contains(m.hold))
              add_places(checked_holds_[m.user][m.hold] = {}, m.parts);
            note_overrides(m.user, m.overrides.which);
          },
          [&](const domain::refund_moved& m) {
            if (m.is_new && bookings_[m.user].contains(m.reservation))
              add_places(change(m.user, m.reservation), m.refund.parts, -1);
            if (m.is_new && m.refund.keeps_dependants)
              excused_.insert(m.user);
            if (m.is_new && m.refund.source == domain::refund_source::buyer)
              gave_up_.insert(m.user);
          },
          [&](const domain::ticket_scanned& m) {
            if (m.undone) {
              undone_scans_.emplace(m.reservation, m.ticket);
            } else {
              undone_scans_.erase({m.reservation, m.ticket});
              used_[m.reservation].insert(m.ticket);
            }
          },
          [](const auto&) {},
      },
      f);
}

void group_recount::check_capacities(const domain::rule_set& rules, breaches& found) const {
  std::map<std::string, std::int64_t> grown;
  for (const auto& [block, count] : moved_)
    for (const auto& kind : kinds_of(rules, block))
      grown[kind] += count;
  std::map<std::string, std::int64_t> leaving;
  for (const auto& [hold, replaced] : leaving_)
    for (const auto& [block, count] : replaced)
      for (const auto& kind : kinds_of(rules, block))
        leaving[kind] += count;
  for (const auto& [id, count] : grown) {
    const auto* group = rules.group(id);
    if (count <= leaving[id] || group == nullptr || !group->capacity)
      continue;
    std::int64_t sum = 0;
    for (const auto& area : rules.areas)
      if (!area.cancelled && taken_.contains(area.block) && std::ranges::count(area.groups, id) > 0)
        sum += taken_.at(area.block);
    if (sum - leaving[id] > *group->capacity)
      found.emplace_back(domain::rule_kind::group, id);
  }
}

group_recount::breaches group_recount::end_entry(const domain::rule_set& rules) {
  breaches found;
  if (!rules.groups.empty()) {
    if (!may_exceed_capacity_)
      check_capacities(rules, found);
    for (const auto& [user, had] : before_) {
      if (excused_.contains(user)) {
        excuse_holds(rules, user, had);
        continue;
      }
      auto spared = gave_up_.contains(user) ? used_by(user) : places{};
      for (const auto& [required, count] : lacking_in(rules, booked_by(user), spared))
        if (count > lacking_in(rules, had, spared)[required])
          found.emplace_back(domain::rule_kind::requirement, required);
    }
  }
  for (const auto& [booking, ticket] : std::exchange(undone_scans_, {}))
    used_[booking].erase(ticket);
  gave_up_.clear();
  moved_.clear();
  leaving_.clear();
  before_.clear();
  excused_.clear();
  may_exceed_capacity_ = false;
  return found;
}

} // namespace sluice::audit
