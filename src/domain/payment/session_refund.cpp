// Cancellations and refunds. From feature level 5 on, each refund is a record. Its seats go back on sale and its amount is
// taken from what is left at once; the provider then gets one refund at a time, in order.
#include "domain/session/session.hpp"

#include "base/core/planted.hpp"
#include "domain/definition/cancel_policy.hpp"
#include "domain/exchange/exchange_rules.hpp"
#include "domain/idempotency/request_keys.hpp"
#include "domain/money.hpp"
#include "domain/payment/dispute_failures.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

constexpr std::chrono::minutes refund_timeout{5}; // until an unanswered refund of a cancellation is STUCK

constexpr const char* disputed_text =
    "the payment is disputed, so a refund could pay the buyer twice; answer the dispute "
    "at the provider, or return the seats with an amount of 0";

constexpr const char* box_office_text = "this reservation was made by the organiser; ask the organiser to change it";

refund_record refund_by(refund_source source, std::string_view reason = {}, std::string_view by = {}) {
  refund_record refund;
  refund.source = source;
  refund.reason = clipped(reason, reason_max);
  refund.by = clipped(by, reason_max);
  return refund;
}

std::optional<refusal> why_malformed(const refund_reservation& c) {
  if (c.key.empty())
    return refusal{errc::idempotency_key_missing, "a refund needs an idempotency key", {}};
  if (c.key.size() > refund_key_max)
    return refusal{errc::idempotency_key_invalid, "must be at most " + std::to_string(refund_key_max) + " bytes", {}};
  if (c.reason.size() > reason_max)
    return refusal{errc::bad_value, "reason must be at most " + std::to_string(reason_max) + " bytes", {}};
  if (c.amount && *c.amount < 0)
    return refusal{errc::bad_value, "amount must not be below 0", {}};
  if (c.all_seats && !c.parts.empty())
    return refusal{errc::bad_value, "name either all seats or some of them", {}};
  bool is_return = c.source == refund_source::buyer && !c.parts.empty() && !c.amount;
  if (c.source != refund_source::admin && c.source != refund_source::shop && !is_return)
    return refusal{errc::bad_value, "only an operator or the shop can request a refund", {}};
  return std::nullopt;
}

std::optional<refusal> why_buyer_cannot_return(const reservation& r, const refund_reservation& c) {
  if (r.pay.method == payment_method::external)
    return refusal{
        errc::cancellation_closed, "this reservation was made through a shop; ask the shop to change it", {}};
  if (r.box_office)
    return refusal{errc::cancellation_closed, box_office_text, {}};
  if (r.state != reservation_state::confirmed)
    return refusal{errc::not_cancellable,
                   "only items of a confirmed reservation can be returned; this one is " +
                       std::string{word_of(r.state)},
                   {}};
  if (r.is_disputed())
    return refusal{errc::not_cancellable, "the payment is disputed; contact the organiser", {}};
  auto parts = divide(r.parts, c.parts);
  if (!parts)
    return refusal{errc::item_not_owned, "the reservation does not have all of these items any more", {}};
  if (r.tickets.would_void_used(r.parts, parts->kept))
    return refusal{errc::already_checked_in, "a ticket that is checked in cannot be returned", {}};
  return std::nullopt;
}

struct refund_plan {
  divided_parts parts;
  std::int64_t amount = 0;
};

std::variant<refund_plan, refusal> plan_refund(const reservation& r, const refund_reservation& c) {
  auto refuse = [](errc why, std::string detail) { return refusal{why, std::move(detail), {}}; };
  if (c.source == refund_source::shop && r.pay.method != payment_method::external)
    return refuse(errc::not_refundable, "the reservation was not booked by the shop; an operator can refund it");
  bool is_confirmed = r.state == reservation_state::confirmed;
  if (!is_confirmed && r.cancelled_by == 0)
    return refuse(errc::not_refundable,
                  "the reservation is " + std::string{word_of(r.state)} + ", and has nothing to refund");
  if (!is_confirmed && !c.parts.empty())
    return refuse(errc::not_refundable, "the reservation is cancelled and has no seats");
  auto parts = is_confirmed ? divide(r.parts, c.parts) : std::optional{divided_parts{}};
  if (!parts)
    return missing_items_refusal();
  if (c.all_seats || (c.parts.empty() && !c.amount))
    std::swap(parts->returned, parts->kept);
  auto left = is_planted(planted::refunds_too_much) ? r.amount : r.left();
  auto amount = c.amount.value_or(c.parts.empty() ? left : std::min(price_of(parts->returned), left));
  if (amount > left)
    return refuse(errc::refund_too_large,
                  "only " + amount_text(left, r.currency) + " " + r.currency + " is left to refund");
  if (amount == 0 && parts->returned.empty())
    return is_confirmed
               ? refuse(errc::bad_value, "a refund without seats needs an amount above 0")
               : refuse(errc::not_refundable, "the reservation is cancelled, and nothing more is to be refunded");
  if (amount > 0 && r.is_disputed())
    return refuse(errc::not_refundable, disputed_text);
  if (r.refunds.size() >= refunds_max && !(is_confirmed && parts->kept.empty()))
    return refuse(errc::not_refundable, "the reservation has " + std::to_string(refunds_max) +
                                            " refunds; it can only be cancelled as a whole");
  return refund_plan{std::move(*parts), amount};
}

} // namespace

