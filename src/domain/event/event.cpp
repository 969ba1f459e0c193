#include "domain/event/event.hpp"

#include "base/core/assert.hpp"
#include "base/core/overloaded.hpp"
#include "base/core/planted.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

std::string request_id_of(const put_off_removal& t) {
  return t.wish.request_id;
}

std::string request_id_of(const put_off_definition& t) {
  return t.wish ? t.wish->request_id : std::string{};
}

bool defers(const moment& at) {
  return at.now.level >= deferral_level && !is_planted(planted::counts_supersteps);
}

} // namespace

event::event(event_number number, event_head head, waiting_room room)
    : number_{number}, head_{std::move(head)}, room_{std::move(room)} {
  for (const auto& [block, counts] : head_.stock)
    stock_ += counts;
}

void event::begin(const moment& at, effects& out) {
  head_.lists.set_level(at.now.level);
  if (!founded())
    return;
  if (at.now.level >= owner_index_level && stock_.held + stock_.confirmed == 0)
    head_.owners.is_complete = true;
  recount_listed_seats(at);
  time_raffle(at, out);
  suspend_timeouts(at, out);
  // Lapse before the messages: whoever's time ended a millisecond ago must not keep a slot from the next one.
  if (!is_planted(planted::late_claim))
    lapse(at, out);
}

void event::apply(const moment& at, const event_message& m, effects& out) {
  std::visit(
      [&](const auto& body) {
        using body_type = std::decay_t<decltype(body)>;
        constexpr bool may_found =
            std::is_same_v<body_type, define_event> || std::is_same_v<body_type, put_off_definition>;
        constexpr bool has_asker =
            !is_one_of<body_type, std::variant<pulse, check_ins_changed, stock_changed, stock_taken, holding_changed,
                                               visit_done, sale_settled, charges_changed, count_received, types_changed,
                                               owner_changed, served_changed, offer_settled, offer_ended,
                                               reconsider_user, buyer_standing, session_released, person_served>>;
        once(head_.requests, request_id_of(body), out, [&] {
          if (founded() || may_found)
            on(at, body, out);
          else if constexpr (std::is_same_v<body_type, route_hold>) // its session waits for this, and then answers
            out.push_back(
                tell{entity_ref::of_session(number_, body.user),
                     hold_routed{.hold = body.wish.hold,
                                 .refused = std::make_shared<const refusal>(refusal{errc::event_unknown, {}, {}})}});
          else if (has_asker)
            out.push_back(answer{refusal{errc::event_unknown, {}, {}}});
        });
      },
      m);
}

void event::finish(const moment& at, effects& out) {
  if (!founded())
    return;
  if (is_planted(planted::late_claim))
    lapse(at, out);
  time_raffle(at, out); // what the entry did may have opened the sale
  suspend_timeouts(at, out);
  tell_sale_window(at, out);
  look_through(at, out);
  recount_seekers(at, out);
  // Who lost what became free is only known at the end of the entry: where stock counts, people enter with the next one.
  bool is_settled = !definition().admission.admit_by_stock || stock_moved_ != at.index;
  if (may_pass(at.now.wall) && is_settled) {
    auto admitted = room_.promote(at.now.log, room_in_stock(at.now), at.now.level >= queue_rules_level);
    if (!admitted.empty())
      note_admitted(at, admitted, out);
  }
  ask_admitted(out);
  if (head_.count_changed && head_.count_sequence == head_.count_received && !is_rehearsal(number_))
    send_count(out);
  bool is_all_paid = head_.sold > 0 && head_.sold == stock_.available + stock_.held + stock_.confirmed;
  if (is_all_paid && head_.opened != wall_time{} && head_.sold_out == wall_time{}) {
    head_.sold_out = at.now.wall;
    board_changed_ = true;
  }
  auto current = phase(at.now.wall);
  auto able = servable(at.now);
  if (board_changed_ || current != published_phase_ || able != published_servable_) {
    auto update = board(at.now);
    update.gone = room_.take_gone();
    auto absent = room_.take_absences();
    update.away = std::move(absent.away);
    update.not_away = std::move(absent.not_away);
    auto lanes = room_.take_lanes();
    update.in_lanes = std::move(lanes.tickets);
    update.lanes = std::move(lanes.lanes);
    update.waits_ms = room_.take_waits();
    auto turnover = room_.take_turnover();
    update.admitted = std::move(turnover.admitted);
    update.vacated = std::move(turnover.vacated);
    update.entered = std::exchange(entered_, {});
    update.exited = std::exchange(exited_, {});
    out.push_back(publish{std::move(update)});
    board_changed_ = false;
    published_phase_ = current;
    published_servable_ = able;
  }
}

