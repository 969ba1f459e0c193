// The saga from a held seat to a paid one: pin the hold, authorise, confirm the seats, capture, and book. Until the capture
// every step can be undone, in reverse order; from then on it is retried until it succeeds.
#include "domain/session/session.hpp"

#include "base/core/assert.hpp"
#include "base/core/planted.hpp"
#include "domain/idempotency/request_keys.hpp"
#include "domain/payment/charge_course.hpp"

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
  constexpr std::size_t up_to_5_seconds = 3;
  if (level < 4)
    return before_level_4;
  if (step == charge_step::open)
    return up_to_5_seconds;
  return step == charge_step::cancel ? retry_delays.size() : up_to_5_minutes;
}

/// Keeps the provider's ids of the payment, unless the report is about another checkout.
void note_ids(provider_ref& known, const provider_ref& reported) {
  constexpr std::size_t id_max = 255;
  if (reported.checkout.size() > id_max || reported.payment.size() > id_max)
    return;
  if (known.checkout.empty())
    known.checkout = reported.checkout;
  if (!reported.payment.empty() && (reported.checkout.empty() || reported.checkout == known.checkout))
    known.payment = reported.payment;
}

/// The account or the rate limit stopped the call. No bank has decided anything.
bool is_unavailable(const charge_settled& c) {
  return c.fault == call_fault::key_refused || c.fault == call_fault::invalid || c.fault == call_fault::busy;
}

/// Whether the provider has nothing of a payment that was given up, but may still get it. Nothing comes from a closed page,
/// unless a capture was sent: a provider without a separate authorisation calls that payment expired until it is captured.
bool may_still_come(const reservation& r, const charge_settled& c) {
  if (r.pay.checkout)
    return r.pay.is_at(checkout_stage::authorised) &&
           (c.payment == payment_state::none || c.payment == payment_state::expired);
  return c.payment == payment_state::none;
}

const char* why_not_pinned(errc why, payment_method method, std::uint32_t level) {
  if (why == errc::sale_stopped)
    return sale_stopped_text;
  if (why != errc::method_not_accepted)
    return level >= accounts_level ? "the event is cancelled" : "the sale is over";
  return method == payment_method::external
             ? "the event does not use external checkout; set `payment: external` in its file"
             : "the event does not take this payment; read the event again for its payment method";
}

charge_details details_of(const reservation& r, charge_step step) {
  charge_details details{r.pay.account, r.pay.ref, r.pay.method, r.pay.generation, r.hold, r.created};
  if (step == charge_step::open)
    details.checkout = r.pay.checkout->terms;
  if (step == charge_step::refund) {
    auto call = r.pay.refunding.value_or(refund_call{0, 0, true, 0}); // one from below feature level 5 has no record
    details.refund_number = call.number;
    details.paid = r.amount;
    details.refunded_before = call.refunded_before;
    details.is_rest = call.is_rest;
  }
  return details;
}

} // namespace

void session::on(const moment& at, const pay_hold& c, effects& out) {
  if (is_under_way(c) || (c.method == payment_method::redirect && put_off(c.hold, c, out)))
    return;
  execute(at, c, out);
}

bool session::put_off(const hold_id& hold, const payment_wish& wish, effects& out) {
  if (!pinning_.contains(hold))
    return false;
  // The blocks' replies take two supersteps, and then come first: they belong to an earlier command.
  out.push_back(tell{entity_ref::of_session(event_, user_), deferred_payment{wish, 1}});
  return true;
}

void session::on(const moment& at, const deferred_payment& t, effects& out) {
  if (t.steps > 0)
    out.push_back(tell{entity_ref::of_session(event_, user_), deferred_payment{t.wish, t.steps - 1}});
  else // it does not wait again, so that no number of commands makes the entry longer
    std::visit([&](const auto& wish) { execute(at, wish, out); }, t.wish);
}

void session::execute(const moment& at, const pay_hold& c, effects& out) {
  if (auto before = answered_before(at, c.once)) {
    out.push_back(answer{std::move(*before)});
    return;
  }
  if (c.method == payment_method::redirect)
    if (const auto* open = open_checkout_of(c.hold); open != nullptr) { // a second click or tab gets the same page
      remember_payment(at, c.once, *open);
      out.push_back(answer{answer_again(state_.keys.at(c.once.key))});
      return;
    }
  if (auto why = why_not_pay(at, c)) {
    out.push_back(answer{std::move(*why)});
    return;
  }
  pin(c, {}, out);
}

