// External checkout: the shop's server pins a hold, takes the money itself, and books the hold. These routes need a key with
// the role `caller`, and no token of the buyer.
#include "core/slot.hpp"
#include "core/text_id.hpp"
#include "http/routes.hpp"
#include "http/session_lookup.hpp"
#include "views/views.hpp"
#include "views/wanted_parts.hpp"

#include <algorithm>

namespace sluice::http::routes {

namespace {

using shop_session = entity_at<entity_kind::session>;

constexpr std::int64_t order_amount_max = std::int64_t{1} << 53;

/// Whether the shop may begin new purchases. If not, the call is answered.
bool has_external_checkout(bridge& b, const call_ptr& c) {
  if (c->plan->definition().pays_externally())
    return true;
  b.fail(c, errc::method_not_accepted, "the event does not use external checkout; set `payment: external` in its file");
  return false;
}

void read_order_id(codec::object_reader& r, std::string& order_id) {
  const auto* given = r.take("orderId", codec::document::kind::string, true);
  if (given == nullptr)
    return;
  order_id = given->text;
  auto is_control = [](unsigned char x) { return x < 0x20 || x == 0x7F; };
  if (order_id.empty() || order_id.size() > domain::order_id_max ||
      std::any_of(order_id.begin(), order_id.end(), is_control))
    r.fail("orderId", "must be 1 to " + std::to_string(domain::order_id_max) + " bytes without control characters");
}

/// Reads `seats`, or `area` and `quantity`, from a body that has other fields too. Empty if it has none of them.
result<std::vector<domain::wanted_part>> read_order_parts(const plan_view& plan, const codec::document& body,
                                                          codec::object_reader& r,
                                                          std::vector<codec::document_error>& mistakes) {
  codec::document selection;
  selection.is = body.is;
  for (const char* name : {"seats", "area", "quantity"})
    if (const auto* given = r.take(name))
      selection.fields.push_back({name, *given});
  if (selection.fields.empty())
    return std::vector<domain::wanted_part>{};
  return wanted_parts(plan, selection, mistakes);
}

/// Proposes a command to the session, and answers with the reservation and its buyer.
template <class Command>
void propose_for_shop(bridge& b, const call_ptr& c, const shop_session& session, const Command& command) {
  b.partitions().propose(session, command, [&b, c, user = session.user](const domain::reply& reply, log_index) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b.fail(c, *why);
    const auto* r = std::get_if<domain::reservation_reply>(&reply);
    if (r == nullptr)
      return answer_done(b, c, reply);
    auto plan = c->event->plan();
    std::string text;
    codec::json_writer w{text};
    w.begin_object();
    write_reservation_fields(w, plan ? *plan : *c->plan, *r, detail_level::buyers);
    if (!domain::is_restored_owner(user))
      w.field("userId", user);
    w.end_object();
    b.answer_json(c, 200, std::move(text));
  });
}

template <class Command>
void propose_for_hold(bridge& b, const call_ptr& c, const Command& command) {
  with_owner(b, c, command.hold, errc::hold_unknown,
             [&b, c, command](const shop_session& session) { propose_for_shop(b, c, session, command); });
}

reservation_id new_reservation_for(const hold_id& hold) {
  return make_routed_id<reservation_id>(hold.slot(), hold.event(), random_bytes<14>(), hold.queue_entry());
}

void begin_shop_checkout(bridge& b, const call_ptr& c) {
  auto hold = hold_in_path(*c);
  if (!hold)
    return b.fail(c, hold.why());
  auto body = optional_json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  std::vector<codec::document_error> mistakes;
  codec::object_reader{*body, "", mistakes}.finish();
  if (!b.accept(c, mistakes) || !has_external_checkout(b, c))
    return;
  std::chrono::seconds window{c->plan->definition().checkout_seconds};
  propose_for_hold(b, c, domain::begin_external_checkout{*hold, new_reservation_for(*hold), window});
}

void end_shop_checkout(bridge& b, const call_ptr& c) {
  auto hold = hold_in_path(*c);
  if (!hold)
    return b.fail(c, hold.why());
  if (b.is_active(c, domain::accounts_level))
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
  domain::book_external command{*hold, new_reservation_for(*hold), {}};
  std::vector<codec::document_error> mistakes;
  codec::object_reader r{*body, "", mistakes};
  read_order_id(r, command.order_id);
  r.read("amount", command.amount, 0, order_amount_max, true).read("currency", command.currency).finish();
  if (b.accept(c, mistakes) && b.is_active(c, domain::accounts_level))
    propose_for_hold(b, c, command);
}

void refund_for_shop(bridge& b, const call_ptr& c) {
  auto id = reservation_id_from(c->parameters[1]);
  if (!id || id->event() != c->event->number())
    return b.fail(c, errc::reservation_unknown, "the event has no such reservation");
  auto key = idempotency_key(c->req);
  if (!key)
    return b.fail(c, key.why());
  auto body = optional_json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  domain::refund_reservation command{
      .reservation = *id, .key = *key, .source = domain::refund_source::shop, .by = c->key_name};
  std::vector<codec::document_error> mistakes;
  codec::object_reader r{*body, "", mistakes};
  auto parts = read_order_parts(*c->plan, *body, r, mistakes);
  r.read("amount", command.amount, 0, order_amount_max)
      .read("allSeats", command.all_seats)
      .read("reason", command.reason);
  if (command.reason.size() > domain::reason_max)
    r.fail("reason", "must be at most " + std::to_string(domain::reason_max) + " bytes");
  if (command.all_seats && parts && !parts->empty())
    r.fail("allSeats", "cannot be combined with seats or an area");
  r.finish();
  if (!b.accept(c, mistakes) || !b.is_active(c, domain::accounts_level))
    return;
  if (!parts)
    return b.fail(c, parts.why());
  command.parts = std::move(*parts);
  with_owner(b, c, *id, errc::reservation_unknown, [&b, c, command = std::move(command)](const shop_session& session) {
    propose_for_shop(b, c, session, command);
  });
}

/// Answers with the reservation if the cluster has it, and otherwise restores it.
void restore_unless_known(bridge& b, const call_ptr& c, const domain::restore_payment& command) {
  auto event = c->event->number();
  auto restore = [&b, c, event, command] {
    propose_for_shop(b, c, entity_ref::of_session(event, domain::restored_owner(command.reservation)), command);
  };
  auto is_unknown = [](const domain::reply& reply) {
    const auto* why = std::get_if<domain::refusal>(&reply);
    return why != nullptr && why->why == errc::reservation_unknown;
  };
  auto on_owner = [&b, c, event, command, restore, is_unknown](const domain::reply& found, log_index) {
    const auto* owner = std::get_if<domain::owner_reply>(&found);
    if (owner == nullptr)
      return is_unknown(found) ? restore() : answer_done(b, c, found);
    auto session = entity_ref::of_session(event, owner->user);
    b.partitions().ask(
        session, domain::ask_reservation{command.reservation},
        [&b, c, session, command, restore, is_unknown](const domain::reply& reply, log_index) {
          const auto* known = std::get_if<domain::reservation_reply>(&reply);
          if (known == nullptr)
            return is_unknown(reply) ? restore() : answer_done(b, c, reply);
          // The backup may have been taken while the buyer was at the checkout, which may have timed out since.
          if (known->state == domain::reservation_state::failed)
            return restore();
          // A booked order is sent with its amount after refunds.
          auto amount = known->state == domain::reservation_state::paying ? command.amount : known->amount;
          propose_for_shop(b, c, session,
                           domain::book_external{known->hold, known->reservation, command.order_id, amount});
        });
  };
  b.partitions().ask(event_of(c), domain::ask_owner{command.reservation}, std::move(on_owner));
}

void resend_order(bridge& b, const call_ptr& c) {
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  domain::restore_payment command{.reservation = {}, .method = domain::payment_method::external, .by = c->key_name};
  std::vector<codec::document_error> mistakes;
  codec::object_reader r{*body, "", mistakes};
  auto parts = read_order_parts(*c->plan, *body, r, mistakes);
  std::string reservation;
  read_order_id(r, command.order_id);
  r.read("reservationId", reservation, true).read("amount", command.amount, 0, order_amount_max, true);
  auto id = reservation_id_from(reservation);
  if (!id && mistakes.empty())
    r.fail("reservationId", "must be the id that `book` returned");
  if (parts && parts->empty())
    r.fail("seats", "name either seats, or an area and a quantity", errc::missing_field);
  r.finish();
  if (!b.accept(c, mistakes) || !has_external_checkout(b, c))
    return;
  if (!parts)
    return b.fail(c, parts.why());
  // An event that was applied again after the restore can have another number, which is part of every id.
  auto event = c->event->number();
  std::array<std::uint8_t, 14> unrouted{};
  std::copy(id->bytes.end() - unrouted.size(), id->bytes.end(), unrouted.begin());
  command.reservation = id->event() == event ? *id : make_routed_id<reservation_id>(slot_of(event), event, unrouted);
  command.parts = std::move(*parts);
  command.currency = c->plan->definition().currency;
  restore_unless_known(b, c, command);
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
      {post, "/api/v1/events/{event}/orders/{reservation}/refunds", kind::optional_json, shop, refund_for_shop,
       an_event},
  };
}

} // namespace sluice::http::routes
