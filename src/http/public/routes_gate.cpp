// The gate for a site that stays as it is: its proxy asks here, for every request, whether whoever sends it is inside.
#include "auth/gate_pass.hpp"
#include "http/presence.hpp"
#include "http/routes.hpp"
#include "http/ticket_calls.hpp"
#include "net/way_back.hpp"

namespace sluice::http::routes {

namespace {

/// Whose visit the request belongs to, as its cookie or token says, and when that was given; no ticket: nobody's.
gate_pass pass_of(bridge& b, const call_ptr& c) {
  auto event = c->event->number();
  if (auto cookie = c->req.cookie_named(gate_cookie(c->plan->definition().id)); !cookie.empty())
    if (auto pass = b.auth().gate().verify(cookie, event))
      return {event, c->event->current(pass->ticket), pass->given};
  if (auto who = b.auth().recognise(*c))
    return {event, c->event->current(who->ticket), who->is == claims::kind::admission ? who->issued : wall_time{}};
  return {event, {}, {}};
}

/// A browser goes to the waiting page and comes back from there; whatever else asks gets the status.
void turn_away(bridge& b, const call_ptr& c, errc why, std::string_view detail, const ticket_view* place) {
  auto page = c->req.parameter("page").value_or("");
  bool goes_to_page = is_own_path(page) && c->req.accept.find("text/html") != std::string::npos;
  response r;
  if (goes_to_page) {
    r.status = 302;
    const auto& from = c->req.forwarded_uri;
    const auto& id = c->plan->definition().id;
    r.field("Location", page + "?event=" + id + (is_own_path(from) ? "&to=" + percent_encoded(from) : std::string{}) +
                            "#/event/" + id);
  } else {
    r = problem(why, detail, c->request_id, c->req.path);
  }
  if (place != nullptr) {
    if (!c->event->is_stale())
      r.field("X-Queue-Position", std::to_string(place->users_ahead + 1));
    r.field("Retry-After", std::to_string((poll_after_ms(*place) + 999) / 1000));
  }
  b.answer(c, std::move(r));
}

void let_pass(bridge& b, const call_ptr& c, ticket_number t) {
  response r;
  r.status = 204;
  if (t)
    r.field("X-Queue-Ticket", std::to_string(t.value));
  b.answer(c, std::move(r));
}

void gate(bridge& b, const call_ptr& c) {
  if (!b.has_secrets(c))
    return;
  const auto& d = c->plan->definition();
  if (d.gate == domain::gate_mode::off)
    return b.fail(c, errc::not_found, "this event does not protect another site: set `gate` in its file");
  if (d.gate_when_down == domain::gate_failure::open) // for a gate that finds no node at all
    c->limit_fields = "X-Gate-When-Down: open\r\n";
  // Proxies turn a 503 into an error page, so a node without news still answers, from what it knew last. The header
  // tells the built-in gate to look for a better node.
  bool fails_open =
      d.gate_when_down == domain::gate_failure::open && b.services().node.health->is_leaderless(c->event->number());
  if (fails_open || c->event->is_stale())
    c->limit_fields += "X-Stale: true\r\n";
  if (!b.services().models.bans()->empty())
    if (auto blocked = b.filter().check_block_list(*c, b.filter().caller_of(*c, {})))
      return turn_away(b, c, errc::client_blocked, "blocked for a while", nullptr);
  if (d.admission.mode == domain::admission_mode::off)
    return let_pass(b, c, {}); // nobody has to queue
  auto pass = pass_of(b, c);
  bool is_inside = pass.ticket && c->event->with_board([&](const auto& board) { return board.is_inside(pass.ticket); });
  if (is_inside || (pass.ticket && is_fresh_pass(pass.given, b.clock().wall()))) {
    if (d.gate == domain::gate_mode::renewed)
      c->event->visits_used().used(pass.ticket);
    return let_pass(b, c, pass.ticket);
  }
  if (fails_open) {
    auto who = b.filter().caller_of(*c, {});
    auto client =
        pass.ticket ? "ticket " + std::to_string(pass.ticket.value) : who.named_by(domain::limit_scope::address);
    c->event->passed_unchecked().note(client, b.clock().wall());
    return let_pass(b, c, pass.ticket);
  }
  auto place = pass.ticket ? look_up(*c->event, pass.ticket) : std::nullopt;
  if (place && place->state == domain::ticket_state::waiting) {
    if (auto who = b.auth().recognise(*c)) {
      who->ticket = c->event->current(who->ticket);
      note_presence(b.partitions(), *c->event, *who);
    }
    return turn_away(b, c, errc::not_admitted, "the turn has not come yet", &*place);
  }
  turn_away(b, c, errc::unauthenticated, "join the queue and claim your turn first", nullptr);
}

} // namespace

std::vector<route> gate_routes() {
  using enum boost::beast::http::verb;
  return {{get, "/api/v1/events/{event}/gate", body_kind::none, {}, gate, an_event}};
}

} // namespace sluice::http::routes
