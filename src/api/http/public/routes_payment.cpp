// Payment and reservations.
#include "actors/payments/card_keeper.hpp"
#include "api/http/login/address_check.hpp"
#include "api/http/public/contact_request.hpp"
#include "api/http/public/own_reservation.hpp"
#include "api/http/public/payment_calls.hpp"
#include "api/http/push/push_hub.hpp"
#include "api/http/routes.hpp"
#include "base/core/text/ascii.hpp"
#include "base/core/text/text_id.hpp"
#include "domain/model/payment/payment_outcome.hpp"
#include "platform/views/json/views.hpp"

#include <boost/asio/post.hpp>

#include <utility>

namespace sluice::http::routes {

namespace {

/// For a payment that has begun, on a node that cannot learn more of it.
void answer_accepted(bridge& b, const call_ptr& c, const reservation_id& id) {
  net::response out;
  out.status = 202;
  json::json_writer w{out.body};
  w.begin_object().field("reservationId", to_text(id)).field("state", word_of(domain::reservation_state::paying));
  w.field("paymentPending", true).end_object();
  out.field("Location", reservation_path(id));
  b.answer(c, std::move(out));
}

void answer_current(bridge& b, const call_ptr& c, const reservation_id& id, unsigned status) {
  b.partitions().ask(session_of(c), domain::ask_reservation{id},
                     [&b, c, status](const domain::reply& reply, log_index) {
                       if (const auto* why = std::get_if<domain::refusal>(&reply))
                         return b.fail(c, *why);
                       answer_reservation(b, c, std::get<domain::reservation_reply>(reply), status);
                     });
}

/// Answers with the reservation once `what` has arrived, or with its present state at `until`. `preferred`: the request began
/// the payment, with `Prefer: wait`.
void answer_on_arrival(bridge& b, const call_ptr& c, const reservation_id& id, awaited what, steady_time until,
                       bool preferred) {
  auto answered = std::make_shared<bool>(false);
  auto finish = [&b, c, answered, what, preferred](const domain::reservation_reply& r) {
    if (std::exchange(*answered, true))
      return;
    unsigned status = 200;
    if (preferred && is_payment_pending(r))
      status = 202;
    else if (preferred && r.state == domain::reservation_state::confirmed)
      status = 201;
    answer_reservation(b, c, r, status, preferred && has_arrived(what, r));
  };
  auto ask = [&b, c, id, what, answered, finish](bool answer_pending) {
    b.partitions().ask(session_of(c), domain::ask_reservation{id},
                       [&b, c, what, answered, finish, answer_pending](const domain::reply& reply, log_index) {
                         if (const auto* why = std::get_if<domain::refusal>(&reply)) {
                           if (!std::exchange(*answered, true))
                             b.fail(c, *why);
                           return;
                         }
                         const auto& r = std::get<domain::reservation_reply>(reply);
                         if (answer_pending || has_arrived(what, r))
                           finish(r);
                       });
  };
  // Register the waiter before asking for the state, so that no change in between is missed.
  b.polls().await_reservation(
      *c, id, what, until, [&b, c, id, preferred, finish, ask, answered](const domain::reservation_reply* r) {
        if (*answered)
          return;
        if (r != nullptr)
          return finish(*r);
        if (preferred && c->event->is_stale()) { // the payment has begun, and a client could take 503 for "not paid"
          *answered = true;
          return answer_accepted(b, c, id);
        }
        if (b.is_current(c))
          ask(true);
      });
  ask(false);
}

void pay_with_card_number(bridge& b, const call_ptr& c, domain::pay_hold command, std::string number,
                          rpc::requester::on_reply done) {
  if (b.services().node.cards == nullptr) {
    command.card = std::move(number);
    return b.propose_once(c, command, std::move(done));
  }
  auto longest = std::chrono::seconds{c->plan->definition().payment_window_seconds};
  auto account = command.account.name;
  b.services().node.cards->name_card(
      std::move(number), longest,
      [&b, c, command = std::move(command), done = std::move(done)](std::string name) mutable {
        command.card = std::move(name);
        asio::post(b.context(), [&b, c, command = std::move(command), done = std::move(done)]() mutable {
          if (command.card.empty())
            return b.fail(c, errc::overloaded, "too many payments are under way; try again");
          b.propose_once(c, command, std::move(done));
        });
      },
      account);
}

void pay(bridge& b, const call_ptr& c) {
  auto hold = hold_in_path(*c);
  if (!hold)
    return b.fail(c, hold.why());
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  auto once = b.once(c, *body);
  if (!once)
    return b.fail(c, once.why());
  std::vector<json::document_error> mistakes;
  auto request = read_payment_request(*body, *c->plan, mistakes);
  if (!b.accept(c, mistakes))
    return;
  if (!c->who.ticket) // a buyer token, for an offer
    c->who.ticket = hold->queue_entry();
  if (const auto& address = c->who.address; !address.empty()) { // or the token could not read what it has booked
    if (!request.contact.email.empty() && ascii_lower_case(request.contact.email) != address)
      return b.fail(c, errc::bad_value, "email must be the address that the link was sent to");
    request.contact.email = address;
  }
  auto payment = prepare_payment(b, c, std::move(*once), std::move(request));
  if (!payment)
    return;
  auto id = payment->command.reservation;
  begin_payment(b, c, std::move(*payment), *hold, [&b, c, id](const domain::reply& reply, log_index) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b.fail_with_token(c, *why);
    answer_begun(b, c, std::get<domain::reservation_reply>(reply), id);
  });
}

/// The newest first.
std::vector<domain::reservation_reply> reservations_in(const domain::reply& reply, const auth::claims& who) {
  if (const auto* all = std::get_if<domain::reservations_reply>(&reply))
    return all->reservations;
  std::vector<domain::reservation_reply> own;
  for (const auto& booked : std::get<domain::tickets_reply>(reply).bookings)
    if (may_reach(who, booked))
      own.push_back(booked.booking);
  std::ranges::sort(own, std::greater{}, &domain::reservation_reply::created);
  return own;
}

void list_reservations(bridge& b, const call_ptr& c) {
  c->event = b.services().models.find(c->who.event);
  c->plan = c->event ? c->event->plan() : nullptr;
  if (!c->plan && b.is_loading(c, b.services().models.exists(c->who.event)))
    return;
  if (!c->plan)
    return b.fail(c, errc::event_unknown, "there is no such event");
  auto on_reply = [&b, c](const domain::reply& reply, log_index) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b.fail(c, *why);
    std::string text;
    json::json_writer w{text};
    w.begin_object().key("reservations").begin_array();
    auto plan = c->event->plan();
    for (const auto& r : reservations_in(reply, c->who))
      views::write_reservation(w, plan ? *plan : *c->plan, r);
    w.end_array().end_object();
    b.answer_json(c, 200, std::move(text));
  };
  if (c->who.address.empty())
    b.partitions().ask(session_of(c), domain::ask_reservations{}, on_reply);
  else
    b.partitions().ask(session_of(c), domain::ask_tickets{}, on_reply);
}

