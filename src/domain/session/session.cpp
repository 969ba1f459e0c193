// Wires a session's components together, routes each message to one of them, and coordinates what involves several.
#include "domain/session/session.hpp"

#include "base/core/overloaded.hpp"
#include "base/core/time/earliest.hpp"
#include "domain/model/idempotency/request_keys.hpp"
#include "domain/session/box_office/receivables.hpp"
#include "domain/session/entry_stock.hpp"
#include "domain/session/exchange/item_exchanger.hpp"
#include "domain/session/hold_handler.hpp"
#include "domain/session/payment/assignment_handler.hpp"
#include "domain/session/payment/charge_handler.hpp"
#include "domain/session/payment/payment_handler.hpp"
#include "domain/session/payment/provider_change.hpp"
#include "domain/session/payment/refund_handler.hpp"
#include "domain/session/payment/refund_ledger.hpp"
#include "domain/session/payment/shop_handler.hpp"
#include "domain/session/privacy/session_transfer.hpp"
#include "domain/session/rebooking/moved_value.hpp"
#include "domain/session/rebooking/pin_rules.hpp"
#include "domain/session/rebooking/rebooking_handler.hpp"
#include "domain/session/rebooking/replaced_booking.hpp"
#include "domain/session/stock_demand.hpp"
#include "domain/session/tickets/ticket_handler.hpp"

#include <algorithm>
#include <concepts>

namespace sluice::domain {

namespace {

template <class Message, class... Types>
concept one_of = (std::same_as<Message, Types> || ...);

buyer_view view_of(const session_state& state, const session_requests& requests) {
  return {state.visit, state.holds, state.offers, state.reservations, requests.holds, requests.pins, &state.limit};
}

reservations_reply list_purchases(const buyer_view& buyer, const group_membership& groups, const entry_time& now) {
  reservations_reply all;
  all.groups = groups.names();
  for (const auto& [id, r] : buyer.reservations)
    all.reservations.push_back(describe_reservation(id, r));
  std::stable_sort(all.reservations.begin(), all.reservations.end(),
                   [](const auto& a, const auto& b) { return a.created > b.created; });
  for (const auto& [id, h] : buyer.holds)
    all.holds.push_back(buyer.describe(id, h, now));
  return all;
}

/// Lives for one call of the session. No component knows it.
class session_dispatcher {
public:
  session_dispatcher(const session_context& ctx, session_state& state, session_requests& requests)
      : ctx_{ctx}, state_{state}, requests_{requests}, buyer_{view_of(state, requests)} {}

  session_dispatcher(const session_dispatcher&) = delete;
  session_dispatcher& operator=(const session_dispatcher&) = delete;

  void begin() {
    holds().lapse_due();
    state_.refusals.forget_expired(ctx_.now.log);
    charges().advance();
    replaced_bookings().check_pins();
  }

  template <class Message>
  void dispatch(const Message& m) {
    [[maybe_unused]] auto before = ctx_.out.size();
    if constexpr (requires { key_of(m); })
      on_keyed(m);
    else
      on(m);
    if constexpr (one_of<Message, request_hold, book_at_box_office>)
      release_unused_pin(m.replaces, before);
  }

  void finish() {
    rebookings().advance(); // first, so that it sees the cancelled areas of a new booking
    state_.cancelled_areas.advance(for_areas());
    offer_handler::report_ended(for_offers());
    state_.standing.report(for_standing());
    state_.holds.prune_detached([this](const hold_id& id) { return buyer_.is_being_paid(id); });
    state_.exchanges.prune(buyer_);
    state_.contact.add_claims_to(ctx_, state_.reservations);
    state_.limit.report(ctx_, buyer_);
    if (!state_.quotas.empty())
      state_.quotas.report(ctx_, buyer_);
    if (requests_.empty())
      report_demand(ctx_, buyer_, state_.limit, state_.visit);
    if (!state_.is_stored()) // a replica that has evicted it has forgotten this too
      state_.announcements = {};
    if (!state_.is_stored() && requests_.empty())
      state_.limit.set_extras({});
  }

private:
  // ---- wiring: what each feature may change ----

  hold_handler holds() { return {ctx_, buyer_, state_.holds, state_.keys, placer_}; }

  checkout_handler checkout() { return {ctx_, buyer_, state_.reservations, saga_}; }

  payment_handler payments() {
    return {ctx_, buyer_, state_.holds, state_.reservations, state_.keys, requests_.pins, saga_, checkout()};
  }

  charge_handler charges() { return {ctx_, state_.reservations, saga_, checkout()}; }

  shop_handler shop() { return {ctx_, buyer_, state_.reservations, requests_.pins, saga_, checkout()}; }