// ---- commands -------------------------------------------------------------------------------------------------------

void session::on(const moment& at, const cancel_reservation& c, effects& out) {
  auto* found = find_or_refuse(c.reservation, out);
  if (found == nullptr)
    return;
  auto& r = *found;
  auto refuse = [&](errc why, std::string detail) { out.push_back(answer{refusal{why, std::move(detail), {}}}); };
  if (r.pay.method == payment_method::external && !c.by_operator)
    return refuse(errc::cancellation_closed, "this reservation was made through a shop; ask the shop to cancel it");
  if (r.box_office && !c.by_operator)
    return refuse(errc::cancellation_closed, box_office_text);
  if (r.state == reservation_state::confirmed) {
    if (r.is_disputed() && !c.by_operator)
      return refuse(errc::not_cancellable, "the payment is disputed; contact the organiser");
    if (at.now.level >= cancel_deadline_level && !c.by_operator) {
      out.push_back(tell{entity_ref::of_event(event_), ask_cancel_deadline{user_, c.reservation}});
      return; // answered when the event has replied, in this entry
    }
    cancel(at, c.reservation, r, refund_by(refund_source::admin), out);
  } else if (r.cancelled_by == 0 && !r.is_cancelled_without_record()) { // otherwise the same answer again
    return refuse(errc::not_cancellable,
                  "only a confirmed reservation can be cancelled; this one is " + std::string{word_of(r.state)});
  }
  out.push_back(answer{describe(c.reservation, r)});
}

void session::on(const moment& at, const cancel_deadline_is& t, effects& out) {
  auto* r = find_or_refuse(t.reservation, out); // another command of this entry may have assigned it to somebody else
  if (r == nullptr)
    return;
  if (r->state == reservation_state::confirmed) { // or cancelled it
    if (auto why = why_too_late(t.deadline, at.now.wall); why && !(t.deadline && is_planted(planted::cancels_late))) {
      out.push_back(answer{std::move(*why)});
      return;
    }
    if (r->tickets.would_void_used(r->parts, {})) {
      out.push_back(
          answer{refusal{errc::already_checked_in, "a ticket of this booking was used; contact the organiser", {}}});
      return;
    }
    cancel(at, t.reservation, *r, refund_by(refund_source::buyer), out);
  }
  out.push_back(answer{describe(t.reservation, *r)});
}

void session::on(const moment& at, const refund_reservation& c, effects& out) {
  execute(at, c, nullptr, out);
}

void session::on(const moment& at, const return_deadline_is& t, effects& out) {
  execute(at, t.wish, &t, out);
}

void session::execute(const moment& at, const refund_reservation& c, const return_deadline_is* told, effects& out) {
  auto* found = find_or_refuse(c.reservation, out);
  if (found == nullptr)
    return;
  auto& r = *found;
  auto say = [&](reply body) { out.push_back(answer{std::move(body)}); };
  if (auto why = why_malformed(c))
    return say(std::move(*why));
  auto digest = digest_of(c);
  for (const auto& known : r.digests)
    if (r.refunds.at(known.number - 1).key == c.key)
      return known.hash == digest
                 ? say(describe(c.reservation, r))
                 : say(refusal{
                       errc::idempotency_key_reused, "the key was used for another refund of this reservation", {}});
  if (c.source == refund_source::buyer) {
    if (auto why = why_buyer_cannot_return(r, c))
      return say(std::move(*why));
    if (told == nullptr) // answered when the event has replied, in this entry
      return out.push_back(tell{entity_ref::of_event(event_), ask_return_deadline{user_, c}});
    if (auto why = why_too_late(told->deadline, at.now.wall))
      return say(std::move(*why));
  }
  auto planned = plan_refund(r, c);
  if (auto* why = std::get_if<refusal>(&planned))
    return say(std::move(*why));
  auto& plan = std::get<refund_plan>(planned);
  auto refund = refund_by(c.source, c.reason, c.by);
  refund.amount = plan.amount;
  refund.key = c.key;
  if (!is_planted(planted::refunds_twice))
    r.digests.push_back({static_cast<std::uint32_t>(r.refunds.size()) + 1, digest});
  make_refund(at, c.reservation, r, std::move(refund), std::move(plan.parts), out);
  say(describe(c.reservation, r));
}