void session::pin(pay_hold request, std::string order_id, effects& out) {
  auto hold = request.hold;
  const auto& parts = state_.holds.at(hold).parts;
  for (const auto& part : parts)
    out.push_back(tell{block_of(part), pin_hold{hold, request.method, request.account.name}});
  pinning_.emplace(hold, asked_pin{std::move(request), std::move(order_id), parts.size(), errc::ok, {}});
}

void session::remember_payment(const moment& at, const idempotency& once, const reservation_id& id) {
  state_.keys.emplace(once.key, remembered{once, at.now.log, std::nullopt, id, state_.reservations.at(id).state});
}

std::optional<refusal> session::why_not_pay(const moment& at, const pay_hold& c) const {
  auto found = state_.holds.find(c.hold);
  if (found == state_.holds.end())
    return unknown_hold(c.hold);
  if (!is_admitted(at, c.admission) && !state_.offers.contains(c.hold))
    return refusal{errc::not_admitted, "the visit ended or never began", {}};
  if (pinning_.contains(c.hold))
    return refusal{errc::payment_running, "the hold is being paid for", {}};
  if (c.method == payment_method::external)
    return refusal{errc::method_not_accepted, "only the shop's server can book with external checkout", {}};
  if (c.method == payment_method::box_office)
    return refusal{errc::method_not_accepted, "only an operator can book at the box office", {}};
  bool free = found->second.amount == 0;
  if (free != (c.method == payment_method::free))
    return refusal{errc::method_not_accepted,
                   free ? "nothing is to be paid; use the method \"free\"" : "this amount needs a payment method",
                   {}};
  if (state_.reservations.contains(c.reservation))
    return refusal{errc::bad_value, "the reservation id was used before", {}};
  if (c.method != payment_method::redirect)
    return std::nullopt;
  if (!c.checkout || c.checkout->window <= milliseconds{} || c.checkout->window > std::chrono::hours{1})
    return refusal{errc::bad_value, "a payment by redirect needs a time to pay of at most an hour", {}};
  for (const auto* text :
       {&c.checkout->return_url, &c.checkout->continue_url, &c.checkout->title, &c.checkout->language})
    if (text->size() > url_max)
      return refusal{errc::bad_value, "a checkout's URLs must be at most " + std::to_string(url_max) + " bytes", {}};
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
    // The seats may be somebody else's, or the event is cancelled: the hold ends.
    bool is_stopped = a.why == errc::sale_stopped || (a.why == errc::event_closed && at.now.level >= accounts_level);
    for (const auto& part : found->second.parts)
      if (std::find(a.pinned.begin(), a.pinned.end(), part.block) != a.pinned.end())
        out.push_back(tell{block_of(part), release_hold_part{hold, at.index}});
      else if (is_stopped)
        out.push_back(tell{block_of(part), release_hold_part{hold, 0}});
    if (!a.pinned.empty() || is_stopped) {
      state_.holds.erase(found);
      end_visit_if_done(at, out);
    }
    refuse_for_good(at, key_of(a.request), {a.why, why_not_pinned(a.why, a.request.method, at.now.level), {}}, out);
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
  r.pay.card = std::move(a.request.card);
  r.pay.account = std::move(a.request.account);
  r.order_id = std::move(a.order_id);
  r.contact = {clipped(a.request.contact.email, email_bytes_max), a.request.contact.muted};
  if (at.now.level >= 4)
    r.pay.hold = kept_hold{found->second.deadline, found->second.expires, std::move(found->second.extended_by),
                           found->second.declined};
  state_.holds.erase(found);
  const auto& id = a.request.reservation;
  auto& made = state_.reservations.emplace(id, std::move(r)).first->second;
  made.pay.give_up = at.now.log + payment_window();
  bool is_external = made.pay.method == payment_method::external;
  if (is_external ? !made.order_id.empty() : made.amount == 0) {
    confirm_parts(made, out);
    confirm(at, id, made, out);
  } else if (is_external || made.pay.method == payment_method::redirect) {
    begin_checkout(at, id, made, std::move(*a.request.checkout), out);
  } else {
    move_to(at, id, made, reservation_state::paying, out);
    ask_provider(at, id, made, charge_step::authorise, out);
    count({.by = 1, .begun = at.now.level >= accounts_level ? 1U : 0U}, out);
  }
  if (!is_external)
    remember_payment(at, a.request.once, id);
  out.push_back(answer{describe(id, made)});
}

// ---- the provider's answers -----------------------------------------------------------------------------------------