  refund_handler refunds() { return {ctx_, buyer_, state_.reservations}; }

  rebooking_handler rebookings() { return {ctx_, buyer_, state_.reservations}; }

  replaced_booking_handler replaced_bookings() { return {ctx_, buyer_, state_.reservations, state_.limit}; }

  moved_value_handler moved_value() { return {ctx_, state_.reservations}; }

  ticket_handler tickets() { return {ctx_, buyer_, state_.reservations, state_.contact}; }

  assignment_handler assignments() { return {ctx_, state_.reservations, state_.keys, state_.quotas}; }

  restore_handler::dependencies for_restores() {
    return {ctx_, buyer_, state_.holds, state_.reservations, state_.quotas, saga_};
  }

  exchange_handler::dependencies for_exchanges() { return {ctx_, buyer_, state_.exchanges, placer_, exchanger_}; }

  area_removals::dependencies for_areas() {
    return {ctx_, buyer_, state_.holds, state_.offers, state_.reservations, exchanger_};
  }

  offer_handler::dependencies for_offers() {
    return {ctx_, buyer_, state_.holds, state_.offers, placer_, exchanger_, state_.groups};
  }

  standing_reporter::dependencies for_standing() { return {ctx_, buyer_, state_.groups, state_.limit, exchanger_}; }

  box_office_handler::dependencies for_box_office() { return {ctx_, buyer_, state_.reservations, placer_}; }

  selection_booker::dependencies for_selections() { return {ctx_, buyer_, state_.reservations, placer_}; }

  late_order_handler::dependencies for_late_orders() {
    return {ctx_, buyer_, state_.keys, state_.reservations, placer_, saga_};
  }

  // ---- routing ----

  // clang-format off
  void on(const pulse&) {} // `begin` does what is due
  void on(const open_visit& t) { state_.visit.open(t, ctx_.now.level); }
  void on(const member_counted& t) { state_.visit.on(t); }
  void on(const groups_granted& t) { state_.groups.on(ctx_, t); }
  void on(const check_join& t) { state_.groups.on(ctx_, t); }
  void on(const claims_given& t) { state_.contact.on(t); }
  void on(const set_group_grant& c) { state_.groups.on(ctx_, c); }
  void on(const share_changed& t) { state_.limit.on(t); }
  void on(const one_of<count_member, share_excess, check_served> auto& t) { state_.limit.on(ctx_, buyer_, t); }
  void on(const one_of<request_hold, extend_hold, release_hold, part_lapsed> auto& m) { holds().on(m); }
  void on(const pay_hold& c) { payments().on(c); }
  void on(const one_of<charge_settled, retry_charge> auto& c) { charges().on(c); }
  void on(const one_of<payment_hint, abandon_payment> auto& c) { checkout().on(c); }
  void on(const one_of<begin_external_checkout, release_external> auto& c) { shop().on(c); }
  void on(const one_of<cancel_reservation, refund_reservation, resolve_refund> auto& c) { refunds().on(c); }
  void on(const refund_checked& t) { refunds().on(t); }
  void on(const one_of<relayed<check_pin>, relayed<replacement_settled>, resolve_rebooking> auto& m) { rebookings().on(m); }
  void on(const one_of<relayed<pin_items>, relayed<release_pin>, relayed<replace_items>> auto& t) { replaced_bookings().on(t); }
  void on(const one_of<relayed<forward_refund>, relayed<refund_forwarded>> auto& t) { moved_value().on(t); }
  void on(const restore_payment& c) { restore_handler::on(for_restores(), c); }
  void on(const restore_checked& t) { requests_.restores.on(for_restores(), t); }
  void on(const one_of<adopt_reservation, report_reservation> auto& m) { assignments().on(m); }
  void on(const exchange_items& c) { requests_.exchanges.on(for_exchanges(), c); }
  void on(const areas_cancelled& t) { state_.cancelled_areas.on(for_areas(), t); }
  void on(const loss_checked& t) { state_.cancelled_areas.on(for_areas(), t, state_.groups.names()); }
  void on(const one_of<join_waiting_list, withdraw_offer> auto& m) { offer_handler::on(for_offers(), m); }
  void on(const watch_buyer&) { state_.standing.report_again(); }
  void on(const book_at_box_office& c) { requests_.box_office.on(for_box_office(), c); }
  void on(const book_selection& c) { requests_.selections.on(for_selections(), c); }
  void on(const one_of<check_in_ticket, undo_check_in, send_tickets> auto& c) { tickets().on(c); }
  void on(const set_offer_contact& c) { state_.contact.on(ctx_, c); }
  void on(const save_selection& c) { state_.selections.on(ctx_, c); }
  void on(const event_rescheduled& t) { announcement_inbox::on(ctx_, t, state_.reservations); }
  void on(const deliver_message& t) { state_.announcements.on(ctx_, t, state_.reservations); }
  void on(const prepare_erasure&) { wake_partners(ctx_, state_); }
  void on(const release_session&) { release_state(ctx_, state_, !requests_.empty()); }
  void on(const adopt_session& t) { adopt_state(ctx_, state_, t); }
  void on(const recount_bookings&) { state_.reservations.open_each(ctx_, [](reservation_handle r) { r.recount(); }); }
  void on(const rename_partners& t) { replace_partners(state_, *t.aliases); }

