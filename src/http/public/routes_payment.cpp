// Payment and reservations.
#include "actors/card_keeper.hpp"
#include "actors/card_names.hpp"
#include "core/text_id.hpp"
#include "http/push/push_hub.hpp"
#include "http/routes.hpp"
#include "views/views.hpp"

#include <boost/asio/post.hpp>

#include <algorithm>

namespace sluice::http::routes {

namespace {

/// Finds the event of the routes under /reservations by the id. Empty: the call was answered.
std::optional<reservation_id> reservation_of(bridge& b, const call_ptr& c) {
  auto id = reservation_id_from(c->parameters.front());
  c->event = id ? b.services().models.find(id->event()) : nullptr;
  c->plan = c->event ? c->event->plan() : nullptr;
  if (id && !c->plan && b.is_loading(c, b.services().models.exists(id->event())))
    return std::nullopt;
  if (!c->plan || c->who.event != id->event()) {
    b.fail(c, errc::reservation_unknown, "there is no such reservation");
    return std::nullopt;
  }
  return id;
}

std::string reservation_path(const reservation_id& id) {
  return "/api/v1/reservations/" + to_text(id);
}

void answer_reservation(bridge& b, const call_ptr& c, const domain::reservation_reply& r, unsigned status,
                        bool waited = false) {
  auto plan = c->event->plan();
  response out;
  out.status = status;
  codec::json_writer w{out.body};
  write_reservation(w, plan ? *plan : *c->plan, r);
  out.field("Location", reservation_path(r.reservation));
  if (waited)
    out.field("Preference-Applied", "wait");
  b.answer(c, std::move(out));
}

void answer_accepted(bridge& b, const call_ptr& c, const reservation_id& id, domain::reservation_state state) {
  response out;
  out.status = 202;
  codec::json_writer w{out.body};
  w.begin_object().field("reservationId", to_text(id)).field("state", word_of(state)).end_object();
  out.field("Location", reservation_path(id));
  b.answer(c, std::move(out));
}

bool is_pending(domain::reservation_state s) {
  return s == domain::reservation_state::paying;
}

/// Answers with the reservation once it is no longer PAYING, or with its present state at `until`.
void answer_when_settled(bridge& b, const call_ptr& c, const reservation_id& id,
                         std::chrono::steady_clock::time_point until, unsigned status_if_pending, bool preferred) {
  auto answered = std::make_shared<bool>(false);
  auto finish = [&b, c, answered, status_if_pending, preferred](const domain::reservation_reply& r) {
    if (std::exchange(*answered, true))
      return;
    bool pending = is_pending(r.state);
    bool made = preferred && r.state == domain::reservation_state::confirmed;
    answer_reservation(b, c, r, pending ? status_if_pending : made ? 201 : 200, preferred && !pending);
  };
  auto ask = [&b, c, id, answered, finish](bool answer_pending) {
    b.partitions().ask(session_of(c), domain::ask_reservation{id},
                       [&b, c, answered, finish, answer_pending](const domain::reply& reply, log_index) {
                         if (const auto* why = std::get_if<domain::refusal>(&reply)) {
                           if (!std::exchange(*answered, true))
                             b.fail(c, *why);
                           return;
                         }
                         const auto& r = std::get<domain::reservation_reply>(reply);
                         if (answer_pending || !is_pending(r.state))
                           finish(r);
                       });
  };
  // Register the waiter before asking for the state, so that no change in between is missed.
  b.polls().await_reservation(
      *c, id, until, [&b, c, id, preferred, finish, ask, answered](const domain::reservation_reply* r) {
        if (*answered)
          return;
        if (r != nullptr)
          return finish(*r);
        if (preferred && c->event->is_stale()) { // the payment has begun, and a client could take 503 for "not paid"
          *answered = true;
          return answer_accepted(b, c, id, domain::reservation_state::paying);
        }
        if (b.is_current(c))
          ask(true);
      });
  ask(false);
}

struct payment_wish {
  domain::payment_method method{};
  std::string card;  // the card number, or empty
  std::string token; // or the provider's one-time token for the card
};

std::optional<payment_wish> read_payment(bridge& b, const call_ptr& c, const codec::document& body) {
  std::vector<codec::document_error> mistakes;
  codec::object_reader r{body, "", mistakes};
  payment_wish wish;
  std::string method;
  r.read("method", method, true).read("card", wish.card).read("token", wish.token);
  if (method == "card") {
    wish.method = domain::payment_method::card;
    bool digits = std::all_of(wish.card.begin(), wish.card.end(), [](char x) { return x >= '0' && x <= '9'; });
    if (!wish.token.empty() && !wish.card.empty())
      r.fail("token", "replaces the card number: send only one of them");
    else if (!wish.token.empty() && !actors::is_card_token(wish.token))
      r.fail("token", "must be a token that the payment provider issued for the card");
    else if (wish.token.empty() && wish.card.empty())
      r.fail("card", "is required with the method \"card\", or a token", errc::missing_field);
    else if (!wish.token.empty())
      wish.card.clear();
    else if (!digits || wish.card.size() < 12 || wish.card.size() > 19)
      r.fail("card", "must be 12 to 19 digits");
  } else if (method == "free") {
    wish.method = domain::payment_method::free;
    if (!wish.card.empty() || !wish.token.empty())
      r.fail(wish.card.empty() ? "token" : "card", "is only allowed with the method \"card\"");
  } else if (mistakes.empty()) {
    r.fail("method", "must be \"card\" or \"free\"");
  }
  r.finish();
  if (!b.accept(c, mistakes))
    return std::nullopt;
  return wish;
}

void begin_payment(bridge& b, const call_ptr& c, const domain::pay_hold& command) {
  b.propose_once(c, command, [&b, c](const domain::reply& reply, log_index) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b.fail_with_token(c, *why);
    const auto& r = std::get<domain::reservation_reply>(reply);
    if (auto wait = preferred_wait(c->req, b.limits().wait_max))
      return answer_when_settled(b, c, r.reservation, b.clock().steady() + *wait, 202, true);
    answer_accepted(b, c, r.reservation, r.state);
  });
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
  auto wish = read_payment(b, c, *body);
  if (!wish)
    return;
  auto event = c->event->number();
  auto id = make_routed_id<reservation_id>(slot_of(event), event, random_bytes<14>(), c->who.ticket);
  domain::pay_hold command{std::move(*once), c->who.id, *hold, id, wish->method, std::move(wish->token)};
  constexpr std::uint32_t numbers_stay_out = 4; // feature level from which card numbers stay out of the log
  if (wish->card.empty())
    return begin_payment(b, c, command);
  if (b.services().models.catalogue()->feature_level < numbers_stay_out || b.services().node.cards == nullptr) {
    command.card = std::move(wish->card);
    return begin_payment(b, c, command);
  }
  auto longest = std::chrono::seconds{c->plan->definition().payment_window_seconds};
  b.services().node.cards->name_card(
      std::move(wish->card), longest, [&b, c, command = std::move(command)](std::string name) mutable {
        asio::post(b.context(), [&b, c, command = std::move(command), name = std::move(name)]() mutable {
          command.card = std::move(name);
          if (command.card.empty())
            return b.fail(c, errc::overloaded, "too many payments are under way; try again");
          begin_payment(b, c, command);
        });
      });
}

void list_reservations(bridge& b, const call_ptr& c) {
  c->event = b.services().models.find(c->who.event);
  c->plan = c->event ? c->event->plan() : nullptr;
  if (!c->plan && b.is_loading(c, b.services().models.exists(c->who.event)))
    return;
  if (!c->plan)
    return b.fail(c, errc::event_unknown, "there is no such event");
  b.partitions().ask(session_of(c), domain::ask_reservations{}, [&b, c](const domain::reply& reply, log_index) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b.fail(c, *why);
    std::string text;
    codec::json_writer w{text};
    w.begin_object().key("reservations").begin_array();
    auto plan = c->event->plan();
    for (const auto& r : std::get<domain::reservations_reply>(reply).reservations)
      write_reservation(w, plan ? *plan : *c->plan, r);
    w.end_array().end_object();
    b.answer_json(c, 200, std::move(text));
  });
}

