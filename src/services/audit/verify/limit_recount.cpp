#include "services/audit/verify/limit_recount.hpp"

#include "base/core/overloaded.hpp"
#include "domain/model/queue/lot_table.hpp"
#include "domain/model/session/reservation.hpp"

#include <algorithm>
#include <limits>

namespace sluice::audit {

namespace {

constexpr std::uint64_t no_limit = std::numeric_limits<std::uint32_t>::max();

std::map<block_number, std::uint64_t> seats_by_block(const std::vector<domain::priced_part>& parts) {
  std::map<block_number, std::uint64_t> seats;
  for (const auto& part : parts)
    seats[part.block] += part.count();
  return seats;
}

/// A maximum flow from bookings to people, by augmenting paths.
class seat_division {
public:
  using person = person_key;

  explicit seat_division(std::map<person, std::uint64_t> room) : room_{std::move(room)} {}

  /// Divides a booking's seats among its people, and moves earlier seats where that makes room. Returns how many are left.
  std::uint64_t add(const std::vector<person>& people, std::uint64_t seats) {
    auto booking = people_of_.size();
    people_of_.push_back(&people);
    while (seats > 0) {
      auto placed = augment(booking, seats);
      if (placed == 0)
        break;
      seats -= placed;
    }
    return seats;
  }

private:
  /// A person takes seats of this booking, from somebody else unless it is the new one.
  struct handover {
    std::size_t booking = 0;
    person from = 0;
  };

  std::uint64_t augment(std::size_t booking, std::uint64_t seats) {
    std::map<person, handover> reached;
    std::vector<person> open;
    auto reach = [&](handover by) {
      for (auto p : *people_of_[by.booking])
        if (reached.emplace(p, by).second)
          open.push_back(p);
    };
    reach({booking, 0});
    for (std::size_t next = 0; next < open.size(); ++next) {
      auto p = open[next];
      if (room_[p] > 0)
        return shift(reached, p, booking, std::min(seats, room_[p]));
      for (const auto& [other, share] : shares_[p])
        if (share > 0)
          reach({other, p});
    }
    return 0;
  }

  std::uint64_t shift(const std::map<person, handover>& reached, person last, std::size_t booking,
                      std::uint64_t seats) {
    for (auto by = reached.at(last); by.booking != booking; by = reached.at(by.from))
      seats = std::min(seats, shares_[by.from][by.booking]);
    room_[last] -= seats;
    for (auto p = last;;) {
      auto by = reached.at(p);
      shares_[p][by.booking] += seats;
      if (by.booking == booking)
        return seats;
      shares_[by.from][by.booking] -= seats;
      p = by.from;
    }
  }