void show_reservation(bridge& b, const call_ptr& c) {
  auto id = own_reservation_in_path(b, c);
  if (!id || !b.is_current(c))
    return;
  auto wait = query_wait(c->req, b.limits().wait_max);
  if (!wait)
    return b.fail(c, wait.why());
  auto until = c->req.parameter("until").value_or("outcome");
  if (until != "outcome" && until != "redirect")
    return b.fail(c, errc::bad_value, "until must be outcome or redirect");
  if (wait->count() > 0)
    return answer_on_arrival(b, c, *id, until == "redirect" ? awaited::redirect : awaited::outcome,
                             b.clock().steady() + *wait, false);
  answer_current(b, c, *id, 200);
}

void reservation_stream(bridge& b, const call_ptr& c) {
  auto id = own_reservation_in_path(b, c);
  if (!id || !b.is_current(c))
    return;
  // Check the reservation first: once a stream has begun, it cannot answer with an error.
  b.partitions().ask(session_of(c), domain::ask_reservation{*id}, [&b, c, id](const domain::reply& reply, log_index) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b.fail(c, *why);
    b.pushes().add_reservation_stream(c, *id);
  });
}

/// Proposes a command about the caller's reservation, and answers 202 with the reservation.
template <class Command>
void change_reservation(bridge& b, const call_ptr& c, const Command& command) {
  b.partitions().propose(session_of(c), command, [&b, c](const domain::reply& reply, log_index) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b.fail(c, *why);
    answer_reservation(b, c, std::get<domain::reservation_reply>(reply), 202);
  });
}

