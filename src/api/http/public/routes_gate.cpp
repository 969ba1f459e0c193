// The gate check: a site's proxy asks here, for every request, whether its sender may pass.
#include "api/http/gate_cookie.hpp"
#include "api/http/instant_entry.hpp"
#include "api/http/presence.hpp"
#include "api/http/routes.hpp"
#include "api/http/ticket_calls.hpp"
#include "api/http/unattended.hpp"
#include "base/core/gate_cookies.hpp"
#include "base/core/hash/hash.hpp"
#include "base/core/text/percent_encoding.hpp"
#include "base/net/way_back.hpp"
#include "platform/auth/gate_pass.hpp"
#include "platform/views/site_access.hpp"

namespace sluice::http::routes {

namespace {

/// What a request shows of its place in this event.
struct gate_credentials {
  std::optional<auth::gate_pass> pass;
  std::optional<auth::claims> token;
  ticket_number visit; // that one of them names, and that is running

  ticket_number ticket() const { return token ? token->ticket : pass ? pass->ticket : ticket_number{}; }
};

gate_credentials credentials_of(bridge& b, const call_ptr& c) {
  gate_credentials shown;
  auto note_visit = [&](ticket_number& ticket, wall_time given) {
    ticket = c->event->current(ticket);
    if (auth::is_fresh_pass(given, b.clock().wall()) ||
        c->event->with_board([&](const auto& board) { return board.is_inside(ticket); }))
      shown.visit = ticket;
  };
  if (auto cookie = c->req.cookie_named(gate_cookie(c->plan->definition().id)); !cookie.empty())
    shown.pass = b.auth().gate().verify(cookie, c->event->number());
  if (shown.pass && has_ended(b.services().models, *shown.pass))
    shown.pass.reset();
  if (shown.pass)
    note_visit(shown.pass->ticket, shown.pass->given);
  if (shown.visit)
    return shown;
  shown.token = b.auth().recognise(*c);
  if (!shown.token && !c->req.authorization.empty() && !c->req.queue_token.empty()) {
    c->req.authorization.clear(); // it is meant for the site
    shown.token = b.auth().recognise(*c);
  }
  if (shown.token)
    note_visit(shown.token->ticket,
               shown.token->is == auth::claims::kind::admission ? shown.token->issued : wall_time{});
  return shown;
}

/// The proxy passes the check's Set-Cookie on to the visitor. Without that, every request would begin a visit.
bool may_begin_visit(const call& c) {
  return c.req.parameter("enter") == "1";
}

bool is_blocked_at_gate(bridge& b, const call_ptr& c, const abuse::caller& who, const gate_credentials& shown) {
  if (b.filter().check_block_list(*c, who))
    return true;
  return shown.pass && !shown.pass->device.empty() &&
         b.filter().check_block_list(*c, {who.event, {}, shown.pass->device, who.address});
}

/// A person's page view goes to the waiting page, and comes back from there. Any other request gets the status: a
/// redirected form would end in a 200, and look delivered.
net::response gate_refusal(const call_ptr& c, errc why, std::string_view detail) {
  auto page = c->req.parameter("page").value_or("");
  const auto& verb = c->req.forwarded_method;
  bool is_page_view =
      c->req.accept.find("text/html") != std::string::npos && (verb.empty() || verb == "GET" || verb == "HEAD");
  if (bool is_alone = is_unattended(c->req); is_alone || !net::is_own_path(page) || !is_page_view) {
    auto refusal = net::problem(why, detail, c->request_id, c->req.path);
    if (is_alone)
      refusal.field("X-Gate-Unattended", "true");
    return refusal;
  }
  const auto& from = c->req.forwarded_uri;
  const auto& id = c->plan->definition().id;
  auto location = page + "?event=" + id;
  if (net::is_own_path(from))
    location += "&to=" + fully_percent_encoded(from);
  // A Location without a fragment lets the browser keep the visitor's own.
  if (!net::is_own_path(from) || !may_begin_visit(*c))
    location += "#/event/" + id;
  net::response r;
  r.status = 302;
  r.field("Location", location).field("X-Robots-Tag", "noindex");
  return r;
}

void send_to_queue(bridge& b, const call_ptr& c, bool has_room) {
  auto r = gate_refusal(c, errc::unauthenticated, "join the queue and claim your turn first");
  if (has_room)
    r.field("X-Gate-Room", "true");
  r.field("X-Gate-Fragment", "keep"); // for gates of version 1.1
  b.answer(c, std::move(r));
}

void keep_waiting(bridge& b, const call_ptr& c, const views::ticket_view& place) {
  auto r = gate_refusal(c, errc::not_admitted, "the turn has not come yet");
  if (!c->event->is_stale())
    r.field("X-Queue-Position", std::to_string(place.users_ahead + 1));
  r.field("Retry-After", std::to_string((views::poll_after_ms(place) + 999) / 1000));
  b.answer(c, std::move(r));
}

/// For the pages that the built-in gate writes itself.
std::string languages_field(const domain::event_definition& event) {
  std::string field;
  for (const auto& language : event.languages) {
    field.append(field.empty() ? "X-Gate-Languages: " : ",").append(language.tag);
    field.append(language.messages_digest.empty() ? "" : "=").append(language.messages_digest);
  }
  return field.empty() ? field : field + "\r\n";
}

net::response gate_approval(ticket_number ticket) {
  net::response r;
  r.status = 204;
  if (ticket)
    r.field("X-Queue-Ticket", std::to_string(ticket.value));
  return r;
}

/// No other site may end a visit from within its own page.
bool ends_visit(const net::request& check) {
  bool is_embedded = check.fetch_site == "cross-site" && check.fetch_dest != "document";
  return check.parameter("end") == "1" && !is_embedded && check.purpose.empty();
}

/// Counts the request as a use of the visit. Tells the proxy the visit's timeout, and how often a lasting connection must
/// ask again.
net::response use_visit(const call_ptr& c, ticket_number visit) {
  const auto& d = c->plan->definition();
  auto timeout_ms = std::uint64_t{d.admission.visit_seconds()} * 1'000;
  auto r = gate_approval(visit);
  r.field("X-Gate-Visit-Ms", std::to_string(timeout_ms));
  if (d.gate == domain::gate_mode::renewed)
    r.field("X-Gate-Renew-Ms", std::to_string(timeout_ms / 4));
  if (ends_visit(c->req))
    c->event->visits_ended().used(visit);
  if (is_background(c->req))
    return r;
  c->event->heard_of(visit);
  if (d.gate == domain::gate_mode::renewed)
    c->event->visits_used().used(visit);
  return r;
}

void admit_visitor(bridge& b, const call_ptr& c, const abuse::caller& who, ticket_number visit) {
  auto client = gate_client(who, c->req);
  if (!c->event->visit_clients().admit(visit, hash_of(client.network.text(), client.agent), b.clock().steady())) {
    // Not a redirect: the waiting page would claim the same visit, and send the visitor back here.
    auto r =
        net::problem(errc::forbidden, "too many clients use this visit at once; each must join the queue by itself",
                     c->request_id, c->req.path);
    r.field("X-Gate-Refusal", "overshared");
    return b.answer(c, std::move(r));
  }
  c->event->new_visitors().confirm(visit);
  b.answer(c, use_visit(c, visit));
}

void admit_newcomer(bridge& b, const call_ptr& c, const abuse::caller& who) {
  enter_at_once(b, c, who, [&b, c](const instant_visit& visit) {
    if (!visit.passes)
      return send_to_queue(b, c, true);
    auto r = visit.ticket ? use_visit(c, visit.ticket) : gate_approval({});
    if (visit.ticket) {
      give_gate_pass(b, c, visit.ticket, r);
      r.field("X-Queue-Token", visit.token);
    } else if (!visit.probe.empty()) {
      r.field("Set-Cookie",
              gate_probe_cookie(c->plan->definition().id) + '=' + visit.probe + std::string{gate_cookie_attributes});
    }
    if (visit.ticket || !visit.probe.empty())
      r.field("X-Gate-Cache-Control", "private, no-cache");
    b.answer(c, std::move(r));
  });
}

void gate(bridge& b, const call_ptr& c) {
  if (!b.has_secrets(c))
    return;
  const auto& d = c->plan->definition();
  if (d.gate == domain::gate_mode::off)
    return b.fail(c, errc::not_found, "this event does not protect another site: set `gate` in its file");
  if (d.gate_when_down == domain::gate_failure::open) // for a gate that finds no node at all
    c->extra_fields = "X-Gate-When-Down: open\r\n";
  c->extra_fields += languages_field(d);
  // Proxies turn a 503 into an error page, so a node without news still answers, from what it knew last. The header
  // tells the built-in gate to look for a better node.
  bool fails_open = d.gate_when_down == domain::gate_failure::open &&
                    (b.services().node.health->is_leaderless(c->event->number()) ||
                     c->event->with_board([](const views::serving_board& board) { return board.is_suspended(); }));
  bool is_stale = c->event->is_stale();
  if (fails_open || is_stale)
    c->extra_fields += "X-Stale: true\r\n";
  auto who = b.filter().caller_of(*c, {});
  auto shown = credentials_of(b, c);
  if (is_blocked_at_gate(b, c, who, shown))
    return b.answer(c, gate_refusal(c, errc::client_blocked, "blocked for a while"));
  if (d.admission.mode == domain::admission_mode::off && c->event->with_board(views::is_open_to_all))
    return b.answer(c, gate_approval({}));
  bool is_closed = c->event->with_board(views::suspends_visits);
  if (shown.visit && !is_closed)
    return admit_visitor(b, c, who, shown.visit);
  auto ticket = shown.ticket();
  if (fails_open) {
    auto client = ticket ? "ticket " + std::to_string(ticket.value) : who.named_by(domain::limit_scope::address);
    c->event->passed_unchecked().note(client, b.clock().wall());
    return b.answer(c, gate_approval(ticket));
  }
  auto place = ticket ? views::look_up(*c->event, ticket) : std::nullopt;
  if (place && place->state == domain::ticket_state::waiting) {
    if (shown.token)
      note_presence(b.partitions(), *c->event, *shown.token);
    return keep_waiting(b, c, *place);
  }
  bool has_room = !is_stale && c->event->with_board(views::has_room_now);
  if (has_room && may_begin_visit(*c))
    return admit_newcomer(b, c, who);
  send_to_queue(b, c, has_room);
}

} // namespace

std::vector<route> gate_routes() {
  using enum boost::beast::http::verb;
  return {{get, "/api/v1/events/{event}/gate", body_kind::none, {}, gate, an_event}};
}

} // namespace sluice::http::routes
