// A buyer exchanges items of a hold or a booking, or returns part of a booking.
#include "api/http/public/own_reservation.hpp"
#include "api/http/requests/exchange_request.hpp"
#include "platform/views/json/exchange_view.hpp"
#include "platform/views/json/views.hpp"

#include <utility>

namespace sluice::http::routes {

namespace {

void exchange_held_items(bridge& b, const call_ptr& c) {
  auto hold = hold_in_path(*c);
  if (!hold)
    return b.fail(c, hold.why());
  auto command = exchange_in_request(b, c, domain::refund_source::buyer);
  if (!command)
    return;
  command->of_hold = *hold;
  b.partitions().propose(session_of(c), *command, [&b, c](const domain::reply& reply, log_index) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b.fail_with_token(c, *why);
    auto plan = c->event->plan();
    std::string text;
    json::json_writer w{text};
    views::write_hold(w, plan ? *plan : *c->plan, std::get<domain::hold_reply>(reply));
    b.answer_json(c, 200, std::move(text));
  });
}

/// The caller's reservation, if the rate limit of holds admits another change. Empty: the call was answered.
std::optional<reservation_id> booking_to_change(bridge& b, const call_ptr& c) {
  auto id = own_reservation_in_path(b, c);
  return id && b.passes_limits(c, domain::limited_call::hold, c->who.user) ? id : std::nullopt;
}

rpc::requester::on_reply answer_booking(bridge& b, const call_ptr& c) {
  return [&b, c](const domain::reply& reply, log_index) {
    if (!answer_unless_committed(b, c, c->who.user, reply))
      answer_reservation(b, c, std::get<domain::reservation_reply>(reply), 200);
  };
}

void exchange_booked_items(bridge& b, const call_ptr& c) {
  auto id = booking_to_change(b, c);
  auto command = id ? exchange_in_request(b, c, domain::refund_source::buyer) : std::nullopt;
  if (!command)
    return;
  command->reservation = id;
  b.partitions().propose(session_of(c), *command, answer_booking(b, c));
}

void return_booked_items(bridge& b, const call_ptr& c) {
  auto id = booking_to_change(b, c);
  if (!id)
    return;
  auto key = key_of_change(c);
  if (!key)
    return b.fail(c, key.why());
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  domain::refund_reservation command{*id, std::move(*key), views::read_given_items(*c->plan, r, "items")};
  command.source = domain::refund_source::buyer;
  command.change = read_change_terms(r, c, {});
  r.finish();
  if (b.accept(c, mistakes))
    b.partitions().propose(session_of(c), command, answer_booking(b, c));
}

} // namespace

std::vector<route> exchange_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  return {
      {post,
       "/api/v1/events/{event}/holds/{hold}/exchange",
       kind::json,
       {},
       exchange_held_items,
       idempotent_step(domain::limited_call::hold)},
      {post, "/api/v1/reservations/{reservation}/exchange", kind::json, {}, exchange_booked_items, reservation_owner},
      {post, "/api/v1/reservations/{reservation}/returns", kind::json, {}, return_booked_items, reservation_owner},
      {post,
       "/api/v1/reservations/{reservation}/exchange/preview",
       kind::json,
       {},
       exchange_booked_items,
       reservation_owner},
      {post,
       "/api/v1/reservations/{reservation}/returns/preview",
       kind::json,
       {},
       return_booked_items,
       reservation_owner},
  };
}

} // namespace sluice::http::routes
