// The order of a line, open to everybody where the event says so.
#include "api/http/routes.hpp"
#include "base/core/hash/sha256.hpp"
#include "base/json/times.hpp"
#include "platform/auth/order_proof.hpp"
#include "platform/views/json/views.hpp"

#include <boost/asio/post.hpp>

namespace sluice::http::routes {

namespace {

/// Whether the event's queue order can be checked. False: the call was answered.
bool shows_order(bridge& b, const call_ptr& c) {
  // Taking the raffle out of the file must not hide what became of it.
  auto had_raffle = [](const views::serving_board& board) {
    return board.figures().raffle.entrants || board.figures().raffle_was_closed ||
           !board.figures().past_raffles.empty();
  };
  if (c->plan->definition().shows_order() || c->event->with_board(had_raffle))
    return true;
  b.fail(c, errc::not_found,
         "the event gives no receipts (receipts: true in its file), so its order cannot be checked");
  return false;
}

void write_raffle(json::json_writer& w, bridge& b, const call_ptr& c, const std::string& phase_id,
                  const domain::raffle_state& r, bool is_past) {
  const auto& d = c->plan->definition();
  using enum domain::raffle_state::stage;
  auto secret = b.auth().order().raffle_secret(c->event->number(), phase_id);
  w.begin_object();
  if (!phase_id.empty())
    w.field("salePhase", phase_id);
  w.field("commitment", hex_of(sha256(secret)));
  const char* outcome = r.replaced ? "DRAWN" : r.entrants ? "REMOVED" : "EMPTY";
  w.field("state", r.at == gathering ? "OPEN" : r.at == closed ? "CLOSED" : outcome);
  if (!d.raffle_value.empty() && !is_past) // the file may describe another value for each phase
    w.field("publicValueIs", d.raffle_value);
  if (r.entrants)
    w.field("lastEntrant", r.entrants.value);
  if (!r.value.empty())
    w.field("publicValue", r.value);
  if (!r.seed.empty())
    w.field("secret", secret).field("seed", r.seed);
  w.end_object();
}

/// Those that were entered, also if the file no longer has their phase, and then the commitments of all others.
void write_raffles(json::json_writer& w, bridge& b, const call_ptr& c, const domain::board_update& board) {
  auto all = board.past_raffles;
  if (board.raffle.entrants)
    all.push_back({board.phase_id, board.raffle});
  domain::raffle_state unentered;
  unentered.at = domain::raffle_state::stage::over; // until the current phase
  for (const auto& phase : c->plan->definition().phases) {
    bool is_current = phase.id == board.phase_id;
    if (phase.raffle && std::ranges::count(all, phase.id, &domain::past_raffle::phase_id) == 0)
      all.push_back({phase.id, is_current ? board.raffle : unentered});
    if (is_current)
      unentered = {};
  }
  w.key("raffles").begin_array();
  for (const auto& [phase_id, raffle] : all)
    write_raffle(w, b, c, phase_id, raffle,
                 phase_id != board.phase_id && raffle.at == domain::raffle_state::stage::over);
  w.end_array();
}

void order(bridge& b, const call_ptr& c) {
  if (!shows_order(b, c) || !b.has_secrets(c))
    return;
  const auto& d = c->plan->definition();
  auto board = c->event->with_board([](const views::serving_board& serving) { return serving.figures(); });
  const auto& statement = board.order_statement;
  net::response r;
  json::json_writer w{r.body};
  w.begin_object().field("event", d.id).field("phase", word_of(board.phase));
  if (!statement.empty())
    w.field("statement", statement).key("says").raw(auth::text_of_statement(statement));
  if (domain::phase_named(d, board.phase_id)->raffle || board.raffle.entrants)
    write_raffle(w.key("raffle"), b, c, board.phase_id, board.raffle, false);
  if (!d.phases.empty() || !board.past_raffles.empty())
    write_raffles(w, b, c, board);
  w.end_object();
  r.cacheable = true;
  r.field("Cache-Control", "public, max-age=1");
  b.answer(c, std::move(r));
}

/// A callback for any thread that answers the call with the leader's text, or fails it with the error.
rpc::on_text answer_from_leader(bridge& b, const call_ptr& c, std::string type) {
  return [&b, c, type = std::move(type)](result<std::string> text) {
    asio::post(b.context(), [&b, c, type, text = std::move(text)]() mutable {
      if (!text)
        return b.fail(c, text.why());
      net::response r;
      r.content_type = type;
      r.body = std::move(*text);
      b.answer(c, std::move(r));
    });
  };
}

void order_log(bridge& b, const call_ptr& c) {
  if (!shows_order(b, c))
    return;
  auto after = query_number(c->req, "after", 0);
  if (!after)
    return b.fail(c, after.why());
  bool is_over = c->event->with_board([](const views::serving_board& board) {
    using enum domain::event_phase;
    const auto& f = board.figures();
    return f.phase == closed || f.phase == sold_out || (f.phase == scheduled && !f.phase_id.empty() && f.waiting == 0);
  });
  if (!is_over)
    return b.fail(c, errc::action_not_allowed,
                  c->plan->definition().phases.empty()
                      ? "the queue log is published when the sale is over"
                      : "the queue log is published between phases and after the last");
  b.services().node.reports->order_log(c->event->number(), *after, c->req.parameter("compact") == "true",
                                       answer_from_leader(b, c, "application/x-ndjson"));
}

void order_proof(bridge& b, const call_ptr& c) {
  if (!shows_order(b, c))
    return;
  auto ticket = query_number(c->req, "ticket", 0);
  if (!ticket)
    return b.fail(c, ticket.why());
  if (*ticket == 0 || *ticket > 0xFFFF'FFFF)
    return b.fail(c, errc::bad_value, "ticket must be the number of a ticket");
  b.services().node.reports->order_proof(c->event->number(), {static_cast<std::uint32_t>(*ticket)},
                                         answer_from_leader(b, c, "application/json"));
}

} // namespace

std::vector<route> order_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  return {
      {get, "/api/v1/events/{event}/order", kind::none, {}, order, an_event},
      {get, "/api/v1/events/{event}/order/log", kind::none, {}, order_log, an_event},
      {get, "/api/v1/events/{event}/order/proof", kind::none, {}, order_proof, an_event},
  };
}

} // namespace sluice::http::routes