void show_reservation(bridge& b, const call_ptr& c) {
  auto id = reservation_of(b, c);
  if (!id || !b.is_current(c))
    return;
  auto wait = query_wait(c->req, b.limits().wait_max);
  if (!wait)
    return b.fail(c, wait.why());
  if (wait->count() > 0)
    return answer_when_settled(b, c, *id, b.clock().steady() + *wait, 200, false);
  b.partitions().ask(session_of(c), domain::ask_reservation{*id}, [&b, c](const domain::reply& reply, log_index) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b.fail(c, *why);
    answer_reservation(b, c, std::get<domain::reservation_reply>(reply), 200);
  });
}

void reservation_stream(bridge& b, const call_ptr& c) {
  auto id = reservation_of(b, c);
  if (!id || !b.is_current(c))
    return;
  // Check the reservation first: once a stream has begun, it cannot answer with an error.
  b.partitions().ask(session_of(c), domain::ask_reservation{*id}, [&b, c, id](const domain::reply& reply, log_index) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b.fail(c, *why);
    b.services().pushes.add_reservation_stream(b, c, *id);
  });
}

void cancel_reservation(bridge& b, const call_ptr& c) {
  auto id = reservation_of(b, c);
  if (!id)
    return;
  b.partitions().propose(session_of(c), domain::cancel_reservation{*id},
                         [&b, c](const domain::reply& reply, log_index) {
                           if (const auto* why = std::get_if<domain::refusal>(&reply))
                             return b.fail(c, *why);
                           answer_reservation(b, c, std::get<domain::reservation_reply>(reply), 202);
                         });
}

} // namespace

std::vector<route> payment_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  // Visitors can read and cancel their reservations with either kind of token, even an expired one.
  constexpr preconditions owner{.token = token_need::any, .may_be_expired = true};
  return {
      {post,
       "/api/v1/events/{event}/holds/{hold}/payment",
       kind::json,
       {},
       pay,
       idempotent_step(domain::limited_call::pay)},
      {get, "/api/v1/reservations", kind::none, {}, list_reservations, owner},
      {get, "/api/v1/reservations/{reservation}", kind::none, {}, show_reservation, owner},
      {get, "/api/v1/reservations/{reservation}/stream", kind::none, {}, reservation_stream, owner},
      {delete_, "/api/v1/reservations/{reservation}", kind::none, {}, cancel_reservation, owner},
  };
}

} // namespace sluice::http::routes
