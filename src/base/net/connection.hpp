// One client connection, owned by its I/O thread: reads a request, hands it on, writes the answer, and starts over.
// Handles one request at a time; pipelined requests wait in the buffer or the socket.
#pragma once

#include "base/net/buffer_budget.hpp"
#include "base/net/client_socket.hpp"
#include "base/net/limits.hpp"
#include "base/net/request_parser.hpp"
#include "base/net/response.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace sluice::net {

class connection;

/// Answers one request, at once or later, on the connection's thread. Drops the answer if the request was already
/// answered or the connection is closed.
class exchange {
public:
  exchange() = default;

  exchange(std::weak_ptr<connection> to, std::uint32_t turn) : to_{std::move(to)}, turn_{turn} {}

  void answer(const response& r) const;
  bool alive() const;
  /// Takes the socket out of the connection without writing anything, for streams. Empty if `alive` is false.
  std::optional<client_socket> take_over() const;

private:
  std::weak_ptr<connection> to_;
  std::uint32_t turn_ = 0;
};

/// How large the body of one request may be.
struct body_terms {
  std::size_t bytes_max = 0;
  errc beyond = errc::body_too_large; // the error for a larger body
  std::shared_ptr<const void> permit; // held until the request is answered; may be null
};

/// What a connection needs from its I/O thread. All calls on that thread.
class connection_owner {
public:
  virtual ~connection_owner() = default;
  virtual const server_limits& limits() const = 0;
  virtual buffer_budget& buffers() = 0;
  virtual std::chrono::steady_clock::time_point now() const = 0;
  /// True while the node is stopping: each connection closes after its answer.
  virtual bool is_draining() const = 0;

  /// The limit for a body that exceeds `body_bytes_max`. The header has been read.
  virtual body_terms terms_for(const request& r) = 0;
  virtual void handle(request& r, exchange reply) = 0;
  /// The answer to a malformed, oversized or late request; `r` has the fields that were parsed.
  virtual response refuse(errc why, const request& r) = 0;
  virtual void closed(connection& c) = 0;

  /// Counts an answer for the metrics.
  virtual void answered(unsigned status) = 0;
};

class connection : public std::enable_shared_from_this<connection> {
public:
  connection(client_socket socket, connection_owner& owner, std::string peer, bool counted);
  ~connection();

  void start();
  void answer(std::uint32_t turn, const response& r);

  bool awaits(std::uint32_t turn) const { return turn == turn_ && phase_ == phase::answering; }

  std::optional<client_socket> take_over(std::uint32_t turn);

  /// Ends the connection if its phase exceeded its timeout, with 408 during a request. Called about twice a second.
  void check_deadline(std::chrono::steady_clock::time_point now);
  void close();

  /// True between requests, when closing the connection loses nothing.
  bool is_idle() const { return phase_ == phase::idle; }

  tcp_socket& socket() { return socket_.next_layer(); }

  const std::string& peer() const { return peer_; }

  bool counted() const { return counted_; }

  std::size_t place = 0; // index among the owner's connections; only the owner uses it
  bool spare = false;    // beyond the limit of connections: it may ask how the node is, and nothing else

private:
  enum class phase : std::uint8_t { idle, header, body, answering, writing, draining, closed };

  void read_more();
  void on_read(const boost::system::error_code& ec, std::size_t size);
  void parse();
  bool is_too_large(std::uint64_t body);
  bool header_complete();
  void refuse(errc why);
  void dispatch();
  std::string_view unsent_part() const;
  void write();
  /// Counts the buffers towards the budget while the connection waits for its client.
  void hold_buffers(std::uint64_t transferred);
  void on_writable(const boost::system::error_code& ec);
  void written();
  void drain();
  void enter(phase p);
  void wait_for(phase p);

  client_socket socket_;
  connection_owner& owner_;
  std::string peer_;
  client_address address_;
  bool counted_; // towards the limit per address; false for loopback
  std::vector<char> in_;
  std::size_t in_size_ = 0;
  std::optional<request_parser> parser_;
  std::optional<body_terms> terms_; // set only for bodies larger than `body_bytes_max`
  std::size_t parsed_ = 0;          // bytes of this request
  std::string out_;
  shared_bytes shared_; // sent between the head and the rest of `out_`
  std::size_t head_size_ = 0;
  std::size_t out_done_ = 0; // of both
  buffer_budget::lease lease_;
  std::size_t drained_ = 0;
  std::uint32_t turn_ = 0;
  phase phase_ = phase::idle;
  bool header_checked_ = false;
  bool reading_ = false; // an asynchronous read into in_ is pending
  bool keep_alive_ = true;
  std::chrono::steady_clock::time_point deadline_ = std::chrono::steady_clock::time_point::max(); // none before `start`
  std::chrono::steady_clock::time_point body_began_{};
};

} // namespace sluice::net
