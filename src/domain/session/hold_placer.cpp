#include "domain/session/hold_placer.hpp"

#include "domain/model/stock/parts.hpp"
#include "domain/session/buyer_view.hpp"
#include "domain/session/purchase_limit.hpp"
#include "domain/session/rebooking/pin_rules.hpp"
#include "domain/session/rules/group_membership.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

/// An offer counts toward the limits, so overriding them would give the buyer the same place twice.
std::optional<refusal> why_offered(const buyer_view& buyer, const std::vector<priced_part>& parts) {
  for (const auto& [id, hold] : buyer.holds)
    for (const auto& offered : hold.parts)
      if (buyer.offers.contains(id) && offered.area &&
          std::ranges::count(parts, offered.block, &priced_part::block) > 0)
        return refusal{
            errc::action_not_allowed,
            "this person has an open offer for it from the waiting list; let them accept that, or remove their entry first",
            {}};
  return std::nullopt;
}

/// The booked items without those that rebookings of other bookings replace. Two changes must not rely on each other's old items.
std::vector<priced_part> lasting_items(const buyer_view& buyer, const reservation_id& changed) {
  std::vector<priced_part> all;
  for (const auto& [id, r] : buyer.reservations) {
    if (r.state != reservation_state::confirmed)
      continue;
    auto pinned = id != changed ? pinned_items(buyer, id) : std::nullopt;
    auto divided = pinned ? divide(r.parts, *pinned) : std::nullopt;
    const auto& kept = divided ? divided->kept : r.parts;
    all.insert(all.end(), kept.begin(), kept.end());
  }
  return all;
}

} // namespace

void hold_placer::place(const request_hold& c, std::vector<priced_part> replaced) const {
  // A hold never outlives the visit: its expiry is a promise, and after the visit nobody could pay for it.
  auto deadline = std::min(ctx_.now.log + visit_->terms.hold_ttl, visit_->expires);
  pending_hold hold;
  hold.spec = {c.hold, hold_purpose::hold, c.parts, c.best, {}, deadline};
  hold.once = c.once;
  hold.replaces = c.replaces;
  if (hold.replaces && !replaced.empty()) {
    const auto& old = buyer_.reservations.at(hold.replaces->reservation);
    hold.replaces->refund = std::min(price_of(replaced), old.left());
    hold.replaces->currency = old.currency;
    hold.spec.terms = {.is_by_buyer = true, .reservation = hold.replaces->reservation};
    hold.spec.replaces = std::move(replaced);
    hold.spec.takes_over = ctx_.now.level >= pin_level;
  }
  // Blocks know the current limit; the visit's may be from an earlier definition.
  if (ctx_.now.level >= hold_terms_level)
    hold.total = limit_.charge_party(ctx_, buyer_, hold.spec);
  if (visit_->terms.routed || c.level() >= rules_level || !limit_.extras().empty())
    return route(std::move(hold));
  hold.outstanding = c.parts.size();
  for (const auto& part : c.parts)
    if (part.area)
      ctx_.out.emplace_back(tell{entity_ref::of_area(ctx_.event, part.block),
                                 hold_places{c.hold, ctx_.user, part.quantity, deadline, hold.total}});
    else
      ctx_.out.emplace_back(tell{entity_ref::of_seat_block(ctx_.event, part.block),
                                 hold_seats{c.hold, ctx_.user, part.seats, deadline, hold.total}});
  pending_.add(std::move(hold));
}

void hold_placer::place(hold_spec spec, std::optional<replaced_items> replaces) const {
  auto total = limit_.charge_user(ctx_, buyer_, spec);
  route({std::move(spec), {}, total, std::move(replaces)});
}

void hold_placer::route(pending_hold&& hold) const {
  route_hold t{ctx_.user, hold.spec};
  for (const auto& [id, h] : buyer_.holds)
    t.has.insert(t.has.end(), h.parts.begin(), h.parts.end());
  for (const auto& [id, r] : buyer_.reservations)
    if (counts_against_limit(r))
      t.has.insert(t.has.end(), r.parts.begin(), r.parts.end());
  for (const auto& [id, other] : pending_)
    if (other.stage == hold_stage::direct)
      t.asked.insert(t.asked.end(), other.spec.parts.begin(), other.spec.parts.end());
    else
      t.pending.push_back(id);
  t.relies_on = hold.spec.gives.empty() && hold.spec.replaces.empty()
                    ? buyer_.booked()
                    : lasting_items(buyer_, hold.spec.terms.reservation);
  if (const auto* exchanged = hold.spec.terms.of_hold ? buyer_.holds.find(*hold.spec.terms.of_hold) : nullptr)
    t.relies_on.insert(t.relies_on.end(), exchanged->parts.begin(), exchanged->parts.end());
  t.extras = limit_.extras();
  t.groups = groups_.names();
  if (ctx_.now.level >= catalogue_level) // they can change before the hold is recorded
    hold.spec.groups = t.groups;
  t.total = hold.total;
  t.is_shared = !limit_.shares().holds.empty();
  ctx_.tell_event(std::move(t));
  hold.stage = hold_stage::at_event;
  pending_.add(std::move(hold));
}

