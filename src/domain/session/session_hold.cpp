// Holds: asked for in one superstep, whole or not at all.
#include "domain/session/session.hpp"

#include "base/core/assert.hpp"
#include "base/core/planted.hpp"
#include "domain/idempotency/hold_in_payment.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

refusal over_limit(std::uint32_t limit) {
  return {errc::limit_per_user, "at most " + std::to_string(limit) + " per user", {}};
}

} // namespace

void session::on(const moment& at, const request_hold& c, effects& out) {
  if (is_under_way(c))
    return;
  if (auto before = answered_before(at, c.once)) {
    out.push_back(answer{std::move(*before)});
    return;
  }
  if (auto why = why_not_hold(at, c)) {
    out.push_back(answer{std::move(*why)});
    return;
  }
  const auto& admission = *state_.admission;
  asked_hold asked;
  // A hold never outlives the visit: its expiry is a promise, and after the visit nobody could pay for it.
  auto deadline = std::min(at.now.log + admission.terms.hold_ttl, admission.expires);
  asked.wish = {c.hold, hold_purpose::hold, c.parts, c.best, {}, deadline};
  asked.once = c.once;
  // Blocks know the limit of the moment; the visit's own may be of an earlier definition.
  if (at.now.level >= 4)
    asked.total = charge_hold(asked.wish);
  auto& added = asking_.emplace(c.hold, std::move(asked)).first->second;
  if (admission.terms.routed || c.level() >= rules_level)
    return ask_event(added, out);
  added.outstanding = c.parts.size();
  for (const auto& part : c.parts) {
    if (part.area)
      out.push_back(tell{entity_ref::of_area(event_, part.block),
                         hold_places{c.hold, user_, part.quantity, deadline, added.total}});
    else
      out.push_back(tell{entity_ref::of_seat_block(event_, part.block),
                         hold_seats{c.hold, user_, part.seats, deadline, added.total}});
  }
}

std::optional<refusal> session::why_not_hold(const moment& at, const request_hold& c) const {
  if (!is_admitted(at, c.admission))
    return refusal{errc::not_admitted, "the visit ended or never began", {}};
  if (state_.holds.contains(c.hold) || asking_.contains(c.hold) || (c.parts.empty() && !c.best))
    return refusal{errc::bad_value, "a hold needs seats or places", {}};
  if (!are_well_formed(c.parts))
    return refusal{errc::bad_value, "a hold names a seat or block twice, or nothing", {}};
  if (c.best && !c.best->is_well_formed())
    return refusal{errc::bad_value, "best: the quantity, wheelchair spaces and ticket types do not fit together", {}};
  auto limit = state_.admission->terms.limit_per_user;
  if (at.now.level < 4 && seats_taken_with({c.hold, hold_purpose::hold, c.parts}) > limit)
    return over_limit(limit);
  if (state_.holds.size() + asking_.size() >= holds_max)
    return refusal{errc::limit_per_user, "at most " + std::to_string(holds_max) + " holds at once", {}};
  return std::nullopt;
}

void session::on(const moment& at, const part_held& t, effects& out) {
  priced_part part{t.block, t.seats.empty(), t.seats, t.quantity, t.category, t.price};
  if (restoring_) {
    restoring_->held.push_back(std::move(part));
    return settle_restore(at, out);
  }
  auto asked = asking_.find(t.hold);
  SLUICE_ASSERT(asked != asking_.end(), "a block held what nobody asked for");
  asked->second.held.push_back(std::move(part));
  asked->second.currency = t.currency;
  settle_hold(at, asked, out);
}

void session::on(const moment& at, const part_refused& t, effects& out) {
  if (restoring_) {
    restoring_->refused.why = t.why;
    for (auto s : t.taken)
      restoring_->refused.seats.emplace_back(t.block, s);
    return settle_restore(at, out);
  }
  auto asked = asking_.find(t.hold);
  SLUICE_ASSERT(asked != asking_.end(), "a block refused what nobody asked for");
  auto& a = asked->second;
  a.why = t.why;
  a.limit = t.limit;
  a.needs_route = a.needs_route || t.needs_route;
  for (auto s : t.taken)
    a.taken.emplace_back(t.block, s);
  if (t.why == errc::seat_not_available && t.taken.empty() && (!a.sold_out || t.block < a.sold_out->block))
    a.sold_out = item_ref{t.block};
  settle_hold(at, asked, out);
}