  // clang-format on

  void on(const note_provider_change& c) {
    if (auto r = state_.reservations.open_or_refuse(ctx_, c.reservation))
      apply_provider_change(r, c);
  }

  void on(const record_payment& c) {
    if (auto r = state_.reservations.open_or_refuse(ctx_, c.reservation))
      pay_invoice(r, c);
  }

  void on(const book_external& c) {
    if (late_order_handler::is_late(for_late_orders(), c))
      requests_.late_orders.on(for_late_orders(), c);
    else
      shop().on(c);
  }

  // ---- coordination ----

  void on(const assign_reservation& c) {
    if (ctx_.now.level >= pin_level && pinned_items(buyer_, c.reservation))
      return ctx_.respond(being_replaced_refusal());
    assignments().on(c);
  }

  void on(const end_holds& t) {
    offer_handler::on(for_offers(), t);
    holds().on(t);
  }

  void on(const close_visit& t) {
    if (t.keeps_holds && state_.visit && state_.visit->ticket == t.ticket)
      holds().detach_from_visit();
    if (state_.visit.close(t.ticket))
      holds().drop_after_visit();
  }

  void on(const one_of<part_held, part_refused> auto& t) {
    if (requests_.restores.is_running(t.hold))
      requests_.restores.on(for_restores(), t);
    else if (auto replies = requests_.holds.on(t))
      settle_hold(std::move(*replies));
  }

  void on(const hold_routed& t) {
    if (!t.is_trial)
      state_.quotas.add(t.parts);
    if (auto replies = requests_.holds.on(t))
      settle_hold(std::move(*replies));
  }

  /// Acts if one of the effects from `first` on answers the command that names `old`.
  void release_unused_pin(const std::optional<replaced_items>& old, std::size_t first) {
    for (auto i = first; old && i < ctx_.out.size(); ++i)
      if (const auto* given = std::get_if<answer>(&ctx_.out[i]))
        return rebookings().release_unused(*old, std::get_if<refusal>(&given->body));
  }

  void settle_hold(pending_hold&& replies) {
    auto before = ctx_.out.size();
    auto old = replies.replaces;
    return_to_feature(placer_.settle(std::move(replies)));
    release_unused_pin(old, before);
  }

  /// Returns a hold that has all its replies to the feature that placed it.
  void return_to_feature(std::optional<settled_hold> settled) {
    if (!settled)
      return;
    switch (settled->spec.purpose) {
    case hold_purpose::hold:
      if (const auto* refused = std::get_if<refusal>(&settled->outcome); refused != nullptr && is_sold_out(*refused))
        state_.visit.note_sold_out(ctx_.now.log);
      return remember(holds().settle(std::move(*settled)));
    case hold_purpose::exchange:
      return remember(requests_.exchanges.settle(for_exchanges(), std::move(*settled)));
    case hold_purpose::offer:
      return report_refused(requests_.offers.settle(for_offers(), std::move(*settled)));
    case hold_purpose::booking:
      if (settled->spec.booking.value().is_saved_selection)
        return requests_.selections.settle(for_selections(), std::move(*settled));
      if (requests_.late_orders.is_running(settled->spec.hold))
        return remember(requests_.late_orders.settle(for_late_orders(), std::move(*settled)));
      return remember(requests_.box_office.settle(for_box_office(), std::move(*settled)));
    }
  }

  void on(const part_pinned& t) {
    if (auto replies = requests_.pins.on(t))
      remember(payments().settle(std::move(*replies)));
  }

  void on(const deferred_payment& t) {
    if (t.steps > 0)
      return ctx_.tell_session(ctx_.user, deferred_payment{t.wish, t.steps - 1});
    // It does not wait again, so that no number of commands makes the entry longer.
    std::visit(overloaded{[this](const pay_hold& c) { payments().execute(c); },
                          [this](const auto& c) { this->shop().execute(c); }},
               t.wish);
  }

