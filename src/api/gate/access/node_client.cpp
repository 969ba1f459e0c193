#include "api/gate/access/node_client.hpp"

#include "api/gate/proxy/message_io.hpp"
#include "base/json/document.hpp"
#include "base/logging/logging.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>

#include <utility>

namespace sluice::gate {

namespace {

bool denies_event(const node_client::answer& a) {
  if (a.result_int() != 404)
    return false;
  auto problem = json::parse_json(a.body());
  const auto* code = problem ? problem->find("code") : nullptr;
  return code != nullptr && code->text == "EVENT_UNKNOWN";
}

/// A node looks up the event before it checks a token.
bool confirms_event(const node_client::question& q, const node_client::answer& a) {
  auto status = a.result_int();
  return q.target().starts_with("/api/v1/events/") && (status < 400 || status == 401 || status == 403);
}

bool is_marked_stale(const web::response_header<>& response) {
  return response.count("X-Stale") > 0;
}

} // namespace

node_client::node_client(asio::io_context& context, wires& all, const std::vector<host_port>& nodes)
    : wires_{all}, selector_{nodes.size()}, probe_timer_{context} {
  for (const auto& at : nodes)
    nodes_.push_back({.address = {.is_secure = false, .at = at, .path = "/"}, .silence = {}});
}

asio::awaitable<std::optional<node_client::answer>> node_client::ask_one(std::size_t node, question& q,
                                                                         std::chrono::milliseconds timeout,
                                                                         bool may_abandon, error_code& error) {
  const auto& to = address(node);
  q.set(web::field::host, to.at.text());
  auto w = wires_.idle(to);
  interrupts::registration abandon(silence(node), [&w, may_abandon] {
    if (may_abandon)
      w->close();
  });
  for (bool is_reused = w != nullptr;; is_reused = false) {
    error.clear();
    if (!is_reused) {
      w = wires_.create();
      error = co_await wires_.connect(*w, to, timeout);
    }
    w->expires_after(timeout);
    message_writer writer{*w, q.base()};
    beast::flat_buffer buffer;
    web::response_parser<web::string_body> parser;
    if (!error)
      error = co_await writer.write_body(q.body(), true);
    if (!error)
      error = co_await read_message<false>(*w, buffer, parser, read_until::end);
    if (error && is_reused && !w->is_closed())
      continue; // the node had closed the idle connection
    if (error)
      co_return std::nullopt;
    if (parser.get().keep_alive())
      wires_.keep(to, std::move(w));
    co_return parser.release();
  }
}

asio::awaitable<std::optional<node_client::answer>> node_client::ask(question q, std::chrono::milliseconds patience,
                                                                     when_silent choice) {
  q.prepare_payload();
  std::optional<answer> busy;
  std::optional<answer> denial;
  node_selector::node_list denied;
  auto plan = selector_.plan(clock::now(), choice);
  for (auto node : plan) {
    bool may_abandon = choice == when_silent::give_up || node != plan.back();
    if (may_abandon && is_silent(node))
      continue;
    note_call(node);
    error_code error;
    auto a = co_await ask_one(node, q, patience, may_abandon, error);
    if (!a) {
      note_failure(node);
      continue;
    }
    bool is_busy = a->result_int() == 503;
    selector_.on_response(node, clock::now(), is_busy || is_marked_stale(a->base()));
    schedule_probes();
    if (is_busy) {
      busy = std::move(a);
    } else if (denies_event(*a)) {
      denied.push_back(node);
      denial = std::move(a);
    } else {
      if (confirms_event(q, *a)) {
        selector_.on_event_lookup(denied, node, clock::now());
        for (auto stray : denied)
          logging::warn("gate.node-stray node={}: it does not know an event that {} knows; if it belongs to another "
                        "cluster or to none, remove it from --nodes",
                        address(stray).at.text(), address(node).at.text());
      }
      co_return a;
    }
  }
  if (selector_.on_event_lookup(denied, std::nullopt, clock::now()))
    co_return denial;
  co_return busy;
}

node_selector::node_list node_client::plan_for_visitor() const {
  return selector_.plan_for_visitor(clock::now());
}

void node_client::note_call(std::size_t node) {
  selector_.on_call(node, clock::now());
  schedule_probes();
}

void node_client::note_response(std::size_t node, const web::response_header<>& response) {
  selector_.on_response(node, clock::now(), is_marked_stale(response));
  schedule_probes();
}

void node_client::note_failure(std::size_t node) {
  selector_.on_failure(node, clock::now());
  schedule_probes();
}

void node_client::schedule_probes() {
  auto next = selector_.next_probe();
  if (!next || *next >= probe_timer_at_)
    return;
  probe_timer_at_ = *next;
  probe_timer_.expires_at(*next);
  probe_timer_.async_wait([this](const error_code& cancelled) {
    if (cancelled)
      return;
    probe_timer_at_ = clock::time_point::max();
    for (auto node : selector_.take_due_probes(clock::now()))
      asio::co_spawn(probe_timer_.get_executor(), probe(node), asio::detached);
    schedule_probes();
  });
}

asio::awaitable<void> node_client::probe(std::size_t node) {
  question q{web::verb::get, "/readyz", 11};
  error_code error;
  auto a = co_await ask_one(node, q, node_selector::probe_timeout, false, error);
  auto found = error == beast::error::timeout ? node_health::silent : node_health::unreachable;
  if (a)
    found = a->result_int() == 200 ? node_health::ready : node_health::not_ready;
  bool was_silent = is_silent(node);
  selector_.on_probe(node, clock::now(), found);
  schedule_probes();
  if (!is_silent(node))
    co_return;
  if (!was_silent)
    logging::warn("gate.node-silent node={}: it is skipped until it responds again", address(node).at.text());
  silence(node).fire();
}

} // namespace sluice::gate
