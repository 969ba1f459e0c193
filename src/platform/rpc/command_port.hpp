// Sends commands and queries of this node's background work to any entity, with a bridge's retries.
#pragma once

#include "base/net/ticker.hpp"
#include "platform/rpc/read_barriers.hpp"
#include "platform/rpc/requester.hpp"

#include <boost/asio/post.hpp>

#include <stop_token>
#include <thread>

namespace sluice::rpc {

/// To be made before any request goes through the router. Thread-safe.
class command_port {
public:
  using on_reply = std::function<void(const domain::reply&)>;

  explicit command_port(actors::cluster_router& routes);
  ~command_port();

  /// Ends all waiting.
  void stop();

  /// Passes the entity's answer, or a refusal, to `done`, which must not block. After `stop` it may never be called.
  template <entity_kind Kind, class Body>
  void post(const entity_at<Kind>& to, const Body& body, on_reply done) {
    boost::asio::post(context_, [this, to, body, done = std::move(done)] {
      ticker_.start();
      auto pass_on = [done](const domain::reply& reply, log_index) { done(reply); };
      if constexpr (domain::is_for<Body, Kind>)
        requester_.propose(to, body, std::move(pass_on));
      else
        requester_.ask(to, body, std::move(pass_on));
    });
  }

  /// Blocks until the entity answers; a refusal if it does not.
  template <entity_kind Kind, class Body>
  domain::reply send(const entity_at<Kind>& to, const Body& body) {
    return wait_for([&](on_reply done) { post(to, body, std::move(done)); });
  }

  /// A read barrier; see read_barriers::confirm.
  void confirm_leadership(read_barriers::scope of, on_reply done);

private:
  domain::reply wait_for(const std::function<void(on_reply)>& begin);
  bool tick();

  boost::asio::io_context context_{1};
  net::ticker ticker_{context_, milliseconds{100}, [this] { return tick(); }};
  std::atomic<std::uint64_t> in_flight_{0};
  requester requester_;
  read_barriers barriers_;
  std::stop_source stop_;
  std::thread thread_;
};

} // namespace sluice::rpc
