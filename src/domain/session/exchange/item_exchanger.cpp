#include "domain/session/exchange/item_exchanger.hpp"

#include "domain/model/billing/tax_statement.hpp"
#include "domain/model/exchange/exchange_rules.hpp"
#include "domain/session/changes/return_steps.hpp"
#include "domain/session/open_money/unassigned_money.hpp"
#include "domain/session/payment/refund_ledger.hpp"
#include "domain/session/rebooking/moved_value.hpp"
#include "domain/session/rebooking/pin_rules.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

std::optional<refusal> why_booking_is_fixed(const reservation& r, refund_source source) {
  auto refuse = [](std::string detail) { return refusal{errc::not_exchangeable, std::move(detail), {}}; };
  bool is_external = r.pay.method == payment_method::external;
  if (source == refund_source::buyer && is_external)
    return refusal{
        errc::cancellation_closed, "this reservation was made through a shop; ask the shop to change it", {}};
  if (source == refund_source::buyer && r.box_office)
    return refusal{
        errc::cancellation_closed, "this reservation was made by the organiser; ask the organiser to change it", {}};
  if (source == refund_source::shop && !is_external)
    return refuse("the reservation was not booked by the shop; an operator can exchange its items");
  if (r.state != reservation_state::confirmed)
    return refuse("only a confirmed reservation can be changed; this one is " + std::string{word_of(r.state)});
  if (r.is_disputed())
    return refuse("the payment is disputed, so its items cannot be exchanged");
  if (r.refunds.size() >= refunds_max)
    return refuse("the reservation has " + std::to_string(refunds_max) + " refunds; it can only be cancelled");
  return std::nullopt;
}

refusal item_not_owned() {
  return {errc::item_not_owned, "not all of the items to give are in it; they may have been exchanged or returned", {}};
}

} // namespace

std::variant<divided_parts, refusal> item_exchanger::split(const exchange_items& c,
                                                           const std::vector<wanted_part>& give) const {
  const std::vector<priced_part>* parts = nullptr;
  const reservation* booking = nullptr;
  if (c.of_hold) {
    const auto* h = holds_.find(*c.of_hold);
    if (h == nullptr)
      return buyer_.unknown_hold(*c.of_hold);
    if (buyer_.pins.contains(*c.of_hold))
      return payment_running_refusal();
    if (buyer_.offers.contains(*c.of_hold))
      return refusal{errc::not_exchangeable, "an offer from a waiting list can only be accepted or declined", {}};
    if (h->replaces)
      return refusal{errc::not_exchangeable, "this hold replaces a booking; release it, and hold the other items", {}};
    parts = &h->parts;
  } else {
    booking = reservations_.find(*c.reservation);
    if (booking == nullptr)
      return refusal{errc::reservation_unknown, {}, {}};
    if (auto why = why_booking_is_fixed(*booking, c.source))
      return std::move(*why);
    if (auto why = why_pinned(ctx_, buyer_, *c.reservation, c.source))
      return std::move(*why);
    if (auto why = c.change.is_paid_out ? why_no_payout(*booking) : std::nullopt)
      return std::move(*why);
    parts = &booking->parts;
  }
  if (history_.of(booking != nullptr ? booking->hold : *c.of_hold).size() >= exchanges_max)
    return refusal{errc::not_exchangeable, "at most " + std::to_string(exchanges_max) + " exchanges are allowed", {}};
  auto divided = divide(*parts, give);
  if (!divided)
    return item_not_owned();
  if (booking != nullptr && c.source == refund_source::buyer && booking->tickets.would_void_used(*parts, divided->kept))
    return refusal{errc::already_checked_in, "a ticket that is checked in cannot be exchanged", {}};
  return std::move(*divided);
}

std::optional<reply> item_exchanger::complete(const exchange_items& c, const hold_spec& spec,
                                              const std::vector<priced_part>& taken) const {
  // Other commands of this entry may have paid for the hold, or returned or checked in the items.
  auto divided = split(c, wanted_of(spec.gives));
  if (const auto* parts = std::get_if<divided_parts>(&divided);
      parts != nullptr && price_of(parts->returned) != price_of(spec.gives))
    divided = item_not_owned();
  const auto* why = std::get_if<refusal>(&divided);
  auto outcome = why != nullptr ? change_preview{} : outcome_of(c, spec, std::get<divided_parts>(divided), taken);
  if (auto answer = why != nullptr ? std::optional<reply>{*why} : stop_before_commit(c.change, outcome)) {
    if (!spec.terms.is_trial)
      for (const auto& part : net_parts(taken, spec.gives))
        ctx_.tell_stock(part, release_hold_part{spec.hold, 0});
    return answer;
  }
  auto& [gave, kept] = std::get<divided_parts>(divided);
  items_exchanged change{c.reservation, {}, ctx_.user, std::move(gave), taken, joined(kept, taken)};
  change.source = c.source;
  change.reason = c.reason;
  change.by = clipped(c.by, reason_max);
  change.hold = c.of_hold ? *c.of_hold : reservations_.at(*c.reservation).hold;
  change.overrides = {spec.needs.which, {}, spec.needs.waived};
  history_.add(change.hold, c);
  if (c.of_hold)
    change_hold(std::move(change), spec.hold);
  else
    change_booking(std::move(change), spec, outcome.refund + outcome.credited, c.change);
  return std::nullopt;
}