std::optional<log_time> event::next_deadline(const entry_time& now) const {
  if (!founded())
    return std::nullopt;
  auto next = room_.next_deadline(now.log, may_pass(now.wall) && room_in_stock(now) > 0);
  for (auto due : {cancellation_due(), area_cancellation_due(), lists_due(now)})
    if (due)
      next = next ? std::min(*next, *due) : due;
  if (const auto& walk = head_.announcement)
    next = next ? std::min(*next, walk->due) : walk->due;
  // A wall-clock schedule is looked at again when log time has covered the distance; if the wall is late, once more.
  auto consider = [&](const std::optional<wall_time>& at) {
    if (!at || *at <= now.wall)
      return;
    auto due = now.log + std::max(*at - now.wall, milliseconds{1});
    next = next ? std::min(*next, due) : due;
  };
  if (!head_.opened_by_hand) {
    consider(line_opens_at());
    consider(definition().sale_opens_at);
  }
  if (!head_.closed_by_hand)
    consider(definition().sale_closes_at);
  return next;
}

void event::publish_all(const entry_time& now, effects& out) {
  if (!founded())
    return;
  out.push_back(publish{event_placed{head_.placed}});
  auto update = board(now);
  update.full = true;
  update.gone = room_.all_gone();
  for (const auto& [ticket, absence] : room_.absent().all())
    if (!absence.is_back)
      update.away.push_back(ticket);
  for (const auto& [ticket, place] : room_.apart().all()) {
    update.in_lanes.push_back(ticket);
    update.lanes.push_back(place.lane);
  }
  room_.take_gone();
  room_.take_lanes();
  room_.take_absences();
  room_.take_waits();
  room_.take_turnover();
  entered_.clear();
  exited_.clear();
  for (const auto& [ticket, visit] : room_.visits())
    if (visit.claimed)
      update.entered.push_back(ticket);
  published_phase_ = update.phase;
  published_servable_ = update.servable;
  board_changed_ = false;
  out.push_back(publish{std::move(update)});
  publish_draw(out);
}

void event::on(const moment& at, const pulse&, effects& out) {
  continue_cancellation(at, out);
  continue_announcement(at, out);
  continue_area_cancellation(at, out);
  continue_lists(at, out);
}

bool event::take_placed_changed() {
  return std::exchange(placed_changed_, false);
}

// ---- operators ------------------------------------------------------------------------------------------------------

void event::on(const moment& at, const control_event& c, effects& out) {
  auto refuse = [&](std::string why) { out.push_back(answer{refusal{errc::action_not_allowed, std::move(why), {}}}); };
  bool over = definition().sale_closes_at && *definition().sale_closes_at <= at.now.wall;
  const char* what = "message";
  switch (c.action) {
  case event_action::open:
    if (head_.cancellation)
      return refuse("the event is cancelled and cannot be opened again; create a new event");
    if (over)
      return refuse("the sale window is over; move sale.closesAt first");
    head_.opened_by_hand = true;
    head_.closed_by_hand = head_.paused = head_.draining = false;
    what = "open";
    break;
  case event_action::pause:
    if (phase(at.now.wall) == event_phase::closed)
      return refuse("the event is closed");
    head_.paused = true;
    what = "pause";
    break;
  case event_action::resume:
    if (at.now.level >= schedule_level && phase(at.now.wall) == event_phase::closed)
      return refuse("the event is closed; open it instead");
    if (head_.paused)
      head_.paused = false; // a drain goes on behind it
    else
      head_.draining = false;
    what = "resume";
    break;
  case event_action::drain:
    if (phase(at.now.wall) == event_phase::closed)
      return refuse("the event is closed");
    head_.draining = true;
    what = "drain";
    break;
  case event_action::close:
    if (!has_opened(at.now.wall) && phase(at.now.wall) == event_phase::prequeue)
      return refuse("the sale has not opened yet; drain rejects new joins, and sale.opensAt sets when it opens");
    head_.closed_by_hand = true;
    if (at.now.level >= schedule_level && definition().sale_opens_at && at.now.wall < *definition().sale_opens_at &&
        !is_planted(planted::closed_for_good))
      head_.opened_by_hand = head_.closed_by_hand = head_.draining = head_.paused =
          false; // until the schedule opens it
    what = "close";
    break;
  case event_action::say:
    head_.text = c.text;
    break;
  case event_action::draw:
    if (phase(at.now.wall) == event_phase::closed)
      return refuse("the sale is over");
    if (auto wrong = take_draw_value(c.text); !wrong.empty())
      return refuse(std::move(wrong));
    what = "draw";
    break;
  case event_action::remove:
    return on(at, put_off_removal{c, steps_to_wait(at, removal_steps)}, out);
  }
  const auto& a = definition().admission;
  out.push_back(fact{event_changed{what, a.users_per_minute, a.max_active_users, c.by}});
  out.push_back(answer{done{}});
  board_changed_ = true;
}

