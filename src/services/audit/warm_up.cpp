#include "services/audit/warm_up.hpp"

#include "actors/cluster_router.hpp"
#include "base/core/slot.hpp"
#include "base/core/text/text_id.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/crypto/crypto.hpp"
#include "base/json/document.hpp"
#include "base/logging/logging.hpp"
#include "domain/model/definition/fair_share.hpp"
#include "domain/model/exchange/exchange_rules.hpp"
#include "domain/model/payment/restores.hpp"
#include "platform/rpc/awaited.hpp"
#include "platform/rpc/command_port.hpp"
#include "platform/rpc/request_id.hpp"
#include "services/delivery/delivery_policy.hpp"

#include <algorithm>

namespace sluice::audit {

namespace {

/// What this node lacks to serve that revision of the event from memory; empty: nothing.
std::string what_is_cold(const views::read_models& models, const rpc::calls::warm& q) {
  auto event = models.find(q.event);
  auto plan = event ? event->plan() : nullptr;
  if (!plan)
    return "lacks the definition, the queue's state or a part of the stock";
  if (plan->placed().revision < q.revision)
    return "lacks the current definition with its prices and limits";
  auto cancelled = domain::cancelled_areas(plan->placed());
  for (const auto& block : plan->placed().blocks) {
    bool is_whole = block.retired || std::ranges::binary_search(cancelled, block.number);
    event->with_block(block.number, [&](const views::block_view& b) {
      is_whole =
          is_whole || (block.area ? b.counts.capacity() >= block.capacity
                                  : b.seats.size() == block.seats.size() && b.counts.capacity() == block.seats.size());
    });
    if (!is_whole)
      return "lacks the stock and seat map of " + block.id;
  }
  return {};
}

} // namespace

warm_up::warm_up(parts p) : parts_{std::move(p)} {
  parts_.asked->answer_with<rpc::calls::warm>([this](const rpc::calls::warm& q, const auto& done) {
    done(rpc::calls::warm::answer{what_is_cold(*parts_.models, q)});
  });
}

void warm_up::stop() {
  queue_.stop();
}

void warm_up::look() {
  queue_.run([this] { run_due(); }, 1);
}

void warm_up::answer(const rpc::sale_request& asked, const rpc::on_text& done) {
  constexpr std::size_t waiting_max = 20;
  if (!queue_.run([this, asked, done] { done(run(asked.event, asked.by)); }, waiting_max))
    done(error{errc::overloaded, "too many warm-ups are waiting"});
}

void warm_up::run_due() {
  constexpr std::chrono::minutes ahead{10};
  constexpr std::chrono::seconds every{5};
  std::erase_if(rests_until_, [](const auto& rest) { return rest.second <= std::chrono::steady_clock::now(); });
  for (const auto& event : parts_.models->polled(polled_to_)) {
    auto plan = event->summary();
    auto [phase, last] = event->with_board([](const views::serving_board& b) {
      return std::pair{b.figures().phase, b.figures().warm.at};
    });
    bool is_before = phase == domain::event_phase::scheduled || phase == domain::event_phase::prequeue;
    if (queue_.is_stopping() || !plan || !is_before || !parts_.leads(event->number()) ||
        (last != wall_time{} && rests_until_.contains(event->number())))
      continue;
    if (!domain::phase_at(plan->definition(), wall_now())->opens_after(wall_now() + ahead) && run(event->number(), {}))
      rests_until_[event->number()] = std::chrono::steady_clock::now() + every;
  }
}

void warm_up::check_nodes(const views::plan_view& plan, std::vector<finding>& to) {
  std::set<node_id> leaders;
  for (std::uint32_t p = 0; p < parts_.routes->assigned().partitions(); ++p)
    leaders.insert(parts_.routes->leader_of({p}));
  to.push_back({"leaders", leaders.contains({}) ? "a partition of other events has no leader" : "", false});
  auto catalogue = parts_.models->catalogue();
  for (const auto& n : catalogue->nodes) {
    if (n.state == domain::node_state::removed)
      continue;
    auto told = rpc::awaited<result<rpc::calls::warm::answer>>(queue_.stop_token(), [&](auto done) {
      parts_.asked->ask(n.id, rpc::calls::warm{plan.placed().number, plan.placed().revision}, done);
    });
    auto problem = told && *told ? (*told)->problem : "does not answer";
    to.push_back({"node " + n.name, problem.empty() ? "" : "node " + n.name + " " + problem, leaders.contains(n.id)});
  }
}

std::string warm_up::payment_problem(const domain::placed_event& placed) {
  const auto& name = placed.definition.payment;
  auto account = parts_.accounts->find(name);
  if (!account)
    return "the leader's configuration has no payment account " + payments::label_of_account(name);
  if (account->settings.redirects() && parts_.accounts->public_url().empty())
    return "the payment account " + name + " redirects buyers, and the leader has no --public-url";
  // A proxy cannot answer for the provider that it has no such payment.
  auto unknown = make_routed_id<reservation_id>(slot_of(placed.number), placed.number, crypto::random_bytes<14>());
  auto answer = rpc::awaited<domain::provider_answer>(queue_.stop_token(), [&](auto done) {
    parts_.accounts->read(name, unknown, {{}, to_text(unknown)}, done);
  });
  if (answer && answer->fault == domain::call_fault::key_refused)
    return "the payment provider refuses the account's key";
  // Another sale may be using the account's whole call budget.
  bool answers = answer && (answer->payment || answer->fault == domain::call_fault::busy);
  return answers ? "" : "the payment provider does not answer";
}

warm_up::finding warm_up::check_server(const std::string& name,
                                       const std::function<void(std::function<void(std::string)>)>& check) {
  auto& [reason, until] = server_answers_[name];
  if (until <= std::chrono::steady_clock::now()) {
    reason = rpc::awaited<std::string>(queue_.stop_token(), check).value_or("");
    until = std::chrono::steady_clock::now() + std::chrono::seconds{reason.empty() ? 60 : 20};
  }
  return {name, reason.empty() ? "" : "the " + name + " does not work", true, reason};
}

void warm_up::check_login_and_mail(const domain::event_definition& event, std::vector<finding>& to) {
  if (const auto& name = event.provider.login; !name.empty())
    to.push_back(check_server("login " + name, [&](const auto& done) {
      auto client = std::ranges::find_if(parts_.logins, [&](const auto* one) { return one->settings().name == name; });
      client != parts_.logins.end() ? (*client)->check(done) : done("the leader's configuration lacks it");
    }));
  if (event.notices == domain::notice_languages::off)
    return;
  auto reply = parts_.commands->send(entity_ref::of_consumers(), domain::ask_consumers{});
  if (const auto* told = std::get_if<domain::consumers_reply>(&reply))
    for (const auto& hook : told->consumers)
      if (delivery::mails_for(hook.terms, event.id))
        to.push_back(check_server("mail server of webhook " + hook.name,
                                  [&](const auto& done) { parts_.mail->check(hook.terms, done); }));
}

result<std::string> warm_up::run(event_number event, const std::string& by) {
  auto view = parts_.models->find(event);
  auto plan = view ? view->plan() : nullptr;
  if (!plan)
    return error{errc::node_not_ready, "the event's leader is starting; try again"};
  const auto& d = plan->definition();
  auto board = view->with_board([](const views::serving_board& b) { return b.figures(); });
  // Any query keeps the event's entity in memory, so that the opening does not wait for a large plan to be decoded.
  parts_.commands->post(entity_ref::of_event(event), domain::ask_ticket{}, [](const domain::reply&) {});
  auto mistakes = domain::check(d, false);
  std::vector<finding> all{
      {"definition", mistakes.empty() ? "" : mistakes.front().pointer + " " + mistakes.front().detail},
      {"stock", board.found.stopped.empty() ? "" : "blocks are stopped by a mismatch"}};
  if (auto warning = domain::script_warning(d); !warning.empty())
    all.push_back({"scripts", std::move(warning), false});
  else if (d.fair_share && view->clients().is_behind_proxy())
    all.push_back(
        {"scripts", "fairShare slows nobody, since the visitors come through a proxy: see --trusted-proxy", false});
  check_nodes(*plan, all);
  if (domain::takes_money(d) && !d.pays_externally())
    all.push_back({"provider", payment_problem(plan->placed())});
  if (!by.empty())
    server_answers_.clear();
  check_login_and_mail(d, all);
  std::string failure;
  for (const auto& f : all)
    if (f.blocks && !f.failure.empty())
      failure.append(failure.empty() ? "" : "; ").append(f.failure);
  if (!queue_.is_stopping() && (!by.empty() || board.warm.at == wall_time{} || board.warm.failure != failure)) {
    auto reply = parts_.commands->send(
        entity_ref::of_event(event), domain::note_warm_up{plan->placed().revision, failure, by, rpc::new_request_id()});
    if (const auto* refused = std::get_if<domain::refusal>(&reply))
      return error{refused->why, refused->detail};
    if (!failure.empty())
      logging::warn("sale.cold event={}: {}", d.id, failure);
  }
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("event", d.id).field("ok", failure.empty()).key("checks").begin_array();
  for (const auto& f : all)
    w.begin_object()
        .field("check", f.check)
        .field("result", f.failure.empty() ? "OK"
                         : f.blocks        ? "FAILED"
                                           : "WARNING")
        .field("detail", f.reason.empty() ? f.failure : f.failure + ": " + f.reason)
        .end_object();
  w.end_array().end_object();
  return text;
}

} // namespace sluice::audit
