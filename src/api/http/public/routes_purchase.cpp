// Holds and pays in one call, by proposing the commands of both routes one after the other.
#include "api/http/public/hold_request.hpp"
#include "api/http/public/own_reservation.hpp"
#include "api/http/public/payment_calls.hpp"
#include "api/http/routes.hpp"
#include "base/core/hash/hash.hpp"

#include <algorithm>
#include <memory>
#include <utility>

namespace sluice::http::routes {

namespace {

/// Removes `payment` from the body, which leaves the body of a hold. Without it, the places must be free.
payment_request take_payment(json::document& body, const views::plan_view& plan,
                             std::vector<json::document_error>& mistakes) {
  payment_request request;
  request.method = domain::payment_method::free;
  auto found = std::find_if(body.fields.begin(), body.fields.end(), [](const auto& f) { return f.name == "payment"; });
  if (found == body.fields.end())
    return request;
  if (found->value.is != json::document::kind::null)
    request = read_payment_request(found->value, plan, mistakes);
  for (auto& m : mistakes)
    m.pointer.insert(0, "/payment");
  body.fields.erase(found);
  return request;
}

/// The payment has the request's Idempotency-Key, and the hold one that is derived from it. A retry repeats both steps,
/// and so completes a purchase that was interrupted between them.
domain::idempotency once_for_hold(domain::idempotency once) {
  once.key = "hold-" + std::to_string(hash_of(once.key));
  return once;
}

void answer_purchase(bridge& b, const call_ptr& c, const domain::reservation_reply& r, const reservation_id& proposed) {
  answer_begun(b, c, r, proposed, r.state == domain::reservation_state::confirmed ? 201 : 202);
}

/// The buyer does not know the hold's id, and could not release it.
void release_and_refuse(bridge& b, const call_ptr& c, const hold_id& hold, const domain::refusal& why) {
  b.partitions().propose(
      session_of(c), domain::release_hold{c->who.id, hold}, [&b, c, why](const domain::reply& reply, log_index) {
        // The hold may still exist. A retry gets here again.
        const auto* failed = std::get_if<domain::refusal>(&reply);
        b.fail_with_token(c, failed != nullptr && net::status_of(failed->why) == 503 ? *failed : why);
      });
}

void refuse_purchase(bridge& b, const call_ptr& c, const hold_id& hold, const domain::refusal& why) {
  if (why.why == errc::hold_unknown || why.why == errc::hold_lapsed)
    return b.fail(
        c, errc::hold_lapsed,
        "an earlier request with this Idempotency-Key held the seats, and that hold has ended; use a new key");
  // The payment may have begun, or a retry can still begin it.
  if (net::status_of(why.why) == 503 || why.why == errc::idempotency_key_in_use || why.why == errc::payment_running)
    return b.fail(c, why);
  release_and_refuse(b, c, hold, why);
}

void pay_new_hold(bridge& b, const call_ptr& c, const domain::hold_reply& h, prepared_payment payment) {
  // The session checks this too, but a retry would find the hold released and get another error.
  if (bool is_free = h.amount == 0; is_free != (payment.command.method == domain::payment_method::free))
    return release_and_refuse(b, c, h.hold,
                              {errc::method_not_accepted,
                               is_free ? "nothing is to be paid; use the method \"free\""
                                       : "these seats are not free; send `payment` with the event's method",
                               {}});
  if (!b.passes_limits(c, domain::limited_call::pay, c->who.user))
    return;
  auto id = payment.command.reservation;
  begin_payment(b, c, std::move(payment), h.hold, [&b, c, id, hold = h.hold](const domain::reply& reply, log_index) {
    if (const auto* r = std::get_if<domain::reservation_reply>(&reply))
      return answer_purchase(b, c, *r, id);
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return refuse_purchase(b, c, hold, *why);
    b.fail(c, errc::idempotency_key_reused, "the key was used with another request");
  });
}

void purchase(bridge& b, const call_ptr& c) {
  // Hold nothing for a client that may not pay. The call counts as a payment once the hold is made.
  if (auto refused = b.filter().check(*c, domain::limited_call::pay, c->who.user, false))
    return b.answer(c, std::move(*refused));
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  auto once = b.once(c, *body);
  if (!once)
    return b.fail(c, once.why());
  std::vector<json::document_error> mistakes;
  auto request = take_payment(*body, *c->plan, mistakes);
  auto command = prepare_hold(b, c, *body, once_for_hold(*once), std::move(mistakes), once->key);
  if (!command)
    return;
  auto prepared = prepare_payment(b, c, *once, std::move(request));
  if (!prepared)
    return;
  auto payment = std::make_shared<prepared_payment>(std::move(*prepared));
  b.propose_once(c, *command, [&b, c, payment](const domain::reply& reply, log_index) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return refuse_hold(b, c, *why);
    if (const auto* r = std::get_if<domain::reservation_reply>(&reply)) // a retry after the cluster's keys changed
      return answer_purchase(b, c, *r, {});
    pay_new_hold(b, c, std::get<domain::hold_reply>(reply), std::move(*payment));
  });
}

} // namespace

std::vector<route> purchase_routes() {
  return {{net::method::post,
           "/api/v1/events/{event}/reservations",
           body_kind::json,
           {},
           purchase,
           idempotent_step(domain::limited_call::hold)}};
}

} // namespace sluice::http::routes
