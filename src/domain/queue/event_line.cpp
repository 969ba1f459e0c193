// The event's part that deals with the people in its line.
#include "base/core/planted.hpp"
#include "domain/event/event.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

/// Queue entries have 32-bit numbers that are never used again, and a raffle gives everybody a second one.
constexpr std::uint32_t queue_entries_max = 1'000'000'000;

/// Every join brings its claims, but a code is given only once. Only these groups end with a new queue entry.
std::vector<std::string> groups_without_codes(const event_definition& d) {
  std::vector<std::string> ids;
  for (const auto& group : d.buyer_groups)
    if (group.codes.empty())
      ids.push_back(group.id);
  return ids;
}

refusal unknown_access_code() {
  return {errc::bad_value, "accessCode: there is no such code", {}};
}

} // namespace

void event::lapse(const moment& at, effects& out) {
  for (const auto& ended : room_.expire(at.now.log))
    note_end(ended, out);
}

void event::conclude(ticket_number t, ticket_state state, effects& out) {
  note_end(room_.end(t, state), out);
}

void event::note_end(const ended_ticket& ended, effects& out) {
  board_changed_ = true;
  out.emplace_back(fact{ticket_ended{ended.ticket, ended.state}});
  if (!ended.was_active)
    return;
  head_.lists.reconsider_skipped(errc::in_a_party);
  if (!is_planted(planted::gate_stays_open))
    exited_.push_back(ended.ticket);
  const auto session = entity_ref::of_session(number_, std::string{room_.book().user_of(ended.ticket)});
  out.emplace_back(tell{session, close_visit{ended.ticket}});
}

void event::on(const moment& at, const join& c, effects& out) {
  if (at.now.level >= identity_level && definition().identity != identity_mode::trusted && !c.proven) {
    // The bridge has yet to hear that the event asks for more than a name.
    out.push_back(answer{refusal{errc::node_not_ready, "the event has just changed how people join; try again", {}}});
    return;
  }
  auto known = room_.book().find(c.user);
  bool live = known && !is_terminal(room_.book().state_of(known));
  auto lane = lane_of(c, live ? known : ticket_number{});
  if (auto why = !live                               ? why_not_join(at, c, lane.has_value())
                 : at.now.level >= queue_rules_level ? why_not_rejoin(known, c, lane)
                                                     : std::nullopt) {
    out.push_back(answer{std::move(*why)});
    return;
  }
  if (live) {
    welcome_back(known, out);
  } else if (at.now.level >= queue_rules_level) {
    dissolve_former_party(c.user, out);
    for (const auto& member : c.party)
      dissolve_former_party(member, out);
  }
  auto joined =
      room_.join(c.user, at.now.log, may_pass(at.now.wall) && room_in_stock(at.now) > 0, c.party, lane.value_or(0));
  auto groups = groups_of(c);
  auto revoked = known && !live ? groups_without_codes(definition()) : std::vector<std::string>{};
  if (!groups.empty() || !revoked.empty())
    out.push_back(tell{entity_ref::of_session(number_, c.user), groups_granted{groups, std::move(revoked)}});
  if (joined.created) {
    out.push_back(fact{user_joined{joined.ticket, c.user, c.party, lane.value_or(0), groups}});
    if (joined.passed_at_once) {
      out.push_back(fact{users_admitted{{joined.ticket}}});
      note_unasked(at, joined.ticket);
    }
    board_changed_ = true;
  }
  auto reply = reply_for(joined.ticket, at.now);
  reply.passed_at_once = reply.state != ticket_state::waiting;
  reply.groups = std::move(groups);
  out.push_back(answer{reply});
}

std::optional<refusal> event::why_not_join(const moment& at, const join& c, bool has_lane) const {
  const auto& d = definition();
  switch (phase(at.now.wall)) {
  case event_phase::scheduled:
    return refusal{errc::event_not_open,
                   d.pre_queue_seconds > 0 ? "nobody can join yet; the queue opens before the sale does"
                                           : "the sale has not opened yet",
                   {}};
  case event_phase::closed:
    return refusal{errc::event_closed, "the sale is over", {}};
  case event_phase::sold_out:
    if (!head_.lists.pools().empty())
      break; // a queue entry is how somebody gets a token for the waiting lists
    return refusal{errc::sold_out, "every seat is sold", {}};
  default:
    break;
  }
  if (head_.draining)
    return refusal{errc::event_closed, "new joins are no longer accepted; users in the queue are still served", {}};
  if (d.admission.mode == admission_mode::reject)
    return refusal{errc::line_full, "new joins are rejected for now", {}};
  if (room_.is_full())
    return refusal{errc::line_full, "the queue is full", {}};
  if (at.now.level >= queue_bound_level && room_.book().last().value >= queue_entries_max)
    return refusal{errc::line_full, "the event has used all of its queue numbers", {}};
  // Before shares were recorded, keeping people apart was the only way to keep their limits.
  bool has_shares = at.now.level >= queue_rules_level && !is_planted(planted::keeps_party_bound);
  if (room_.together().has(c.user) && (!has_shares || room_.is_queued(c.user)))
    return refusal{errc::in_a_party, "they share the place of somebody who joined for them", {}};
  if (!c.party.empty() && c.party.size() >= d.party_size)
    return refusal{errc::bad_value,
                   d.party_size < 2 ? "the event takes no parties"
                                    : "a party has at most " + std::to_string(d.party_size) + " people",
                   {}};
  if (!has_lane)
    return unknown_access_code();
  for (const auto& other : c.party)
    if (other == c.user || (has_shares ? room_.is_queued(other) : room_.counts_already(other, c.user)))
      return refusal{errc::in_a_party, "somebody of the party has a place already", {}};
  return std::nullopt;
}