void cancel_reservation(bridge& b, const call_ptr& c) {
  auto id = own_reservation_in_path(b, c);
  if (!id)
    return;
  if (asks_for_a_part(c->req))
    return b.fail(c, errc::bad_value,
                  "this cancels the whole reservation: send it without a body, seats or an amount. To return a "
                  "part, POST its items to the reservation's /returns");
  change_reservation(b, c, domain::cancel_reservation{*id});
}

void abandon_payment(bridge& b, const call_ptr& c) {
  auto id = own_reservation_in_path(b, c);
  if (id)
    change_reservation(b, c, domain::abandon_payment{*id});
}

} // namespace

void refuse_unless_repeated(bridge& b, const call_ptr& c, const std::string& key, const std::function<void()>& refuse) {
  b.partitions().ask(session_of(c), domain::ask_repeat{b.auth().fingerprints().all_forms(key, c->fingerprinted)},
                     [&b, c, refuse](const domain::reply& reply, log_index) {
                       if (const auto* r = std::get_if<domain::reservation_reply>(&reply))
                         return answer_begun(b, c, *r, {});
                       const auto* refused = std::get_if<domain::refusal>(&reply);
                       if (refused != nullptr && net::status_of(refused->why) == 503)
                         return b.fail(c, *refused);
                       refuse();
                     });
}

std::optional<prepared_payment> prepare_payment(bridge& b, const call_ptr& c, domain::idempotency once,
                                                payment_request request) {
  auto event = c->event->number();
  auto id = make_routed_id<reservation_id>(slot_of(event), event, crypto::random_bytes<14>(), c->who.ticket);
  auto terms = terms_of(request, b.services().node.accounts, c->plan->definition(), id);
  if (!terms) {
    refuse_unless_repeated(b, c, once.key, [&b, c, why = terms.why()] { b.fail(c, why); });
    return std::nullopt;
  }
  domain::pay_hold command{std::move(once), c->who.id, {}, id, request.method, std::move(request.token)};
  command.account = std::move(terms->account);
  command.checkout = std::move(terms->checkout);
  command.contact = std::move(request.contact);
  return prepared_payment{std::move(command), std::move(request.card)};
}

void begin_payment(bridge& b, const call_ptr& c, prepared_payment payment, const hold_id& hold,
                   rpc::requester::on_reply done) {
  auto& command = payment.command;
  command.hold = hold;
  if (command.method == domain::payment_method::free)
    command.contact = counted_contact(b, c, std::move(command.contact));
  if (payment.card_number.empty())
    return b.propose_once(c, command, std::move(done));
  pay_with_card_number(b, c, std::move(command), std::move(payment.card_number), std::move(done));
}

void answer_begun(bridge& b, const call_ptr& c, const domain::reservation_reply& r, const reservation_id& proposed,
                  unsigned status) {
  bool is_repeat = r.reservation != proposed; // its reply is as old as the first request
  auto wait = preferred_wait(c->req, b.limits().wait_max);
  if (wait && (is_repeat || r.state != domain::reservation_state::confirmed))
    return answer_on_arrival(b, c, r.reservation, awaited::redirect, b.clock().steady() + *wait, true);
  if (is_repeat)
    return answer_current(b, c, r.reservation, status);
  answer_reservation(b, c, r, wait ? 201 : status, wait.has_value());
}

std::vector<route> payment_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  constexpr auto owner = reservation_owner;
  auto payer = idempotent_step(domain::limited_call::pay);
  payer.for_offers = true;
  return {
      {post, "/api/v1/events/{event}/holds/{hold}/payment", kind::json, {}, pay, payer},
      {get, "/api/v1/reservations", kind::none, {}, list_reservations, owner},
      {get, "/api/v1/reservations/{reservation}", kind::none, {}, show_reservation, owner},
      {get, "/api/v1/reservations/{reservation}/stream", kind::none, {}, reservation_stream, owner},
      {delete_, "/api/v1/reservations/{reservation}", kind::none, {}, cancel_reservation, owner},
      {delete_, "/api/v1/reservations/{reservation}/payment", kind::none, {}, abandon_payment, owner},
  };
}

} // namespace sluice::http::routes