change_preview item_exchanger::outcome_of(const exchange_items& c, const hold_spec& spec, const divided_parts& parts,
                                          const std::vector<priced_part>& taken) const {
  if (c.of_hold)
    return {.gives = parts.returned, .takes = taken, .keeps = parts.kept, .currency = holds_.at(*c.of_hold).currency};
  const auto& r = reservations_.at(*c.reservation);
  auto new_price = price_of(taken);
  // An operator repeats an exchange that a restore has lost, whose difference the buyer has already got.
  bool is_refunded = spec.terms.is_frozen && r.pays_out(c.source);
  auto difference = price_of(parts.returned) - new_price;
  auto amount = is_refunded ? 0 : std::min(difference, r.left());
  auto outcome = preview_of_return(r, parts, amount, explained_by_shortfall(r, difference - amount));
  outcome.takes = taken;
  outcome.needs = spec.needs;
  return outcome;
}

void item_exchanger::change_hold(items_exchanged change, const std::optional<hold_id>& from) const {
  const auto& h = holds_.at(change.hold);
  replace_parts({change.hold, 0, h.deadline, ctx_.user, {}, {}, from}, h.parts, change.parts);
  holds_.set_parts(change.hold, change.parts);
  change.currency = h.currency;
  if (ctx_.now.level >= group_rules_level)
    ctx_.tell_event(check_loss{ctx_.user, change.gave, change.hold, change.source, change.by});
  ctx_.record(std::move(change));
}

void item_exchanger::change_booking(items_exchanged change, const hold_spec& spec, std::int64_t amount,
                                    const change_terms& terms) const {
  auto r = reservations_.open(ctx_, *change.reservation);
  auto assigned = explained_by_shortfall(*r, price_of(change.gave) - price_of(change.took) - amount);
  if (terms.keeps_off_sale)
    keep_off_sale(ctx_, net_parts(change.gave, change.took), change.by);
  replace_parts({r->hold, r->fence, {}, ctx_.user, {}, {}, spec.hold}, r->parts, change.parts);
  if (auto more = std::int64_t{count_of(change.parts)} - r->count(); more != 0)
    ctx_.tell_event(sale_settled{more, 0, {}, 0});
  r->tickets.replace(r->parts, change.parts, ticket_status::exchanged, buyer_.extras());
  if (r->bought.empty())
    r->bought = r->parts;
  r->parts = change.parts;
  r->changed = ctx_.now.wall;
  refund_record refund;
  refund.amount = amount;
  refund.assigned = assigned;
  refund.state = first_state(*r, terms.is_paid_out);
  refund.given_up = shares_given_up(change.gave, change.took, ctx_.now.level);
  refund.source = change.source;
  refund.reason = change.reason;
  refund.by = change.by;
  change.refund = r->is_unpaid() ? 0 : refund.amount;
  change.currency = r->currency;
  change.link_generation = r->link_generation;
  // The event has checked the requirements, but another command of this entry may rely on the same items.
  if (ctx_.now.level >= group_rules_level && !spec.needs.which.limits && !spec.terms.ignores_limits)
    ctx_.tell_event(check_loss{ctx_.user, change.gave, std::nullopt, change.source, change.by});
  ctx_.record(std::move(change));
  if (refund.amount > 0 || assigned > 0 || raises_a_share(refund.given_up))
    make_refund(r, std::move(refund), {});
  else
    r.announce();
}

void item_exchanger::replace_parts(replace_part change, const std::vector<priced_part>& before,
                                   const std::vector<priced_part>& after) const {
  for (auto& block : block_changes(before, after)) {
    change.before = std::move(block.before);
    change.after = std::move(block.after);
    ctx_.tell_stock(block, change);
  }
}

} // namespace sluice::domain
