#include "services/admission/order_watch.hpp"

#include "base/core/time/wall_clock.hpp"
#include "base/json/document.hpp"
#include "base/json/times.hpp"
#include "platform/auth/credentials.hpp"
#include "platform/auth/order_proof.hpp"
#include "services/admission/decisions.hpp"
#include "services/audit/verify/fairness.hpp"

namespace sluice::admission {

namespace {

/// What a statement says of itself.
struct stated {
  std::size_t tickets = 0; // how many joined
  std::uint32_t up_to = 0; // the last ticket there was when it was made
  bool is_last = false;    // the sale was over
};

stated read_statement(const std::string& statement) {
  stated s;
  auto parsed = json::parse_json(auth::text_of_statement(statement));
  if (!parsed)
    return s;
  std::vector<json::document_error> ignored;
  json::object_reader r{*parsed, "", ignored};
  constexpr std::int64_t most = 0xFFFF'FFFF;
  std::uint32_t tickets = 0;
  r.read("tickets", tickets, 0, most).read("lastTicket", s.up_to, 0, most).read("final", s.is_last);
  s.tickets = tickets;
  return s;
}

} // namespace

void order_watch::look(clock::time_point now, const std::shared_ptr<views::event_view>& event) {
  auto plan = event->summary();
  if (!plan || !plan->definition().shows_order())
    return;
  auto board = event->with_board([](const views::serving_board& b) { return b.figures(); });
  auto said = read_statement(board.order_statement);
  auto& last = stated_[event->number()];
  auto task =
      next_order_task({.is_raffle_closed = board.raffle.at == domain::raffle_state::stage::closed,
                       .awaits_public_value = !plan->definition().raffle_value.empty() && board.raffle.value.empty(),
                       .is_sale_closed = board.phase == domain::event_phase::closed,
                       .last_ticket = board.last_ticket,
                       .last_ticket_signed = {said.up_to},
                       .is_statement_final = said.is_last,
                       .since_last_statement = now - last});
  if (task == order_task::none)
    return;
  bool draws = task == order_task::draw_raffle;
  if (!draws)
    last = now;
  {
    std::lock_guard lock{lock_};
    if (!at_work_.insert(event->number()).second)
      return;
  }
  parts_.feeds->read(
      event->number(),
      [this, event, draws](const indexing::event_feed& feed) {
        draws ? draw(feed, *event) : state(feed, *event);
        return std::string{};
      },
      [this, number = event->number()](const result<std::string>&) {
        std::lock_guard lock{lock_};
        at_work_.erase(number);
      });
}

signed_order order_watch::read_on(const indexing::event_feed& feed, const auth::credentials& secrets,
                                  const std::string& event) {
  parts_.models->erase_deleted(lines_);
  auto order = std::make_shared<auth::order_secrets>(*secrets.keys);
  return {lines_[feed.event], feed, [order, number = feed.event, event](const domain::user_joined& joined) {
            return order->mark_of(number, event, joined);
          }};
}

void order_watch::draw(const indexing::event_feed& feed, const views::event_view& event) {
  auto secrets = parts_.secrets();
  auto plan = event.plan();
  if (!secrets || !plan)
    return;
  auto [raffle, phase] = event.with_board([](const views::serving_board& b) {
    return std::pair{b.figures().raffle, b.figures().phase_id};
  });
  if (raffle.at != domain::raffle_state::stage::closed)
    return;
  auto order = read_on(feed, *secrets, plan->definition().id);
  auto root = hex_of(order.root(order.count_up_to(raffle.entrants)));
  auto secret = auth::order_secrets{*secrets->keys}.raffle_secret(feed.event, phase);
  parts_.commands->propose(feed.event, domain::draw_places{auth::raffle_seed(secret, root, raffle.value), root, phase,
                                                           domain::draw_places::usual_step});
}

void order_watch::state(const indexing::event_feed& feed, const views::event_view& event) {
  auto secrets = parts_.secrets();
  auto plan = event.plan();
  if (!secrets || !plan)
    return;
  auto [last, phase] = event.with_board([](const views::serving_board& b) {
    return std::pair{b.figures().last_ticket, b.figures().phase};
  });
  auto order = read_on(feed, *secrets, plan->definition().id);
  std::string json;
  json::json_writer w{json};
  w.begin_object().field("iss", secrets->cluster_id).field("event", plan->definition().id);
  w.field("at", json::to_text(wall_now())).field("tickets", order.size()).field("lastTicket", last.value);
  w.field("root", hex_of(order.root(order.size())));
  if (phase == domain::event_phase::closed)
    w.field("final", true).key("report").raw(audit::fairness_of(feed, plan->definition().id));
  w.end_object();
  parts_.commands->propose(feed.event, domain::state_order{auth::signed_statement(*secrets->keys, json)});
}

result<std::string> order_watch::proof(const indexing::event_feed& feed, ticket_number ticket) {
  auto secrets = parts_.secrets();
  auto event = parts_.models->find(feed.event);
  auto plan = event ? event->plan() : nullptr;
  if (!secrets || !plan)
    return rpc::declined();
  auto statement = event->with_board([](const views::serving_board& b) { return b.figures().order_statement; });
  auto said = read_statement(statement);
  auto order = read_on(feed, *secrets, plan->definition().id);
  if (auto refusal = auth::refuse_inherited(*secrets->keys, order.first_statement()))
    return *refusal;
  auto index = order.count_up_to({ticket.value - 1});
  if (order.count_up_to(ticket) == index)
    return error{errc::not_found, "nobody joined with this ticket"};
  if (index >= said.tickets || said.tickets > order.size())
    return error{errc::not_found,
                 "the latest signed statement does not cover this ticket yet; a new one is issued every ten seconds"};
  std::string json;
  json::json_writer w{json};
  w.begin_object().field("ticket", ticket.value).field("entry", index).field("entries", said.tickets);
  w.key("path").begin_array();
  for (const auto& beside : order.path(index, said.tickets))
    w.string(hex_of(beside));
  w.end_array().field("statement", statement).end_object();
  return json;
}

} // namespace sluice::admission
