#include "services/reconciliation/sale_book.hpp"

#include "base/core/overloaded.hpp"

#include <algorithm>
#include <utility>

namespace sluice::reconciliation {

namespace {

void take_out(domain::reservation_moved& r, const std::vector<domain::priced_part>& returned) {
  auto& parts = r.parts;
  for (const auto& back : returned)
    for (auto& part : parts) {
      if (part.block != back.block)
        continue;
      part.quantity -= std::min(part.quantity, back.quantity);
      for (const auto& gone : domain::items_of({back}))
        for (auto& places : part.places)
          if (places.type == gone.type && places.price == gone.price)
            places.quantity -= std::min(places.quantity, gone.quantity);
      std::erase_if(part.places, [](const auto& places) { return places.quantity == 0; });
      for (const auto& gone : back.seats)
        std::erase_if(part.seats, [&](const auto& seat) { return seat.seat == gone.seat; });
    }
  std::erase_if(parts, [](const auto& part) { return part.count() == 0; });
  r.seats = 0;
  for (const auto& part : r.parts)
    r.seats += part.count();
}

void update(booking& b, wall_time at, const domain::reservation_moved& m) {
  auto before = std::exchange(b.last, m);
  if (m.parts.empty())
    b.last.parts = std::move(before.parts);
  b.changed = at;
}

void update(booking& b, wall_time at, const domain::refund_moved& m) {
  auto known = std::ranges::find(b.refunds, m.refund.number, &domain::refund_record::number);
  if (known == b.refunds.end())
    b.refunds.push_back(m.refund);
  else
    *known = m.refund;
  if (m.is_new && !m.cancels) // a cancelled reservation keeps its last seats, and its new state follows in this entry
    take_out(b.last, m.refund.parts);
  b.changed = at;
}

void update(booking& b, wall_time at, const domain::items_exchanged& m) {
  b.last.parts = m.parts;
  b.last.seats = 0;
  for (const auto& part : m.parts)
    b.last.seats += part.count();
  b.changed = at;
}

void update(booking& b, wall_time at, const domain::payment_noted& m) {
  b.last.user = m.user;
  if (m.ref != domain::provider_ref{})
    b.last.ref = m.ref;
  auto before = b.dispute;
  if (m.what == "disputed")
    b.dispute = domain::dispute_state::open;
  else if (m.what == "dispute_inquiry")
    b.dispute = domain::dispute_state::inquiry;
  else if (m.what == "dispute_won")
    b.dispute = domain::dispute_state::won;
  else if (m.what == "dispute_lost")
    b.dispute = domain::dispute_state::lost;
  b.disputes_reopened += is_decided(before) && !is_decided(b.dispute) ? 1 : 0;
  b.changed = at;
}

} // namespace

std::int64_t booking::left() const {
  return last.amount - domain::refunded_amount(refunds);
}

std::int64_t booking::refunds_in(domain::refund_state state) const {
  std::int64_t sum = 0;
  for (const auto& refund : refunds)
    sum += refund.state == state ? refund.amount : 0;
  return sum;
}

const reservation_id* reservation_in(const domain::fact& f) {
  if (const auto* exchanged = std::get_if<domain::items_exchanged>(&f))
    return exchanged->reservation ? &*exchanged->reservation : nullptr;
  return std::visit(
      [](const auto& m) -> const reservation_id* {
        if constexpr (requires { requires std::same_as<decltype(m.reservation), reservation_id>; })
          return &m.reservation;
        else
          return nullptr;
      },
      f);
}

void sale_book::take(wall_time at, const domain::fact& f) {
  if (const auto* moved = std::get_if<domain::reservation_moved>(&f))
    add_if_new(at, *moved);
  if (const auto* id = reservation_in(f)) {
    auto known = by_id_.find(*id);
    if (known == by_id_.end())
      return;
    auto& b = all_[known->second];
    count(b, -1);
    std::visit(overloaded{
                   [&](const domain::reservation_moved& m) { update(b, at, m); },
                   [&](const domain::refund_moved& m) { update(b, at, m); },
                   [&](const domain::payment_noted& m) { update(b, at, m); },
                   [&](const domain::items_exchanged& m) { update(b, at, m); },
                   [&](const domain::payment_stepped& m) { b.step = m; },
                   [](const auto&) {},
               },
               f);
    count(b, 1);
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
}

void sale_book::resume(booking b) {
  by_id_.emplace(b.last.reservation, all_.size());
  count(b, 1);
  all_.push_back(std::move(b));
}

void sale_book::count(const booking& b, int sign) {
  bool is_confirmed = b.last.state == domain::reservation_state::confirmed;
  if (is_confirmed)
    sold += sign * std::int64_t{b.last.seats};
  if (is_confirmed ||
      !b.refunds.empty()) // a cancellation can keep a fee; below feature level 5 it has no record, and keeps none
    revenue += sign * b.left();
}

const booking* sale_book::find(const reservation_id& id) const {
  auto known = by_id_.find(id);
  return known == by_id_.end() ? nullptr : &all_[known->second];
}

} // namespace sluice::reconciliation
