// The waiting room: watch one's place, claim the turn, leave. For joining see routes_join.cpp.
#include "api/http/gate_cookie.hpp"
#include "api/http/presence.hpp"
#include "api/http/public/intent_calls.hpp"
#include "api/http/public/shared_answers.hpp"
#include "api/http/push/push_hub.hpp"
#include "api/http/routes.hpp"
#include "api/http/ticket_calls.hpp"
#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"
#include "base/json/times.hpp"
#include "platform/views/json/progress_view.hpp"
#include "platform/views/json/views.hpp"

#include <algorithm>

namespace sluice::http::routes {

namespace {

void own_ticket(bridge& b, const call_ptr& c) {
  auto wait = query_wait(c->req, b.limits().wait_max);
  if (!wait)
    return b.fail(c, wait.why());
  if (!is_from_hidden_page(c->req))
    note_presence(b.partitions(), *c->event, c->who);
  auto until = b.clock().steady() + *wait;
  auto first = [&b, c, wait = *wait, until](const views::ticket_view& v) {
    auto tag = views::etag_of(v);
    bool same = net::names_tag(c->req.if_none_match, tag);
    if (wait.count() > 0 && (same || c->req.if_none_match.empty())) {
      wait_for_change(b, c, tag, until);
    } else if (same) {
      net::response r;
      r.status = 304;
      r.field("ETag", tag);
      b.answer(c, std::move(r));
    } else {
      answer_ticket(b, c, v, 200, {});
    }
    return true;
  };
  if (auto v = views::look_up(*c->event, c->who.ticket))
    first(*v);
  else
    ask_leader(b, c, first);
}

void own_ticket_stream(bridge& b, const call_ptr& c) {
  b.pushes().add_ticket_stream(c);
}

void own_ticket_socket(bridge& b, const call_ptr& c) {
  if (!boost::beast::iequals(c->req.upgrade, "websocket") || c->req.websocket_version != "13" ||
      c->req.websocket_key.empty())
    return b.fail(c, errc::bad_request,
                  "this route requires WebSocket version 13; server-sent events are at …/queue/stream");
  b.pushes().add_ticket_socket(c);
}

void heartbeat(bridge& b, const call_ptr& c) {
  note_presence(b.partitions(), *c->event, c->who);
  net::response r;
  r.status = 204;
  b.answer(c, std::move(r));
}

/// Answers 202 for a ticket that is still waiting, or an error if its turn can no longer come.
void answer_not_yet(bridge& b, const call_ptr& c, const views::ticket_view& v) {
  if (domain::is_terminal(v.state))
    return b.fail(c, errc::ticket_expired, "the turn was missed, or the event is closed");
  answer_ticket(b, c, v, 202, {});
}

void answer_visit(bridge& b, const call_ptr& c, const domain::visit_reply& visit, log_index version, bool waited,
                  const domain::reply* held) {
  auto who = b.auth().admission_claims(*c, visit);
  net::response r;
  json::json_writer w{r.body};
  w.begin_object().field("admissionToken", b.admit(*c, who)).field("state", "ACTIVE");
  w.field("ticketNumber", visit.ticket.value).field("expiresAt", json::to_text(who.expires));
  write_intent_outcome(w, *c->plan, held);
  w.field("version", version).end_object();
  if (waited)
    r.field("Preference-Applied", "wait");
  if (c->plan->definition().gate != domain::gate_mode::off)
    give_gate_pass(b, c, visit.ticket, r);
  b.answer(c, std::move(r));
}

void begin_visit(bridge& b, const call_ptr& c, const domain::visit_reply& visit, log_index version, bool waited) {
  hold_intent(b, c, visit, [&b, c, visit, version, waited](const domain::reply* held) {
    answer_visit(b, c, visit, version, waited, held);
  });
}

/// Claims the turn. If it has not come, waits up to `wait` and claims once more; an empty `wait` answers at once.
void propose_claim(bridge& b, const call_ptr& c, std::optional<std::chrono::milliseconds> wait, bool waited) {
  auto id = admission_id{crypto::random_bytes<16>()};
  bool is_unseen = is_from_hidden_page(c->req);
  b.partitions().propose(event_of(c), domain::claim_turn{c->who.user, c->who.ticket, id, is_unseen},
                         [&b, c, wait, waited](const domain::reply& reply, log_index version) {
                           if (const auto* why = std::get_if<domain::refusal>(&reply))
                             return b.fail(c, *why);
                           if (const auto* ticket = std::get_if<domain::ticket_reply>(&reply)) {
                             if (!wait)
                               return answer_not_yet(b, c, views::combine(*c->event, *ticket, version));
                             return await_turn(b, c, *wait, [&b, c](const views::ticket_view& v) {
                               if (v.state == domain::ticket_state::waiting || domain::is_terminal(v.state))
                                 return answer_not_yet(b, c, v);
                               propose_claim(b, c, std::nullopt, true);
                             });
                           }
                           begin_visit(b, c, std::get<domain::visit_reply>(reply), version, waited);
                         });
}

/// A claim before the turn asks for the place as a poll does. False: the call was answered.
bool is_within_poll_limits(bridge& b, const call_ptr& c) {
  return c->plan->own_poll_limits().empty() || !views::look_up(*c->event, c->who.ticket) ||
         b.passes_limits(c, domain::limited_call::poll, c->who.user);
}

void claim(bridge& b, const call_ptr& c) {
  if (is_within_poll_limits(b, c))
    b.filter().challenge(c, domain::challenge_policy::on_score, c->who.user,
                         [&b, c] { propose_claim(b, c, preferred_wait(c->req, b.limits().wait_max), false); });
}

template <class Command>
void finish_ticket(bridge& b, const call_ptr& c) {
  b.partitions().propose(event_of(c), Command{c->who.user, c->who.ticket},
                         [&b, c](const domain::reply& reply, log_index) {
                           if (const auto* why = std::get_if<domain::refusal>(&reply))
                             return b.fail(c, *why);
                           net::response r;
                           r.status = 204;
                           b.answer(c, std::move(r));
                         });
}

void complete(bridge& b, const call_ptr& c) {
  finish_ticket<domain::complete_visit>(b, c);
}

void leave(bridge& b, const call_ptr& c) {
  finish_ticket<domain::leave>(b, c);
}

void status(bridge& b, const call_ptr& c) {
  net::response r;
  r.body = views::status_json(*c->event, *c->plan);
  r.cacheable = true;
  r.field("Cache-Control", "public, max-age=1");
  b.answer(c, std::move(r));
}

/// Built twice a second, however often the queue changes. Its time lets clients recognise a stale cache.
void progress(bridge& b, const call_ptr& c) {
  auto revision = [now = b.clock().steady()] { return std::to_string(now.time_since_epoch() / milliseconds{500}); };
  answer_shared(b, c, cached_body(b, *c, "progress", revision, [&] { return views::progress_json(*c->event); }));
}

void status_stream(bridge& b, const call_ptr& c) {
  b.pushes().add_status_stream(c);
}

} // namespace

std::vector<route> queue_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  constexpr preconditions visitor{.event = true, .token = token_need::any};
  constexpr preconditions queued{.event = true, .token = token_need::queue};
  constexpr preconditions present{.event = true, .token = token_need::any, .current = true};
  constexpr preconditions poll{
      .event = true, .token = token_need::any, .limit = domain::limited_call::poll, .current = true};
  return {
      {post, "/api/v1/events/{event}/queue", kind::optional_json, {}, join, an_event},
      {get, "/api/v1/events/{event}/queue", kind::none, {}, own_ticket, poll},
      {delete_, "/api/v1/events/{event}/queue", kind::none, {}, leave, visitor},
      {post, "/api/v1/events/{event}/queue/admission", kind::optional_json, {}, claim, queued},
      {post, "/api/v1/events/{event}/queue/complete", kind::optional_json, {}, complete, visitor},
      {post, "/api/v1/events/{event}/queue/heartbeat", kind::optional_json, {}, heartbeat, present},
      {get, "/api/v1/events/{event}/queue/stream", kind::none, {}, own_ticket_stream, poll},
      {get, "/api/v1/events/{event}/queue/ws", kind::none, {}, own_ticket_socket, poll},
      {get, "/api/v1/events/{event}/progress", kind::none, {}, progress, a_current_event},
      {get, "/api/v1/events/{event}/status", kind::none, {}, status, a_current_event},
      {get, "/api/v1/events/{event}/status/stream", kind::none, {}, status_stream, a_current_event},
  };
}

} // namespace sluice::http::routes
