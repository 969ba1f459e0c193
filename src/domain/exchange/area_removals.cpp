#include "domain/exchange/area_removals.hpp"

#include "domain/exchange/item_exchanger.hpp"
#include "domain/payment/refund_ledger.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

void remove_from_hold(const area_removals::dependencies& d, const hold_id& hold, const cancelled_area& cancelled) {
  auto parts = split_off(d.holds.at(hold).parts, cancelled.block);
  if (parts.returned.empty())
    return;
  if (parts.kept.empty() || d.holds.at(hold).replaces) { // the rest is not what the buyer gives the old items for
    d.holds.lapse(d.ctx, hold);
    return end_visit_if_done(d.ctx, d.buyer);
  }
  items_exchanged change{std::nullopt, hold, d.ctx.user, std::move(parts.returned), {}, std::move(parts.kept)};
  change.source = refund_source::event;
  change.reason = cancelled.reason;
  change.by = cancelled.by;
  d.exchanger.change_hold(std::move(change), std::nullopt);
}

void remove_from_booking(reservation_handle r, const cancelled_area& cancelled) {
  auto parts = split_off(r->parts, cancelled.block);
  if (r->state != reservation_state::confirmed || parts.returned.empty())
    return;
  refund_record refund;
  refund.source = refund_source::event;
  refund.reason = cancelled.reason;
  refund.by = cancelled.by;
  refund.stamp = cancelled.stamp;
  return_items(r, std::move(refund), std::move(parts));
}

} // namespace

void area_removals::on(const dependencies& d, const areas_cancelled& t) {
  auto mark = [&](const hold_id& hold, const std::vector<priced_part>& parts) {
    for (const auto& cancelled : t.areas) {
      auto is_area = [&](const auto& other) { return other.block == cancelled.block; };
      if (std::none_of(parts.begin(), parts.end(), is_area))
        continue;
      if (auto& areas = pending_[hold].areas; std::none_of(areas.begin(), areas.end(), is_area))
        areas.push_back(cancelled);
    }
  };
  for (const auto& [id, h] : d.holds)
    mark(id, h.parts);
  for (const auto& [id, r] : d.reservations)
    if (r.state == reservation_state::confirmed || r.is_being_paid())
      mark(r.hold, r.parts);
  advance(d);
}

void area_removals::advance(const dependencies& d) {
  for (auto next = pending_.begin(); next != pending_.end();) {
    const auto& [hold, pending] = *next;
    const auto* id = d.reservations.of_hold(hold);
    bool is_taking_over =
        id != nullptr && d.reservations.at(*id).is_replacing() && d.reservations.at(*id).shares_stock();
    if (d.buyer.pins.contains(hold) || d.buyer.is_being_paid(hold) || is_taking_over) {
      ++next;
      continue;
    }
    for (const auto& cancelled : pending.areas)
      if (d.holds.contains(hold))
        remove_from_hold(d, hold, cancelled);
      else if (id != nullptr)
        remove_from_booking(d.reservations.open(d.ctx, *id), cancelled);
    next = pending_.erase(next);
  }
}

} // namespace sluice::domain
