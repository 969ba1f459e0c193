// Asks the nodes of Sluice, one after the other.
#pragma once

#include "gate/wires.hpp"

#include <boost/beast/http.hpp>

#include <optional>
#include <vector>

namespace sluice::gate {

namespace web = boost::beast::http;

/// Of one thread.
class node_client {
public:
  using question = web::request<web::string_body>;
  using answer = web::response<web::string_body>;

  node_client(wires& all, const std::vector<host_port>& nodes) : wires_{all}, nodes_{nodes} {}

  /// The first answer that a node gives within `patience`; empty: none does. Everything asked here may be asked twice.
  asio::awaitable<std::optional<answer>> ask(question q, std::chrono::milliseconds patience = std::chrono::seconds{6});

  /// The node that answered last.
  const host_port& best() const { return nodes_[best_]; }

  /// It does not answer.
  void avoid(const host_port& node) {
    if (&node == &nodes_[best_])
      best_ = (best_ + 1) % nodes_.size();
  }

  /// If a node marks its response as stale, it may be cut off from the others. This then looks for a ready node in the
  /// background, at most once a second, for later requests.
  void note_response(const web::response_header<>& response, const asio::any_io_executor& executor);

private:
  asio::awaitable<void> find_ready_node();
  asio::awaitable<answer> ask_one(const host_port& node, question& q, std::chrono::milliseconds patience);

  wires& wires_;
  const std::vector<host_port>& nodes_;
  std::size_t best_ = 0;
  std::chrono::steady_clock::time_point search_from_{}; // the earliest time of the next search
};

} // namespace sluice::gate
