// Sends commands and queries of this node's background work to any entity, with a bridge's retries, and waits for the answers.
#pragma once

#include "rpc/awaited.hpp"
#include "rpc/requester.hpp"

#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>

#include <thread>

namespace sluice::node {

/// To be made before any request goes through the router. Thread-safe.
class command_port {
public:
  explicit command_port(actors::router& routes);
  ~command_port();

  /// Ends all waiting.
  void stop();

  /// Blocks until the entity answers; a refusal if it does not.
  template <entity_kind Kind, class Body>
  domain::reply send(const entity_at<Kind>& to, const Body& body) {
    return wait_for([to, body](http::requester& through, http::requester::on_reply done) {
      if constexpr (domain::is_for<Body, Kind>)
        through.propose(to, body, std::move(done));
      else
        through.ask(to, body, std::move(done));
    });
  }

private:
  domain::reply wait_for(std::function<void(http::requester&, http::requester::on_reply)> send);
  void tick();

  boost::asio::io_context context_{1};
  boost::asio::steady_timer timer_{context_};
  std::atomic<std::uint64_t> in_flight_{0};
  http::requester requester_;
  std::atomic<bool> stopping_{false};
  std::thread thread_;
};

} // namespace sluice::node
