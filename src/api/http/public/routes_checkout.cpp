// External checkout: the shop's server pins a hold, takes the money itself, and books the hold. These routes need a key with
// the role `caller`, and no token of the buyer.
#include "api/http/public/contact_request.hpp"
#include "api/http/public/shop_calls.hpp"
#include "api/http/requests/exchange_request.hpp"
#include "api/http/session_lookup.hpp"
#include "base/core/text/ascii.hpp"
#include "base/core/text/text_id.hpp"
#include "domain/model/money.hpp"
#include "platform/views/json/returned_items.hpp"

#include <algorithm>

namespace sluice::http::routes {

namespace {

template <class Command>
void propose_for_hold(bridge& b, const call_ptr& c, const Command& command) {
  with_owner(b, c, command.hold, errc::hold_unknown,
             [&b, c, command](const shop_session& session) { propose_for_shop(b, c, session, command); });
}

reservation_id new_reservation_for(const hold_id& hold) {
  return make_routed_id<reservation_id>(hold.slot(), hold.event(), crypto::random_bytes<14>(), hold.queue_entry());
}

void begin_shop_checkout(bridge& b, const call_ptr& c) {
  auto hold = hold_in_path(*c);
  if (!hold)
    return b.fail(c, hold.why());
  auto body = optional_json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  std::vector<json::document_error> mistakes;
  json::object_reader{*body, "", mistakes}.finish();
  if (!b.accept(c, mistakes) || !has_external_checkout(b, c))
    return;
  std::chrono::seconds window{c->plan->definition().checkout_seconds};
  domain::begin_external_checkout command{*hold, new_reservation_for(*hold), window};
  with_owner(b, c, *hold, errc::hold_unknown, [&b, c, command](const shop_session& session) {
    if (auto blocked = b.filter().check_block_list(*c, {c->event->number(), session.user}))
      return b.answer(c, std::move(*blocked));
    propose_for_shop(b, c, session, command);
  });
}

void end_shop_checkout(bridge& b, const call_ptr& c) {
  auto hold = hold_in_path(*c);
  if (!hold)
    return b.fail(c, hold.why());
  propose_for_hold(b, c, domain::release_external{*hold});
}

/// The session checks the event's `payment`, so that a repeat gets its answer even after that setting has changed.
void book_for_shop(bridge& b, const call_ptr& c) {
  auto hold = hold_in_path(*c);
  if (!hold)
    return b.fail(c, hold.why());
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  views::restore_integer(*body, "amount");
  domain::book_external command{*hold, new_reservation_for(*hold), {}};
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  read_order_id(r, command.order_id);
  command.contact = read_contact(r, *c->plan);
  command.contact.name = read_buyer_name(r, *c->plan);
  auto late_items = read_order_parts(*c->plan, *body, r, mistakes);
  r.read("amount", command.amount, 0, domain::amount_max, true).read("currency", command.currency).finish();
  command.currency = ascii_upper_case(command.currency); // Stripe writes "eur"
  if (!b.accept(c, mistakes))
    return;
  // The items matter only if the hold has ended. One that the event file no longer has must not fail a hold that lives.
  if (late_items)
    command.late_items = std::move(*late_items);
  command.is_keyed = true;
  propose_for_hold(b, c, command);
}

void show_order(bridge& b, const call_ptr& c) {
  auto id = reservation_id_from(c->parameters[1]);
  if (!id || id->event() != c->event->number())
    return b.fail(c, errc::reservation_unknown, "the event has no such reservation");
  with_owner(b, c, *id, errc::reservation_unknown, [&b, c, id = *id](const shop_session& session) {
    b.partitions().ask(
        session, domain::ask_reservation{id},
        [&b, c, user = session.user](const domain::reply& reply, log_index) { answer_shop(b, c, user, reply); });
  });
}

void refund_for_shop(bridge& b, const call_ptr& c) {
  auto id = reservation_id_from(c->parameters[1]);
  if (!id || id->event() != c->event->number())
    return b.fail(c, errc::reservation_unknown, "the event has no such reservation");
  auto key = idempotency_key(c->req);
  if (!key)
    return b.fail(c, key.why());
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  domain::refund_reservation command{
      .reservation = *id, .key = *key, .source = domain::refund_source::shop, .by = c->key_name};
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  auto parts = read_order_parts(*c->plan, *body, r, mistakes, views::removed_areas::passed_on);
  r.read("amount", command.amount, 0, domain::amount_max)
      .read("allSeats", command.all_seats)
      .read("keepOffSale", command.change.keeps_off_sale)
      .read("reason", command.reason);
  if (command.reason.size() > domain::reason_max)
    r.fail("reason", "must be at most " + std::to_string(domain::reason_max) + " bytes");
  if (command.all_seats && parts && !parts->empty())
    r.fail("allSeats", "cannot be combined with seats or an area");
  if (!command.all_seats && !command.amount && parts && parts->empty() && mistakes.empty())
    r.fail("amount", "name seats, an area and a quantity, an amount, or \"allSeats\": true", errc::missing_field);
  r.finish();
  if (!b.accept(c, mistakes))
    return;
  if (!parts)
    return b.fail(c, parts.why());
  command.parts = std::move(*parts);
  with_owner(b, c, *id, errc::reservation_unknown, [&b, c, command = std::move(command)](const shop_session& session) {
    propose_for_shop(b, c, session, command);
  });
}

void exchange_for_shop(bridge& b, const call_ptr& c) {
  auto id = reservation_id_from(c->parameters[1]);
  if (!id || id->event() != c->event->number())
    return b.fail(c, errc::reservation_unknown, "the event has no such reservation");
  auto command = exchange_in_request(b, c, domain::refund_source::shop);
  if (!command)
    return;
  command->reservation = id;
  unless_resent(b, c, *id, [&b, c, id = *id, command] {
    with_owner(b, c, id, errc::reservation_unknown,
               [&b, c, command](const shop_session& session) { propose_for_shop(b, c, session, *command); });
  });
}

} // namespace

std::vector<route> checkout_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  constexpr auto shop = domain::key_role::caller;
  return {
      {post, "/api/v1/events/{event}/holds/{hold}/checkout", kind::optional_json, shop, begin_shop_checkout, an_event},
      {delete_, "/api/v1/events/{event}/holds/{hold}/checkout", kind::none, shop, end_shop_checkout, an_event},
      {post, "/api/v1/events/{event}/holds/{hold}/book", kind::json, shop, book_for_shop, an_event},
      {post, "/api/v1/events/{event}/orders", kind::json, shop, resend_order, an_event},
      {get, "/api/v1/events/{event}/orders/{reservation}", kind::none, shop, show_order, an_event},
      {post, "/api/v1/events/{event}/orders/{reservation}/refunds", kind::json, shop, refund_for_shop, an_event},
      {post, "/api/v1/events/{event}/orders/{reservation}/exchange", kind::json, shop, exchange_for_shop, an_event},
  };
}

} // namespace sluice::http::routes
