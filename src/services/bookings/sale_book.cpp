#include "services/bookings/sale_book.hpp"

#include <utility>

namespace sluice::bookings {

void sale_book::take(wall_time at, const domain::fact& f) {
  if (const auto* moved = std::get_if<domain::reservation_moved>(&f))
    add_if_new(at, *moved);
  const auto* contact = std::get_if<domain::contact_noted>(&f);
  if (const auto* id = contact != nullptr && contact->reservation ? &*contact->reservation : reservation_in(f)) {
    if (auto known = by_id_.find(*id); known != by_id_.end()) {
      auto& b = all_[known->second];
      count(b, -1);
      b.take(at, f);
      count(b, 1);
    } else if (contact != nullptr) {
      early_contact_ = *contact;
    }
  }
  if (const auto* pin = std::get_if<domain::stock_moved>(&f);
      pin != nullptr && pin->move == domain::stock_move::pinned) {
    auto& part =
        pinned_[pin->hold].emplace_back(domain::priced_part{pin->block, pin->seats.empty(), {}, pin->quantity});
    for (auto seat : pin->seats)
      part.seats.push_back({seat});
  }
}

void sale_book::add_if_new(wall_time at, const domain::reservation_moved& m) {
  auto pinned = pinned_.extract(m.hold);
  if (!by_id_.try_emplace(m.reservation, all_.size()).second)
    return;
  auto& b = all_.emplace_back(booking{{}, at});
  if (pinned)
    b.last.parts = std::move(pinned.mapped());
  if (early_contact_.reservation == m.reservation)
    b.take(at, std::exchange(early_contact_, {}));
}

void sale_book::resume(booking b) {
  by_id_.emplace(b.last.reservation, all_.size());
  count(b, 1);
  all_.push_back(std::move(b));
}

void sale_book::count(const booking& b, int sign) {
  if (b.last.state == domain::reservation_state::confirmed)
    sold += sign * std::int64_t{b.last.seats};
  revenue += sign * b.split().revenue();
}

const booking* sale_book::find(const reservation_id& id) const {
  auto known = by_id_.find(id);
  return known == by_id_.end() ? nullptr : &all_[known->second];
}

} // namespace sluice::bookings
