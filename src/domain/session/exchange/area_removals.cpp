#include "domain/session/exchange/area_removals.hpp"

#include "domain/model/event/check_messages.hpp"
#include "domain/model/rules/requirements.hpp"
#include "domain/model/rules/rule_check.hpp"
#include "domain/session/exchange/item_exchanger.hpp"
#include "domain/session/payment/refund_ledger.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

/// The owner of an offer was told that it stands until its deadline, so they get a notice.
void end_early(const area_removals::dependencies& d, hold_id hold, errc why) {
  d.holds.lapse(d.ctx, hold);
  if (d.ctx.now.level < group_rules_level)
    return;
  d.offers.erase_if([&](const hold_id& id, const standing_offer& offer) {
    if (id == hold)
      d.ctx.tell_event(offer_ended{.entry = offer.entry, .state = waiting_state::expired, .why = why});
    return id == hold;
  });
}

void remove_from_hold(const area_removals::dependencies& d, const hold_id& hold, const cancelled_area& cancelled) {
  auto parts = split_off(d.holds.at(hold).parts, cancelled.block);
  if (parts.returned.empty())
    return;
  if (parts.kept.empty() || d.holds.at(hold).replaces) { // the rest is not what the buyer gives the old items for
    end_early(d, hold, errc::requirement_missing);
    return end_visit_if_done(d.ctx, d.buyer);
  }
  items_exchanged change{std::nullopt, hold, d.ctx.user, std::move(parts.returned), {}, std::move(parts.kept)};
  change.source = cancelled.lost_by.value_or(refund_source::event);
  change.reason = cancelled.reason;
  change.by = cancelled.by;
  d.exchanger.change_hold(std::move(change), std::nullopt);
}

void remove_from_booking(reservation_handle r, const cancelled_area& cancelled) {
  auto parts = split_off(r->parts, cancelled.block);
  if (r->state != reservation_state::confirmed || parts.returned.empty())
    return;
  // It was scanned after the buyer's change had been accepted, such as during the payment of a rebooking.
  if (cancelled.lost_by == refund_source::buyer && r->tickets.would_void_used(r->parts, parts.kept))
    return;
  refund_record refund;
  refund.source = cancelled.lost_by.value_or(refund_source::event);
  refund.is_dependant = cancelled.lost_by.has_value();
  refund.reason = cancelled.reason;
  refund.by = cancelled.by;
  refund.stamp = cancelled.stamp;
  if (cancelled.is_frozen && r->pays_out(refund.source) && r->value_of(parts, r.context().now.level) > 0)
    leave_to_reconciliation(*r, refund);
  return_items(r, std::move(refund), std::move(parts));
}

/// A rebooking needs the places that it keeps of the old booking. Without them, its payment would only be refunded.
void end_holds_without_stock(const area_removals::dependencies& d) {
  auto has_lost_stock = [&](const replaced_items& items) {
    const auto* old = items.carried.empty() ? nullptr : d.reservations.find(items.reservation);
    return old != nullptr && (old->cancelled_by != 0 || !net_parts(items.carried, old->parts).empty());
  };
  for (auto next = d.holds.begin(); next != d.holds.end();) {
    const auto& [id, h] = *next++;
    if (h.replaces && !d.buyer.pins.contains(id) && has_lost_stock(*h.replaces)) {
      end_early(d, id, errc::requirement_missing);
      end_visit_if_done(d.ctx, d.buyer);
    }
  }
}

/// Never with the source `event`, which notices and restores take for a cancellation of the item itself.
std::vector<cancelled_area> removals_of(const std::vector<line_item>& dependants, const check_loss& loss) {
  auto source = loss.source == refund_source::buyer ? refund_source::buyer : refund_source::admin;
  std::vector<cancelled_area> areas;
  areas.reserve(dependants.size());
  for (const auto& item : dependants)
    areas.push_back({item.block, {}, loss.by, {}, source});
  return areas;
}

/// How many of the rules that depend on buyer groups the items break.
std::ptrdiff_t count_obstacles(const rule_set& rules, const buyer_position& buyer,
                               const std::vector<line_item>& items) {
  auto is_closed = [&](const line_item& item) {
    const auto* type = rules.type(item.type);
    return type != nullptr && !is_eligible(type->eligible, buyer.groups);
  };
  return std::ranges::count_if(items, is_closed) +
         std::ranges::count_if(all_broken_rules(rules, buyer, items), [](const refusal& broken) {
           return broken.why == errc::not_eligible || broken.why == errc::credits_exceeded;
         });
}

void end_holds_of_lost_groups(const area_removals::dependencies& d, const loss_checked& t,
                              const std::vector<std::string>& groups) {
  buyer_position now{.has = items_of(d.buyer.booked()), .groups = groups};
  auto before = now;
  before.groups.insert(before.groups.end(), t.loss.groups.begin(), t.loss.groups.end());
  for (auto next = d.holds.begin(); next != d.holds.end();) {
    const auto& [id, h] = *next++;
    auto items = items_of(h.parts);
    if (!d.buyer.pins.contains(id) && count_obstacles(*t.rules, now, items) > count_obstacles(*t.rules, before, items))
      end_early(d, id, errc::not_eligible);
  }
}

} // namespace

void area_removals::mark(const hold_id& hold, const std::vector<priced_part>& parts,
                         const std::vector<cancelled_area>& areas) {
  for (const auto& cancelled : areas) {
    auto is_area = [&](const auto& other) { return other.block == cancelled.block; };
    if (std::none_of(parts.begin(), parts.end(), is_area))
      continue;
    if (auto& known = pending_[hold].areas; std::none_of(known.begin(), known.end(), is_area))
      known.push_back(cancelled);
  }
}

void area_removals::on(const dependencies& d, const areas_cancelled& t) {
  for (const auto& [id, h] : d.holds)
    mark(id, h.parts, t.areas);
  for (const auto& [id, r] : d.reservations)
    if (r.state == reservation_state::confirmed || r.is_being_paid())
      mark(r.hold, r.parts, t.areas);
  advance(d);
}

void area_removals::on(const dependencies& d, const loss_checked& t, const std::vector<std::string>& groups) {
  if (!d.buyer.requested.empty()) // such a hold may have been granted before the loss
    return d.ctx.tell_event(t.loss);
  if (!t.loss.groups.empty())
    return end_holds_of_lost_groups(d, t, groups);
  auto booked = items_of(d.buyer.booked());
  auto lost = items_of(t.loss.items);
  auto of_bookings =
      removals_of(t.loss.of_hold ? std::vector<line_item>{} : take_dependants(*t.rules, booked, {}, lost), t.loss);
  auto check_hold = [&](const hold_id& id, const std::vector<priced_part>& parts) {
    auto items = items_of(parts);
    auto lost_here = lost;
    if (t.loss.of_hold.value_or(id) == id)
      mark(id, parts, removals_of(take_dependants(*t.rules, items, booked, lost_here), t.loss));
  };
  for (const auto& [id, h] : d.holds)
    check_hold(id, h.parts);
  for (const auto& [id, r] : d.reservations)
    if (r.state == reservation_state::confirmed && t.loss.of_hold != r.hold) {
      for (auto& area : of_bookings)
        area.is_frozen = t.frozen && t.frozen->freezes(id);
      mark(r.hold, r.parts, of_bookings);
    } else if (r.state == reservation_state::confirmed || r.is_being_paid()) {
      check_hold(r.hold, r.parts);
    }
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
  if (d.ctx.now.level >= group_rules_level)
    end_holds_without_stock(d);
}

} // namespace sluice::domain
