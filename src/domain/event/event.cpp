#include "domain/event/event.hpp"

#include "base/core/overloaded.hpp"
#include "base/core/time/earliest.hpp"
#include "domain/event/queue/client_control.hpp"
#include "domain/model/feature_level.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

event::event(event_number number, event_head head, waiting_room room)
    : number_{number}, placement_{std::move(head.placement)}, schedule_{std::move(head.schedule)},
      announcement_{head.announcement}, guard_{std::move(head.guard)}, queue_{std::move(head.queue), std::move(room),
                                                                              std::move(head.clients),
                                                                              is_defined() ? &definition() : nullptr},
      raffle_{std::move(head.raffle)}, stock_{std::move(head.stock)}, blocks_{std::move(head.blocks)}, seats_{std::move(
                                                                                                           head.seats)},
      routing_{std::move(head.routing)}, waitlists_{std::move(head.waitlists)}, owners_{std::move(head.owners)},
      sales_{head.sales}, payments_{head.payments}, ranking_{head.ranking}, cancellation_{std::move(head.cancellation)},
      cancelled_areas_{std::move(head.cancelled_areas)}, messages_{std::move(head.messages)},
      retention_{head.retention}, requests_{std::move(head.requests)}, recount_{head.recount} {
  if (is_defined())
    stock_.follow(*placement_.current());
}

event_head_view event::head() const {
  return {.placement = placement_.state(),
          .schedule = schedule_.state(),
          .announcement = announcement_.state(),
          .guard = guard_.state(),
          .queue = queue_.state(),
          .raffle = raffle_.state(),
          .stock = stock_.state(),
          .blocks = blocks_.state(),
          .seats = seats_.state(),
          .routing = routing_.state(),
          .waitlists = waitlists_.state(),
          .owners = owners_.state(),
          .sales = sales_.state(),
          .payments = payments_.state(),
          .ranking = ranking_.state(),
          .cancellation = cancellation_.state(),
          .cancelled_areas = cancelled_areas_.state(),
          .retention = retention_.state(),
          .messages = messages_.state(),
          .requests = requests_,
          .clients = queue_.clients().state(),
          .recount = recount_.state()};
}

// ---- the superstep --------------------------------------------------------------------------------------------------

void event::begin(const moment& at, effects& out) {
  waitlists_.set_level(at.now.level);
  if (!is_defined())
    return;
  auto ctx = context(at, out);
  if (ctx.is_active(owner_index_level) && !stock_.has_owners())
    owners_.start_index();
  waitlists_.recount_claimed_seats(ctx, for_waitlists());
  waitlists_.follow_shares(ctx, for_waitlists());
  follow_schedule(ctx);
  // Expire before the messages: a visit that ended a millisecond ago must not keep its slot from the next user.
  queue_.expire(ctx, waitlists_);
}

void event::finish(const moment& at, effects& out) {
  if (!is_defined())
    return;
  auto ctx = context(at, out);
  follow_schedule(ctx); // the messages may have opened the sale
  sync_sale_window(ctx);
  start_self_check(ctx);
  recount_.begin_once(ctx, sales_.last_sale() != wall_time{});
  queue_.admit(ctx, conditions(at.now), waitlists_);
  queue_.follow_lists(ctx, waitlists_);
  ranking_.flush(ctx, sales_, stock_.total().confirmed - stock_.admissions().confirmed);
  sales_.detect_sell_out(ctx, {stock_.admissions().available, stock_.admissions().held, stock_.total().confirmed});
  auto sale = published_conditions(at.now); // admission may have emptied the queue
  if (board_.is_outdated(sale.phase, servable_entries(room(), sale, at.now.level))) {
    auto update = board(at.now, sale);
    queue_.take_changes(update);
    board_.send(std::move(update), out);
  }
}