void session::on(const moment& at, const resolve_refund& c, effects& out) {
  auto* found = find_or_refuse(c.reservation, out);
  if (found == nullptr)
    return;
  auto& r = *found;
  auto refuse = [&](errc why, std::string detail) { out.push_back(answer{refusal{why, std::move(detail), {}}}); };
  if (c.number == 0 || c.number > r.refunds.size())
    return refuse(errc::not_found, "the reservation has no refund with this number");
  if (c.reason.size() > reason_max)
    return refuse(errc::bad_value, "reason must be at most " + std::to_string(reason_max) + " bytes");
  auto& owed = r.refunds[c.number - 1];
  if (owed.state == refund_state::resolved) {
    if (c.retry != (owed.replaced_by != 0))
      return refuse(errc::action_not_allowed,
                    c.retry ? "the refund was resolved without a retry"
                            : "the refund was replaced by refund " + std::to_string(owed.replaced_by));
    if (at.now.level >= appeals_level && !c.retry && is_settled_by_dispute(owed.failure)) {
      // The operator has paid it, so a won appeal must not make it owed again.
      owed.failure = owed.failure == dispute_lost_failure ? disputed_failure : uncertain_failure;
      move_refund(c.reservation, r, c.number, refund_state::resolved, out, &c);
      advance_refunds(at, c.reservation, r, out);
    }
  } else if (!owed.is_owed()) {
    return refuse(errc::action_not_allowed,
                  "only a FAILED or UNCERTAIN refund can be resolved; this one is " + std::string{word_of(owed.state)});
  } else if (c.retry && r.is_disputed()) {
    return refuse(errc::not_refundable, "the payment is disputed, so a retry could pay the buyer twice");
  } else if (c.retry && r.refunds.size() >= 2 * refunds_max) {
    return refuse(errc::not_refundable, "the reservation has too many refunds; pay the buyer in another way");
  } else {
    auto retry = refund_by(owed.source == refund_source::provider ? refund_source::admin : owed.source, c.reason, c.by);
    retry.amount = owed.amount;
    if (c.retry)
      owed.replaced_by = static_cast<std::uint32_t>(r.refunds.size()) + 1;
    move_refund(c.reservation, r, c.number, refund_state::resolved, out, &c);
    if (c.retry)
      add_refund(at, c.reservation, r, std::move(retry), false, out);
    advance_refunds(at, c.reservation, r, out);
  }
  out.push_back(answer{describe(c.reservation, r)});
}

void session::on(const moment& at, const event_cancelled& t, effects& out) {
  std::vector<hold_id> unpaid;
  for (const auto& [id, h] : state_.holds)
    if (!pinning_.contains(id)) // the blocks refuse that pin
      unpaid.push_back(id);
  for (const auto& id : unpaid) {
    drop_hold(id, out);
    remember_lapsed(id);
  }
  for (auto& [id, r] : state_.reservations) {
    if (r.state == reservation_state::confirmed && t.refunds)
      cancel(at, id, r, refund_by(refund_source::event, t.reason, t.by), out);
    r.pay.hold.reset();
    if (r.state != reservation_state::paying || r.pay.step == charge_step::capture)
      continue; // if the capture succeeds, the event sends this message again
    if (r.pay.is_at(checkout_stage::closing)) {
      finish_closing(at, id, r, false, out);
    } else if (r.pay.checkout) {
      end_checkout(at, id, r, "EVENT_CANCELLED", out);
    } else {
      close_charge(id, r, out);
      fail(at, id, r, "EVENT_CANCELLED", out);
      give_up(at, id, r, out);
    }
  }
}

// ---- records --------------------------------------------------------------------------------------------------------