/// The group ends with the entry. Were it removed at once, a command behind it would found the event anew beside blocks
/// that still know the old one, and a refund that begins in this very entry would be forgotten.
void event::on(const moment& at, const put_off_removal& t, effects& out) {
  bool awaits_erasure = erasing_.attempt && defers(at);
  if ((t.steps == 0 && !awaits_erasure) || is_planted(planted::removes_at_once))
    return remove(t.wish, out);
  put_off(at, tell{entity_ref::of_event(number_), put_off_removal{t.wish, std::max(t.steps, 1U) - 1}}, out);
}

std::uint32_t event::steps_to_wait(const moment& at, std::uint32_t below_deferral_level) {
  return defers(at) ? 2 : below_deferral_level; // the first delivery can find a timeout due, which begins another chain
}

void event::put_off(const moment& at, tell to_self, effects& out) {
  to_self.is_deferred = defers(at);
  out.emplace_back(std::move(to_self));
}

void event::remove(const control_event& c, effects& out) {
  auto refuse = [&](std::string why) { out.push_back(answer{refusal{errc::event_in_sale, std::move(why), {}}}); };
  // None of these yields to force: buyers could still pay, or would never get their money.
  if (head_.checkouts_open > 0)
    return refuse("buyers are at the checkout; close the event and wait for them, or cancel it");
  if (head_.cancellation && !head_.cancellation->progress.visited_all)
    return refuse("the cancellation is still refunding buyers; wait for it");
  if (head_.area_cancellation)
    return refuse("the buyers of a cancelled area are still being refunded; wait for that");
  if (head_.refunds_failed > 0)
    return refuse(std::to_string(head_.refunds_failed) +
                  " refunds are owed; retry or resolve them (sluicectl refund list EVENT --owed)");
  if (stock_.held > 0) {
    out.push_back(answer{refusal{errc::event_in_sale, "seats are held or being paid for; close it and wait", {}}});
    return;
  }
  // Not even by force: the money of somebody whose seats are gone would stay with us.
  if (head_.charges_open > 0 && !is_planted(planted::removes_in_payment)) {
    out.push_back(answer{refusal{errc::event_in_sale, "payments or refunds are under way; wait for them", {}}});
    return;
  }
  if (head_.charges_resting > 0 && !c.force) {
    out.push_back(answer{refusal{
        errc::event_in_sale,
        std::to_string(head_.charges_resting) +
            " payments were abandoned without a response and are still checked, in case the provider authorises them late; deleting the event ends those checks, and leaves it to the provider to expire such an authorisation (force)",
        {}}});
    return;
  }
  if (head_.sold > 0 && !c.force) {
    out.push_back(answer{refusal{errc::event_in_sale, "seats are sold; removing it forgets them (force)", {}}});
    return;
  }
  const auto& d = definition();
  out.push_back(
      note{entity_ref::of_catalogue(), event_summary{number_, d.id, {}, {}, {}, {}, true, c.by, {}, retention_due()}});
  if (head_.count_sequence > 0)
    out.push_back(note{entity_ref::of_ranking(),
                       sold_count{number_, head_.count_sequence + 1, d.local_date, 0, head_.last_sale}});
  out.push_back(fact{event_changed{"removed", 0, 0, c.by}});
  out.push_back(publish{event_removed{number_}});
  out.push_back(answer{done{}});
  out.push_back(forget_group{});
  head_ = event_head{};
  told_draw_.reset();
  seats_ = {};
  stock_ = {};
  room_ = waiting_room{};
  unasked_.clear();
  board_changed_ = false;
  placed_changed_ = true;
}