void event::follow_schedule(event_context& ctx) {
  if (auto former = schedule_.follow_clock(ctx))
    raffle_.change_phase(ctx, std::move(*former), schedule_.phase_id(), queue_.book().last());
  if (schedule_.is_clearing() && queue_.clear(ctx, waitlists_))
    schedule_.note_cleared();
  if (!schedule_.is_clearing())
    raffle_.follow_schedule(ctx, *current_phase(), schedule_.has_opened(definition(), ctx.now().wall, awaits_warm_up()),
                            room());
  if (!raffle_.is_closed() && !queue_.is_renumbering())
    queue_.draw_in_steps().reset(); // the raffle was removed or reopened
  queue_.suspend_timeouts(ctx, conditions(ctx.now()));
}

void event::sync_sale_window(event_context& ctx) {
  auto current = phase(ctx.now());
  bool is_open = !is_before_opening(current) && current != event_phase::closed;
  if (ctx.is_active(queue_rules_level) && awaits_draw())
    is_open = false; // a pause hides the phase of a raffle that awaits its draw
  if (blocks_.send_window(ctx, is_open))
    sales_.note_opening(ctx);
}

std::optional<log_time> event::next_deadline(const entry_time& now) const {
  if (!is_defined())
    return std::nullopt;
  auto sale = conditions(now);
  auto next = queue_.next_deadline(now, sale);
  auto refunds = for_refunds(now);
  for (auto due :
       {cancellation_.next_deadline(refunds), cancelled_areas_.next_deadline(refunds),
        waitlists_.next_deadline(now.log, sale.phase), waitlists_.next_share_end(now), announcement_.next_deadline(),
        messages_.next_deadline(), recount_.next_deadline(), schedule_.next_deadline(definition(), now)})
    keep_earliest(next, due);
  return next;
}

// ---- reading --------------------------------------------------------------------------------------------------------

reply event::ask(const entry_time& now, const event_query& wanted) const {
  if (!is_defined())
    return refusal{errc::event_unknown, {}, {}};
  const auto& book = queue_.book();
  return std::visit(overloaded{
                        [&](const ask_ticket& q) { return queue_.ask(now, conditions(now), q); },
                        [&](const ask_owner& q) { return owners_.owner_of(q.reservation, book); },
                        [&](const ask_entry_owners& q) { return owners_.owners_of(q.entry, book); },
                        [&](const ask_waiting_list& q) {
                          auto found = waitlists_.entries(q, phase(now));
                          routing_.add_obstacles(placement_.current(), blocks_.terms(), now.level, waitlists_.lists(),
                                                 found);
                          return reply{std::move(found)};
                        },
                        [&](const ask_clients& q) { return reply{describe_clients(queue_, q, stock_.admissions())}; },
                        [&](const ask_retention&) {
                          return reply{retention_reply{retention_due(), book.last()}};
                        },
                    },
                    wanted);
}

void event::publish_all(const entry_time& now, effects& out) {
  if (!is_defined())
    return;
  out.emplace_back(publish{event_placed{placement_.current()}});
  auto update = board(now, published_conditions(now));
  queue_.take_snapshot(update);
  board_.send(std::move(update), out);
  raffle_.publish_result(number_, queue_, out);
}

board_update event::board(const entry_time& now, const queue_conditions& sale) {
  board_update update;
  update.event = number_;
  update.phase = sale.phase;
  update.sale_key = board_.sale_key(placement_.state().index_seed);
  update.admission = definition().admission; // the queue replaces the rate with its current one
  queue_.describe(update, now, sale);
  schedule_.describe(update);
  guard_.describe(update);
  raffle_.describe(update, queue_);
  routing_.describe(update);
  waitlists_.describe(update);
  sales_.describe(update);
  payments_.describe(update);
  recount_.describe(update);
  cancellation_.describe(update);
  return update;
}

// ---- what each component needs of the others ------------------------------------------------------------------------

bool event::awaits_warm_up() const {
  // Once a raffle's entry has closed, its public value may be known, so nothing may open it again.
  bool has_begun = blocks_.is_open() || awaits_draw();
  return guard_.lacks_required_warm_up(definition()) && !has_begun;
}