std::optional<refusal> event::why_not_rejoin(ticket_number t, const join& c, std::optional<std::uint32_t> lane) const {
  if (is_planted(planted::ignores_rejoin))
    return std::nullopt;
  if (!lane)
    return unknown_access_code();
  // Once the ticket is admitted, a code has nothing left to do.
  if (!c.access_code.empty() && room_.book().state_of(t) == ticket_state::waiting && room_.apart().lane_of(t) != *lane)
    return refusal{errc::already_queued,
                   "accessCode: this user already waits in another lane; leave the queue, and join again with the code",
                   {}};
  const auto& members = room_.together().members_of(t);
  if (!c.party.empty() && !std::is_permutation(c.party.begin(), c.party.end(), members.begin(), members.end()))
    return refusal{
        errc::already_queued,
        "party: this user is already in the queue alone or with others; leave the queue, and join again with the party",
        {}};
  return std::nullopt;
}

void event::dissolve_former_party(const std::string& user, effects& out) {
  auto former = room_.together().ticket_of(user);
  if (!former)
    return;
  out.push_back(tell{entity_ref::of_session(number_, std::string{room_.book().user_of(former)}),
                     share_excess{room_.together().members_of(former), definition().limit_per_user}});
  room_.dissolve_party(former);
}

void event::on(const moment& at, const leave& c, effects& out) {
  auto ticket = own(c.user, c.ticket);
  if (!ticket) {
    out.push_back(answer{refusal{errc::ticket_unknown, {}, {}}});
    return;
  }
  static_cast<void>(at);
  if (!is_terminal(room_.book().state_of(*ticket)))
    conclude(*ticket, ticket_state::left, out);
  out.push_back(answer{done{}});
}

void event::on(const moment& at, const claim_turn& c, effects& out) {
  auto ticket = own(c.user, c.ticket);
  if (!ticket) {
    out.push_back(answer{refusal{errc::ticket_unknown, {}, {}}});
    return;
  }
  auto state = room_.book().state_of(*ticket);
  if (state == ticket_state::waiting) {
    welcome_back(*ticket, out);
    out.push_back(answer{reply_for(*ticket, at.now)});
    return;
  }
  if (is_terminal(state)) {
    out.push_back(answer{refusal{errc::ticket_expired, "the turn is over; join again", {}}});
    return;
  }
  bool first = state == ticket_state::admitted;
  if (room_.count().suspended.visits && (first || room_.visit_of(*ticket)->deadline <= at.now.log)) {
    out.push_back(answer{
        refusal{errc::event_not_open, "the sale was postponed; the turn is kept, claim it when the sale opens", {}}});
    return;
  }
  const auto& v = room_.claim(*ticket, at.now, c.id);
  if (first) {
    auto members = v.frees_party ? room_.together().members_of(*ticket) : std::vector<std::string>{};
    for (const auto& member : members)
      out.push_back(tell{entity_ref::of_session(number_, member), count_member{*ticket, c.user}});
    open_session(*ticket, v, std::move(members), out);
    out.push_back(fact{turn_claimed{*ticket}});
    entered_.push_back(*ticket);
    board_changed_ = board_changed_ || definition().gate != gate_mode::off;
  }
  out.push_back(answer{visit_reply{*ticket, v.id, v.claimed_at, v.expires_at}});
}

void event::open_session(ticket_number t, const visit& v, std::vector<std::string> members, effects& out) const {
  const auto& d = definition();
  out.push_back(tell{
      entity_ref::of_session(number_, std::string{room_.book().user_of(t)}),
      open_visit{t, v.id, v.deadline,
                 visit_terms{d.limit_per_user, std::chrono::seconds{d.hold_ttl_seconds}, d.hold_extensions_max,
                             std::chrono::seconds{d.payment_window_seconds}, d.keep_active_after_booking, d.currency,
                             d.admission.admit_by_stock, room_.together().others_with(t), head_.terms_told.routed},
                 std::move(members)}});
}

