// One I/O thread: its own listener (SO_REUSEPORT), its connections, and a handler for their requests. Threads share
// only the `edge`.
#pragma once

#include "base/net/connection.hpp"
#include "base/net/edge.hpp"
#include "base/net/handshake_queue.hpp"
#include "base/net/ticker.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>

#include <memory>
#include <string>
#include <thread>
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

  buffer_budget& buffers() override { return shared_.buffers; }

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
  handshake_queue handshakes_; // its connections are also in `connections_`
  request_handler* handler_ = nullptr;
  std::vector<std::shared_ptr<connection>> connections_;
  std::chrono::steady_clock::time_point now_;
  bool stopping_ = false;
  bool draining_ = false;
  std::thread thread_;
};

} // namespace sluice::net