void session::cancel(const moment& at, const reservation_id& id, reservation& r, refund_record refund, effects& out) {
  if (at.now.level >= accounts_level) {
    refund.amount = r.left();
    withhold_if_disputed(r, refund);
    return make_refund(at, id, r, std::move(refund), {r.parts, {}}, out);
  }
  return_parts(r, r.parts, {}, out);
  if (!is_planted(planted::keeps_sold))
    out.push_back(tell{entity_ref::of_event(event_), sale_settled{-std::int64_t{r.count()}, -r.amount}});
  if (r.amount == 0)
    return move_to(at, id, r, reservation_state::cancelled, out);
  r.pay.give_up = at.now.log + refund_timeout;
  move_to(at, id, r, reservation_state::refund_pending, out);
  ask_provider(at, id, r, charge_step::refund, out);
  count_charge(1, out);
}

void session::make_refund(const moment& at, const reservation_id& id, reservation& r, refund_record refund,
                          divided_parts parts, effects& out) {
  return_parts(r, parts.returned, parts.kept, out);
  if (!parts.returned.empty() && parts.kept.empty()) {
    r.cancelled_by = static_cast<std::uint32_t>(r.refunds.size()) + 1;
    r.pay.give_up = at.now.log + refund_timeout;
  } else if (!parts.returned.empty()) {
    if (r.bought.empty())
      r.bought = r.parts;
    r.tickets.replace(r.parts, parts.kept, ticket_status::refunded);
    r.parts = std::move(parts.kept);
  }
  refund.parts = std::move(parts.returned);
  add_refund(at, id, r, std::move(refund), true, out);
  advance_refunds(at, id, r, out);
}

void session::add_refund(const moment& at, const reservation_id& id, reservation& r, refund_record refund, bool is_new,
                         effects& out) {
  refund.number = static_cast<std::uint32_t>(r.refunds.size()) + 1;
  refund.created = at.now.wall;
  if (refund.amount == 0 || is_paid_outside(r.pay.method))
    refund.state = refund_state::succeeded; // there is nothing to send
  if (refund.is_owed())
    count({.failed = 1, .owed = refund.amount}, out);
  bool cancels = refund.number == r.cancelled_by;
  if (is_new && !(cancels && is_planted(planted::keeps_sold)))
    out.push_back(
        tell{entity_ref::of_event(event_), sale_settled{-std::int64_t{count_of(refund.parts)}, -refund.amount}});
  r.refunds.push_back(std::move(refund));
  auto added = fact_of(id, r, r.refunds.back().number);
  added.is_new = is_new;
  out.push_back(fact{std::move(added)});
}

void session::move_refund(const reservation_id& id, reservation& r, std::uint32_t number, refund_state state,
                          effects& out, const resolve_refund* resolution) {
  auto& refund = r.refunds.at(number - 1);
  bool was_owed = refund.is_owed();
  auto before = std::exchange(refund.state, state);
  if (refund.is_owed() != was_owed)
    count({.failed = was_owed ? -1 : 1, .owed = was_owed ? -refund.amount : refund.amount}, out);
  auto moved = fact_of(id, r, number);
  moved.before = before;
  if (resolution != nullptr) {
    moved.by = clipped(resolution->by, reason_max);
    moved.note = resolution->reason;
  }
  out.push_back(fact{std::move(moved)});
}

refund_moved session::fact_of(const reservation_id& id, const reservation& r, std::uint32_t number) const {
  refund_moved moved{id, user_, r.currency, r.refunds.at(number - 1)};
  moved.refund.key.clear();
  moved.cancels = r.cancelled_by != 0;
  moved.is_by_hand = r.box_office.has_value();
  return moved;
}

// ---- the provider ---------------------------------------------------------------------------------------------------

void session::advance_refunds(const moment& at, const reservation_id& id, reservation& r, effects& out) {
  // The bank has repaid the buyer. A refund that was under way can also fail after that.
  if (at.now.level >= appeals_level && r.dispute == dispute_state::lost)
    for (auto& refund : r.refunds)
      if (refund.is_owed()) {
        refund.failure =
            refund.state == refund_state::uncertain ? dispute_lost_uncertain_failure : dispute_lost_failure;
        move_refund(id, r, refund.number, refund_state::resolved, out);
      }
  if (const auto* next = r.pay.step ? nullptr : r.next_refund()) {
    auto before = r.refunded_at_provider();
    r.pay.refunding = refund_call{next->number, before, before + next->amount == r.amount, r.pay.refund_attempts};
    r.pay.generation = 0;
    r.pay.give_up = at.now.log + refund_timeout;
    ask_provider(at, id, r, charge_step::refund, out);
    count_charge(1, out);
  }
  if (auto state = r.cancelled_by != 0 ? r.cancelled_state() : r.state; state != r.state) {
    r.reason = state == reservation_state::refund_failed ? "REFUND_REFUSED" : "";
    return move_to(at, id, r, state, out);
  }
  r.changed = at.now.wall;
  announce(id, r, out);
}

