// A TCP connection with or without TLS. It is not a template, so Asio's socket and TLS operations are compiled once.
#pragma once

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

/// For one thread, with at most one read and one write at a time. An operation that passes the deadline closes the socket
/// and fails with `beast::error::timeout`.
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
  void cancel();

  /// `timeout` starts after the DNS lookup. Throws boost::system::system_error.
  asio::awaitable<void> connect(const std::string& host, unsigned port, std::chrono::milliseconds timeout);
  /// Does nothing without TLS. Throws boost::system::system_error.
  asio::awaitable<void> handshake();
  asio::awaitable<std::size_t> read_some(asio::mutable_buffer into, error_code& error);
  /// Writes all of `bytes`.
  asio::awaitable<error_code> write(std::string_view bytes);
  /// Ends TLS and the sending direction. Later reads return the socket's raw bytes.
  asio::awaitable<void> shut_down();

private:
  struct layers;

  std::unique_ptr<layers> layers_;
};

} // namespace sluice::gate