void session::settle_hold(const moment& at, std::map<hold_id, asked_hold>::iterator asked, effects& out) {
  if (--asked->second.outstanding > 0)
    return;
  auto& a = asked->second;
  // Blocks answer in the order of their own batches; people see their seats in the order of the plan.
  std::sort(a.held.begin(), a.held.end(), [](const auto& x, const auto& y) { return x.block < y.block; });
  auto outcome = outcome_of(at, a);
  if (std::holds_alternative<refusal>(outcome))
    for (const auto& part : a.held) {
      out.push_back(tell{block_of(part), release_hold_part{a.wish.hold, a.wish.booking ? at.index : 0}});
      if (is_planted(planted::releases_one_part))
        break;
    }
  if (a.needs_route && state_.admission) { // the visit is older than the setting
    state_.admission->terms.routed = true;
    a = asked_hold{std::move(a.wish), std::move(a.once), a.total};
    return ask_event(a, out);
  }
  auto settled = std::move(a);
  asking_.erase(asked);
  switch (settled.wish.purpose) {
  case hold_purpose::hold:
    return answer_hold(at, settled, std::move(outcome), out);
  case hold_purpose::exchange:
    return settle_exchange(at, settled.wish, std::move(outcome), out);
  case hold_purpose::offer:
    return settle_offer(at, settled.wish, std::move(outcome), out);
  case hold_purpose::booking:
    return settle_booking(at, settled.wish, std::move(outcome), out);
  }
}

std::variant<session_hold, refusal> session::outcome_of(const moment& at, asked_hold& a) const {
  bool is_routed = a.stage == hold_stage::routed;
  if (a.routed.refused)
    return *a.routed.refused;
  if (!state_.admission && a.wish.purpose == hold_purpose::hold && (a.why == errc::ok || a.needs_route))
    return refusal{errc::not_admitted, {}, {}}; // the visit ended in this very entry
  if (a.why == errc::limit_per_user)
    return over_limit(a.limit);
  if (a.why != errc::ok) {
    std::sort(a.taken.begin(), a.taken.end());
    refusal why{a.why, a.why == errc::sale_stopped ? sale_stopped_text : "", std::move(a.taken)};
    if (a.why == errc::seat_not_available && a.sold_out && a.wish.parts.size() + (a.wish.best ? 1 : 0) > 1)
      why.rule = broken_rule{.kind = rule_kind::stock, .item = a.sold_out};
    return why;
  }
  if (is_routed && !a.held.empty() && a.currency != a.routed.currency)
    return refusal{errc::node_not_ready, "the event has just changed its currency; try again", {}};
  session_hold h;
  h.parts = std::move(is_routed ? a.routed.parts : a.held);
  const auto& currency = is_routed ? a.routed.currency : a.currency;
  bool is_old = currency.empty() || (is_planted(planted::charges_old_currency) && state_.admission);
  h.currency = is_old ? state_.admission->terms.currency : currency;
  h.deadline = a.wish.deadline;
  h.expires = at.now.wall + (h.deadline - at.now.log);
  h.amount = price_of(h.parts);
  return h;
}

void session::answer_hold(const moment& at, const asked_hold& a, std::variant<session_hold, refusal> outcome,
                          effects& out) {
  if (auto* why = std::get_if<refusal>(&outcome)) {
    refuse_for_good(at, a.once, std::move(*why), out);
    if (at.now.level >= final_answers_level) // the visit may have waited for this hold
      end_visit_if_done(at, out);
    return;
  }
  auto& h = std::get<session_hold>(outcome);
  if (a.stage == hold_stage::routed)
    note_held(a.wish, h, out);
  auto reply = describe(a.wish.hold, h, at.now);
  remembered r;
  r.once = a.once;
  r.at = at.now.log;
  r.hold = reply;
  if (!is_planted(planted::forgets_key))
    state_.keys.emplace(a.once.key, std::move(r));
  keep_new_hold(a.wish.hold, std::move(h));
  out.push_back(answer{std::move(reply)});
}

void session::keep_new_hold(const hold_id& id, session_hold h) {
  no_lapse_before_ = std::min(no_lapse_before_, h.deadline);
  state_.holds.emplace(id, std::move(h));
}

void session::on(const moment& at, const part_lapsed& t, effects& out) {
  if (!state_.holds.contains(t.hold))
    return;
  // One part lapsed a little early (another command reached its block first): the rest goes with it.
  drop_hold(t.hold, out);
  remember_lapsed(t.hold);
  end_visit_if_done(at, out);
}

void session::lapse_due(const moment& at, effects& out) {
  auto now = at.now.log;
  if (now < no_lapse_before_)
    return;
  std::vector<hold_id> due;
  no_lapse_before_ = log_time::max();
  for (const auto& [id, h] : state_.holds)
    if (h.deadline <= now)
      due.push_back(id);
    else
      no_lapse_before_ = std::min(no_lapse_before_, h.deadline);
  for (const auto& id : due) {
    drop_hold(id, out);
    remember_lapsed(id);
  }
  if (!due.empty())
    end_visit_if_done(at, out);
}

