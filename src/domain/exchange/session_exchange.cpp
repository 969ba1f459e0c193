// Exchanges. The new items are held under a temporary id like any routed hold. Only when all of them are there do they
// replace the old ones, in the same log entry, so a hold or booking keeps its id and its fence.
#include "base/core/planted.hpp"
#include "domain/exchange/exchange_rules.hpp"
#include "domain/idempotency/hold_in_payment.hpp"
#include "domain/idempotency/request_keys.hpp"
#include "domain/session/session.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

std::optional<refusal> why_malformed_exchange(const exchange_items& c) {
  auto refuse = [](std::string detail) { return refusal{errc::bad_value, std::move(detail), {}}; };
  if (c.key.empty())
    return refusal{errc::idempotency_key_missing, "an exchange needs an idempotency key", {}};
  if (c.key.size() > refund_key_max)
    return refusal{errc::idempotency_key_invalid, "must be at most " + std::to_string(refund_key_max) + " bytes", {}};
  if (c.reason.size() > reason_max)
    return refuse("reason must be at most " + std::to_string(reason_max) + " bytes");
  bool is_by_staff = c.source == refund_source::admin || c.source == refund_source::shop;
  if (c.of_hold.has_value() == c.reservation.has_value() ||
      (c.source != refund_source::buyer && !(is_by_staff && c.reservation)))
    return refuse("an exchange is about a buyer's own hold, or about one reservation");
  if (c.give.empty() || (c.take.empty() && !c.best))
    return refuse("an exchange needs items to give and items to take");
  if (!are_well_formed(c.give) || !are_well_formed(c.take) || (c.best && !c.best->is_well_formed()))
    return refuse("an exchange names a seat or block twice, or nothing");
  return std::nullopt;
}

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

void session::on(const moment& at, const exchange_items& c, effects& out) {
  if (exchanging_.contains(c.hold))
    return; // its first copy answers the same asker
  auto say = [&](reply body) { out.push_back(answer{std::move(body)}); };
  if (auto why = why_malformed_exchange(c))
    return say(std::move(*why));
  if (auto before = exchanged_before(at, c))
    return say(std::move(*before));
  if (c.of_hold && state_.holds.contains(*c.of_hold) && !state_.offers.contains(*c.of_hold) &&
      !is_admitted(at, c.admission))
    return say(refusal{errc::not_admitted, "the visit ended or never began", {}});
  auto divided = divide_for_exchange(c, c.give);
  if (auto* why = std::get_if<refusal>(&divided))
    return say(std::move(*why));
  if (state_.holds.contains(c.hold) || asking_.contains(c.hold) || exchanging_.size() >= holds_max)
    return say(refusal{errc::rate_limited, "too many exchanges are running at once; try again", {}});
  hold_spec wish{c.hold, hold_purpose::exchange, c.take, c.best, std::move(std::get<divided_parts>(divided).returned)};
  wish.deadline = at.now.log + std::chrono::minutes{1}; // it ends within this entry
  bool is_by_buyer = c.source == refund_source::buyer;
  bool has_visit = state_.admission && at.now.log < state_.admission->expires;
  wish.terms = {c.reservation.has_value(), is_by_buyer, is_by_buyer && !has_visit, c.source == refund_source::admin};
  if (const auto& sale = c.reservation ? state_.reservations.at(*c.reservation).box_office : std::nullopt) {
    wish.terms = terms_for_operator(*sale);
    wish.terms.is_booking = true;
  }
  exchanging_.emplace(c.hold, c);
  begin_hold(at, std::move(wish), out);
}

std::optional<reply> session::exchanged_before(const moment& at, const exchange_items& c) const {
  for (const auto& [hold, running] : exchanging_)
    if (running.key == c.key)
      return refusal{errc::idempotency_key_in_use, "the first request with this key is still running", {}};
  auto booked = c.reservation ? state_.reservations.find(*c.reservation) : state_.reservations.end();
  if (c.reservation && booked == state_.reservations.end())
    return refusal{errc::reservation_unknown, {}, {}};
  auto log = state_.exchanges.find(c.of_hold ? *c.of_hold : booked->second.hold);
  if (log == state_.exchanges.end())
    return std::nullopt;
  for (const auto& made : log->second.made)
    if (made.key == c.key || (made.key.empty() && made.hash == digest_of(c))) // an erasure deletes the keys
      return made.hash == digest_of(c)
                 ? describe_exchanged(at, c)
                 : refusal{errc::idempotency_key_reused, "the key was used for another exchange", {}};
  return std::nullopt;
}