void session::on_refunded(const moment& at, const reservation_id& id, reservation& r, const charge_settled& c,
                          effects& out) {
  // The same key would meet the same error, and a new one could pay twice.
  bool is_uncertain = c.outcome == charge_outcome::unknown && c.fault == call_fault::stored_error;
  bool is_refused = c.outcome == charge_outcome::refused && at.now.level >= accounts_level &&
                    c.fault != call_fault::key_refused && c.fault != call_fault::busy;
  if (c.outcome != charge_outcome::done && !is_refused && !is_uncertain) {
    if (r.state != reservation_state::confirmed)
      r.reason = c.outcome == charge_outcome::refused ? "REFUND_REFUSED" : std::string{};
    note_silence(at, id, r, !c.payment && c.outcome == charge_outcome::unknown, out);
    return retry_later(at, id, r, out);
  }
  r.pay.silent_since.reset();
  close_charge(id, r, out);
  auto call = std::exchange(r.pay.refunding, std::nullopt);
  if (!call && c.outcome == charge_outcome::done) { // it began below feature level 5, and has no record
    r.reason.clear();
    move_to(at, id, r, reservation_state::refunded, out);
    return count_charge(-1, out);
  }
  count_charge(-1, out);
  auto failure = !is_refused ? std::string{uncertain_failure} : c.reason.empty() ? "REFUND_REFUSED" : c.reason;
  auto failed = is_refused ? refund_state::failed : refund_state::uncertain;
  r.pay.refunds_sent = call ? call->number : 1;
  if (!call) { // money that is owed needs a record
    auto owed = refund_by(refund_source::buyer);
    owed.amount = r.amount;
    owed.parts = r.parts;
    owed.state = failed;
    owed.failure = std::move(failure);
    r.cancelled_by = 1;
    r.pay.refund_attempts = r.pay.attempt;
    add_refund(at, id, r, std::move(owed), false, out);
  } else if (c.outcome == charge_outcome::done || is_planted(planted::forgets_failed_refund)) {
    accept_refund(at, id, r, call->number, c, out);
  } else {
    r.refunds.at(call->number - 1).failure = std::move(failure);
    move_refund(id, r, call->number, failed, out);
  }
  advance_refunds(at, id, r, out);
}

void session::accept_refund(const moment& at, const reservation_id& id, reservation& r, std::uint32_t number,
                            const charge_settled& c, effects& out) {
  auto& refund = r.refunds.at(number - 1);
  refund_report made{{}, number, refund.amount, refund_state::succeeded};
  if (c.report)
    for (const auto& named : c.report->refunds)
      if (named.number == number && named.state <= refund_state::failed)
        made = named;
  // After a restore, the provider can have a refund with this number that the cluster has lost. A retry gets a new number.
  bool is_less_than_rest = made.amount < refund.amount && c.payment == payment_state::refunded;
  auto has_same_id = [&](const refund_record& other) {
    return &other != &refund && other.provider_id == made.provider_id;
  };
  if (!made.provider_id.empty() && ((made.amount != refund.amount && !is_less_than_rest) ||
                                    std::any_of(r.refunds.begin(), r.refunds.end(), has_same_id))) {
    refund.failure = "NUMBER_USED_BEFORE_RESTORE";
    return move_refund(id, r, number, refund_state::failed, out);
  }
  refund.provider_id = clipped(made.provider_id, reason_max);
  refund.failure = clipped(made.failure, reason_max);
  // The provider had less left: the difference was refunded there before.
  auto earlier = refund_by(refund_source::provider);
  earlier.state = refund_state::succeeded;
  earlier.amount = refund.amount - std::clamp<std::int64_t>(made.amount, 0, refund.amount);
  refund.amount -= earlier.amount;
  move_refund(id, r, number, made.state, out);
  if (earlier.amount > 0)
    add_refund(at, id, r, std::move(earlier), false, out);
}

} // namespace sluice::domain