void event::on(const moment& at, const renew_visits& c, effects& out) {
  visits_renewed renewed;
  for (auto t : c.tickets) {
    if (definition().gate != gate_mode::renewed || !room_.renew(t, at.now))
      continue;
    renewed.tickets.push_back(t);
    if (definition().sells())
      open_session(t, *room_.visit_of(t), {}, out);
  }
  if (!renewed.tickets.empty())
    out.push_back(fact{std::move(renewed)});
  out.push_back(answer{done{}});
}

void event::on(const moment& at, const complete_visit& c, effects& out) {
  static_cast<void>(at);
  auto ticket = own(c.user, c.ticket);
  if (!ticket) {
    out.push_back(answer{refusal{errc::ticket_unknown, {}, {}}});
    return;
  }
  auto state = room_.book().state_of(*ticket);
  if (state == ticket_state::waiting) {
    out.push_back(answer{refusal{errc::not_admitted, "the ticket is still waiting; leave the queue instead", {}}});
    return;
  }
  if (!is_terminal(state))
    conclude(*ticket, ticket_state::completed, out);
  out.push_back(answer{done{}});
}

reply event::ask(const entry_time& now, const event_query& q) const {
  if (!founded())
    return refusal{errc::event_unknown, {}, {}};
  if (const auto* wanted = std::get_if<ask_owner>(&q))
    return owner_of(wanted->reservation);
  if (const auto* wanted = std::get_if<ask_entry_owners>(&q))
    return owners_of(wanted->entry);
  if (const auto* wanted = std::get_if<ask_waiting_list>(&q))
    return list_entries(now, *wanted);
  if (std::holds_alternative<ask_retention>(q))
    return retention_reply{retention_due(), room_.book().last()};
  const auto& c = std::get<ask_ticket>(q);
  auto ticket = own(c.user, c.ticket);
  return ticket ? reply{reply_for(*ticket, now)} : refusal{errc::ticket_unknown, {}, {}};
}

// ---- who is away ----------------------------------------------------------------------------------------------------

void event::on(const moment& at, const mark_away& c, effects& out) {
  if (auto away = room_.mark_away(c.tickets, at.now.log); !away.empty()) {
    out.push_back(fact{presence_changed{std::move(away), {}}});
    board_changed_ = true;
  }
  out.push_back(answer{done{}});
}

void event::on(const moment& at, const come_back& c, effects& out) {
  auto ticket = own(c.user, c.ticket);
  if (!ticket) {
    out.push_back(answer{refusal{errc::ticket_unknown, {}, {}}});
    return;
  }
  welcome_back(*ticket, out);
  out.push_back(answer{reply_for(*ticket, at.now)});
}

void event::on(const moment& at, const steer& c, effects& out) {
  if (room_.steer(at.now.log, c.users_per_minute)) {
    out.push_back(
        fact{event_changed{"steered", room_.steered_rate(), definition().admission.max_active_users, {}, c.why}});
    board_changed_ = true;
  }
  out.push_back(answer{done{}});
}

void event::on(const moment& at, const cap_admission& c, effects& out) {
  if (room_.set_cap(at.now.log, c.users_per_minute)) {
    auto cap = c.users_per_minute == 0 ? "no cap" : "at most " + std::to_string(c.users_per_minute) + " users a minute";
    out.push_back(
        fact{event_changed{"capped", room_.rate(), definition().admission.max_active_users, {}, cap + ": " + c.why}});
    board_changed_ = true;
  }
  out.push_back(answer{done{}});
}

void event::configure_room(const moment& at, effects& out) {
  room_.change_lane_weights(lane_weights(definition()));
  if (auto back = room_.configure(at.now.log, definition().admission); !back.empty())
    out.push_back(fact{presence_changed{{}, std::move(back)}});
}

void event::welcome_back(ticket_number t, effects& out) {
  if (!room_.come_back(t))
    return;
  out.push_back(fact{presence_changed{{}, {t}}});
  board_changed_ = true;
}

// ---- derived --------------------------------------------------------------------------------------------------------

std::optional<ticket_number> event::own(const std::string& user, ticket_number t) const {
  const auto& book = room_.book();
  if (!book.contains(t) || book.user_of(t) != user)
    return std::nullopt;
  if (book.state_of(t) != ticket_state::drawn)
    return t;
  auto latest = book.find(user);
  return latest <= head_.raffle.given ? latest : t; // they joined again since: this one is over
}

void event::note_admitted(const moment& at, const std::vector<ticket_number>& tickets, effects& out) {
  out.push_back(fact{users_admitted{tickets}});
  board_changed_ = true;
  for (auto t : tickets) {
    call_user(at, t, out);
    note_unasked(at, t);
  }
}

void event::call_user(const moment& at, ticket_number t, effects& out) const {
  if (definition().notices != notice_languages::off)
    out.push_back(fact{user_called{t, std::string{room_.book().user_of(t)}, reply_for(t, at.now).ends}});
}

} // namespace sluice::domain