reply session::describe_exchanged(const moment& at, const exchange_items& c) const {
  if (const auto* r = c.of_hold && at.now.level >= final_answers_level ? payment_keeping(state_, *c.of_hold) : nullptr)
    return describe_kept_hold(*r, at.now);
  return c.of_hold ? ask(at.now, ask_hold{*c.of_hold}) : ask(at.now, ask_reservation{*c.reservation});
}

std::variant<divided_parts, refusal> session::divide_for_exchange(const exchange_items& c,
                                                                  const std::vector<wanted_part>& give) const {
  const std::vector<priced_part>* parts = nullptr;
  const reservation* booking = nullptr;
  if (c.of_hold) {
    auto held = state_.holds.find(*c.of_hold);
    if (held == state_.holds.end())
      return unknown_hold(*c.of_hold);
    if (pinning_.contains(*c.of_hold))
      return refusal{errc::payment_running, "the hold is being paid for", {}};
    if (state_.offers.contains(*c.of_hold))
      return refusal{errc::not_exchangeable, "an offer from a waiting list can only be accepted or declined", {}};
    parts = &held->second.parts;
  } else {
    auto booked = state_.reservations.find(*c.reservation);
    if (booked == state_.reservations.end())
      return refusal{errc::reservation_unknown, {}, {}};
    booking = &booked->second;
    if (auto why = why_booking_is_fixed(*booking, c.source))
      return std::move(*why);
    parts = &booking->parts;
  }
  auto log = state_.exchanges.find(booking != nullptr ? booking->hold : *c.of_hold);
  if (log != state_.exchanges.end() && log->second.made.size() >= exchanges_max)
    return refusal{errc::not_exchangeable, "at most " + std::to_string(exchanges_max) + " exchanges are allowed", {}};
  auto divided = divide(*parts, give);
  if (!divided)
    return item_not_owned();
  if (booking != nullptr && c.source == refund_source::buyer && booking->tickets.would_void_used(*parts, divided->kept))
    return refusal{errc::already_checked_in, "a ticket that is checked in cannot be exchanged", {}};
  return std::move(*divided);
}

void session::settle_exchange(const moment& at, const hold_spec& wish, std::variant<session_hold, refusal> outcome,
                              effects& out) {
  auto c = std::move(exchanging_.extract(wish.hold).mapped());
  const auto* taken = std::get_if<session_hold>(&outcome);
  auto why = taken != nullptr ? complete_exchange(at, c, wish, taken->parts, out)
                              : std::optional{std::move(std::get<refusal>(outcome))};
  if (why)
    refuse_for_good(at, key_of(c), std::move(*why), out);
  else
    out.emplace_back(answer{describe_exchanged(at, c)});
}

std::optional<refusal> session::complete_exchange(const moment& at, const exchange_items& c, const hold_spec& wish,
                                                  const std::vector<priced_part>& taken, effects& out) {
  // Other commands of this entry may have paid for the hold, or returned or checked in the items.
  auto divided = divide_for_exchange(c, wanted_of(wish.gives));
  if (const auto* parts = std::get_if<divided_parts>(&divided);
      parts != nullptr && price_of(parts->returned) != price_of(wish.gives))
    divided = item_not_owned();
  if (auto* why = std::get_if<refusal>(&divided)) {
    for (const auto& part : net_parts(taken, wish.gives))
      out.push_back(tell{entity_ref::of_stock(event_, part.block, part.area), release_hold_part{wish.hold, 0}});
    return std::move(*why);
  }
  auto& [gave, kept] = std::get<divided_parts>(divided);
  items_exchanged change{c.reservation, {}, user_, std::move(gave), taken, joined(kept, taken)};
  change.source = c.source;
  change.reason = c.reason;
  change.by = clipped(c.by, reason_max);
  change.hold = c.of_hold ? *c.of_hold : state_.reservations.at(*c.reservation).hold;
  state_.exchanges[change.hold].made.push_back({c.key, digest_of(c)});
  if (c.of_hold)
    change_hold(std::move(change), wish.hold, out);
  else
    change_booking(at, std::move(change), wish.hold, out);
  return std::nullopt;
}

void session::replace_parts(replace_part change, const std::vector<priced_part>& before,
                            const std::vector<priced_part>& after, effects& out) const {
  for (auto& block : block_changes(before, after)) {
    if (block.after.empty() && is_planted(planted::exchange_keeps_old))
      continue;
    change.before = std::move(block.before);
    change.after = std::move(block.after);
    out.push_back(tell{entity_ref::of_stock(event_, block.block, block.area), change});
  }
}