void event::on(const moment& at, const set_admission& c, effects& out) {
  auto settings = patched(definition().admission, c.patch);
  if (auto mistakes = check(settings, ""); !mistakes.empty()) {
    out.push_back(
        answer{refusal{errc::definition_invalid, mistakes.front().pointer + " " + mistakes.front().detail, {}}});
    return;
  }
  if (settings != definition().admission) {
    auto before = definition().admission;
    auto changed = std::make_shared<placed_event>(*head_.placed);
    changed->definition.admission = settings;
    for (const auto& row : admission_table)
      if (auto& names = changed->set_live; at.now.level >= live_settings_level &&
                                           row.text_in(settings) != row.text_in(before) &&
                                           std::find(names.begin(), names.end(), row.name) == names.end())
        names.emplace_back(row.name);
    ++changed->revision;
    head_.placed = std::move(changed);
    configure_room(at, out);
    std::string detail;
    for (const auto& row : admission_table)
      if (auto now = row.text_in(settings); now != row.text_in(before) && at.now.level >= schedule_level)
        ((((detail += detail.empty() ? "" : ", ") += row.name) += ' ') += row.text_in(before) + " -> ") += now;
    out.push_back(fact{
        event_changed{"admission", settings.users_per_minute, settings.max_active_users, c.by, std::move(detail)}});
    out.push_back(publish{event_placed{head_.placed}});
    board_changed_ = placed_changed_ = true;
  }
  out.push_back(answer{event_reply{number_, head_.placed->revision, true}});
}

// ---- what the rest of the group reports -----------------------------------------------------------------------------

void event::on(const moment& at, const stock_changed& t, effects&) {
  stock_moved_ = at.index;
  auto& known = head_.stock[t.block];
  if (t.seats)
    note_seats(at, t.block, *t.seats);
  stock_ -= known;
  stock_ += known = t.counts; // the phase may follow; finish looks
  count_for_lists(at, t.block);
  if (head_.owners.is_complete)
    for (const auto& user : t.holders)
      head_.owners.holders.insert(room_.book().find(user));
}

void event::on(const moment&, const visit_done& t, effects& out) {
  if (own(t.user, t.ticket) != t.ticket || is_terminal(room_.book().state_of(t.ticket)))
    return; // its time ended in this very entry
  conclude(t.ticket, ticket_state::completed, out);
}

void event::on(const moment& at, const sale_settled& t, effects& out) {
  head_.sold = static_cast<std::uint64_t>(static_cast<std::int64_t>(head_.sold) + t.seats);
  head_.revenue += t.amount;
  if (t.seats > 0) {
    head_.last_sale = at.now.wall;
    if (at.now.level >= schedule_level && !t.is_by_operator) {
      head_.purchases += t.people;
      head_.purchased += static_cast<std::uint64_t>(t.seats);
    }
  }
  head_.count_changed = board_changed_ = true;
  if (head_.owners.is_complete && !t.user.empty())
    head_.owners.buyers.insert(room_.book().find(t.user));
  if (head_.cancellation && !t.user.empty() && !is_planted(planted::keeps_late_payment))
    tell_cancelled(t.user, true, out);
}

void event::on(const moment&, const charges_changed& t, effects&) {
  head_.charges_open += t.by;
  board_changed_ = true;
  head_.charges_resting += t.rests;
  head_.checkouts_open += static_cast<std::uint32_t>(t.checkouts);
  head_.checkouts_total += t.begun;
  head_.refunds_failed += static_cast<std::uint32_t>(t.failed);
  head_.money_owed += t.owed;
  // One that got stuck before feature level 4 was not counted.
  head_.payments_stuck =
      static_cast<std::uint32_t>(std::max<std::int64_t>(std::int64_t{head_.payments_stuck} + t.stuck, 0));
}

void event::on(const moment&, const ask_cancel_deadline& t, effects& out) {
  out.push_back(
      tell{entity_ref::of_session(number_, t.user), cancel_deadline_is{t.reservation, definition().cancel_deadline()}});
}

void event::on(const moment&, const count_received& t, effects&) {
  head_.count_received = std::max(head_.count_received, t.sequence);
}

// ---- derived --------------------------------------------------------------------------------------------------------

