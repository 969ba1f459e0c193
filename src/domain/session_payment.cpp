// The saga from a held seat to a paid one: pin the hold, authorise, confirm the seats, capture, and book. Until the capture
// every step can be undone, in reverse order; from then on it is retried until it succeeds.
#include "domain/session.hpp"

#include "core/assert.hpp"
#include "core/planted.hpp"
#include "domain/cancel_policy.hpp"
#include "domain/charge_course.hpp"

#include <algorithm>
#include <array>

namespace sluice::domain {

namespace {

using std::chrono::minutes;

/// Before asking the provider again after an unknown outcome; the last one repeats.
constexpr std::array<milliseconds, 11> retry_delays{
    milliseconds{500}, milliseconds{2'000}, milliseconds{5'000}, milliseconds{15'000}, milliseconds{30'000}, minutes{1},
    minutes{2},        minutes{5},          minutes{15},         minutes{30},          minutes{60}};

/// How many of them there are for a step. Somebody waits for a booking or for money; nobody for a payment given up.
std::size_t delays_of(charge_step step, std::uint32_t level) {
  constexpr std::size_t before_level_4 = 5;
  constexpr std::size_t up_to_5_minutes = 8;
  if (level < 4)
    return before_level_4;
  return step == charge_step::cancel ? retry_delays.size() : up_to_5_minutes;
}

} // namespace

void session::on(const moment& at, const pay_hold& c, effects& out) {
  if (is_under_way(c))
    return;
  if (auto before = answered_before(at, c.once)) {
    out.push_back(answer{std::move(*before)});
    return;
  }
  if (auto why = why_not_pay(at, c)) {
    out.push_back(answer{std::move(*why)});
    return;
  }
  const auto& h = state_.holds.at(c.hold);
  asked_pin asked;
  asked.request = c;
  asked.outstanding = h.parts.size();
  for (const auto& part : h.parts)
    out.push_back(tell{block_of(part), pin_hold{c.hold}});
  pinning_.emplace(c.hold, std::move(asked));
}

std::optional<refusal> session::why_not_pay(const moment& at, const pay_hold& c) const {
  auto found = state_.holds.find(c.hold);
  if (found == state_.holds.end())
    return unknown_hold(c.hold);
  if (!is_admitted(at, c.admission))
    return refusal{errc::not_admitted, "the visit ended or never began", {}};
  if (pinning_.contains(c.hold))
    return refusal{errc::payment_running, "the hold is being paid for", {}};
  bool free = found->second.amount == 0;
  if (free != (c.method == payment_method::free))
    return refusal{errc::method_not_accepted,
                   free ? "nothing is to be paid; use the method \"free\"" : "this amount needs a payment method",
                   {}};
  if (state_.reservations.contains(c.reservation))
    return refusal{errc::bad_value, "the reservation id was used before", {}};
  return std::nullopt;
}

void session::on(const moment& at, const part_pinned& t, effects& out) {
  auto asked = pinning_.find(t.hold);
  SLUICE_ASSERT(asked != pinning_.end(), "a block pinned what nobody asked for");
  if (t.why == errc::ok)
    asked->second.pinned.push_back(t.block);
  else
    asked->second.why = t.why;
  if (--asked->second.outstanding == 0)
    settle_pin(at, asked, out);
}

void session::settle_pin(const moment& at, std::map<hold_id, asked_pin>::iterator asked, effects& out) {
  auto a = std::move(asked->second);
  auto hold = a.request.hold;
  pinning_.erase(asked);
  auto found = state_.holds.find(hold);
  SLUICE_ASSERT(found != state_.holds.end(), "a hold vanished while it was pinned");
  if (a.why != errc::ok) {
    bool is_stopped = a.why == errc::sale_stopped; // the seats may be somebody else's: the hold ends
    for (const auto& part : found->second.parts)
      if (std::find(a.pinned.begin(), a.pinned.end(), part.block) != a.pinned.end())
        out.push_back(tell{block_of(part), release_hold_part{hold, at.index}});
      else if (is_stopped)
        out.push_back(tell{block_of(part), release_hold_part{hold, 0}});
    if (!a.pinned.empty() || is_stopped) {
      state_.holds.erase(found);
      end_visit_if_done(out);
    }
    out.push_back(answer{refusal{a.why, is_stopped ? sale_stopped_text : "the sale is over", {}}});
    return;
  }
  reservation r;
  r.hold = hold;
  r.fence = at.index;
  r.state = reservation_state::paying;
  r.parts = std::move(found->second.parts);
  r.amount = found->second.amount;
  r.currency = std::move(found->second.currency);
  r.created = r.changed = at.now.wall;
  r.pay.method = a.request.method;
  r.pay.card = a.request.card;
  if (at.now.level >= 4)
    r.pay.hold = kept_hold{found->second.deadline, found->second.expires, std::move(found->second.extended_by),
                           found->second.declined};
  state_.holds.erase(found);
  const auto& id = a.request.reservation;
  auto& made = state_.reservations.emplace(id, std::move(r)).first->second;
  auto window = state_.admission ? state_.admission->terms.payment_window : milliseconds{120'000};
  made.pay.give_up = at.now.log + window;
  if (made.amount == 0) {
    confirm_parts(made, out);
    confirm(at, id, made, out);
  } else {
    move_to(at, id, made, reservation_state::paying, out);
    ask_provider(at, id, made, charge_step::authorise, out);
    count_charge(1, out);
  }
  remembered key;
  key.once = a.request.once;
  key.at = at.now.log;
  key.reservation = id;
  key.first_state = made.state;
  state_.keys.emplace(a.request.once.key, std::move(key));
  out.push_back(answer{describe(id, made)});
}

// ---- the provider's answers -----------------------------------------------------------------------------------------

void session::on(const moment& at, const charge_settled& c, effects& out) {
  out.push_back(answer{done{}}); // the desk needs to know that it was logged, not what came of it
  auto found = state_.reservations.find(c.reservation);
  if (found == state_.reservations.end())
    return;
  auto& r = found->second;
  bool is_late =
      r.state == reservation_state::failed && c.step == charge_step::authorise && c.outcome == charge_outcome::done;
  if (is_late)
    return void_again(at, c.reservation, r, out);
  if (r.pay.step != c.step || r.pay.attempt != c.attempt || r.pay.retry_at)
    return;                                                            // late, repeated, or of a step long settled
  bool is_no_news = r.pay.resting && c.payment == payment_state::none; // asked again and again, for a week
  if (at.now.level >= 4 && !is_no_news)
    out.push_back(fact{payment_stepped{c.reservation, c.step, c.attempt, c.outcome, c.reason}});
  switch (c.step) {
  case charge_step::authorise:
    return on_authorised(at, c.reservation, r, c, out);
  case charge_step::capture:
    return on_captured(at, c.reservation, r, c, out);
  case charge_step::cancel:
    return on_voided(at, c.reservation, r, c, out);
  case charge_step::refund:
    return on_refunded(at, c.reservation, r, c, out);
  }
}

void session::on_authorised(const moment& at, const reservation_id& id, reservation& r, const charge_settled& c,
                            effects& out) {
  close_charge(id, r, out);
  switch (c.outcome) {
  case charge_outcome::done:
    // Seats first, money second: capture leaves only after this entry is complete.
    if (!is_planted(planted::capture_first))
      confirm_parts(r, out);
    if (is_planted(planted::confirms_unpaid))
      confirm(at, id, r, out);
    ask_provider(at, id, r, charge_step::capture, out);
    return;
  case charge_outcome::refused:
    if (c.reason != card_needed_again)
      count_decline(r);
    fail(at, id, r, c.reason.empty() ? "PAYMENT_DECLINED" : c.reason, out);
    // Of a payment that the provider has not decided, an authorisation may still come.
    if (at.now.level >= 4 && c.payment == payment_state::none)
      return give_up(at, id, r, out);
    count_charge(-1, out);
    return;
  case charge_outcome::unknown:
    fail(at, id, r, "PROVIDER_UNREACHABLE", out);
    give_up(at, id, r, out);
    return;
  }
}

void session::on_captured(const moment& at, const reservation_id& id, reservation& r, const charge_settled& c,
                          effects& out) {
  // A provider that still knows nothing of it when the time to pay is over has lost the payment.
  bool is_lost = at.now.level >= 4 && c.payment == payment_state::none && at.now.log >= r.pay.give_up;
  if (c.outcome == charge_outcome::unknown && !is_lost && !is_planted(planted::guesses_outcome)) {
    note_silence(at, id, r, !c.payment, out);
    return retry_later(at, id, r, out); // never compensate blindly: the money may have moved
  }
  r.pay.silent_since.reset();
  close_charge(id, r, out);
  if (c.outcome == charge_outcome::done) {
    if (is_planted(planted::capture_first))
      confirm_parts(r, out);
    confirm(at, id, r, out);
    count_charge(-1, out);
    return;
  }
  count_decline(r);
  if (!keep_hold(at, r, out))
    return_parts(r, out);
  r.reason = c.reason.empty() ? "CAPTURE_REFUSED" : c.reason;
  move_to(at, id, r, reservation_state::failed, out);
  give_up(at, id, r, out);
  end_visit_if_done(out);
}

void session::on_voided(const moment& at, const reservation_id& id, reservation& r, const charge_settled& c,
                        effects& out) {
  bool is_refused = c.outcome == charge_outcome::refused && at.now.level >= 4; // then money is still there
  bool is_over = r.pay.given_up && at.now.log - *r.pay.given_up >= provider_horizon;
  bool knows_of_money = c.payment && c.payment != payment_state::none;
  if ((c.outcome == charge_outcome::unknown && (knows_of_money || !is_over)) || is_refused)
    return retry_later(at, id, r, out);
  bool may_come = r.pay.given_up && c.payment == payment_state::none && !is_planted(planted::forgets_given_up);
  if (may_come && !is_over)
    return rest(at, id, r, out);
  close_charge(id, r, out);
  if (std::exchange(r.pay.resting, false))
    count_charge(0, out, -1);
  else
    count_charge(-1, out);
}

void session::give_up(const moment& at, const reservation_id& id, reservation& r, effects& out) {
  if (at.now.level >= 4)
    r.pay.given_up = at.now.log;
  ask_provider(at, id, r, charge_step::cancel, out);
}

void session::rest(const moment& at, const reservation_id& id, reservation& r, effects& out) {
  if (!std::exchange(r.pay.resting, true))
    count_charge(-1, out, 1);
  retry_later(at, id, r, out);
}

/// An earlier leader's desk got an authorisation after this one had given up, perhaps after it found nothing to void.
void session::void_again(const moment& at, const reservation_id& id, reservation& r, effects& out) {
  bool was_resting = std::exchange(r.pay.resting, false);
  if (r.pay.step && r.pay.retry_at && !was_resting)
    return; // asks anew in any case
  if (r.pay.step)
    out.push_back(charge_closed{id, *r.pay.step});
  if (was_resting)
    count_charge(1, out, -1);
  else if (!r.pay.step)
    count_charge(1, out);
  r.pay.step = charge_step::cancel; // another attempt: what is still said of the last one is not about this one
  ask_provider(at, id, r, charge_step::cancel, out);
}

void session::on_refunded(const moment& at, const reservation_id& id, reservation& r, const charge_settled& c,
                          effects& out) {
  if (c.outcome != charge_outcome::done) {
    r.reason = c.outcome == charge_outcome::refused ? "REFUND_REFUSED" : std::string{};
    note_silence(at, id, r, !c.payment && c.outcome == charge_outcome::unknown, out);
    return retry_later(at, id, r, out);
  }
  r.pay.silent_since.reset();
  close_charge(id, r, out);
  r.reason.clear();
  move_to(at, id, r, reservation_state::refunded, out);
  count_charge(-1, out);
}

void session::on(const moment& at, const cancel_reservation& c, effects& out) {
  auto found = state_.reservations.find(c.reservation);
  if (found == state_.reservations.end()) {
    out.push_back(answer{refusal{errc::reservation_unknown, {}, {}}});
    return;
  }
  auto& r = found->second;
  switch (r.state) {
  case reservation_state::confirmed:
    if (at.now.level >= cancel_deadline_level && !c.by_operator) {
      out.push_back(tell{entity_ref::of_event(event_), ask_cancel_deadline{user_, c.reservation}});
      return; // answered when the event has replied, in this entry
    }
    cancel(at, c.reservation, r, out);
    break;
  case reservation_state::stuck:
    if (r.pay.step == charge_step::refund)
      break; // cancelled before, and the provider is still being asked
    [[fallthrough]];
  case reservation_state::paying:
  case reservation_state::failed:
    out.push_back(
        answer{refusal{errc::not_cancellable,
                       "only a confirmed reservation can be cancelled; this one is " + std::string{word_of(r.state)},
                       {}}});
    return;
  case reservation_state::cancelled:
  case reservation_state::refund_pending:
  case reservation_state::refunded:
    break; // cancelled before: the same answer again
  }
  out.push_back(answer{describe(c.reservation, r)});
}

void session::on(const moment& at, const cancel_deadline_is& t, effects& out) {
  auto found = state_.reservations.find(t.reservation);
  SLUICE_ASSERT(found != state_.reservations.end(), "a reservation vanished while it was being cancelled");
  auto& r = found->second;
  if (r.state == reservation_state::confirmed) { // otherwise another command of this entry has cancelled it
    bool is_in_time = t.deadline && (at.now.wall < *t.deadline || is_planted(planted::cancels_late));
    if (!is_in_time) {
      const char* why = t.deadline ? "the cancellation deadline (cancelUntil) has passed; contact the organiser"
                                   : "this event does not allow buyers to cancel; contact the organiser";
      out.push_back(answer{refusal{errc::cancellation_closed, why, {}}});
      return;
    }
    cancel(at, t.reservation, r, out);
  }
  out.push_back(answer{describe(t.reservation, r)});
}

void session::on(const moment& at, const retry_charge& c, effects& out) {
  auto found = state_.reservations.find(c.reservation);
  if (found == state_.reservations.end()) {
    out.push_back(answer{refusal{errc::reservation_unknown, {}, {}}});
    return;
  }
  if (auto& r = found->second; r.pay.step && r.pay.retry_at) // else it is settled, or under way
    ask_provider(at, c.reservation, r, *r.pay.step, out);
  out.push_back(answer{done{}});
}

// ---- steps ----------------------------------------------------------------------------------------------------------

void session::ask_provider(const moment& at, const reservation_id& id, reservation& r, charge_step step, effects& out) {
  if (step == charge_step::cancel && is_planted(planted::no_void))
    return count_charge(-1, out);
  if (step != charge_step::authorise)
    r.pay.card.clear(); // the provider knows it by now, and nobody else needs to
  r.pay.attempt = r.pay.step == step ? r.pay.attempt + 1 : 1;
  r.pay.step = step;
  r.pay.retry_at.reset();
  charge call{id, step, r.pay.attempt, r.amount, r.currency, r.pay.card};
  if (step == charge_step::authorise && at.now.level >= 4)
    call.parts = r.parts;
  out.push_back(std::move(call));
}

void session::close_charge(const reservation_id& id, reservation& r, effects& out) {
  out.push_back(charge_closed{id, *r.pay.step});
  r.pay.step.reset();
  r.pay.retry_at.reset();
}

void session::count_charge(std::int32_t by, effects& out, std::int32_t rests) const {
  out.push_back(tell{entity_ref::of_event(event_), charges_changed{by, rests}});
}

void session::note_silence(const moment& at, const reservation_id& id, reservation& r, bool is_silent, effects& out) {
  if (at.now.level < 4 || is_silent == r.pay.silent_since.has_value())
    return;
  r.pay.silent_since = is_silent ? std::make_optional(at.now.wall) : std::nullopt;
  out.push_back(publish{reservation_update{event_, describe(id, r), user_}});
}

void session::retry_later(const moment& at, const reservation_id& id, reservation& r, effects& out) {
  auto nth = std::min<std::size_t>(r.pay.attempt, delays_of(*r.pay.step, at.now.level)) - 1;
  auto wait = retry_delays[nth];
  // Late words of an authorisation begin the void anew, each with a number of its own: time counts, not tries.
  if (*r.pay.step == charge_step::cancel && r.pay.given_up)
    wait = std::clamp(at.now.log - *r.pay.given_up, retry_delays.front(), retry_delays.back());
  r.pay.retry_at = at.now.log + wait;
  // Nothing is under way until then: a new leader must not ask as well.
  out.push_back(charge_closed{id, *r.pay.step});
  bool visible = r.state == reservation_state::paying || r.state == reservation_state::refund_pending;
  if (visible && at.now.log >= r.pay.give_up)
    move_to(at, id, r, reservation_state::stuck, out);
}

void session::confirm(const moment& at, const reservation_id& id, reservation& r, effects& out) {
  r.pay.card.clear();
  move_to(at, id, r, reservation_state::confirmed, out);
  out.push_back(tell{entity_ref::of_event(event_), sale_settled{std::int64_t{r.count()}, r.amount}});
  if (state_.admission)
    state_.admission->booked = true;
  end_visit_if_done(out);
}

void session::fail(const moment& at, const reservation_id& id, reservation& r, std::string reason, effects& out) {
  if (!keep_hold(at, r, out))
    release_parts(r, out);
  r.pay.card.clear();
  r.reason = std::move(reason);
  move_to(at, id, r, reservation_state::failed, out);
  end_visit_if_done(out);
}

void session::cancel(const moment& at, const reservation_id& id, reservation& r, effects& out) {
  return_parts(r, out);
  if (!is_planted(planted::keeps_sold))
    out.push_back(tell{entity_ref::of_event(event_), sale_settled{-std::int64_t{r.count()}, -r.amount}});
  if (r.amount == 0)
    return move_to(at, id, r, reservation_state::cancelled, out);
  r.pay.give_up = at.now.log + minutes{5};
  move_to(at, id, r, reservation_state::refund_pending, out);
  ask_provider(at, id, r, charge_step::refund, out);
  count_charge(1, out);
}

void session::count_decline(reservation& r) {
  if (r.pay.hold)
    ++r.pay.hold->declined;
}

bool session::keep_hold(const moment& at, reservation& r, effects& out) {
  auto kept = std::exchange(r.pay.hold, std::nullopt);
  if (!kept || !state_.admission || kept->declined >= declines_max || is_planted(planted::decline_lets_go))
    return false;
  if (kept->deadline <= at.now.log) {
    remember_lapsed(r.hold);
    return false;
  }
  for (const auto& part : r.parts) {
    unpin_hold back{r.hold, r.fence, kept->deadline, user_, {}, part.quantity};
    for (const auto& seat : part.seats)
      back.seats.push_back(seat.seat);
    out.push_back(tell{block_of(part), std::move(back)});
  }
  no_lapse_before_ = std::min(no_lapse_before_, kept->deadline);
  state_.holds.emplace(r.hold, session_hold{r.parts, r.amount, r.currency, kept->deadline, kept->expires,
                                            std::move(kept->extended_by), kept->declined});
  return true;
}

void session::confirm_parts(const reservation& r, effects& out) {
  for (const auto& part : r.parts)
    out.push_back(tell{block_of(part), confirm_hold_part{r.hold, r.fence}});
}

void session::return_parts(const reservation& r, effects& out) {
  for (const auto& part : r.parts) {
    give_back back{r.hold, r.fence, {}, part.quantity};
    for (const auto& seat : part.seats)
      back.seats.push_back(seat.seat);
    out.push_back(tell{block_of(part), std::move(back)});
  }
}

void session::release_parts(const reservation& r, effects& out) {
  for (const auto& part : r.parts)
    out.push_back(tell{block_of(part), release_hold_part{r.hold, r.fence}});
}

void session::move_to(const moment& at, const reservation_id& id, reservation& r, reservation_state state,
                      effects& out) {
  reservation_moved moved{id, r.hold, user_, state, r.count(), r.amount, r.reason};
  if (at.now.level >= 4) {
    moved.currency = r.currency;
    moved.parts = r.parts;
    if (bool is_stuck = state == reservation_state::stuck; is_stuck != (r.state == reservation_state::stuck))
      out.push_back(tell{entity_ref::of_event(event_), charges_changed{0, 0, is_stuck ? 1 : -1}});
  }
  r.state = state;
  r.changed = at.now.wall;
  out.push_back(fact{std::move(moved)});
  out.push_back(publish{reservation_update{event_, describe(id, r), user_}});
}

void session::end_visit_if_done(effects& out) {
  if (!state_.admission || !state_.admission->booked || state_.admission->terms.keep_active || !state_.holds.empty())
    return;
  for (const auto& [id, r] : state_.reservations)
    if (r.state == reservation_state::paying || r.state == reservation_state::stuck)
      return;
  out.push_back(tell{entity_ref::of_event(event_), visit_done{user_, state_.admission->ticket}});
}

reservation_reply session::describe(const reservation_id& id, const reservation& r) const {
  return {id, r.hold, r.state, r.reason, r.parts, r.amount, r.currency, r.created, r.changed, r.pay.silent_since};
}

} // namespace sluice::domain