void session::change_hold(items_exchanged change, const std::optional<hold_id>& from, effects& out) {
  auto& h = state_.holds.at(change.hold);
  replace_parts({change.hold, 0, h.deadline, user_, {}, {}, from}, h.parts, change.parts, out);
  h.parts = change.parts;
  h.amount = price_of(h.parts);
  change.currency = h.currency;
  out.push_back(fact{std::move(change)});
}

void session::change_booking(const moment& at, items_exchanged change, const hold_id& from, effects& out) {
  auto id = *change.reservation;
  auto& r = state_.reservations.at(id);
  replace_parts({r.hold, r.fence, {}, user_, {}, {}, from}, r.parts, change.parts, out);
  if (auto more = std::int64_t{count_of(change.parts)} - r.count(); more != 0)
    out.push_back(tell{entity_ref::of_event(event_), sale_settled{more, 0, {}, 0}});
  r.tickets.replace(r.parts, change.parts, ticket_status::exchanged);
  if (r.bought.empty())
    r.bought = r.parts;
  r.parts = change.parts;
  r.changed = at.now.wall;
  refund_record refund;
  auto new_price = is_planted(planted::exchange_refunds_all) ? 0 : price_of(change.took);
  refund.amount = std::min(price_of(change.gave) - new_price, r.left());
  refund.source = change.source;
  refund.reason = change.reason;
  refund.by = change.by;
  change.refund = refund.amount;
  change.currency = r.currency;
  out.push_back(fact{std::move(change)});
  if (refund.amount > 0)
    make_refund(at, id, r, std::move(refund), {}, out);
  else
    announce(id, r, out);
}

void session::forget_exchanges() {
  std::erase_if(state_.exchanges, [this](const auto& log) {
    return !state_.holds.contains(log.first) && reservation_of(log.first) == nullptr;
  });
}

// ---- cancelled areas ------------------------------------------------------------------------------------------------

void session::on(const moment& at, const areas_cancelled& t, effects& out) {
  auto note = [&](const hold_id& hold, const std::vector<priced_part>& parts) {
    for (const auto& area : t.areas) {
      auto is_area = [&](const auto& other) { return other.block == area.block; };
      if (std::none_of(parts.begin(), parts.end(), is_area))
        continue;
      if (auto& pending = state_.cancelled[hold].areas; std::none_of(pending.begin(), pending.end(), is_area))
        pending.push_back(area);
    }
  };
  for (const auto& [id, h] : state_.holds)
    note(id, h.parts);
  for (const auto& [id, r] : state_.reservations)
    if (r.state == reservation_state::confirmed || r.is_being_paid())
      note(r.hold, r.parts);
  drop_cancelled_areas(at, out);
}

void session::drop_cancelled_areas(const moment& at, effects& out) {
  for (auto next = state_.cancelled.begin(); next != state_.cancelled.end();) {
    const auto& [hold, pending] = *next;
    const auto* id = reservation_of(hold);
    if (pinning_.contains(hold) || (id != nullptr && state_.reservations.at(*id).is_being_paid())) {
      ++next; // a payment's amount is fixed, so the area is refunded afterwards
      continue;
    }
    for (const auto& area : pending.areas)
      if (state_.holds.contains(hold))
        drop_from_hold(at, hold, area, out);
      else if (id != nullptr)
        drop_from_booking(at, *id, area, out);
    next = state_.cancelled.erase(next);
  }
}

void session::drop_from_hold(const moment& at, const hold_id& hold, const cancelled_area& area, effects& out) {
  auto parts = split_off(state_.holds.at(hold).parts, area.block);
  if (parts.returned.empty())
    return;
  if (parts.kept.empty()) {
    drop_hold(hold, out);
    remember_lapsed(hold);
    return end_visit_if_done(at, out);
  }
  items_exchanged change{std::nullopt, hold, user_, std::move(parts.returned), {}, std::move(parts.kept)};
  change.source = refund_source::event;
  change.reason = area.reason;
  change.by = area.by;
  change_hold(std::move(change), std::nullopt, out);
}

void session::drop_from_booking(const moment& at, const reservation_id& id, const cancelled_area& area, effects& out) {
  auto& r = state_.reservations.at(id);
  auto parts = split_off(r.parts, area.block);
  if (r.state != reservation_state::confirmed || parts.returned.empty())
    return;
  refund_record refund;
  refund.source = refund_source::event;
  refund.reason = area.reason;
  refund.by = area.by;
  refund.amount = parts.kept.empty() ? r.left() : std::min(price_of(parts.returned), r.left());
  withhold_if_disputed(r, refund);
  make_refund(at, id, r, std::move(refund), std::move(parts), out);
}

} // namespace sluice::domain
