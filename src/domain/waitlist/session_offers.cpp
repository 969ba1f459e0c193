// A session's part in waiting lists. An offer is an ordinary hold that needs no visit; the event hears how it ends.
#include "base/core/hash/hash.hpp"
#include "base/core/wire/wire_format.hpp"
#include "domain/session/session.hpp"
#include "domain/waitlist/offer_rules.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

exchange_items exchange_for(const waiting_wish& wish, const hold_id& hold) {
  return {{}, {}, hold, std::nullopt, wish.reservation, wish.give};
}

} // namespace

void session::on(const moment&, const join_waiting_list& c, effects& out) {
  list_user listing{user_, c};
  if (c.wish.reservation) {
    auto divided = divide_for_exchange(exchange_for(c.wish, c.hold), c.wish.give);
    if (const auto* why = std::get_if<refusal>(&divided))
      listing.cannot_give = error{why->why, why->detail};
  }
  out.push_back(tell{entity_ref::of_event(event_), std::move(listing)});
}

void session::on(const moment& at, const try_offer& t, effects& out) {
  if (at.now.level >= screening_level && !asking_.empty())
    state_.standing.report_again(); // that hold counts against the offer, but may fail
  std::vector<priced_part> gives;
  if (t.wish.reservation) {
    auto divided = divide_for_exchange(exchange_for(t.wish, t.hold), t.wish.give);
    if (auto* parts = std::get_if<divided_parts>(&divided)) // otherwise they are gone or fixed: an ordinary offer
      gives = std::move(parts->returned);
  }
  auto wanted = hold_for_turn(t.wish, t.area, std::move(gives), state_.holds.size() + asking_.size() >= holds_max);
  if (const auto* why = std::get_if<errc>(&wanted))
    return refuse_offer(at, t.entry, *why, out);
  auto& wish = std::get<hold_spec>(wanted);
  wish.hold = t.hold;
  wish.deadline = t.deadline;
  offering_.emplace(t.hold, t);
  begin_hold(at, std::move(wish), out);
}

void session::settle_offer(const moment& at, const hold_spec& wish, std::variant<session_hold, refusal> outcome,
                           effects& out) {
  auto t = std::move(offering_.extract(wish.hold).mapped());
  if (const auto* why = std::get_if<refusal>(&outcome))
    return refuse_offer(at, t.entry, why->why, out);
  auto& h = std::get<session_hold>(outcome);
  offer_settled settled{t.entry, waiting_state::exchanged, errc::ok, h.parts};
  if (wish.gives.empty()) {
    settled.state = waiting_state::offered;
    settled.expires = h.expires;
    note_held(wish, h, out);
    keep_new_hold(wish.hold, std::move(h));
    state_.offers.emplace(wish.hold, standing_offer{t.entry, t.payment_window});
  } else if (auto why = complete_exchange(at, exchange_for(t.wish, t.hold), wish, h.parts, out)) {
    // Another command of this entry has changed the booking. The next attempt starts from what it has then.
    out.push_back(tell{entity_ref::of_event(event_), reconsider_user{user_}});
    return refuse_offer(at, t.entry, why->why, out);
  }
  out.push_back(tell{entity_ref::of_event(event_), std::move(settled)});
}

void session::refuse_offer(const moment& at, entry_number entry, errc why, effects& out) {
  if (at.now.level < screening_level) {
    report_passed_over(out); // for the user's other entries
    state_.passed_over_with = digest_of_items();
  } else if (asking_.empty()) {
    state_.standing.watch();
  } else {
    state_.standing.report_again(); // a hold that caused the refusal may fail, and leave the standing as it was
  }
  out.push_back(tell{entity_ref::of_event(event_), offer_settled{entry, waiting_state::waiting, why}});
}

std::uint64_t session::digest_of_items() const {
  std::string bytes;
  wire::writer w{bytes};
  for (const auto& [id, h] : state_.holds)
    w(1, h.parts);
  for (const auto& [id, r] : state_.reservations)
    if (r.state == reservation_state::confirmed || r.is_being_paid())
      w(1, r.parts);
  w(2, asking_.size())(3, state_.shares.charged())(4, state_.groups);
  return hash_of(bytes);
}

void session::report_passed_over(effects& out) {
  if (!state_.passed_over_with || !asking_.empty() || *state_.passed_over_with == digest_of_items())
    return;
  state_.passed_over_with.reset();
  out.push_back(tell{entity_ref::of_event(event_), reconsider_user{user_}});
}

void session::on(const moment&, const watch_buyer&, effects&) {
  state_.standing.report_again();
}

void session::report_standing(effects& out) {
  if (std::exchange(state_.passed_over_with, std::nullopt)) // since before this level
    state_.standing.watch();
  if (!state_.standing.is_watched() || !asking_.empty())
    return;
  settle_shares();
  buyer_standing standing{
      user_, {}, state_.groups, seats_charged(), !state_.shares.holds.empty(), state_.holds.size() >= holds_max};
  for (const auto& [id, h] : state_.holds)
    standing.items.push_back({h.parts});
  for (const auto& [id, r] : state_.reservations) {
    if (!counts_against_limit(r))
      continue;
    bool is_exchangeable =
        std::holds_alternative<divided_parts>(divide_for_exchange({{}, {}, {}, std::nullopt, id}, {}));
    standing.items.push_back(
        {r.parts, is_exchangeable ? std::optional{id} : std::nullopt, r.tickets.would_void_used(r.parts, {})});
  }
  if (state_.standing.update(hash_of(wire::write(standing))))
    out.emplace_back(tell{entity_ref::of_event(event_), std::move(standing)});
}

void session::on(const moment&, const withdraw_offer& t, effects& out) {
  if (state_.offers.contains(t.hold)) {
    const auto* id = reservation_of(t.hold);
    if (pinning_.contains(t.hold) || (id != nullptr && state_.reservations.at(*id).is_being_paid())) {
      out.push_back(answer{refusal{errc::payment_running, "the offer is being paid for", {}}});
      return;
    }
    if (state_.holds.contains(t.hold)) { // otherwise it has just ended, which `report_offers` tells
      drop_hold(t.hold, out);
      remember_released(t.hold);
      state_.offers.erase(t.hold);
      out.push_back(tell{entity_ref::of_event(event_), t.ending});
    }
  }
  out.push_back(answer{done{}});
}

void session::report_offers(const moment& at, effects& out) {
  std::erase_if(state_.offers, [&](const auto& offer) {
    const auto& hold = offer.first;
    const auto* id = reservation_of(hold);
    if (state_.holds.contains(hold) || (id != nullptr && state_.reservations.at(*id).is_being_paid()))
      return false;
    bool is_released = std::find(state_.released.begin(), state_.released.end(), hold) != state_.released.end();
    auto state = id != nullptr ? waiting_state::accepted
                 : is_released ? waiting_state::declined
                               : waiting_state::expired;
    out.push_back(tell{entity_ref::of_event(event_), offer_ended{offer.second.entry, state}});
    return true;
  });
  if (at.now.level < screening_level)
    report_passed_over(out);
  else
    report_standing(out);
}

} // namespace sluice::domain
