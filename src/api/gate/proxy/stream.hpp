// A TCP connection with or without TLS. It is not a template, so Asio's socket and TLS operations are compiled once.
#pragma once

#include "base/core/text/host_port.hpp"

#include <boost/asio/awaitable.hpp>
#include <boost/asio/buffer.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/beast/core/error.hpp>

#include <chrono>
#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

namespace boost::asio::ssl {
class context;
}

namespace sluice::gate {

namespace asio = boost::asio;
namespace beast = boost::beast;

using boost::system::error_code;

/// Throws boost::system::system_error if there is an error.
void throw_on(const error_code& error);

/// For one thread, with at most one read and one write at a time. Both share one deadline, which can be moved while they
/// run. An operation that passes it closes the socket and fails with `beast::error::timeout`.
class stream {
public:
  /// With `tls`, this is the server side of a TLS connection.
  explicit stream(asio::ip::tcp::socket socket, std::shared_ptr<asio::ssl::context> tls = nullptr);
  ~stream();

  stream(const stream&) = delete;
  stream& operator=(const stream&) = delete;

  bool is_secure() const;
  asio::ip::tcp::socket& socket();
  /// Detects within two minutes that the peer has vanished, as phones do.
  void enable_keep_alive();

  void expires_after(std::chrono::milliseconds timeout);
  void expires_never();
  /// Running operations fail with `asio::error::operation_aborted`.
  void cancel();
  /// Running and later operations fail with `asio::error::operation_aborted`.
  void close();
  /// Whether `close` or the deadline has ended the connection.
  bool is_closed() const;

  /// The deadline does not interrupt the DNS lookup.
  asio::awaitable<error_code> connect(const host_port& to);
  /// Begins TLS as the client. The server's certificate must be valid for `name`, a host name or an IP address.
  asio::awaitable<error_code> start_tls(std::shared_ptr<asio::ssl::context> trust, const std::string& name);
  /// The server's handshake; does nothing without TLS. Throws boost::system::system_error.
  asio::awaitable<void> handshake();
  asio::awaitable<std::size_t> read_some(asio::mutable_buffer into, error_code& error);
  /// Writes all of `bytes`.
  asio::awaitable<error_code> write(std::string_view bytes);
  /// Ends TLS and the sending direction. Later reads return the socket's raw bytes.
  asio::awaitable<void> shut_down();

private:
  struct layers;

  std::shared_ptr<layers> layers_; // the timer's handler has a weak reference
};

} // namespace sluice::gate
