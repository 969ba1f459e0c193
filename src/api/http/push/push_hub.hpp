// Server-sent events. The hub owns all open streams and serves them on its own thread, so that a broadcast to thousands
// never delays a request. It polls streams in slices; a slow client gets the newest state instead of every event.
#pragma once

#include "api/http/bridge.hpp"
#include "api/http/push/position_pace.hpp"
#include "base/net/ticker.hpp"

#include <boost/asio/io_context.hpp>

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <unordered_map>
#include <vector>

namespace sluice::http {

/// One open stream. Owned by the hub and used only on its thread.
class push_stream;
class plan_broadcast;
class seats_broadcast;

class push_hub final : public views::reservation_listener {
public:
  /// Registers with `models`. Streams need `start` first, which takes the router.
  push_hub(net::edge& shared, views::read_models& models, const clock_source& clock = machine_clock());
  ~push_hub() override;

  /// Starts the thread. To be called before the first request.
  void start(actors::router& routes, std::atomic<std::uint64_t>& in_flight);
  void stop();

  // For a host that runs the hub on its own thread, in place of `start`: it calls `connect` once, then runs `context`
  // and calls `tick` every `tick_every`.
  static constexpr std::chrono::milliseconds tick_every{100};
  void connect(actors::router& routes, std::atomic<std::uint64_t>& in_flight);
  /// Returns whether another one is needed.
  bool tick();

  asio::io_context& context() { return context_; }

  /// Only on the hub's thread.
  position_pace& pace() { return pace_; }

  // Called on a bridge's thread: move the call's socket to the hub, or answer 503 if too many streams are open.
  void add_ticket_stream(bridge& b, const call_ptr& c);
  /// The same by WebSocket; the call has to ask for one.
  void add_ticket_socket(bridge& b, const call_ptr& c);
  void add_status_stream(bridge& b, const call_ptr& c);
  void add_seats_stream(bridge& b, const call_ptr& c);
  void add_plan_stream(bridge& b, const call_ptr& c);
  void add_reservation_stream(bridge& b, const call_ptr& c, const reservation_id& id);

  using maker = std::function<std::shared_ptr<push_stream>(net::client_socket)>;

  /// Any other stream. `accept`: the answer to a WebSocket's key; empty: server-sent events.
  void add(bridge& b, const call_ptr& c, maker make, std::string accept = {});

  void changed(const std::shared_ptr<const domain::reservation_update>& update) override;

private:
  friend class push_stream;

  struct open_stream {
    std::shared_ptr<push_stream> stream;
    steady_time rests_until; // here, so that a tick does not touch the memory of resting streams
  };

  /// By event. The streams own them.
  template <class Broadcast>
  using broadcasts = std::unordered_map<const views::event_view*, std::weak_ptr<Broadcast>>;

  void forget(const push_stream& s);
  void look_at(std::size_t from);

  net::edge& shared_;
  views::read_models& models_;
  const clock_source& clock_;
  asio::io_context context_{1};
  std::optional<net::ticker> ticker_; // of the hub's own thread
  std::unique_ptr<rpc::requester> requester_;
  std::vector<open_stream> streams_;
  std::unordered_multimap<std::string, push_stream*> by_user_; // streams that receive reservation changes
  std::atomic<std::size_t> reservation_streams_{0};            // size of by_user_, for other threads
  broadcasts<plan_broadcast> plan_broadcasts_;
  broadcasts<seats_broadcast> seats_broadcasts_;
  position_pace pace_;
  bool looking_ = false;
  std::thread thread_;
};

} // namespace sluice::http
