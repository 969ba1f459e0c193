// One I/O thread: its own listener (SO_REUSEPORT), its connections, and a handler for their requests. Threads share
// only the `edge`: settings, flags and counters.
#pragma once

#include "base/net/connection.hpp"
#include "base/net/limits.hpp"
#include "base/net/preferred_addresses.hpp"
#include "base/net/ticker.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>

#include <array>
#include <atomic>
#include <cstdint>
#include <deque>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <unordered_map>
#include <vector>

namespace sluice::net {

/// Handles the requests of one I/O thread; see connection_owner. All calls on that thread.
class request_handler {
public:
  virtual ~request_handler() = default;
  virtual body_terms terms_for(const request& r) = 0;
  virtual void handle(request& r, exchange reply) = 0;
  virtual response refuse(errc why, const request& r) = 0;
  /// Called every 20 ms while the handler is busy, from the start and again from `io_thread::start_ticks` on.
  virtual void tick(std::chrono::steady_clock::time_point now) = 0;

  virtual bool is_busy() const { return true; }
};

/// When something last happened. Thread-safe.
class last_occurrence {
public:
  using time_point = std::chrono::steady_clock::time_point;

  void note(time_point now) { at_ = now; }

  bool is_after(time_point since) const { return at_.load() > since; }

private:
  std::atomic<time_point> at_{time_point::min()};
};

/// Metrics of the HTTP edge, updated by all threads.
struct edge_figures {
  std::atomic<std::uint64_t> connections{0};
  std::atomic<std::uint64_t> connections_total{0};
  std::atomic<std::uint64_t> connections_refused{0};
  std::atomic<std::uint64_t> spare{0}; // connections beyond the limit, which may only ask how the node is
  std::atomic<std::uint64_t> accept_errors{0};
  std::atomic<std::uint64_t> streams{0};
  std::atomic<std::chrono::milliseconds> position_interval{}; // of queue streams far from the front
  std::array<std::atomic<std::uint64_t>, 6> answers{};        // by first digit of the status
  last_occurrence limit_reached;                              // a connection arrived at `connections_max`
  last_occurrence out_of_descriptors;                         // accepting one failed for lack of a file descriptor
};

/// Counts the connections of each client address. Thread-safe.
class address_counts {
public:
  /// Counts one more connection. False: the address has `most` already.
  bool enter(const std::string& address, std::size_t most);
  void leave(const std::string& address);

private:
  std::mutex lock_;
  std::unordered_map<std::string, std::size_t> counts_;
};

struct edge {
  server_limits limits;
  std::shared_ptr<edge_tls> tls;       // null: plain HTTP
  std::atomic<bool> crowded{false};    // this node's memory is nearly full: refuse new joins
  std::atomic<bool> disk_full{false};  // its disk, likewise
  std::atomic<bool> is_starved{false}; // it lacks the CPU time to keep up with the cluster: limit handshakes
  // By partition: memory or disk of a node with a replica is nearly full. Sized before the first request.
  std::vector<std::atomic<bool>> crowded_partitions;
  bool insecure_admin = false; // accept admin keys over plain HTTP from other machines
  edge_figures figures;
  address_counts addresses;
  preferred_addresses preferred;

  /// The next TLS handshakes of this client go before those of the crowd.
  void prefer(const client_address& peer, std::chrono::steady_clock::time_point now) {
    if (tls)
      preferred.add(peer, now);
  }

  /// Not a proxy that is believed, through which many people come.
  bool counts_as_client(const client_address& peer) const {
    auto has = [&](const auto& range) { return range.has(peer); };
    return std::none_of(limits.trusted_proxies.begin(), limits.trusted_proxies.end(), has);
  }

  /// Whether the number of connections from there is limited.
  bool counts(const client_address& peer) const { return !peer.is_loopback() && counts_as_client(peer); }
};

/// Throws boost::system::system_error if the port is in use. SO_REUSEPORT would let a second process share the port
/// unnoticed and take some of the connections.
void require_free(const asio::ip::tcp::endpoint& at);

class io_thread final : public connection_owner {
public:
  /// Binds and listens; throws boost::system::system_error on failure. Accepts connections from `start` on.
  io_thread(edge& shared, const asio::ip::tcp::endpoint& at);
  ~io_thread() override;

  void set_handler(request_handler& handler) { handler_ = &handler; }

  void start(const std::string& name);
  /// Accepts no new connections. Running requests are answered; then their connections close.
  void drain();
  /// Closes connections that are between requests.
  void close_idle();
  /// Closes all connections and ends the thread; `join` waits for it.
  void stop();
  void join();

  /// On the thread: the handler has become busy.
  void start_ticks() { tick_.start(); }

  asio::io_context& context() { return context_; }

  asio::ip::tcp::endpoint endpoint() const { return acceptor_.local_endpoint(); }

  const server_limits& limits() const override { return shared_.limits; }

  std::chrono::steady_clock::time_point now() const override {
    return tick_.is_running() ? now_ : std::chrono::steady_clock::now();
  }

  bool is_draining() const override { return draining_; }

  body_terms terms_for(const request& r) override { return handler_->terms_for(r); }

  void handle(request& r, exchange reply) override;

  response refuse(errc why, const request& r) override;

  void closed(connection& c) override;
  void answered(unsigned status) override;

private:
  void accept();
  void on_accept(const boost::system::error_code& ec, tcp_socket socket);
  void add_connection(tcp_socket socket);
  /// Null: none waits whose client is still there.
  std::shared_ptr<connection> take_handshake();
  /// Starts one handshake in each turn of the event loop, or in a starved node far fewer.
  void start_next_handshake();
  void turn_away(tcp_socket socket);
  bool tick();
  /// Ends the connections that are past their deadline.
  bool sweep();

  edge& shared_;
  asio::io_context context_{1};
  asio::basic_socket_acceptor<asio::ip::tcp, asio::io_context::executor_type> acceptor_;
  ticker tick_;
  ticker sweep_;
  asio::steady_timer accept_pause_;
  asio::steady_timer handshake_pause_;
  request_handler* handler_ = nullptr;
  std::vector<std::shared_ptr<connection>> connections_;
  // Of `connections_`, those whose TLS handshake has not begun.
  std::deque<std::shared_ptr<connection>> preferred_handshakes_;
  std::deque<std::shared_ptr<connection>> handshakes_;
  bool is_starting_handshakes_ = false;
  std::chrono::steady_clock::time_point now_;
  bool stopping_ = false;
  bool draining_ = false;
  std::thread thread_;
};

} // namespace sluice::net
