// Holds: seats or places set aside for an admitted user.
#include "api/http/login/address_check.hpp"
#include "api/http/public/hold_request.hpp"
#include "api/http/requests/rebooking_request.hpp"
#include "api/http/routes.hpp"
#include "base/core/hash/hash.hpp"
#include "base/core/text/text_id.hpp"
#include "platform/views/json/item_view.hpp"
#include "platform/views/json/views.hpp"

#include <algorithm>

namespace sluice::http::routes {

namespace {

void answer_hold(bridge& b, const call_ptr& c, const domain::reply& reply, unsigned status) {
  if (const auto* why = std::get_if<domain::refusal>(&reply))
    return b.fail(c, *why);
  const auto& h = std::get<domain::hold_reply>(reply);
  // The event may have changed since the call began. Seat indexes never change, so the newest plan names every seat.
  auto plan = c->event->plan();
  net::response r;
  r.status = status;
  json::json_writer w{r.body};
  views::write_hold(w, plan ? *plan : *c->plan, h);
  if (status == 201)
    r.field("Location", "/api/v1/events/" + c->plan->definition().id + "/holds/" + to_text(h.hold));
  b.answer(c, std::move(r));
}

void propose_hold(bridge& b, const call_ptr& c, const domain::request_hold& command) {
  b.propose_once(c, command, [&b, c](const domain::reply& reply, log_index) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return refuse_hold(b, c, *why);
    answer_hold(b, c, reply, 201);
  });
}

/// The session refuses it, unless it is a repeat, which finds the old items pinned or replaced by its first attempt.
void refuse_unless_held(bridge& b, const call_ptr& c, domain::request_hold command, const error& why) {
  command.refused = why.code;
  command.refusal_detail = why.detail;
  propose_hold(b, c, command);
}

/// Within one event, the buyer's session has the old booking and checks it. For another date, the bridge asks that date's.
void hold_as_replacement(bridge& b, const call_ptr& c, domain::request_hold command, const json::document& replaces) {
  auto request = read_replacement(b, c, replaces, domain::refund_source::buyer);
  if (!request)
    return;
  command.replaces = request->old;
  if (request->old.event == c->event->number())
    return propose_hold(b, c, command);
  auto owner = b.auth().verify(request->token);
  if (!owner || owner->event != request->old.event || b.auth().is_outdated(*c, *owner))
    return b.fail(c, errc::reservation_unknown,
                  "/replaces/token must be the buyer's token for the old booking's event");
  if (auto blocked = b.filter().check_block_list(*c, {owner->event, owner->user, {}, {}}))
    return b.answer(c, std::move(*blocked));
  add_pin(b, c, *request, reservation_id{command.hold.bytes}, hash_of(command.once.key) ^ command.once.request[0]);
  auto hold = [&b, c, command](replacement_request checked, const domain::change_preview&) mutable {
    command.replaces = std::move(checked.old);
    propose_hold(b, c, command);
  };
  auto refuse = [&b, c, command](const error& why) { refuse_unless_held(b, c, command, why); };
  check_address(b, c, *owner, request->old.reservation, [&b, c, old = *request, user = owner->user, hold, refuse] {
    prepare_replacement(b, c, old, user, {hold, refuse});
  });
}

void make_hold(bridge& b, const call_ptr& c) {
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  auto once = b.once(c, *body);
  if (!once)
    return b.fail(c, once.why());
  std::optional<json::document> replaces;
  if (auto found = std::ranges::find(body->fields, "replaces", &json::document_field::name);
      found != body->fields.end()) {
    replaces = std::move(found->value);
    body->fields.erase(found);
  }
  auto command = prepare_hold(b, c, *body, std::move(*once));
  if (command && replaces && replaces->is != json::document::kind::null)
    hold_as_replacement(b, c, std::move(*command), *replaces);
  else if (command)
    propose_hold(b, c, *command);
}

void show_hold(bridge& b, const call_ptr& c) {
  auto id = hold_in_path(*c);
  if (!id)
    return b.fail(c, id.why());
  b.partitions().ask(session_of(c), domain::ask_hold{*id},
                     [&b, c](const domain::reply& reply, log_index) { answer_hold(b, c, reply, 200); });
}

void list_holds(bridge& b, const call_ptr& c) {
  b.partitions().ask(session_of(c), domain::ask_reservations{}, [&b, c](const domain::reply& reply, log_index) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b.fail(c, *why);
    auto holds = std::get<domain::reservations_reply>(reply).holds;
    std::stable_sort(holds.begin(), holds.end(), [](const auto& x, const auto& y) { return x.expires > y.expires; });
    auto plan = c->event->plan();
    std::string text;
    json::json_writer w{text};
    w.begin_object().key("holds").begin_array();
    for (const auto& hold : holds)
      views::write_hold(w, plan ? *plan : *c->plan, hold);
    w.end_array();
    if (!c->plan->definition().buyer_groups.empty())
      views::write_buyer_groups(w, std::get<domain::reservations_reply>(reply).groups);
    w.end_object();
    b.answer_json(c, 200, std::move(text));
  });
}

void extend_hold(bridge& b, const call_ptr& c) {
  auto id = hold_in_path(*c);
  if (!id)
    return b.fail(c, id.why());
  if (!b.passes_limits(c, domain::limited_call::hold, c->who.user))
    return;
  auto body = optional_json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  std::vector<json::document_error> mistakes;
  json::object_reader{*body, "", mistakes}.finish();
  if (!b.accept(c, mistakes))
    return;
  // Requests with the same Idempotency-Key extend the hold once; without a key, each request extends it.
  auto request = c->req.has_idempotency_key ? idempotency_key(c->req) : hex(crypto::random_bytes<8>());
  if (!request)
    return b.fail(c, request.why());
  b.partitions().propose(session_of(c), domain::extend_hold{c->who.id, *id, std::move(*request)},
                         [&b, c](const domain::reply& reply, log_index) { answer_hold(b, c, reply, 200); });
}

void release_hold(bridge& b, const call_ptr& c) {
  auto id = hold_in_path(*c);
  if (!id)
    return b.fail(c, id.why());
  b.partitions().propose(session_of(c), domain::release_hold{c->who.id, *id},
                         [&b, c](const domain::reply& reply, log_index) {
                           if (const auto* why = std::get_if<domain::refusal>(&reply))
                             return b.fail(c, *why);
                           net::response r;
                           r.status = 204;
                           b.answer(c, std::move(r));
                         });
}

} // namespace

result<hold_id> hold_in_path(const call& c) {
  auto id = hold_id_from(c.parameters[1]);
  if (!id || id->event() != c.event->number())
    return error{errc::hold_unknown, "there is no such hold"};
  return *id;
}

std::vector<route> hold_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  constexpr preconditions admitted{.event = true, .token = token_need::admission};
  constexpr preconditions holder{.event = true, .token = token_need::admission, .for_offers = true};
  constexpr preconditions visitor{.event = true, .token = token_need::any, .for_offers = true};
  return {
      {get, "/api/v1/events/{event}/holds", kind::none, {}, list_holds, visitor},
      {post, "/api/v1/events/{event}/holds", kind::json, {}, make_hold, idempotent_step(domain::limited_call::hold)},
      {get, "/api/v1/events/{event}/holds/{hold}", kind::none, {}, show_hold, holder},
      {post, "/api/v1/events/{event}/holds/{hold}/extend", kind::optional_json, {}, extend_hold, admitted},
      {delete_, "/api/v1/events/{event}/holds/{hold}", kind::none, {}, release_hold, holder},
  };
}

} // namespace sluice::http::routes
