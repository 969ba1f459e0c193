// The HTTP client for the payment provider: a bounded pool of keep-alive connections on its own thread. A call's
// deadline includes the wait for a free connection.
#pragma once

#include "actors/provider_port.hpp"
#include "core/host_port.hpp"
#include "net/client_socket.hpp"
#include "payments/provider_protocol.hpp"
#include "payments/provider_watch.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>

#include <atomic>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <vector>

namespace sluice::http {

/// The provider may have several IPv4 and IPv6 addresses: the client moves on when one fails, and resolves the name
/// again when all fail. While the provider gives no valid answer, the client probes it to notice its return.
class provider_client final : public actors::provider_port {
public:
  struct settings {
    host_port at;
    std::size_t connections_max = 256;
    std::size_t waiting_max = 4'096; // per queue; calls beyond it get an empty answer immediately

    // The client calls these two on its own thread. Empty: never.
    std::function<bool()> is_suspended{};    // nothing may be sent: a call waits briefly, then gets an empty answer
    std::function<bool()> is_probe_wanted{}; // although no call of this node has failed
  };

  explicit provider_client(const settings& s);
  ~provider_client() override;

  void call(actors::provider_request request, std::function<void(domain::provider_answer)> done) override;
  void stop();

  struct figures {
    std::atomic<std::uint64_t> connections{0};
    std::atomic<std::uint64_t> waiting{0};
    std::atomic<std::uint64_t> timeouts{0};
    std::atomic<std::uint64_t> failures{0};
    std::atomic<std::int64_t> away_since_ms{0}; // wall time; 0: the provider answers
    std::atomic<bool> answers{false};           // it did within the last few seconds
  };

  const figures& count() const { return figures_; }

  /// Since when the provider has given no valid answer; empty: it answers. Thread-safe.
  std::optional<wall_time> away_since() const;

private:
  using endpoint = asio::ip::tcp::endpoint;
  using clock = std::chrono::steady_clock;

  struct wanted {
    actors::provider_request request;
    std::function<void(domain::provider_answer)> done;
    clock::time_point deadline;
  };

  struct held_call {
    wanted what;
    clock::time_point until;
  };

  class line;

  void submit(wanted w);

  bool is_suspended() const { return settings_.is_suspended && settings_.is_suspended(); }

  void release_held(clock::time_point now);
  void pump();
  bool begin_first(std::deque<wanted>& queue, std::size_t lines_max);
  void drop_late(std::deque<wanted>& queue, clock::time_point now);
  void on_tick();
  void released(line& l, bool usable);

  // the provider's addresses
  void find_addresses(std::function<void()> then);
  void found(const boost::system::error_code& ec, const asio::ip::tcp::resolver::results_type& results);
  void distrust(const endpoint& at);

  // whether the provider answers
  void note(const actors::provider_request& r, const domain::provider_answer& a);
  void look_after(clock::time_point now);

  settings settings_;
  figures figures_;
  asio::io_context context_{1};
  asio::steady_timer tick_;
  asio::ip::tcp::resolver resolver_;
  std::deque<wanted> banks_;   // authorisations: up to a minute each, so limited to 3/4 of the connections
  std::deque<wanted> waiting_; // all other calls
  std::vector<std::shared_ptr<line>> lines_;
  std::vector<endpoint> addresses_; // in the order to try them
  bool look_up_ = true;
  bool looking_up_ = false;
  std::vector<std::function<void()>> finding_;
  std::deque<held_call> held_; // while suspended
  provider_watch watch_;
  bool stopping_ = false;
  std::thread thread_;
};

} // namespace sluice::http
