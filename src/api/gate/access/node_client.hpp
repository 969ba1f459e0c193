// Calls the nodes of Sluice in the order that `node_selector` gives, and runs its probes.
#pragma once

#include "api/gate/access/node_selector.hpp"
#include "api/gate/proxy/interrupts.hpp"
#include "api/gate/proxy/wires.hpp"

#include <boost/asio/steady_timer.hpp>
#include <boost/beast/http.hpp>

#include <optional>
#include <vector>

namespace sluice::gate {

namespace web = boost::beast::http;

/// For one thread.
class node_client {
public:
  using question = web::request<web::string_body>;
  using answer = web::response<web::string_body>;

  node_client(asio::io_context& context, wires& all, const std::vector<host_port>& nodes);

  /// The first useful response; empty: there is none. `patience` applies to each node. A request may be sent more than once.
  asio::awaitable<std::optional<answer>> ask(question q, std::chrono::milliseconds patience = std::chrono::seconds{6},
                                             when_silent choice = when_silent::wait);

  // For visitors' requests, which the forwarder sends itself.
  node_selector::node_list plan_for_visitor() const;

  const web_address& address(std::size_t node) const { return nodes_[node].address; }

  bool is_silent(std::size_t node) const { return selector_.health(node) == node_health::silent; }

  /// Fires whenever a probe finds the node silent.
  interrupts& silence(std::size_t node) { return nodes_[node].silence; }

  void note_call(std::size_t node);
  void note_response(std::size_t node, const web::response_header<>& response);
  void note_failure(std::size_t node);

private:
  using clock = std::chrono::steady_clock;

  struct known_node {
    web_address address;
    interrupts silence;
  };

  /// Empty: `error` says why. With `may_abandon`, the call also ends when the node turns out to be silent.
  asio::awaitable<std::optional<answer>> ask_one(std::size_t node, question& q, std::chrono::milliseconds timeout,
                                                 bool may_abandon, error_code& error);
  void schedule_probes();
  asio::awaitable<void> probe(std::size_t node);

  wires& wires_;
  std::vector<known_node> nodes_;
  node_selector selector_;
  asio::steady_timer probe_timer_;
  clock::time_point probe_timer_at_ = clock::time_point::max();
};

} // namespace sluice::gate