phase_factors event::factors(std::uint32_t level) const {
  auto stock = stock_.admissions_on_sale(level);
  stock.held -= stock_.surplus_held();
  auto left = waitlists_.public_stock(stock, level);
  return {.is_cancelled = cancellation_.is_cancelled(),
          .awaits_warm_up = awaits_warm_up(),
          .awaits_draw = raffle_.is_pending(*current_phase()) || queue_.is_renumbering(),
          .is_sold_out =
              left.available + left.held == 0 && definition().sells() && stock_.is_complete(*placement_.current()),
          .has_queue = room().present() > 0};
}

event_phase event::phase(const entry_time& now) const {
  return schedule_.phase(definition(), now.wall, factors(now.level));
}

shared_stock event::stock_for_shares(std::uint32_t level) const {
  auto stock = stock_.admissions_on_sale(level);
  return {definition().sells() ? stock.available : definition().admission.max_active_users, stock.held};
}

queue_conditions event::conditions(const entry_time& now) const {
  const auto& d = definition();
  auto per_buyer = sales_.seats_per_buyer(d.limit_per_user);
  std::optional<seat_supply> supply;
  if (admits_by_stock(d)) // new blocks report within this entry; until then, nobody enters
    supply =
        stock_.is_complete(*placement_.current())
            ? seat_supply{waitlists_.public_stock(stock_.admissions_on_sale(now.level), now.level).available, per_buyer}
            : seat_supply{};
  return {.phase = phase(now),
          .is_draining = schedule_.is_draining(),
          .awaits_draw = awaits_draw(),
          .has_waiting_lists = !waitlists_.lists().pools().empty(),
          .routes_holds = blocks_.terms().routed,
          .has_owners = stock_.has_owners(),
          .last_drawn = raffle_.progress().given,
          .last_before_phase = raffle_.state().last_before_phase,
          .earliest_resumption = schedule_.earliest_resumption(d, now),
          .supply = supply,
          .stock = stock_for_shares(now.level),
          .seats_per_buyer = d.sells() ? per_buyer : 1};
}

/// The board is not replicated state, so it shows the correct phase at every feature level.
queue_conditions event::published_conditions(const entry_time& now) const {
  auto sale = conditions(now);
  if (now.level < exact_reserve_level)
    sale.phase = schedule_.phase(definition(), now.wall, factors(exact_reserve_level));
  return sale;
}

block_sync::sale_flags event::sale_flags() const {
  return {.is_cancelled = cancellation_.is_cancelled(), .tracks_seats = seats_.is_tracking()};
}

refund_sources event::for_refunds(const entry_time& now) const {
  return {room(), owners_, stock_, sales_, payments_, waitlists_.lists().was_used(), guard_.has_frozen(now)};
}

event_waitlists::stock_sources event::for_waitlists() {
  return {stock_, guard_, seats_};
}

hold_routing::sources event::for_routing(const entry_time& now) {
  return {phase(now), cancellation_.is_cancelled(), blocks_, stock_, guard_, owners_, room(), seats_, waitlists_};
}

event_erasure::targets event::for_erasure() {
  return {queue_, waitlists_, owners_, raffle_.had_entrants()};
}

waiting_lists::screen event::offer_screen(const event_context& ctx) {
  return [this, &ctx](const waiting_entry& entry, const list_id& pool,
                      const buyer_standing& buyer) -> std::optional<refusal> {
    if (ctx.now().wall < entry.paused_until || queue_.is_blocked(entry.hold.queue_entry(), ctx.now().wall))
      return refusal{errc::client_blocked, {}, {}};
    if (entry.is_slowed() &&
        !queue_.may_offer(ctx, stock_for_shares(ctx.now().level), entry, waitlists_.lists().has_unslowed(pool)))
      return refusal{errc::too_many_requests, {}, {}};
    return routing_.screen_offer(ctx, for_routing(ctx.now()), entry, pool, buyer);
  };
}

std::optional<wall_time> event::retention_due() const {
  return retention_.due(definition(), queue_.book().last(), sales_.last_sale());
}

} // namespace sluice::domain