std::optional<settled_hold> hold_placer::settle(pending_hold&& replies) const {
  if (bool is_hold = replies.spec.purpose == hold_purpose::hold; replies.routed.extras && (visit_ || !is_hold)) {
    limit_.set_extras(std::move(*replies.routed.extras));
    auto total =
        is_hold ? limit_.charge_party(ctx_, buyer_, replies.spec) : limit_.charge_user(ctx_, buyer_, replies.spec);
    route({std::move(replies.spec), std::move(replies.once), total, std::move(replies.replaces)});
    return std::nullopt;
  }
  auto outcome = outcome_of(replies);
  if (std::holds_alternative<refusal>(outcome))
    release(replies.spec, replies.held);
  if (replies.needs_route && visit_) { // the visit is older than the setting
    visit_.require_routing();
    route({std::move(replies.spec), std::move(replies.once), replies.total});
    return std::nullopt;
  }
  return settled_hold{std::move(replies.spec), std::move(replies.once), replies.stage == hold_stage::routed,
                      std::move(outcome)};
}

void hold_placer::release(const hold_spec& spec, const std::vector<priced_part>& parts) const {
  if (spec.terms.is_trial)
    return;
  for (const auto& part : parts) {
    ctx_.tell_stock(part, release_hold_part{spec.hold, spec.booking ? ctx_.index : 0});
  }
}

std::variant<session_hold, refusal> hold_placer::outcome_of(pending_hold& p) const {
  bool is_routed = p.stage == hold_stage::routed;
  if (p.routed.refused)
    return *p.routed.refused;
  if (!visit_ && p.spec.purpose == hold_purpose::hold && (p.why == errc::ok || p.needs_route))
    return refusal{errc::not_admitted, {}, {}}; // the visit ended in this entry
  if (p.why == errc::limit_per_user)
    return over_limit_refusal(p.limit);
  if (p.why != errc::ok) {
    std::sort(p.taken.begin(), p.taken.end());
    refusal why{p.why, p.why == errc::sale_stopped ? sale_stopped_text : "", std::move(p.taken)};
    if (p.why == errc::reserved_for_group)
      why.detail = reserved_for_group_text;
    if (p.why == errc::seat_not_available && p.sold_out && p.spec.parts.size() + (p.spec.best ? 1 : 0) > 1)
      why.rule = broken_rule{.kind = rule_kind::stock, .item = p.sold_out};
    return why;
  }
  if (is_routed && !p.held.empty() && p.currency != p.routed.currency)
    return refusal{errc::node_not_ready, "the event has just changed its currency; try again", {}};
  if (p.spec.needs.which.limits && ctx_.now.level >= correction_level)
    if (auto why = why_offered(buyer_, net_parts(p.routed.parts, p.spec.gives)))
      return std::move(*why);
  session_hold h;
  h.parts = std::move(is_routed ? p.routed.parts : p.held);
  const auto& currency = is_routed ? p.routed.currency : p.currency;
  h.currency = currency.empty() ? visit_->terms.currency : currency;
  h.deadline = p.spec.deadline;
  h.expires = ctx_.now.wall + (h.deadline - ctx_.now.log);
  h.amount = price_of(h.parts);
  if (p.replaces)
    h.replaces = as_pinned(std::move(*p.replaces), p.spec, h.parts);
  return h;
}

void hold_placer::record(const hold_spec& spec, const session_hold& h) const {
  ctx_.record(items_held{spec.hold, ctx_.user, spec.purpose, h.parts, spec.gives, spec.groups.value_or(groups_.names()),
                         spec.terms.ignores_limits || spec.needs.which.limits, spec.replaces, spec.takes_over});
}

} // namespace sluice::domain
