#include "domain/session/waitlist/offer_handler.hpp"

#include "domain/model/waitlist/offer_rules.hpp"
#include "domain/session/exchange/item_exchanger.hpp"
#include "domain/session/hold_placer.hpp"
#include "domain/session/rules/group_membership.hpp"

#include <utility>

namespace sluice::domain {

namespace {

exchange_items exchange_for(const waiting_wish& wish, const hold_id& hold) {
  return {{}, {}, hold, std::nullopt, wish.reservation, wish.give};
}

offer_settled refused_offer(entry_number entry, errc why) {
  return {entry, waiting_state::waiting, why};
}

} // namespace

void offer_handler::on(const dependencies& d, const join_waiting_list& c) {
  list_user listing{d.ctx.user, c, std::nullopt, d.groups.names()};
  if (c.wish.reservation) {
    auto divided = d.exchanger.split(exchange_for(c.wish, c.hold), c.wish.give);
    if (const auto* why = std::get_if<refusal>(&divided))
      listing.cannot_give = error{why->why, why->detail};
  }
  d.ctx.tell_event(std::move(listing));
}

std::optional<offer_settled> offer_handler::on(const dependencies& d, const try_offer& t) {
  std::vector<priced_part> gives;
  if (t.wish.reservation) {
    auto divided = d.exchanger.split(exchange_for(t.wish, t.hold), t.wish.give);
    if (auto* parts = std::get_if<divided_parts>(&divided)) // otherwise they are gone or fixed: an ordinary offer
      gives = std::move(parts->returned);
  }
  auto wanted = hold_for_turn(t.wish, t.area, std::move(gives), d.buyer.is_at_hold_limit());
  if (const auto* why = std::get_if<errc>(&wanted))
    return refused_offer(t.entry, *why);
  auto& spec = std::get<hold_spec>(wanted);
  spec.hold = t.hold;
  spec.deadline = t.deadline;
  running_.emplace(t.hold, t);
  d.placer.place(std::move(spec));
  return std::nullopt;
}

std::optional<offer_settled> offer_handler::settle(const dependencies& d, settled_hold&& settled) {
  const auto& spec = settled.spec;
  auto t = std::move(running_.extract(spec.hold).mapped());
  if (const auto* why = std::get_if<refusal>(&settled.outcome))
    return refused_offer(t.entry, why->why);
  auto& h = std::get<session_hold>(settled.outcome);
  offer_settled made{t.entry, waiting_state::exchanged, errc::ok, h.parts};
  if (spec.gives.empty()) {
    made.state = waiting_state::offered;
    made.expires = h.expires;
    d.placer.record(spec, h);
    d.holds.add(spec.hold, std::move(h));
    d.offers.add(spec.hold, {t.entry, t.payment_window});
  } else if (auto why = d.exchanger.complete(exchange_for(t.wish, t.hold), spec, h.parts)) {
    // Another command of this entry has changed the booking. The next attempt starts from what it has then.
    d.ctx.tell_event(reconsider_user{d.ctx.user});
    return refused_offer(t.entry, std::get<refusal>(*why).why);
  }
  d.ctx.tell_event(std::move(made));
  return std::nullopt;
}

void offer_handler::on(const dependencies& d, const withdraw_offer& t) {
  if (d.offers.contains(t.hold)) {
    if (d.buyer.pins.contains(t.hold) || d.buyer.is_being_paid(t.hold))
      return d.ctx.refuse(errc::payment_running, "the offer is being paid for");
    if (d.holds.contains(t.hold)) { // otherwise it has just ended, which `report_ended` tells
      d.holds.release(d.ctx, t.hold);
      d.offers.erase(t.hold);
      d.ctx.tell_event(t.ending);
    }
  }
  d.ctx.respond(done{});
}

void offer_handler::on(const dependencies& d, const end_holds& t) {
  d.offers.erase_if([&](const hold_id& hold, const standing_offer& offer) {
    if (t.by.empty() || hold.queue_entry() != t.entry || !d.holds.contains(hold) || d.buyer.pins.contains(hold))
      return false;
    d.holds.release(d.ctx, hold);
    d.ctx.tell_event(offer_ended{offer.entry, waiting_state::removed, t.by});
    return true;
  });
}

void offer_handler::report_ended(const dependencies& d) {
  d.offers.erase_if([&](const hold_id& hold, const standing_offer& offer) {
    if (d.holds.contains(hold) || d.buyer.is_being_paid(hold))
      return false;
    auto state = d.buyer.reservations.of_hold(hold) != nullptr ? waiting_state::accepted
                 : d.holds.was_released(hold)                  ? waiting_state::declined
                                                               : waiting_state::expired;
    d.ctx.tell_event(offer_ended{offer.entry, state});
    return true;
  });
}

} // namespace sluice::domain
