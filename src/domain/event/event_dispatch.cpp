// Routes an event's messages to its components, and handles those that concern several.
#include "domain/event/event.hpp"

#include "base/core/overloaded.hpp"
#include "base/core/text/text_id.hpp"
#include "domain/event/deferral.hpp"
#include "domain/event/queue/client_control.hpp"
#include "domain/event/queue/join_rules.hpp"
#include "domain/event/rebooking/rebooking_relay.hpp"
#include "domain/model/definition/issuer.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/feature_level.hpp"

#include <algorithm>
#include <concepts>
#include <utility>

namespace sluice::domain {

namespace {

template <class Body, class... Bodies>
concept message_among = (std::same_as<Body, Bodies> || ...);

template <class Body>
concept rebooking_note = is_one_of<Body, rebooking_relay::message>;

std::string request_id_in(const event_message& m) {
  return std::visit(overloaded{
                        [](const put_off_removal& t) { return t.wish.request_id; },
                        [](const put_off_definition& t) { return t.wish ? t.wish->request_id : std::string{}; },
                        [](const auto& body) { return request_id_of(body); },
                    },
                    m);
}

/// Replies for an event that is not defined.
void refuse_unknown_event(event_context& ctx, const event_message& m) {
  std::visit(overloaded{
                 [&](const route_hold& t) { // its session waits for this, and then answers
                   auto why = std::make_shared<const refusal>(refusal{errc::event_unknown, {}, {}});
                   ctx.send_to_session(t.user, hold_routed{.hold = t.wish.hold, .refused = std::move(why)});
                 },
                 [&]<class Body>([[maybe_unused]] const Body& body) {
                   constexpr bool has_asker =
                       !message_among<Body, pulse, check_ins_changed, stock_changed, stock_taken, holding_changed,
                                      visit_done, sale_settled, charges_changed, count_received, types_changed,
                                      owner_changed, served_changed, offer_settled, offer_ended, reconsider_user,
                                      buyer_standing, session_released, person_served, items_withheld,
                                      begin_replacement, entry_stock_changed, hold_ended_by_staff, check_loss>;
                   if constexpr (rebooking_note<Body>)
                     rebooking_relay::bounce(ctx, body, errc::event_unknown);
                   else if constexpr (has_asker)
                     ctx.refuse(errc::event_unknown);
                 },
             },
             m);
}

/// As the feed has it.
const char* action_name(event_action action) {
  switch (action) {
  case event_action::open:
    return "open";
  case event_action::pause:
    return "pause";
  case event_action::resume:
    return "resume";
  case event_action::drain:
    return "drain";
  case event_action::close:
    return "close";
  case event_action::draw:
    return "draw";
  default:
    return "message";
  }
}

} // namespace

void event::apply(const moment& at, const event_message& m, effects& out) {
  auto ctx = context(at, out);
  once(requests_, request_id_in(m), out, [&] {
    if (is_defined() || std::holds_alternative<define_event>(m) || std::holds_alternative<put_off_definition>(m))
      dispatch(ctx, m);
    else
      refuse_unknown_event(ctx, m);
  });
}

void event::dispatch(event_context& ctx, const event_message& m) {
  const auto& now = ctx.now();
  rebooking_relay relay{ctx, owners_, queue_.book(), guard_, cancellation_.is_cancelled()};
  overloaded routes{
      // The queue
      [&](const message_among<join, join_checked, claim_turn, come_back, renew_visits, end_visits> auto& c) {
        queue_.on(ctx, conditions(now), c);
      },
      [&](const message_among<leave, complete_visit, visit_done> auto& c) {
        queue_.on(ctx, conditions(now), c, waitlists_);
      },
      [&](const message_among<mark_away, steer, cap_admission, state_order, set_blocked_clients> auto& c) {
        queue_.on(ctx, c);
      },
      [&](const message_among<holding_changed, served_changed, person_served, entry_stock_changed> auto& t) {
        queue_.on(ctx, t);
      },
      [&](const remove_client& c) { remove_entries(ctx, c, queue_, waitlists_); },
      [&](const hold_ended_by_staff& t) { ctx.record_change("hold_ended", t.by, to_text(t.hold)); },
      [&](const draw_places& c) { raffle_.draw(ctx, *current_phase(), c, queue_); },
      // The definition
      [&](const define_event& c) {
        on(ctx, put_off_definition{std::make_shared<const define_event>(c), definition_review::wait_steps});
      },
      [&](const note_warm_up& c) { guard_.record_warm_up(ctx, c); },
      // Bookings
      [&](const check_refund& t) {
        auto id = std::visit([](const auto& c) { return c.reservation; }, t.wish);
        ctx.send_to_session(t.user, refund_checked{t.wish, definition().cancel_deadline(), guard_.is_frozen(now, id),
                                                   routing_.requirements(ctx)});
      },
      [&](const check_loss& t) { routing_.on(ctx, t, guard_); },
      [&](const types_changed& t) { routing_.count_types(ctx, t, waitlists_); },
      [&](const charges_changed& t) { payments_.add(ctx, t); },
      [&](const check_ins_changed& t) { sales_.add(ctx, t); },
      [&](const count_received& t) { ranking_.acknowledge(t.sequence); },
      [&](const check_assignment& t) { owners_.resolve_assignment(ctx, t); },
      [&](const message_holders& c) { messages_.on(ctx, c, cancellation_.is_cancelled()); },
      [&](const items_withheld& t) { change_off_sale(ctx, t.parts, true, t.by, ", after a return"); },
      // Rebooking
      [&](const pin_items& c) { relay.on(c, routing_.requirements(ctx)); },
      [&](const begin_replacement& t) { relay.on(t); },
      [&](const rebooking_note auto& t) { relay.pass_on(t); },
      // Waiting lists
      [&](const accept_area_terms& c) { waitlists_.accept_terms(ctx, c, offer_screen(ctx)); },
      [&](const leave_waiting_list& c) { waitlists_.remove(ctx, c); },
      [&](const pause_offers& c) { waitlists_.pause(ctx, c, offer_screen(ctx)); },
      [&](const offer_settled& t) { waitlists_.settle_offer(ctx, t); },
      [&](const offer_ended& t) { waitlists_.end_offer(ctx, t, cancellation_.is_cancelled()); },
      [&](const reconsider_user& t) { waitlists_.reconsider(t.user, offer_screen(ctx)); },
      [&](const buyer_standing& t) { waitlists_.set_standing(ctx, t, offer_screen(ctx)); },
      // Personal data
      [&](const erase_users& c) { event_erasure::start(ctx, for_erasure(), c, phase(now), sales_.last_sale()); },
      [&](const deferred_erasure& t) { erasure_.resume(ctx, for_erasure(), t, mid_entry()); },
      [&](const session_released& t) { erasure_.collect(ctx, for_erasure(), t); },
      [&](const note_retention& c) { retention_.record_applied(ctx, c, queue_.book().last(), sales_.last_sale()); },
      // The rest concern several components.
      [&](const auto& body) { on(ctx, body); },
  };
  std::visit(routes, m);
}

/// `begin` and `finish` do the rest of what is due.
void event::on(event_context& ctx, const pulse&) {
  raffle_.advance(ctx, *current_phase(), queue_);
  auto current = phase(ctx.now());
  cancellation_.advance(ctx, for_refunds(ctx.now()));
  if (!queue_.is_renumbering()) { // or these would find a person under both numbers
    announcement_.advance(ctx, {current, cancellation_.is_cancelled(), sales_.sold() > 0, room(), raffle_.progress(),
                                owners_, waitlists_.lists()});
    auto sessions = schedule_announcement::people_per_step(current, room());
    messages_.advance(ctx, owners_, queue_.book(), sessions);
    recount_.advance(ctx, owners_, queue_.book(), sessions);
  }
  cancelled_areas_.advance(ctx, for_refunds(ctx.now()));
  waitlists_.advance(ctx, current, offer_screen(ctx), cancellation_.is_cancelled());
}

// ---- holds and sales ------------------------------------------------------------------------------------------------

void event::on(event_context& ctx, const route_hold& t) {
  if (ctx.is_active(passing_hold_level) && phase(ctx.now()) == event_phase::sold_out)
    queue_.note_sold_out(ctx);
  // A block decides a hold under the pending definition, so it must not be priced under the old one.
  bool awaits_definition = review_.is_pending() && ctx.is_active(deferral_level);
  if (awaits_definition || (routing_.needs_seats(ctx, t) && !ensure_seats_tracked(ctx)))
    routing_.postpone(ctx, t);
  else
    routing_.route(ctx, for_routing(ctx.now()), t);
}

void event::on(event_context& ctx, const stock_changed& t) {
  queue_.note_stock_changed(ctx);
  bool frees_places = stock_.frees_reserved_places(t);
  const auto* before = stock_.find(t.block);
  bool has_grown = before != nullptr && t.counts.available > before->available;
  if (stock_.layout().is_extra(t.block) && before != nullptr && before->confirmed != t.counts.confirmed)
    ranking_.mark_changed();
  stock_.update(t.block, t.counts, t.reserved);
  if (t.seats)
    seats_.update(ctx, guard_, t.block, *t.seats);
  waitlists_.count_stock(ctx, for_waitlists(), t.block);
  if (frees_places)
    waitlists_.reconsider_shares(t.block);
  if (has_grown)
    waitlists_.reconsider_linked(stock_.layout(), t.block);
  owners_.add_holders(t.holders, queue_.book());
}

void event::on(event_context& ctx, const sale_settled& t) {
  sales_.add(ctx, t);
  ranking_.mark_changed();
  if (t.user.empty())
    return;
  owners_.add_buyer(t.user, queue_.book());
  cancellation_.refund_late_owner(ctx, for_refunds(ctx.now()), t.user);
}

// ---- waiting lists and buyer groups ---------------------------------------------------------------------------------

void event::on(event_context& ctx, const list_user& t) {
  auto checked = t;
  if (auto why = routing_.why_not_wait(ctx, t.command.wish, t.groups))
    checked.not_eligible = std::make_shared<const refusal>(std::move(*why));
  if (!waitlists_.has_related_areas(ctx, stock_.layout(), t.command))
    return ctx.refuse(errc::bad_value, "with takes only other areas that the awaited one requires, or that require it");
  if (t.command.edits)
    waitlists_.edit(ctx, checked, offer_screen(ctx));
  else
    queue_.enrol(ctx, checked, phase(ctx.now()), stock_, waitlists_);
}

void event::on(event_context& ctx, const note_identity& c) {
  if (c.has_claims) {
    auto groups = buyer_groups_for(definition(), {}, c.groups);
    ctx.send_to_session(c.user, groups_granted{groups, groups_without_codes(definition()), c.is_signed_out});
    if (!c.claims.empty())
      ctx.send_to_session(c.user, claims_given{c.claims});
    ctx.record(identity_noted{c.user, std::move(groups), c.is_signed_out});
  }
  waitlists_.set_signed_out(c.user, c.is_signed_out, offer_screen(ctx));
  ctx.respond(done{});
}

// ---- reconciliation and restores ------------------------------------------------------------------------------------

void event::on(event_context& ctx, const note_mismatches& c) {
  ctx.respond(done{});
  bool had_frozen = guard_.has_frozen(ctx.now());
  guard_.set_mismatches(ctx, c.found);
  waitlists_.count_stock(ctx, for_waitlists());
  if (had_frozen)
    waitlists_.reconsider_skipped(errc::reservation_frozen);
}

void event::on(event_context& ctx, const settle_mismatch& c) {
  if (review_.is_pending() && !c.parts.empty() && ctx.is_active(ordered_repair_level))
    return ctx.refuse(errc::action_not_allowed, "the event is being changed; compare again");
  if (auto lost_sale = guard_.settle(ctx, c, stock_))
    on(ctx, *lost_sale);
}

void event::on(event_context& ctx, const check_restore& t) {
  if (owners_.accept_restore(ctx, t.wish, guard_))
    owner_directory::forward_restore(ctx, t.wish, routing_.price_restored(ctx, t.wish.parts), queue_.book());
}

void event::on(event_context& ctx, const owner_changed& t) {
  if (!owners_.set_owner(t))
    return;
  cancellation_.refund_late_owner(ctx, for_refunds(ctx.now()), t.user);
  cancelled_areas_.refund_late_owner(ctx, for_refunds(ctx.now()), t.user);
}

// ---- operators ------------------------------------------------------------------------------------------------------

void event::on(event_context& ctx, const control_event& c) {
  if (c.action == event_action::remove)
    return on(ctx, put_off_removal{c, deferrals_needed(ctx, removal_steps)});
  auto why = c.action == event_action::draw ? raffle_.set_public_value(*current_phase(), phase(ctx.now()), c.text)
                                            : schedule_.control(ctx, c, factors(ctx.now().level));
  if (!why.empty())
    return ctx.refuse(errc::action_not_allowed, std::move(why));
  ctx.record_change(action_name(c.action), c.by);
  ctx.respond(done{});
  ctx.mark_board_changed();
}

void event::on(event_context& ctx, const cancel_event& c) {
  if (!cancellation_.start(ctx, c, for_refunds(ctx.now())))
    return;
  blocks_.send_terms(ctx, sale_flags());
  waitlists_.define(ctx, for_waitlists(), cancellation_.is_cancelled());
  cancellation_.record_start(ctx);
}

/// The group ends with the entry. If it were removed at once, a later command could create the event again beside blocks
/// that still know the old one, and a refund that begins in this entry would be forgotten.
void event::on(event_context& ctx, const put_off_removal& t) {
  bool awaits_erasure = erasure_.is_in_progress() && has_deferred_tells(ctx);
  if (t.steps > 0 || awaits_erasure)
    return defer_to_self(ctx, put_off_removal{t.wish, std::max(t.steps, 1U) - 1});
  if (auto why = why_not_remove(t.wish.force); !why.empty())
    return ctx.refuse(errc::event_in_sale, std::move(why));
  if (sales_.sold() > 0 && !t.wish.force)
    return ctx.refuse(errc::event_in_sale, "seats are sold; removing it forgets them (force)",
                      error_cause::seats_owned);
  // With that cause, since only the caller can see whether the other dates are over.
  if (payments_.open()[open_kind::moved].count > 0 && !t.wish.force)
    return ctx.refuse(errc::event_in_sale,
                      "its payments are needed to refund bookings that have moved to other dates; use `sluicectl event "
                      "export --delete` once those are over, or forget them (force)",
                      error_cause::seats_owned);
  remove(ctx, t.wish.by);
}

std::string event::why_not_remove(bool force) const {
  const auto& payments = payments_.state();
  // None of these yields to force: buyers could still pay, or would never get their money back.
  if (payments.checkouts_open > 0)
    return "buyers are at the checkout; close the event and wait for them, or cancel it";
  if (cancellation_.is_in_progress())
    return "the cancellation is still refunding buyers; wait for it";
  if (cancelled_areas_.is_in_progress())
    return "the buyers of a cancelled area are still being refunded; wait for that";
  if (payments.refunds_failed > 0)
    return std::to_string(payments.refunds_failed) +
           " refunds are owed; retry or resolve them (sluicectl refund list EVENT --owed)";
  if (stock_.total().held > 0)
    return "seats are held or being paid for; close it and wait";
  if (payments.charges_open > 0)
    return "payments or refunds are under way; wait for them";
  if (force)
    return {};
  if (payments.payouts_due > 0)
    return std::to_string(payments.payouts_due) +
           " box office refunds are owed; record their payout (sluicectl refund list EVENT --owed), or forget them (force)";
  auto open = payments.open;
  open[open_kind::moved] = {};
  if (auto text = open_money_text(open); !text.empty())
    return "money is open (" + text + "); settle it (sluicectl report open EVENT), or forget it (force)";
  if (payments.charges_resting > 0)
    return std::to_string(payments.charges_resting) +
           " payments were abandoned without a response and are still checked, in case the provider authorises them late; deleting the event ends those checks, and leaves it to the provider to expire such an authorisation (force)";
  return {};
}

void event::remove(event_context& ctx, const std::string& by) {
  auto& out = ctx.out();
  auto erasure_due = ctx.is_active(erasing_deletion_level) ? wall_time{} : retention_due();
  out.emplace_back(
      note{entity_ref::of_catalogue(), event_summary{number_,
                                                     definition().id,
                                                     {},
                                                     {},
                                                     {},
                                                     {},
                                                     true,
                                                     by,
                                                     {},
                                                     erasure_due,
                                                     ctx.is_active(issuer_level) ? issuer_of(definition()) : ""}});
  ranking_.retract(ctx, sales_);
  ctx.record(event_changed{"removed", 0, 0, by});
  out.emplace_back(publish{event_removed{number_}});
  ctx.respond(done{});
  out.emplace_back(forget_group{});
  // Only the stored state goes. What components know about the current entry stays until the group ends with it.
  placement_.clear();
  queue_.reset(0);
  routing_.clear();
  waitlists_.clear();
  schedule_ = {};
  announcement_ = {};
  guard_ = {};
  raffle_ = {};
  stock_ = {};
  blocks_ = {};
  seats_ = {};
  owners_ = {};
  sales_ = {};
  payments_ = {};
  ranking_ = {};
  cancellation_ = {};
  cancelled_areas_ = {};
  messages_ = {};
  retention_ = {};
  requests_ = {};
  recount_ = {};
  board_.discard_changes();
}

} // namespace sluice::domain