  void on(const try_offer& t) {
    if (ctx_.now.level >= screening_level && !requests_.holds.empty())
      state_.standing.report_again(); // that hold counts against the offer, but may fail
    report_refused(requests_.offers.on(for_offers(), t));
  }

  void report_refused(std::optional<offer_settled> offer) {
    if (!offer)
      return;
    state_.standing.on_offer_refused(for_standing());
    ctx_.tell_event(std::move(*offer));
  }

  void on(const event_cancelled& t) {
    holds().drop_after_cancellation();
    auto refund = refund_by(refund_source::event, t.reason, t.by);
    refund.stamp = t.stamp;
    state_.reservations.open_each(ctx_, [&](reservation_handle r) {
      if (r->state == reservation_state::confirmed && t.refunds)
        cancel_booking(r, refund);
      charges().on_event_cancelled(r);
    });
  }

  // ---- idempotency ----

  /// Executes a command that has an idempotency key, unless that key was refused.
  template <class Command>
  void on_keyed(const Command& c) {
    if (auto key = state_.refusals.empty() ? std::nullopt : key_of(c))
      if (const auto* known = state_.refusals.find(key->key))
        return ctx_.respond(known->once == *key ? known->why : key_reused_refusal());
    // An empty session can grant only a booking at the box office. It must not store the name of a user who was erased.
    bool is_new_user = state_.empty() && !std::is_same_v<Command, book_at_box_office>;
    auto before = ctx_.out.size();
    on(c);
    const auto* last = ctx_.out.size() > before && !is_new_user ? std::get_if<answer>(&ctx_.out.back()) : nullptr;
    if (const auto* why = last != nullptr ? std::get_if<refusal>(&last->body) : nullptr)
      remember(refusal_under(ctx_, key_of(c), *why));
  }

  void remember(keyed_refusal refused) {
    if (!refused)
      return;
    bool was_empty = state_.empty();
    state_.refusals.remember(std::move(*refused));
    if (was_empty)
      state_.refusals.expire_on_time();
  }

  const session_context ctx_;
  session_state& state_;
  session_requests& requests_;
  const buyer_view buyer_;
  // The steps that several features share.
  const hold_placer placer_{ctx_, buyer_, state_.groups, state_.visit, state_.limit, requests_.holds};
  const payment_saga saga_{ctx_, buyer_, state_.visit, state_.holds};
  const item_exchanger exchanger_{ctx_, buyer_, state_.holds, state_.reservations, state_.exchanges};
};

} // namespace

void session::begin(const moment& at, effects& out) {
  stock_before_ = stock_by_entry(view_of(state_, requests_), at.now.level);
  session_dispatcher{{event_, user_, at.now, at.index, out}, state_, requests_}.begin();
}

void session::apply(const moment& at, const session_message& m, effects& out) {
  session_dispatcher dispatcher{{event_, user_, at.now, at.index, out}, state_, requests_};
  std::visit([&](const auto& body) { dispatcher.dispatch(body); }, m);
  if (std::holds_alternative<release_session>(m) || std::holds_alternative<adopt_session>(m)) // only the name changes
    stock_before_ = stock_by_entry(view_of(state_, requests_), at.now.level);
}

void session::finish(const moment& at, effects& out) {
  session_context ctx{event_, user_, at.now, at.index, out};
  session_dispatcher{ctx, state_, requests_}.finish();
  report_entry_stock(ctx, std::exchange(stock_before_, {}), stock_by_entry(view_of(state_, requests_), at.now.level));
}

reply session::ask(const entry_time& now, const session_query& question) const {
  auto buyer = view_of(state_, requests_);
  const auto& reservations = state_.reservations;
  return std::visit(overloaded{
                        [&](const ask_hold& q) -> reply { return buyer.describe(q.hold, now); },
                        [&](const ask_reservation& q) -> reply { return reservations.describe(q.reservation); },
                        [&](const ask_reservations&) -> reply { return list_purchases(buyer, state_.groups, now); },
                        [&](const ask_repeat& q) -> reply { return state_.keys.ask(q, state_.refusals, reservations); },
                        [&](const ask_tickets& q) -> reply { return list_tickets(q, reservations); },
                        [&](const ask_obstacles&) -> reply { return obstacles_in(state_); },
                        [&](const ask_contact& q) -> reply { return state_.contact.ask(q, reservations); },
                    },
                    question);
}

std::optional<log_time> session::next_deadline(const entry_time&) const {
  auto next = state_.refusals.next_deadline();
  keep_earliest(next, state_.reservations.next_deadline());
  keep_earliest(next, state_.visit.next_deadline());
  return next;
}

} // namespace sluice::domain
