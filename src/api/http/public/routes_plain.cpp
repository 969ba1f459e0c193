// The line without JavaScript: pages that ask for themselves again. Seats are chosen on the page proper.
#include "api/http/gate_cookie.hpp"
#include "api/http/public/plain_page.hpp"
#include "api/http/routes.hpp"
#include "api/http/ticket_calls.hpp"
#include "base/core/text/markup.hpp"
#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"
#include "base/json/times.hpp"
#include "base/net/way_back.hpp"
#include "domain/model/definition/lookups.hpp"
#include "formats/languages/event_languages.hpp"

#include <algorithm>

namespace sluice::http::routes {

using i18n::msg;
using i18n::plural_msg;

namespace {

/// Kept by browsers for this page alone, and for what else is in its folder.
std::string cookie_for(const call_ptr& c) {
  return "sluice-line-" + c->plan->definition().id;
}

/// The page with the form sets this cookie, and the form's address begins with the marker. A post with the marker but without the
/// cookie comes from a browser that could not keep a place.
constexpr std::string_view probe_cookie = "sluice-cookies";
constexpr std::string_view probe_marker = "probe&";

std::string cookie_field(const call_ptr& c, std::string_view name, std::string_view value) {
  return std::string{name} + '=' + std::string{value} + "; HttpOnly; SameSite=Lax" + (c->req.secure ? "; Secure" : "");
}

std::string query_without_marker(const call_ptr& c) {
  return c->req.query.substr(c->req.query.starts_with(probe_marker) ? probe_marker.size() : 0);
}

/// This page once more, with the way back to where its reader came from.
std::string address_of(const call_ptr& c) {
  auto query = query_without_marker(c);
  return "./" + c->plan->definition().id + (query.empty() ? "" : "?" + query);
}

void go_to_line(bridge& b, const call_ptr& c, const std::string& token) {
  net::response r;
  r.status = 303;
  r.field("Location", address_of(c));
  if (!token.empty())
    r.field("Set-Cookie", cookie_field(c, cookie_for(c), token));
  b.answer(c, std::move(r));
}

/// Fills c->who from the cookie. False: this browser has no place in the line.
bool has_place(bridge& b, const call_ptr& c) {
  auto token = c->req.cookie_named(cookie_for(c));
  if (token.empty() || !b.has_secrets(c))
    return false;
  auto who = b.auth().verify(token);
  if (!who || !who->ticket || who->event != c->event->number() || b.auth().is_outdated(*c, *who))
    return false;
  c->token = std::string{token};
  c->who = std::move(*who);
  c->who.ticket = c->event->current(c->who.ticket);
  return true;
}

/// What shows that somebody is no robot needs JavaScript.
void ask_for_script(bridge& b, const call_ptr& c) {
  plain_page page{c};
  page.paragraph(page.say(msg(
      "This event asks browsers to show that they are no robots, which needs JavaScript. Turn it on, or use another device.")));
  page.answer(b, page.say(msg("JavaScript is needed")));
}

void ask_for_cookies(bridge& b, const call_ptr& c) {
  plain_page page{c};
  page.paragraph(page.say(msg(
      "Your browser blocks cookies, so your position in line cannot be kept. Allow cookies for this site, then try again.")));
  page.link(address_of(c), page.say(msg("Try again")));
  page.answer(b, page.say(msg("This site needs cookies")));
}

void tell_of_block(bridge& b, const call_ptr& c) {
  plain_page page{c};
  page.paragraph(page.say(msg("The organiser has blocked this device or account for a while.")));
  page.answer(b, page.say(msg("Not at the moment")), 60);
}

void ask_for_patience(bridge& b, const call_ptr& c, net::response refused) {
  plain_page page{c};
  page.paragraph(
      page.say(msg("This page was loaded too often. Your position is kept, and the page refreshes itself.")));
  page.answer(b, page.say(msg("One moment")), 5, std::move(refused));
}

/// For a position that this node cannot tell. The page keeps the 503, so that a proxy tries another node.
void show_reconnecting(bridge& b, const call_ptr& c, net::response refused) {
  plain_page page{c};
  page.paragraph(
      page.say(msg("Your position in line cannot be shown just now. It is kept, and this page refreshes itself.")));
  page.answer(b, page.say(msg("Reconnecting")), 3, std::move(refused));
}

/// The turn has come: back to the site, with the cookie that opens its gate.
void enter_site(bridge& b, const call_ptr& c) {
  if (b.filter().check_block_list(*c, b.filter().caller_of(*c, c->who.user)))
    return tell_of_block(b, c);
  if (b.filter().needs_challenge(*c, domain::challenge_policy::on_score, c->who.user))
    return ask_for_script(b, c);
  domain::claim_turn claim{c->who.user, c->who.ticket, admission_id{crypto::random_bytes<16>()}};
  b.partitions().propose(event_of(c), claim, [&b, c](const domain::reply& reply, log_index) {
    const auto* visit = std::get_if<domain::visit_reply>(&reply);
    if (visit == nullptr) {
      plain_page page{c};
      page.paragraph(page.say(msg("This page refreshes itself. Leave it open.")));
      return page.answer(b, page.say(msg("One moment")), 3);
    }
    auto back = net::way_back(c->req.query);
    net::response r;
    r.status = 303;
    r.field("Location", back.empty() ? "/" : back);
    give_gate_pass(b, c, visit->ticket, r);
    b.answer(c, std::move(r));
  });
}

std::string explain(const plain_page& page, const views::ticket_view& v, views::unknown_wait why) {
  switch (why) {
  case views::unknown_wait::draw:
    if (v.in_draw.value_or(false))
      return page.say(msg("Positions are drawn when the sale opens."));
    return page.say(
        msg("You joined after entry to the draw had closed. Your position is behind everybody in the draw."));
  case views::unknown_wait::paused:
    return page.say(msg("The sale is paused. You keep your position."));
  case views::unknown_wait::opening_delayed:
    return page.say(msg("The opening is delayed. You keep your position."));
  case views::unknown_wait::standby:
  case views::unknown_wait::sold_out:
    return page.say(msg("You are on stand-by: everything may be sold when your turn comes."));
  case views::unknown_wait::may_sell_out:
    return page.say(msg("plain", "The event may sell out before your turn comes."));
  case views::unknown_wait::closed:
  case views::unknown_wait::measuring:
    break;
  }
  return page.say(msg("The wait is not known yet."));
}

std::string wait_text(const plain_page& page, const views::wait_estimate& wait) {
  auto minutes = wait.shown_minutes();
  if (minutes == 0)
    return page.say(msg("less than a minute"));
  return page.words().counted(plural_msg("about {count} minute", "about {count} minutes"), minutes);
}

/// A queue that only protects a site has no date.
void add_heading(plain_page& page, const domain::event_definition& d, const std::string& name) {
  auto date = d.sells() ? page.time(d.starts_at, d.time_zone) : std::string{};
  if (!name.empty() || !date.empty())
    page.paragraph(page.name(name) + (name.empty() || date.empty() ? "" : " · ") + date);
}

void tell_of_wait(plain_page& page, const domain::event_definition& d, const views::ticket_view& v, wall_time now) {
  bool opens_later = v.opens_at && *v.opens_at > now;
  if (v.is_slowed) {
    auto why = d.has_verified_users()
                   ? msg("You have made several holds without booking, so you wait in a slower line.")
                   : msg("Many people have joined from your network, so you wait in a slower line.");
    page.paragraph(page.say(why) + ' ' + page.say(msg("Others go first, even if they join later.")));
  }
  if (v.wait.unknown && !(v.is_slowed && v.wait.unknown == views::unknown_wait::draw))
    page.paragraph(explain(page, v, *v.wait.unknown));
  if (opens_later && v.wait.unknown != views::unknown_wait::draw)
    page.paragraph(page.say(msg("People are let in when the sale opens.")));
  page.add("<dl class=\"facts\">");
  if (!v.in_draw.value_or(false) && !v.is_slowed)
    page.fact(page.say(msg("Your position in line")), page.number(v.users_ahead + 1));
  page.fact(page.say(msg("People in line")), page.number(v.waiting));
  if (opens_later)
    page.fact(page.say(msg("The sale opens")), page.time(*v.opens_at, d.time_zone));
  if (!v.wait.unknown)
    page.fact(page.say(msg("Estimated wait")), wait_text(page, v.wait));
  page.add("</dl>");
}

/// Where the organiser's site vouches for people, only that site can join for them.
void offer_to_join(plain_page& page, const call_ptr& c, std::string_view label) {
  using enum domain::identity_mode;
  auto identity = c->plan->definition().identity;
  auto action = markup_escaped('?' + std::string{probe_marker} + query_without_marker(c));
  if (identity == anonymous || identity == trusted)
    page.add("<form method=\"post\" action=\"" + action + "\"><button class=\"main\">" + markup_escaped(label) +
             "</button></form>");
  else if (!c->plan->definition().provider.login.empty())
    page.paragraph(page.say(msg("Signing in for this event needs JavaScript. Turn it on, or use another device.")));
  else
    page.paragraph(page.say(msg("plain", "Join this line on the organiser's own website.")));
}

std::string explain_end(const plain_page& page, domain::end_reason reason) {
  switch (reason) {
  case domain::end_reason::wait_limit:
    return page.say(msg("The longest waiting time ended before you entered."));
  case domain::end_reason::away:
    return page.say(msg("You were away when your turn came, and did not return in time."));
  case domain::end_reason::turn_missed:
    return page.say(msg("You did not enter in time."));
  case domain::end_reason::visit_over:
    return page.say(msg("The time for your visit has ended."));
  case domain::end_reason::listed:
    return page.say(msg("You are on the waiting list"));
  case domain::end_reason::removed:
  case domain::end_reason::none:
    break;
  }
  return page.say(msg("Staff have removed everybody at your network address from the line."));
}

void show_place(bridge& b, const call_ptr& c, const views::ticket_view& v) {
  plain_page page{c};
  const auto& d = c->plan->definition();
  add_heading(page, d, d.name);
  if (!v.text.empty())
    page.add("<p class=\"message\" dir=\"auto\">" +
             markup_escaped(languages::local_version(d, page.words().language(), v.text)) + "</p>");
  using state = domain::ticket_state;
  bool is_early = v.phase == domain::event_phase::prequeue || v.phase == domain::event_phase::scheduled;
  if (v.state == state::admitted && is_early) {
    page.paragraph(page.say(msg("Your turn is kept until the sale opens. This page refreshes itself.")));
    if (v.opens_at)
      page.add("<dl class=\"facts\">")
          .fact(page.say(msg("The sale opens")), page.time(*v.opens_at, d.time_zone))
          .add("</dl>");
    return page.answer(b, page.say(msg("The sale is postponed")), views::poll_after_ms(v) / 1'000);
  }
  if (v.state == state::admitted || v.state == state::active) {
    if (d.gate != domain::gate_mode::off)
      return enter_site(b, c);
    auto link = root_for(*c) + "#/continue/" + d.id + "/" + std::to_string(c->who.ticket.value) + "/" + c->token;
    page.paragraph(page.say(
        msg("Seats are chosen on a page that needs JavaScript. Turn it on, or open this link on another device.")));
    page.add("<dl class=\"facts\">");
    page.fact(page.say(msg("Enter before")), page.time(v.ends, d.time_zone));
    page.add("</dl>");
    page.link(link, page.say(msg("plain", "Choose seats")));
    return page.answer(b, page.say(msg("plain", "It is your turn")), 15);
  }
  if (domain::is_terminal(v.state)) {
    if (v.reason != domain::end_reason::none)
      page.paragraph(explain_end(page, v.reason));
    offer_to_join(page, c, page.say(msg("Join again")));
    return page.answer(b, page.say(msg("Your position in this line has ended")));
  }
  tell_of_wait(page, d, v, b.clock().wall());
  page.add("<dl class=\"facts\">");
  auto seconds = std::max(v.claim_window_seconds, v.kept_away_seconds);
  page.fact(page.say(msg("Time to enter at your turn")),
            seconds < 120 ? page.words().counted(plural_msg("{count} second", "{count} seconds"), seconds)
                          : page.words().counted(plural_msg("{count} minute", "{count} minutes"), seconds / 60));
  page.add("</dl>");
  page.paragraph(page.say(msg("This page refreshes itself. Leave it open.")));
  constexpr std::uint32_t shortest = 3;
  page.answer(b, page.say(msg("You are in line")), std::max(views::poll_after_ms(v) / 1'000, shortest));
}

/// What the page says of seats, before anybody waits for nothing.
void add_needs(plain_page& page, const domain::event_definition& d) {
  if (d.gate == domain::gate_mode::off)
    page.paragraph(page.say(msg(
        "You can wait here without JavaScript. To choose seats when it is your turn you will need it, here or on another device.")));
}

/// Why nobody can join.
std::string reason_for(const plain_page& page, errc why) {
  switch (why) {
  case errc::event_not_open:
    return page.say(msg("Nobody can join yet: the sale opens later."));
  case errc::event_closed:
    return page.say(msg("The sale has ended, or takes nobody new."));
  case errc::not_eligible:
    return page.say(msg("None of the remaining phases of the sale is open to you."));
  case errc::sold_out:
    return page.say(msg("plain", "Everything is sold."));
  default:
    return page.say(msg("plain", "Try again in a moment."));
  }
}

void tell_of_own_phase(bridge& b, const call_ptr& c, const domain::sale_phase& phase) {
  plain_page page{c};
  const auto& zone = c->plan->definition().time_zone;
  page.paragraph(page.say(msg("Your phase has not begun yet.")));
  page.add("<dl class=\"facts\">")
      .fact(page.say(msg("plain", "Your phase")), phase.name.empty() ? phase.id : page.name(phase.name));
  if (phase.opens_at && phase.pre_queue_seconds > 0)
    page.fact(page.say(msg("The line opens")), page.time(*phase.queue_opens_at(), zone));
  if (phase.opens_at)
    page.fact(page.say(msg("The sale opens")), page.time(*phase.opens_at, zone));
  page.add("</dl>");
  offer_to_join(page, c, page.say(msg("Try again")));
  page.answer(b, page.say(msg("You cannot join yet")));
}

void tell_of_refusal(bridge& b, const call_ptr& c, const domain::refusal& refused) {
  if (refused.rule && refused.rule->kind == domain::rule_kind::phase)
    if (const auto* phase = domain::find_by_id(c->plan->definition().phases, refused.rule->id))
      return tell_of_own_phase(b, c, *phase);
  plain_page page{c};
  page.paragraph(reason_for(page, refused.why));
  if (refused.why == errc::not_eligible)
    return page.answer(b, page.say(msg("You cannot join")));
  offer_to_join(page, c, page.say(msg("Try again")));
  page.answer(b, page.say(msg("Nobody can join just now")), 30);
}

std::optional<errc> why_nobody_joins(const views::serving_board& board) {
  using enum domain::event_phase;
  auto phase = board.figures().phase;
  if (phase == scheduled)
    return errc::event_not_open;
  return phase == closed || phase == draining ? std::optional{errc::event_closed} : std::nullopt;
}

/// Unlike `ask_leader`, this answers a missing leader with a page that refreshes itself.
void show_place_from_leader(bridge& b, const call_ptr& c) {
  b.partitions().ask(event_of(c), domain::ask_ticket{c->who.user, c->who.ticket},
                     [&b, c](const domain::reply& reply, log_index version) {
                       const auto* refused = std::get_if<domain::refusal>(&reply);
                       if (const auto* told = std::get_if<domain::ticket_reply>(&reply)) {
                         c->event->note_current(c->who.ticket, told->ticket);
                         return show_place(b, c, views::combine(*c->event, *told, version));
                       }
                       if (net::status_of(refused->why) == 503)
                         show_reconnecting(b, c,
                                           net::problem(refused->why, refused->detail, c->request_id, c->req.path));
                       else
                         b.fail(c, *refused);
                     });
}

void line(bridge& b, const call_ptr& c) {
  if (has_place(b, c)) {
    note_presence(b.partitions(), *c->event, c->who);
    if (c->event->is_stale())
      return show_reconnecting(b, c, b.stale_problem(*c));
    if (auto refused = b.filter().check(*c, domain::limited_call::poll, c->who.user))
      return ask_for_patience(b, c, std::move(*refused));
    if (auto v = views::look_up(*c->event, c->who.ticket))
      return show_place(b, c, *v);
    return show_place_from_leader(b, c);
  }
  plain_page page{c};
  const auto& d = c->plan->definition();
  add_heading(page, d, d.venue);
  if (d.challenge == domain::challenge_policy::at_join)
    return ask_for_script(b, c);
  if (auto why = d.sells() ? std::nullopt : c->event->with_board(why_nobody_joins)) {
    page.paragraph(reason_for(page, *why));
    if (auto opens = domain::phase_at(d, b.clock().wall())->opens_at; *why == errc::event_not_open && opens)
      page.add("<dl class=\"facts\">")
          .fact(page.say(msg("The sale opens")), page.time(*opens, d.time_zone))
          .add("</dl>");
    page.paragraph(page.say(msg("This page refreshes itself. Leave it open.")));
    return page.answer(b, page.name(d.name), 15);
  }
  add_needs(page, d);
  offer_to_join(page, c, page.say(msg("Join the line")));
  net::response r;
  r.field("Set-Cookie", cookie_field(c, probe_cookie, "1"));
  page.answer(b, page.name(d.name), 0, std::move(r));
}

void join_line(bridge& b, const call_ptr& c) {
  if (!b.has_secrets(c))
    return;
  using enum domain::identity_mode;
  auto identity = c->plan->definition().identity;
  if (identity != anonymous && identity != trusted)
    return go_to_line(b, c, {});
  bool keeps_cookies = !c->req.cookie_named(probe_cookie).empty() || !c->req.cookie_named(cookie_for(c)).empty();
  if (c->req.query.starts_with(probe_marker) && !keeps_cookies)
    return ask_for_cookies(b, c);
  joiner j;
  // Whoever has joined before stays the same person: the limit per user counts their earlier purchases.
  j.user =
      has_place(b, c) ? c->who.user : (identity == anonymous ? "v-" : "guest-") + base32(crypto::random_bytes<15>());
  if (auto refused = b.filter().check(*c, domain::limited_call::join, j.user)) {
    if (refused->status == net::status_of(errc::client_blocked))
      return tell_of_block(b, c);
    plain_page page{c};
    page.paragraph(
        page.say(msg("Too many people join from your network at once. Wait a little, then go back and press again.")));
    return page.answer(b, page.say(msg("One moment")));
  }
  if (b.filter().needs_challenge(*c, domain::challenge_policy::at_join, j.user))
    return ask_for_script(b, c);
  propose_join(b, c, j, [&b, c, j](const domain::reply& reply, log_index) {
    if (const auto* ticket = std::get_if<domain::ticket_reply>(&reply))
      return go_to_line(b, c, queue_token(b, c, j, ticket->ticket));
    tell_of_refusal(b, c, std::get<domain::refusal>(reply));
  });
}

void events(bridge& b, const call_ptr& c) {
  plain_page page{c};
  auto query = net::link_query(c->req.query, net::own_parameter(c->req.query, "lang"));
  page.add("<ul>");
  for (const auto& event : b.services().models.all())
    if (auto plan = event->summary())
      page.add("<li><a href=\"plain/" + plan->definition().id + query + "\">" +
               markup_escaped(plan->definition().name) + "</a></li>");
  page.add("</ul>").answer(b, page.say(msg("Events")));
}

} // namespace

std::vector<route> plain_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  return {
      {get, "/plain", kind::none, {}, events},
      {get, "/plain/{event}", kind::none, {}, line, an_event},
      {post, "/plain/{event}", kind::optional_json, {}, join_line, an_event},
  };
}

} // namespace sluice::http::routes
