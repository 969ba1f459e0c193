#include "domain/event/queue/event_queue.hpp"

#include "base/core/time/earliest.hpp"
#include "domain/event/queue/join_rules.hpp"
#include "domain/event/schedule/sale_schedule.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/feature_level.hpp"

#include <algorithm>
#include <functional>

namespace sluice::domain {

event_queue::event_queue(stored state, waiting_room room, client_table::stored clients,
                         const event_definition* definition)
    : room_{std::move(room)}, clients_{std::move(clients), room_}, spare_{std::move(state.spare)},
      by_stock_{state.counts_seekers}, order_statement_{std::move(state.order_statement)} {
  if (definition != nullptr)
    set_allowance(*definition);
  if (state.draw)
    draw_.emplace(std::move(*state.draw), book());
}

void event_queue::reset(std::uint64_t index_seed) {
  room_ = waiting_room{index_seed};
  clients_ = {};
  spare_ = {};
  by_stock_.clear();
  order_statement_.clear();
  draw_.reset();
}

void event_queue::configure(event_context& ctx) {
  room_.change_lane_weights(lane_weights(ctx.definition()));
  set_allowance(ctx.definition());
  clients_.review_all();
  if (is_renumbering() &&
      ctx.definition().admission.away_after_seconds == 0) { // they come back under their new numbers
    std::vector<ticket_number> absent;
    for (const auto& [t, absence] : room_.absent().all())
      absent.push_back(t);
    for (auto t : absent)
      draw_->renumber(ctx, {room_, clients_}, t);
  }
  if (auto back = room_.configure(ctx.now().log, ctx.definition().admission); !back.empty())
    ctx.record(presence_changed{{}, std::move(back)});
}

void event_queue::announce_visits() {
  entered_.clear();
  for (const auto& [t, v] : room_.visits())
    if (v.claimed)
      entered_.push_back(t);
}

// ---- joining --------------------------------------------------------------------------------------------------------

void event_queue::on(event_context& ctx, const queue_conditions& sale, const join& c) {
  join_user(ctx, sale, c, nullptr);
}

void event_queue::on(event_context& ctx, const queue_conditions& sale, const join_checked& t) {
  join_user(ctx, sale, t.wish, &t);
}

void event_queue::join_user(event_context& ctx, const queue_conditions& sale, const join& c,
                            const join_checked* checked) {
  const auto& d = ctx.definition();
  // The bridge has yet to hear that the event asks for more than a name.
  if (ctx.is_active(identity_level) && d.identity != identity_mode::trusted && !c.proven)
    return ctx.refuse(errc::node_not_ready, "the event has just changed how people join; try again");
  auto known = latest_to_change(ctx, c.user);
  bool live = known && !is_terminal(book().state_of(known));
  auto lane = lane_to_join(d, room_, c, live ? known : ticket_number{});
  auto groups = groups_granted_by(d, c);
  if (!live && lane && !d.phases.empty()) {
    if (checked == nullptr && needs_session_groups(ctx, sale, groups))
      return ctx.send_to_session(c.user, check_join{c});
    if (auto why = why_not_join_phase(ctx, sale, groups, checked))
      return ctx.respond(std::move(*why));
  }
  if (auto why = !live                              ? why_not_join(ctx, sale, room_, c, lane.has_value())
                 : ctx.is_active(queue_rules_level) ? why_not_rejoin(room_, known, c, lane)
                                                    : std::nullopt)
    return ctx.respond(std::move(*why));
  release_slowed(ctx); // they go before a newcomer from their address
  auto overflow = live || c.is_exempt ? 0 : clients_.overflow_lane(c.client, allowance_, room_, ctx.now().level);
  if (!overflow || (*overflow > 0 && room_.is_full(true)))
    return ctx.refuse(errc::line_full, "too many people wait from this address or network; try another connection");
  overflow_pace own_pace;
  if (*overflow > 0)
    lane = overflow;
  if (*overflow > 0 && ctx.is_active(share_level))
    own_pace = [at = spare_at(ctx.now().log, sale, c.client.network)](ticket_number) { return at; };
  if (live) {
    mark_present(ctx, known);
  } else if (ctx.is_active(queue_rules_level)) {
    dissolve_former_party(ctx, c.user);
    for (const auto& member : c.party)
      dissolve_former_party(ctx, member);
  }
  auto joined = room_.join(c.user, ctx.now().log, has_vacancy(ctx.now(), sale), c.party, lane.value_or(0), own_pace);
  bool may_have_groups =
      known || (!d.provider.login.empty() && ctx.is_active(eligibility_level)); // from a saved selection
  auto revoked = may_have_groups && !live ? groups_without_codes(d) : std::vector<std::string>{};
  if (!groups.empty() || !revoked.empty())
    ctx.send_to_session(c.user, groups_granted{groups, std::move(revoked)});
  if (!c.claims.empty() || !d.provider.report_claims.empty())
    ctx.send_to_session(c.user, claims_given{c.claims});
  if (joined.created) {
    clients_.add(room_.book(), joined.ticket, c.client, joined.passed_at_once ? 0 : lane.value_or(0), c.address);
    clients_.set_flag(room_.book(), joined.ticket, client_row::proxy, c.is_exempt);
    user_joined record{joined.ticket, c.user, c.party, lane.value_or(0), groups};
    if (checked != nullptr && ctx.is_active(access_record_level))
      for (const auto* earlier : {&checked->granted, &checked->joined})
        record.earlier_groups.insert(record.earlier_groups.end(), earlier->begin(), earlier->end());
    ctx.record(std::move(record));
    if (joined.passed_at_once) {
      ctx.record(users_admitted{{joined.ticket}});
      begin_turn(ctx, joined.ticket);
    }
    ctx.mark_board_changed();
  }
  auto result = reply_for(joined.ticket, ctx.now(), sale);
  result.passed_at_once = result.state != ticket_state::waiting;
  result.groups = std::move(groups);
  ctx.respond(std::move(result));
}

void event_queue::dissolve_former_party(event_context& ctx, const std::string& user) {
  auto former = room_.together().ticket_of(user);
  if (!former)
    return;
  ctx.send_to_session(std::string{book().user_of(former)},
                      share_excess{room_.together().members_of(former), ctx.definition().limit_per_user});
  room_.dissolve_party(former);
}

// ---- waiting --------------------------------------------------------------------------------------------------------

reply event_queue::ask(const entry_time& now, const queue_conditions& sale, const ask_ticket& q) const {
  auto t = entry_of(q.user, q.ticket, sale);
  return t ? reply{reply_for(*t, now, sale)} : refusal{errc::ticket_unknown, {}, {}};
}

void event_queue::on(event_context& ctx, const mark_away& c) {
  auto tickets = c.tickets;
  std::erase_if(tickets, [&](ticket_number t) { return draw_ && draw_->has_replaced(t); });
  if (auto away = room_.mark_away(tickets, ctx.now().log, ctx.is_active(kept_turn_level)); !away.empty()) {
    ctx.record(presence_changed{std::move(away), {}});
    ctx.mark_board_changed();
  }
  ctx.respond(done{});
}

void event_queue::on(event_context& ctx, const queue_conditions& sale, const come_back& c) {
  auto t = entry_to_change(ctx, c.user, c.ticket, sale);
  if (!t)
    return ctx.refuse(errc::ticket_unknown);
  mark_present(ctx, *t);
  ctx.respond(reply_for(*t, ctx.now(), sale));
}

void event_queue::mark_present(event_context& ctx, ticket_number t) {
  if (!room_.come_back(t))
    return;
  ctx.record(presence_changed{{}, {t}});
  ctx.mark_board_changed();
}

void event_queue::on(event_context& ctx, const state_order& c) {
  if (c.statement != order_statement_) {
    order_statement_ = c.statement;
    ctx.record(order_stated{c.statement});
    ctx.mark_board_changed();
  }
  ctx.respond(done{});
}

std::vector<ticket_number> event_queue::draw(const std::string& seed, ticket_number entrants, log_time now) {
  auto anew = book().last();
  auto order = room_.draw(seed, entrants, now);
  for (auto former : order)
    clients_.move(room_.book(), former, {++anew.value}, book().client_of(former));
  return order;
}

std::optional<ticket_number> event_queue::entry_of(const std::string& user, ticket_number t,
                                                   const queue_conditions& sale) const {
  if (!book().contains(t) || book().user_of(t) != user)
    return std::nullopt;
  if (book().state_of(t) != ticket_state::drawn)
    return t;
  auto latest = book().find(user);
  auto last = t <= sale.last_before_phase ? sale.last_before_phase : sale.last_drawn;
  return latest <= last ? latest : t; // otherwise they have joined again, and this entry is over
}

std::optional<ticket_number> event_queue::entry_to_change(event_context& ctx, const std::string& user, ticket_number t,
                                                          const queue_conditions& sale) {
  if (is_renumbering())
    latest_to_change(ctx, user);
  return entry_of(user, t, sale);
}

ticket_number event_queue::latest_to_change(event_context& ctx, std::string_view user) {
  if (is_renumbering())
    draw_->renumber(ctx, {room_, clients_}, book().find(user));
  return book().find(user);
}

ticket_reply event_queue::reply_for(ticket_number t, const entry_time& now, const queue_conditions& sale) const {
  ticket_reply result{t, book().state_of(t), false, now.wall};
  if (auto deadline = room_.deadline_of(t, sale.earliest_resumption))
    result.ends = now.wall + (*deadline - now.log);
  if (auto lane = room_.apart().lane_of(t); is_overflow_lane(lane))
    result.overflow_lane = lane;
  result.reason = book().reason_of(t);
  if (const auto* v = room_.visit_of(t); v != nullptr && v->is_missed) {
    result.is_missed = true;
    result.state = v->back_since ? ticket_state::waiting : ticket_state::admitted;
  }
  return result;
}

// ---- admission ------------------------------------------------------------------------------------------------------

bool event_queue::has_vacancy(const entry_time& now, const queue_conditions& sale) const {
  return is_admitting(sale.phase) && people_to_admit(room_, sale, now.level) > 0;
}

std::optional<log_time> event_queue::next_deadline(const entry_time& now, const queue_conditions& sale) const {
  if (draw_)
    return now.log;
  auto next = room_.next_deadline(now.log, has_vacancy(now, sale), pace(now, sale));
  keep_earliest(next, clients_.next_deadline(book()));
  keep_earliest(next, spare_.state().lists_due);
  return next;
}

void event_queue::on(event_context& ctx, const set_blocked_clients& c) {
  clients_.set_blocks(c);
  ctx.mark_board_changed();
  ctx.respond(done{});
}

void event_queue::end_blocked_visits(event_context& ctx, event_waitlists& waitlists) {
  if (room_.present() == 0 || !clients_.take_unchecked_visits())
    return;
  std::vector<ticket_number> blocked;
  for (const auto& [t, v] : room_.visits())
    if (is_blocked(t, ctx.now().wall))
      blocked.push_back(t);
  for (auto t : blocked)
    evict(ctx, t, {}, waitlists);
}

std::vector<ticket_number> event_queue::promote(event_context& ctx, const queue_conditions& sale,
                                                event_waitlists& waitlists) {
  std::vector<ticket_number> blocked;
  auto loses_turn = [&](ticket_number t) {
    bool loses = is_blocked(t, ctx.now().wall);
    if (loses)
      blocked.push_back(t);
    else // before the pace is asked about the next entry
      clients_.set_flag(room_.book(), t, client_row::slowed, false);
    return loses;
  };
  auto admitted = room_.promote(ctx.now().log, people_to_admit(room_, sale, ctx.now().level),
                                ctx.is_active(queue_rules_level), std::ref(loses_turn), pace(ctx.now(), sale));
  for (auto t : blocked)
    report_end(ctx, {t, ticket_state::expired, false, end_reason::removed}, waitlists);
  return admitted;
}

void event_queue::admit(event_context& ctx, const queue_conditions& sale, event_waitlists& waitlists) {
  if (is_admitting(sale.phase))
    end_blocked_visits(ctx, waitlists);
  if (ctx.is_active(share_level) &&
      spare_.follow_sale(ctx.now().log,
                         allowance_ && (is_admitting(sale.phase) || sale.phase == event_phase::sold_out)))
    clients_.review_all(); // also after the level's activation
  release_slowed(ctx);
  if (by_stock_.start_counting(ctx, room_))
    for (const auto& [t, v] : room_.visits())
      if (v.claimed)
        open_session(ctx, sale, t, v);
  if (is_admitting(sale.phase) && !by_stock_.defers_admission(ctx)) {
    readmit(ctx, sale);
    auto admitted = promote(ctx, sale, waitlists);
    if (!admitted.empty()) {
      ctx.record(users_admitted{admitted});
      ctx.mark_board_changed();
    }
    for (auto t : admitted) {
      begin_turn(ctx, t);
      call_user(ctx, sale, t);
    }
  }
  by_stock_.ask_admitted(ctx, room_, sale.has_owners);
}

void event_queue::begin_turn(const event_context& ctx, ticket_number t) {
  if (ctx.is_active(missed_turn_level))
    room_.keep_turn(t, ctx.now().log);
  by_stock_.note_admitted(ctx, t);
}

bool event_queue::readmit(event_context& ctx, const queue_conditions& sale, std::optional<ticket_number> only) {
  turns_kept record;
  while (auto t = has_vacancy(ctx.now(), sale) ? room_.readmit(ctx.now().log, only) : std::nullopt) {
    record.readmitted.push_back(*t);
    by_stock_.note_admitted(ctx, *t);
  }
  if (record.readmitted.empty())
    return false;
  ctx.record(std::move(record));
  ctx.mark_board_changed();
  return true;
}

void event_queue::call_user(event_context& ctx, const queue_conditions& sale, ticket_number t) const {
  if (ctx.definition().notices != notice_languages::off)
    ctx.record(user_called{t, std::string{book().user_of(t)}, reply_for(t, ctx.now(), sale).ends});
}

void event_queue::on(event_context& ctx, const steer& c) {
  if (room_.steer(ctx.now().log, c.users_per_minute)) {
    ctx.record(event_changed{"steered", room_.steered_rate(), ctx.definition().admission.max_active_users, {}, c.why});
    ctx.mark_board_changed();
  }
  ctx.respond(done{});
}

void event_queue::on(event_context& ctx, const cap_admission& c) {
  if (room_.set_cap(ctx.now().log, c.users_per_minute)) {
    auto cap = c.users_per_minute == 0 ? "no cap" : "at most " + std::to_string(c.users_per_minute) + " users a minute";
    ctx.record(
        event_changed{"capped", room_.rate(), ctx.definition().admission.max_active_users, {}, cap + ": " + c.why});
    ctx.mark_board_changed();
  }
  ctx.respond(done{});
}

void event_queue::on(const event_context&, const holding_changed& t) {
  room_.note_holding(t.ticket, t.holds);
}

void event_queue::on(const event_context& ctx, const entry_stock_changed& t) {
  if (!book().contains(t.stock.entry) || book().user_of(t.stock.entry) != t.user) // the id may be the box office's
    return;
  if (auto seats = clients_.set_stock(room_.book(), t.stock); seats > 0 && allowance_)
    spare_.add_demand(ctx.now().log, seats);
}

// The next two count as a change of stock, which defers admission to the next entry. Otherwise every admission could cause
// another, and the number of supersteps would depend on the queue.

void event_queue::on(const event_context& ctx, const served_changed& t) {
  note_stock_changed(ctx);
  room_.note_served(t.ticket, t.served);
}

void event_queue::on(const event_context& ctx, const person_served& t) {
  note_stock_changed(ctx);
  if (const auto* v = room_.visit_of(t.ticket); v != nullptr && !v->claimed)
    room_.note_served(t.ticket, v->served + 1);
}

// ---- visits ---------------------------------------------------------------------------------------------------------

void event_queue::on(event_context& ctx, const queue_conditions& sale, const claim_turn& c) {
  auto t = entry_to_change(ctx, c.user, c.ticket, sale);
  if (!t)
    return ctx.refuse(errc::ticket_unknown);
  auto current = book().state_of(*t);
  if (current == ticket_state::waiting) {
    mark_present(ctx, *t);
    return ctx.respond(reply_for(*t, ctx.now(), sale));
  }
  if (is_terminal(current))
    return ctx.refuse(errc::ticket_expired, "the turn is over; join again");
  bool first = current == ticket_state::admitted;
  bool is_at_closed_gate = ctx.definition().gate != gate_mode::off && ctx.is_active(kept_turn_level);
  if (room_.count().suspended.visits && (first || is_at_closed_gate || room_.visit_of(*t)->deadline <= ctx.now().log))
    return ctx.refuse(errc::event_not_open, "the sale was postponed; the turn is kept, claim it when the sale opens");
  if (room_.visit_of(*t)->is_missed) {
    if (room_.return_to_turn(*t, ctx.now().log)) {
      ctx.record(turns_kept{.back = {*t}});
      ctx.mark_board_changed();
    }
    if (!readmit(ctx, sale, t))
      return ctx.respond(reply_for(*t, ctx.now(), sale));
  }
  const auto& v = room_.claim(*t, ctx.now(), c.id, c.is_background);
  if (first) {
    auto members = v.frees_party ? room_.together().members_of(*t) : std::vector<std::string>{};
    for (const auto& member : members)
      ctx.send_to_session(member, count_member{*t, c.user});
    open_session(ctx, sale, *t, v, std::move(members));
    ctx.record(turn_claimed{*t});
    entered_.push_back(*t);
    if (ctx.definition().gate != gate_mode::off)
      ctx.mark_board_changed();
  }
  ctx.respond(visit_reply{*t, v.id, v.claimed_at, v.expires_at});
}

void event_queue::open_session(event_context& ctx, const queue_conditions& sale, ticket_number t, const visit& v,
                               std::vector<std::string> members) const {
  const auto& d = ctx.definition();
  std::optional<log_time> set_aside_until;
  if (d.admission.admit_by_stock && ctx.is_active(set_aside_level))
    set_aside_until = std::max(v.deadline - std::chrono::seconds{d.admission.visit_seconds()}, ctx.now().log) +
                      std::chrono::seconds{d.hold_ttl_seconds};
  ctx.send_to_session(
      std::string{book().user_of(t)},
      open_visit{t, v.id, v.deadline,
                 visit_terms{d.limit_per_user, std::chrono::seconds{d.hold_ttl_seconds}, d.hold_extensions_max,
                             std::chrono::seconds{d.payment_window_seconds}, d.keep_active_after_booking, d.currency,
                             d.admission.admit_by_stock, room_.together().others_with(t), sale.routes_holds},
                 std::move(members), set_aside_until});
}

void event_queue::on(event_context& ctx, const queue_conditions& sale, const renew_visits& c) {
  visits_renewed renewed;
  for (auto t : c.tickets) {
    if (ctx.definition().gate != gate_mode::renewed || !room_.renew(t, ctx.now()))
      continue;
    renewed.tickets.push_back(t);
    if (ctx.definition().sells())
      open_session(ctx, sale, t, *room_.visit_of(t));
  }
  if (!renewed.tickets.empty())
    ctx.record(std::move(renewed));
  ctx.respond(done{});
}

void event_queue::on(event_context& ctx, const queue_conditions& sale, const end_visits& c) {
  if (ctx.definition().gate != gate_mode::off)
    for (auto t : c.tickets)
      if (room_.end_soon(t, ctx.now(), end_visits::grace) && ctx.definition().sells())
        open_session(ctx, sale, t, *room_.visit_of(t));
  ctx.respond(done{});
}

// ---- timeouts -------------------------------------------------------------------------------------------------------

void event_queue::expire(event_context& ctx, event_waitlists& waitlists) {
  if (auto missed = room_.miss_turns(ctx.now().log); !missed.empty()) {
    ctx.record(turns_kept{.missed = std::move(missed)});
    ctx.mark_board_changed();
  }
  for (const auto& ended : room_.expire(ctx.now().log))
    report_end(ctx, ended, waitlists);
  clients_.forget(room_.book(), ctx.now().log);
  if (spare_.take_list_recall(ctx.now().log))
    waitlists.reconsider_skipped(errc::too_many_requests);
}

bool event_queue::clear(event_context& ctx, event_waitlists& waitlists) {
  if (is_renumbering())
    return false;
  spare_.follow_sale(ctx.now().log, false);
  for (const auto& ended : room_.expire_all())
    report_end(ctx, ended, waitlists);
  return room_.count().waiting == 0;
}

void event_queue::suspend_timeouts(event_context& ctx, const queue_conditions& sale) {
  if (!ctx.is_active(queue_rules_level))
    return;
  bool is_paused = sale.phase == event_phase::paused;
  bool is_early = is_before_opening(sale.phase) || (is_paused && sale.awaits_draw);
  waiting_room::suspension wanted{is_early || is_paused || is_renumbering(), is_early};
  auto before = room_.suspend(wanted);
  if (sale.phase == event_phase::closed)
    return;
  if (before.waiting && !wanted.waiting)
    room_.restart_waiting(ctx.now().log);
  if (before.visits && !wanted.visits)
    restart_visits(ctx, sale);
}

void event_queue::restart_visits(event_context& ctx, const queue_conditions& sale) {
  constexpr std::size_t entries_per_record = 10'000;
  visits_renewed renewed;
  for (auto t : room_.restart_visits(ctx.now())) {
    const auto& v = *room_.visit_of(t);
    if (v.claimed) {
      if (ctx.is_active(set_aside_level))
        note_stock_changed(ctx); // its session sets stock aside again
      renewed.tickets.push_back(t);
      if (ctx.definition().sells())
        open_session(ctx, sale, t, v);
      if (renewed.tickets.size() == entries_per_record)
        ctx.record(std::exchange(renewed, {}));
    } else {
      call_user(ctx, sale, t);
    }
  }
  if (!renewed.tickets.empty())
    ctx.record(std::move(renewed));
}

// ---- leaving --------------------------------------------------------------------------------------------------------

void event_queue::on(event_context& ctx, const queue_conditions& sale, const leave& c, event_waitlists& waitlists) {
  auto t = entry_to_change(ctx, c.user, c.ticket, sale);
  if (!t)
    return ctx.refuse(errc::ticket_unknown);
  if (!is_terminal(book().state_of(*t)))
    report_end(ctx, room_.end(*t, ticket_state::left), waitlists);
  ctx.respond(done{});
}

void event_queue::on(event_context& ctx, const queue_conditions& sale, const complete_visit& c,
                     event_waitlists& waitlists) {
  auto t = entry_to_change(ctx, c.user, c.ticket, sale);
  if (!t)
    return ctx.refuse(errc::ticket_unknown);
  auto current = book().state_of(*t);
  if (current == ticket_state::waiting)
    return ctx.refuse(errc::not_admitted, "the ticket is still waiting; leave the queue instead");
  if (!is_terminal(current))
    report_end(ctx, room_.end(*t, ticket_state::completed), waitlists);
  ctx.respond(done{});
}

void event_queue::on(event_context& ctx, const queue_conditions& sale, const visit_done& t,
                     event_waitlists& waitlists) {
  if (entry_of(t.user, t.ticket, sale) != t.ticket || is_terminal(book().state_of(t.ticket)))
    return; // the visit expired in this entry
  report_end(ctx, room_.end(t.ticket, ticket_state::completed), waitlists);
}

void event_queue::withdraw(event_context& ctx, const std::string& user, event_waitlists& waitlists) {
  if (auto t = latest_to_change(ctx, user))
    if (auto current = book().state_of(t); current == ticket_state::waiting || current == ticket_state::admitted)
      report_end(ctx, room_.end(t, ticket_state::left), waitlists);
}

void event_queue::evict(event_context& ctx, ticket_number t, const std::string& by, event_waitlists& waitlists) {
  auto entry = t;
  auto state = book().state_of(t);
  if (draw_ && draw_->has_replaced(t) && (state == ticket_state::waiting || state == ticket_state::drawn))
    if (auto latest = latest_to_change(ctx, std::string{book().user_of(t)}); draw_->has_given(latest))
      entry = latest;
  if (!is_terminal(book().state_of(entry)))
    report_end(ctx, room_.end(entry, by.empty() ? ticket_state::expired : ticket_state::left, end_reason::removed),
               waitlists);
  if (clients_.holds_any(t))
    ctx.send_to_session(std::string{book().user_of(t)}, end_holds{t, by});
}

void event_queue::report_end(event_context& ctx, const ended_ticket& ended, event_waitlists& waitlists) {
  clients_.end(room_.book(), ended.ticket);
  if (draw_)
    draw_->remove(ended.ticket);
  if (ended.reason != end_reason::none && ctx.is_active(kept_turn_level))
    room_.book().set_reason(ended.ticket, ended.reason);
  ctx.mark_board_changed();
  ctx.record(ticket_ended{ended.ticket, ended.state});
  if (!ended.was_active)
    return;
  waitlists.reconsider_skipped(errc::in_a_party);
  exited_.push_back(ended.ticket);
  bool keeps_holds = ended.state == ticket_state::expired && ctx.is_active(lasting_hold_level);
  ctx.send_to_session(std::string{book().user_of(ended.ticket)}, close_visit{ended.ticket, keeps_holds});
}

// ---- the serving board ----------------------------------------------------------------------------------------------

void event_queue::describe(board_update& board, const entry_time& now, const queue_conditions& sale) const {
  const auto& count = room_.count();
  board.now_serving = count.now_serving;
  board.last_ticket = book().last();
  // Whoever waits when the sale closes is told that it is over, and no longer counts.
  board.waiting = sale.phase == event_phase::closed ? 0 : count.waiting;
  board.active = room_.active();
  board.admitted_total = count.admitted_total;
  board.completed_total = count.completed_total;
  board.admission.users_per_minute = room_.rate();
  board.admission_cap = room_.rate_cap();
  board.back.assign(room_.absent().back().begin(), room_.absent().back().end());
  board.servable = servable_entries(room_, sale, now.level);
  board.order_statement = order_statement_;
  board.lane_turns = count.turns;
  if (now.level < share_level)
    board.overflow_waits_ms = room_.overflow_waits(now.log);
  else if (allowance_)
    board.spare = spare_.outlook(now.log, supply_of(sale.stock), sale.seats_per_buyer);
  board.keeps_turns = now.level >= missed_turn_level;
  board.missed_turns = room_.missed();
  board.blocks_digest = clients_.state().blocks_digest;
}

void event_queue::take_changes(board_update& board) {
  board.gone = room_.take_gone();
  auto absent = room_.take_absences();
  board.away = std::move(absent.away);
  board.not_away = std::move(absent.not_away);
  auto in_lanes = room_.take_lanes();
  board.in_lanes = std::move(in_lanes.tickets);
  board.lanes = std::move(in_lanes.lanes);
  board.waits_ms = room_.take_waits();
  auto turnover = room_.take_turnover();
  board.admitted = std::move(turnover.admitted);
  board.vacated = std::move(turnover.vacated);
  board.entered = std::exchange(entered_, {});
  board.exited = std::exchange(exited_, {});
}

void event_queue::take_snapshot(board_update& board) {
  board.full = true;
  board.gone = room_.all_gone(is_renumbering());
  for (const auto& [t, absence] : room_.absent().all())
    if (!absence.is_back)
      board.away.push_back(t);
  for (const auto& [t, place] : room_.apart().all()) {
    board.in_lanes.push_back(t);
    board.lanes.push_back(place.lane);
  }
  announce_visits();
  board.entered = std::exchange(entered_, {});
  board_update superseded;
  take_changes(superseded);
}

} // namespace sluice::domain