  std::map<person, std::uint64_t> room_;
  std::vector<const std::vector<person>*> people_of_;             // by booking
  std::map<person, std::map<std::size_t, std::uint64_t>> shares_; // by booking
};

} // namespace

void limit_recount::take(const domain::fact& f) {
  std::visit(overloaded{
                 [&](const domain::event_changed& m) {
                   if (m.what == "defined")
                     limits_.push_back(m.limit_per_user);
                 },
                 [&](const domain::user_joined& m) {
                   auto leader = key_of_person(m.user);
                   leaders_[m.ticket] = leader;
                   parties_.erase(leader);
                   for (const auto& member : m.party)
                     parties_[leader].push_back(key_of_person(member));
                 },
                 [&](const domain::places_drawn& m) { leaders_.renumber(order_of(m)); },
                 [&](const domain::turn_claimed& m) {
                   auto leader = m.ticket ? leaders_[m.ticket] : 0;
                   if (leader == 0 || limits_.empty())
                     return;
                   auto& v = visits_[leader] = {{leader}, limits_.size() - 1};
                   if (auto party = parties_.find(leader); party != parties_.end())
                     v.people.insert(v.people.end(), party->second.begin(), party->second.end());
                 },
                 [&](const domain::reservation_moved& m) { take_reservation(m); },
                 [&](const domain::refund_moved& m) {
                   if (auto* b = m.is_new ? booking_of(m.reservation) : nullptr)
                     for (const auto& part : m.refund.parts)
                       b->seats[part.block] -= std::min<std::uint64_t>(b->seats[part.block], part.count());
                   if (m.is_new && m.refund.rebooked_to)
                     take_rebooking(m);
                 },
                 [&](const domain::items_held& m) {
                   if (!m.replaces.empty())
                     replacing_[m.hold] = domain::count_of(m.replaces);
                 },
                 [&](const domain::items_exchanged& m) {
                   if (m.overrides.which.limits)
                     overridden_.insert(m.hold);
                   if (auto* b = m.reservation ? booking_of(*m.reservation) : nullptr) {
                     b->seats = seats_by_block(m.parts);
                     b->last_limit = limits_.size() - 1;
                   }
                 },
                 [&](const domain::payment_noted& m) {
                   auto* b =
                       m.what == "rebooking_resolved" ? booking_of(m.reservation) : nullptr; // staff let both stand
                   if (b != nullptr && replacing_.contains(holds_.at(m.reservation)))
                     b->unlimited = replacing_.at(holds_.at(m.reservation));
                 },
                 [&](const domain::rules_defined& m) {
                   for (const auto& area : m.rules.areas) // what was an extra once was bought without a limit
                     if (area.cancelled || m.rules.is_extra(area.block))
                       uncounted_.insert(area.block);
                 },
                 [](const auto&) {},
             },
             f);
}

void limit_recount::take_reservation(const domain::reservation_moved& m) {
  auto made_in = visits_.find(key_of_person(m.user));
  if (m.restored || m.reason == "RESTORED" || (m.box_office && m.box_office->ignores_limits) ||
      made_in == visits_.end())
    return;
  auto& b = bookings_.try_emplace(m.hold, booking{made_in->second, limits_.size() - 1, {}}).first->second;
  if (holds_.emplace(m.reservation, m.hold).second)
    b.reservation = m.reservation;
  if (b.reservation != m.reservation)
    return;
  using enum domain::reservation_state;
  b.is_being_paid = m.state != confirmed;
  b.seats.clear();
  if (m.state == paying || (m.state == stuck && !m.refund) ||
      m.state == confirmed) // records from before feature level 4 have no parts
    b.seats = m.parts.empty() ? decltype(b.seats){{block_number{}, m.seats}} : seats_by_block(m.parts);
}

limit_recount::booking* limit_recount::booking_of(const reservation_id& id) {
  auto hold = holds_.find(id);
  return hold == holds_.end() || bookings_.at(hold->second).reservation != id ? nullptr : &bookings_.at(hold->second);
}

void limit_recount::take_rebooking(const domain::refund_moved& m) {
  auto* next = booking_of(m.refund.rebooked_to.value());
  if (next == nullptr || !replacing_.contains(holds_.at(next->reservation)))
    return; // it is on another date, or for another buyer
  const auto* old = booking_of(m.reservation);
  std::uint64_t seats = domain::count_of(m.refund.parts);
  next->unlimited =
      old == nullptr || overridden_.contains(holds_.at(m.reservation)) ? seats : std::min(seats, old->unlimited);
  if (old == nullptr)
    return;
  auto& people = next->made_in.people;
  for (auto p : old->made_in.people)
    if (std::ranges::count(people, p) == 0)
      people.push_back(p);
  next->made_in.first_limit = std::min(next->made_in.first_limit, old->made_in.first_limit);
}

std::uint64_t limit_recount::live_seats(const booking& b) const {
  std::uint64_t seats = 0;
  for (const auto& [block, count] : b.seats)
    seats += uncounted_.contains(block) ? 0 : count;
  return seats;
}

std::uint64_t limit_recount::seats_over_limit(std::uint32_t present_limit) const {
  std::vector<std::uint64_t> limits(limits_.begin(), limits_.end());
  if (!limits.empty() && limits.back() == 0)
    limits.back() = present_limit;
  std::replace(limits.begin(), limits.end(), std::uint64_t{0}, no_limit);
  std::map<person, std::uint64_t> room;
  for (const auto& [hold, b] : bookings_) {
    if (live_seats(b) == 0)
      continue;
    auto limit = *std::max_element(limits.data() + b.made_in.first_limit, limits.data() + b.last_limit + 1);
    for (auto p : b.made_in.people)
      room[p] = std::max(room[p], limit);
  }
  seat_division division{std::move(room)};
  std::uint64_t over = 0;
  for (const auto& [hold, b] : bookings_) {
    auto seats = overridden_.contains(hold) ? 0 : live_seats(b);
    auto replaced = b.is_being_paid ? replacing_.find(hold) : replacing_.end(); // the old booking still has those
    over += division.add(b.made_in.people,
                         seats - std::min(seats, replaced != replacing_.end() ? replaced->second : b.unlimited));
  }
  return over;
}

} // namespace sluice::audit