event_phase event::phase(wall_time now) const {
  const auto& d = definition();
  if (head_.cancellation || head_.closed_by_hand || (d.sale_closes_at && *d.sale_closes_at <= now))
    return event_phase::closed;
  if (!has_opened(now))
    return d.sale_opens_at && d.pre_queue_seconds > 0 && now >= *line_opens_at() ? event_phase::prequeue
                                                                                 : event_phase::scheduled;
  if (head_.paused)
    return event_phase::paused;
  if (d.raffle && head_.raffle.at != raffle_state::stage::over)
    return event_phase::prequeue; // until lots are drawn
  // Until every block has reported there is nothing to conclude from the sums.
  if (auto left = public_stock();
      d.sells() && left.available + left.held == 0 && head_.stock.size() == head_.placed->blocks.size())
    return event_phase::sold_out;
  if (head_.draining)
    return event_phase::draining;
  return room_.present() > 0 ? event_phase::queueing : event_phase::open;
}

bool event::has_opened(wall_time now) const {
  const auto& d = definition();
  return head_.opened_by_hand || ((!d.sale_opens_at || now >= *d.sale_opens_at) && !awaits_warm_up());
}

std::optional<wall_time> event::line_opens_at() const {
  const auto& d = definition();
  return d.sale_opens_at ? std::optional{*d.sale_opens_at - std::chrono::seconds{d.pre_queue_seconds}} : std::nullopt;
}

bool event::may_pass(wall_time now) const {
  auto p = phase(now);
  return p == event_phase::open || p == event_phase::queueing || p == event_phase::draining;
}

void event::tell_sale_window(const moment& at, effects& out) {
  auto p = phase(at.now.wall);
  bool open = p != event_phase::scheduled && p != event_phase::prequeue && p != event_phase::closed;
  if (at.now.level >= queue_rules_level && head_.raffle.at == raffle_state::stage::closed)
    open = false; // a pause hides the phase of a raffle that awaits its draw
  if (open == head_.window_told_open || (!open && is_planted(planted::sale_never_closes)))
    return;
  head_.window_told_open = open;
  if (open && head_.sold == 0 && head_.sold_out == wall_time{} && at.now.level >= schedule_level)
    head_.opened = at.now.wall;
  for (const auto& block : head_.placed->blocks)
    out.push_back(tell{ref_of(block), sale_window{open}});
}

void event::send_count(effects& out) {
  ++head_.count_sequence;
  head_.count_changed = false;
  out.push_back(note{entity_ref::of_ranking(),
                     sold_count{number_, head_.count_sequence, definition().local_date, head_.sold, head_.last_sale}});
}

ticket_reply event::reply_for(ticket_number t, const entry_time& now) const {
  ticket_reply reply{t, room_.book().state_of(t), false, now.wall};
  if (auto deadline = room_.deadline_of(t, earliest_resumption(now)))
    reply.ends = now.wall + (*deadline - now.log);
  return reply;
}

board_update event::board(const entry_time& now) const {
  board_update update;
  update.event = number_;
  update.phase = phase(now.wall);
  const auto& count = room_.count();
  update.now_serving = count.now_serving;
  update.last_ticket = room_.book().last();
  // Whoever waits when the sale closes is told that it is over, and no longer counts.
  update.waiting = update.phase == event_phase::closed ? 0 : count.waiting;
  update.active = room_.active();
  update.admitted_total = count.admitted_total;
  update.completed_total = count.completed_total;
  update.sold = head_.sold;
  update.revenue = head_.revenue;
  update.charges_open = static_cast<std::uint32_t>(std::max<std::int64_t>(head_.charges_open, 0));
  update.admission = definition().admission;
  update.admission.users_per_minute = room_.rate();
  update.back.assign(room_.absent().back().begin(), room_.absent().back().end());
  update.servable = servable(now);
  update.text = head_.text;
  update.raffle = head_.raffle;
  update.raffle_was_closed = head_.raffle_was_closed;
  update.order_statement = head_.order_statement;
  update.payments_stuck = head_.payments_stuck;
  update.opened = head_.opened;
  update.sold_out = head_.sold_out;
  update.found = head_.found;
  update.warm = head_.warm;
  update.sale_key = sale_key();
  update.checkouts_open = head_.checkouts_open;
  update.checkouts_total = head_.checkouts_total;
  update.refunds_failed = head_.refunds_failed;
  update.money_owed = head_.money_owed;
  if (head_.lists.was_used()) {
    update.list_waiting = head_.lists.waiting();
    update.list_offered = head_.lists.offered();
  }
  update.checked_in = head_.checked_in;
  if (head_.cancellation)
    update.cancellation = head_.cancellation->progress;
  update.admission_cap = room_.rate_cap();
  update.lane_turns = count.turns;
  update.types_taken = head_.types_taken;
  return update;
}

} // namespace sluice::domain