void session::remember_lapsed(const hold_id& id) {
  state_.lapsed.push_back(id);
  if (state_.lapsed.size() > lapsed_max)
    state_.lapsed.erase(state_.lapsed.begin());
}

void session::remember_released(const hold_id& id) {
  state_.released.push_back(id);
  if (state_.released.size() > released_max)
    state_.released.erase(state_.released.begin());
}

void session::on(const moment& at, const extend_hold& c, effects& out) {
  if (const auto* r = at.now.level >= final_answers_level ? payment_keeping(state_, c.hold) : nullptr;
      r != nullptr && std::ranges::count(r->pay.hold->extended_by, c.request_id) > 0) {
    out.push_back(answer{describe_kept_hold(*r, at.now)});
    return;
  }
  auto found = state_.holds.find(c.hold);
  if (state_.offers.contains(c.hold)) {
    out.push_back(answer{refusal{errc::extension_limit, "an offer from a waiting list cannot be extended", {}}});
    return;
  }
  if (!is_admitted(at, c.admission)) {
    out.push_back(answer{refusal{errc::not_admitted, "the visit ended or never began", {}}});
    return;
  }
  if (found == state_.holds.end()) {
    out.push_back(answer{unknown_hold(c.hold)});
    return;
  }
  auto& h = found->second;
  const auto& admission = *state_.admission;
  if (std::find(h.extended_by.begin(), h.extended_by.end(), c.request_id) == h.extended_by.end()) {
    if (h.extended_by.size() >= admission.terms.hold_extensions_max) {
      out.push_back(answer{refusal{errc::extension_limit, "the hold cannot be extended again", {}}});
      return;
    }
    // More time comes on top of what is left; before feature level 4 it began anew.
    auto from = at.now.level >= 4 ? h.deadline : at.now.log;
    h.deadline = std::min(from + admission.terms.hold_ttl, admission.expires);
    no_lapse_before_ = std::min(no_lapse_before_, h.deadline);
    h.expires = at.now.wall + (h.deadline - at.now.log);
    if (is_planted(planted::extends_again))
      h.extended_by.clear();
    h.extended_by.push_back(c.request_id);
    for (const auto& part : h.parts)
      out.push_back(tell{block_of(part), extend_hold_part{c.hold, h.deadline}});
  }
  out.push_back(answer{describe(c.hold, h, at.now)});
}

void session::on(const moment& at, const release_hold& c, effects& out) {
  if (std::find(state_.released.begin(), state_.released.end(), c.hold) != state_.released.end()) {
    out.push_back(answer{done{}});
    return;
  }
  if (!state_.holds.contains(c.hold)) {
    out.push_back(answer{unknown_hold(c.hold)});
    return;
  }
  if (!is_admitted(at, c.admission) && !state_.offers.contains(c.hold)) {
    out.push_back(answer{refusal{errc::not_admitted, "the visit ended or never began", {}}});
    return;
  }
  if (pinning_.contains(c.hold)) {
    out.push_back(answer{refusal{errc::payment_running, "the hold is being paid for", {}}});
    return;
  }
  drop_hold(c.hold, out);
  remember_released(c.hold);
  end_visit_if_done(at, out);
  out.push_back(answer{done{}});
}

void session::drop_hold(const hold_id& id, effects& out) {
  auto found = state_.holds.find(id);
  for (const auto& part : found->second.parts)
    out.push_back(tell{block_of(part), release_hold_part{id, 0}});
  state_.holds.erase(found);
}

hold_reply session::describe(const hold_id& id, const session_hold& h, const entry_time& now) const {
  return {id,
          h.parts,
          h.amount,
          h.currency,
          h.expires,
          std::max<std::int64_t>((h.deadline - now.log).count(), 0),
          state_.offers.contains(id)};
}

refusal session::unknown_hold(const hold_id& id) const {
  if (std::find(state_.lapsed.begin(), state_.lapsed.end(), id) != state_.lapsed.end())
    return {errc::hold_lapsed, "the hold has expired", {}};
  for (const auto& [reservation, r] : state_.reservations)
    if (r.hold == id && (r.state == reservation_state::paying || r.state == reservation_state::stuck))
      return {errc::payment_running, "the hold is being paid for", {}};
  auto failed = std::count_if(state_.reservations.begin(), state_.reservations.end(), [&](const auto& r) {
    const auto& why = r.second.reason;
    bool is_undecided = why == "PAYMENT_UNAVAILABLE" || why == "PAYMENT_ABANDONED" ||
                        (r.second.pay.checkout && why == "PAYMENT_TIMED_OUT");
    return r.second.hold == id && r.second.state == reservation_state::failed && !is_undecided;
  });
  if (failed >= declines_max)
    return {errc::cards_declined, "too many cards were declined; the seats went back on sale", {}};
  return {errc::hold_unknown, {}, {}};
}

} // namespace sluice::domain