void session::on(const moment& at, const charge_settled& c, effects& out) {
  if (at.now.level >= accounts_level && c.reason.size() > reason_max) {
    auto shorter = c;
    shorter.reason = clipped(c.reason, reason_max);
    return on(at, shorter, out);
  }
  out.push_back(answer{done{}}); // the desk needs to know that it was logged, not what came of it
  auto found = state_.reservations.find(c.reservation);
  if (found == state_.reservations.end())
    return;
  auto& r = found->second;
  bool is_late =
      r.state == reservation_state::failed && c.step == charge_step::authorise && c.outcome == charge_outcome::done;
  if (is_late)
    return void_again(at, c.reservation, r, out);
  if (r.pay.is_at(checkout_stage::ended) && c.step == charge_step::open && c.report && r.pay.ref == provider_ref{}) {
    note_ids(r.pay.ref, c.report->ref); // the page was created after the payment had failed
    if (r.pay.ref == provider_ref{})
      return;
    r.pay.given_up = at.now.log;
    return void_again(at, c.reservation, r, out);
  }
  if (r.pay.step != c.step || r.pay.attempt != c.attempt || r.pay.retry_at)
    return;                                                // late, repeated, or of a step long settled
  bool is_no_news = r.pay.resting && may_still_come(r, c); // asked again and again, for a week
  if (c.report)
    note_ids(r.pay.ref, c.report->ref);
  if (at.now.level >= 4 && !is_no_news && c.step != charge_step::check) // anybody can cause a check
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
  case charge_step::open:
    return on_opened(at, c.reservation, r, c, out);
  case charge_step::check:
    return on_checked(at, c.reservation, r, c, out);
  }
}

void session::on_authorised(const moment& at, const reservation_id& id, reservation& r, const charge_settled& c,
                            effects& out) {
  close_charge(id, r, out);
  switch (c.outcome) {
  case charge_outcome::done:
    if (auto wrong = c.report ? r.mismatch_with(*c.report) : std::string{}; !wrong.empty()) {
      note_rejected(id, r, std::move(wrong), out);
      fail(at, id, r, "PAYMENT_MISMATCH", out);
      return give_up(at, id, r, out);
    }
    // Seats first, money second: capture leaves only after this entry is complete.
    if (!is_planted(planted::capture_first))
      confirm_parts(r, out);
    if (is_planted(planted::confirms_unpaid))
      confirm(at, id, r, out);
    ask_provider(at, id, r, charge_step::capture, out);
    return;
  case charge_outcome::refused:
    if (c.reason != card_needed_again && !is_unavailable(c))
      count_decline(r);
    fail(at, id, r, is_unavailable(c) ? "PAYMENT_UNAVAILABLE" : c.reason.empty() ? "PAYMENT_DECLINED" : c.reason, out);
    // Of a payment that the provider has not decided, an authorisation may still come.
    if (at.now.level >= 4 && c.payment == payment_state::none)
      return give_up(at, id, r, out);
    count_charge(-1, out);
    return;
  case charge_outcome::unknown:
    fail(at, id, r, is_unavailable(c) && c.fault != call_fault::busy ? "PAYMENT_UNAVAILABLE" : "PROVIDER_UNREACHABLE",
         out);
    give_up(at, id, r, out);
    return;
  }
}

void session::on_captured(const moment& at, const reservation_id& id, reservation& r, const charge_settled& c,
                          effects& out) {
  bool is_stored = c.outcome == charge_outcome::unknown && c.fault == call_fault::stored_error &&
                   !is_planted(planted::repeats_stored_error);
  if (is_stored && renew_key(at, id, r, out))
    return;
  // Every key met an error, and the provider says that it has captured nothing.
  bool is_hopeless = is_stored && c.payment == payment_state::authorised;
  // A provider that still knows nothing of it when the time to pay is over has lost the payment. One with a checkout page
  // may know a payment only once it is captured, and gets an hour more.
  auto lost_at = r.pay.give_up + (r.pay.checkout ? minutes{60} : minutes{0});
  bool is_lost = at.now.level >= 4 && c.payment == payment_state::none && at.now.log >= lost_at;
  if (c.outcome == charge_outcome::unknown && !is_lost && !is_hopeless && !is_planted(planted::guesses_outcome)) {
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
  bool is_declined = !is_stored && !is_unavailable(c);
  if (is_declined)
    count_decline(r);
  if (r.pay.checkout && c.payment == payment_state::declined)
    r.pay.checkout->stage = checkout_stage::ended;
  if (!keep_hold(at, r, out))
    return_parts(r, r.parts, {}, out);
  r.reason = !is_declined ? "PAYMENT_UNAVAILABLE" : c.reason.empty() ? "CAPTURE_REFUSED" : c.reason;
  move_to(at, id, r, reservation_state::failed, out);
  give_up(at, id, r, out);
  end_visit_if_done(at, out);
}

void session::on_voided(const moment& at, const reservation_id& id, reservation& r, const charge_settled& c,
                        effects& out) {
  if (c.outcome == charge_outcome::unknown && c.fault == call_fault::stored_error && renew_key(at, id, r, out))
    return;
  bool is_refused = c.outcome == charge_outcome::refused && at.now.level >= 4; // then money is still there
  bool is_over = r.pay.given_up && at.now.log - *r.pay.given_up >= provider_horizon;
  bool knows_of_money = c.payment && c.payment != payment_state::none;
  if ((c.outcome == charge_outcome::unknown && (knows_of_money || !is_over)) || is_refused)
    return retry_later(at, id, r, out);
  if (r.pay.is_at(checkout_stage::closing))
    finish_closing(at, id, r, true, out);
  bool may_come = r.pay.given_up && may_still_come(r, c) && !is_planted(planted::forgets_given_up);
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
  r.pay.generation = 0;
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

bool session::renew_key(const moment& at, const reservation_id& id, reservation& r, effects& out) {
  if (++r.pay.generation > generations_max)
    return false;
  ask_provider(at, id, r, *r.pay.step, out);
  return true;
}

void session::note_rejected(const reservation_id& id, const reservation& r, std::string detail, effects& out) const {
  out.push_back(fact{payment_noted{id, user_, "rejected", std::move(detail), {}, r.pay.ref}});
}

void session::on(const moment& at, const retry_charge& c, effects& out) {
  auto* r = find_or_refuse(c.reservation, out);
  if (r == nullptr)
    return;
  if (r->pay.step && r->pay.retry_at) // else it is settled, or under way
    ask_provider(at, c.reservation, *r, *r->pay.step, out);
  out.push_back(answer{done{}});
}

// ---- steps ----------------------------------------------------------------------------------------------------------

void session::ask_provider(const moment& at, const reservation_id& id, reservation& r, charge_step step, effects& out) {
  if (step == charge_step::cancel && is_planted(planted::no_void))
    return count_charge(-1, out);
  if (step != charge_step::authorise)
    r.pay.card.clear(); // the provider knows it by now, and nobody else needs to
  // Checks and refunds recur. Their attempts keep counting, so that a late answer to one is not taken for the next one's.
  const auto* refund =
      step == charge_step::refund && r.pay.refunding ? &r.refunds.at(r.pay.refunding->number - 1) : nullptr;
  if (step == charge_step::check)
    r.pay.attempt = ++r.pay.checkout->checks;
  else if (refund != nullptr)
    r.pay.attempt = ++r.pay.refund_attempts;
  else
    r.pay.attempt = r.pay.step == step ? r.pay.attempt + 1 : 1;
  r.pay.step = step;
  r.pay.retry_at.reset();
  charge call{id, step, r.pay.attempt, refund != nullptr ? refund->amount : r.amount, r.currency, r.pay.card};
  if ((step == charge_step::authorise && at.now.level >= 4) || step == charge_step::open)
    call.parts = r.parts;
  if (at.now.level >= accounts_level)
    call.details = details_of(r, step);
  out.push_back(std::move(call));
}

void session::close_charge(const reservation_id& id, reservation& r, effects& out) {
  out.push_back(charge_closed{id, *r.pay.step});
  r.pay.step.reset();
  r.pay.retry_at.reset();
}

void session::count_charge(std::int32_t by, effects& out, std::int32_t rests) const {
  count({by, rests}, out);
}

void session::count(const charges_changed& change, effects& out) const {
  out.push_back(tell{entity_ref::of_event(event_), change});
}

void session::note_silence(const moment& at, const reservation_id& id, reservation& r, bool is_silent, effects& out) {
  if (at.now.level < 4 || is_silent == r.pay.silent_since.has_value())
    return;
  r.pay.silent_since = is_silent ? std::make_optional(at.now.wall) : std::nullopt;
  announce(id, r, out);
}

void session::retry_later(const moment& at, const reservation_id& id, reservation& r, effects& out) {
  auto tries = r.pay.attempt - (r.pay.refunding ? r.pay.refunding->earlier_attempts : 0);
  auto nth = std::min<std::size_t>(tries, delays_of(*r.pay.step, at.now.level)) - 1;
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
  note_contact(id, r, out);
  move_to(at, id, r, reservation_state::confirmed, out);
  auto people = state_.admission && at.now.level >= queue_rules_level ? 1 + state_.admission->terms.others : 1;
  out.push_back(tell{entity_ref::of_event(event_), sale_settled{std::int64_t{r.count()}, r.amount, user_, people}});
  if (state_.admission && !state_.offers.contains(r.hold))
    state_.admission->booked = true;
  end_visit_if_done(at, out);
}

void session::fail(const moment& at, const reservation_id& id, reservation& r, std::string reason, effects& out) {
  if (!keep_hold(at, r, out))
    release_parts(r, out);
  r.pay.card.clear();
  r.reason = std::move(reason);
  move_to(at, id, r, reservation_state::failed, out);
  end_visit_if_done(at, out);
}

milliseconds session::payment_window() const {
  if (state_.admission)
    return state_.admission->terms.payment_window;
  return state_.offers.empty() ? milliseconds{120'000} : state_.offers.begin()->second.payment_window;
}

void session::count_decline(reservation& r) {
  if (r.pay.hold)
    ++r.pay.hold->declined;
}

bool session::can_keep_hold(const moment& at, const reservation& r) const {
  const auto& kept = r.pay.hold;
  return kept && (state_.admission || state_.offers.contains(r.hold)) && kept->declined < declines_max &&
         at.now.log < kept->deadline;
}

bool session::keep_hold(const moment& at, reservation& r, effects& out) {
  auto kept = std::exchange(r.pay.hold, std::nullopt);
  bool may_hold = state_.admission || state_.offers.contains(r.hold);
  if (!kept || !may_hold || kept->declined >= declines_max || is_planted(planted::decline_lets_go))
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

void session::return_parts(const reservation& r, const std::vector<priced_part>& returned,
                           const std::vector<priced_part>& kept, effects& out) {
  for (const auto& part : returned) {
    bool is_partial = std::any_of(kept.begin(), kept.end(), [&](const auto& k) { return k.block == part.block; });
    give_back back{r.hold, r.fence, {}, part.quantity, is_partial};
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
      count({.stuck = is_stuck ? 1 : -1}, out);
  }
  if (at.now.level >= accounts_level) {
    moved.method = r.pay.method;
    moved.account = r.pay.account;
    moved.ref = r.pay.ref;
    moved.order_id = r.order_id;
    moved.restored = r.restored;
    moved.box_office = r.box_office;
    auto last = std::find_if(r.refunds.rbegin(), r.refunds.rend(),
                             [](const auto& refund) { return refund.source != refund_source::provider; });
    if (last != r.refunds.rend()) {
      moved.refund = fact_of(id, r, last->number).refund;
      moved.refund->parts.clear();
    }
  }
  if (state == reservation_state::failed)
    r.contact = {};
  r.state = state;
  r.changed = at.now.wall;
  out.push_back(fact{std::move(moved)});
  announce(id, r, out);
}

void session::end_visit_if_done(const moment& at, effects& out) {
  if (!state_.admission || !state_.admission->booked || state_.admission->terms.keep_active)
    return;
  auto is_hold = [](const auto& asked) { return asked.second.wish.purpose == hold_purpose::hold; };
  if (at.now.level >= final_answers_level && std::ranges::any_of(asking_, is_hold) &&
      !is_planted(planted::ends_visit_early))
    return;
  for (const auto& [id, h] : state_.holds)
    if (!state_.offers.contains(id))
      return;
  for (const auto& [id, r] : state_.reservations)
    if (r.state == reservation_state::paying || r.state == reservation_state::stuck)
      return;
  out.push_back(tell{entity_ref::of_event(event_), visit_done{user_, state_.admission->ticket}});
}

reservation_reply session::describe(const reservation_id& id, const reservation& r) const {
  reservation_reply described{id,           r.hold,        r.state,   r.reason,  r.parts,
                              r.amount,     r.currency,    r.created, r.changed, r.pay.silent_since,
                              r.pay.method, r.pay.account, r.pay.ref};
  if (const auto& checkout = r.pay.checkout) {
    described.continue_url = checkout->terms.continue_url;
    if (checkout->stage == checkout_stage::waiting) {
      described.redirect_url = checkout->redirect_url;
      described.pay_before = checkout->pay_before;
    }
  }
  described.order_id = r.order_id;
  described.refunds = r.refunds;
  described.dispute = r.dispute;
  described.restored = r.restored;
  described.box_office = r.box_office;
  return described;
}

void session::announce(const reservation_id& id, const reservation& r, effects& out) const {
  out.push_back(publish{reservation_update{event_, describe(id, r), user_}});
}

reservation* session::find_or_refuse(const reservation_id& id, effects& out) {
  auto found = state_.reservations.find(id);
  if (found != state_.reservations.end())
    return &found->second;
  out.push_back(answer{refusal{errc::reservation_unknown, {}, {}}});
  return nullptr;
}

} // namespace sluice::domain
