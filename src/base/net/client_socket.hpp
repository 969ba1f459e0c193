// A client's socket, with or without TLS. OpenSSL reads and writes the file descriptor itself: no bytes are copied
// through Asio's buffers.
#pragma once

#include <boost/asio/basic_stream_socket.hpp>
#include <boost/asio/buffer.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <utility>

struct ssl_st;
struct ssl_ctx_st;

namespace sluice::net {

namespace asio = boost::asio;

/// Uses a concrete executor instead of Asio's type-erased default, which costs a virtual call per operation.
using tcp_socket = asio::basic_stream_socket<asio::ip::tcp, asio::io_context::executor_type>;

/// The server's TLS certificate. It can be replaced at run time; open connections keep the old one. Thread-safe.
class edge_tls {
public:
  /// Takes the paths of two PEM files. Throws std::runtime_error that names the file at fault.
  edge_tls(std::string certificate, std::string key);
  /// Reads the files again. On failure, keeps the certificate in use and returns the error; else returns an empty text.
  std::string reload();

  std::shared_ptr<ssl_ctx_st> current() const;

private:
  std::shared_ptr<ssl_ctx_st> load() const;

  std::string certificate_;
  std::string key_;
  mutable std::mutex lock_;
  std::shared_ptr<ssl_ctx_st> context_;
};

/// Non-blocking. All calls on the thread that runs its io_context. At most one asynchronous read and one write may be
/// pending, and the object must not be moved while one is.
class client_socket {
public:
  /// A null `tls` means plain TCP.
  client_socket(tcp_socket socket, const std::shared_ptr<ssl_ctx_st>& tls);

  bool is_secure() const { return ssl_ != nullptr; }

  /// Sets `ec` to would_block if nothing can be written at present.
  std::size_t write_some(asio::const_buffer data, boost::system::error_code& ec);

  template <class Handler>
  void async_read_some(asio::mutable_buffer into, Handler handler) {
    if (!ssl_)
      return socket_.async_read_some(into, std::move(handler));
    boost::system::error_code ec;
    auto size = read_some(into, ec);
    if (ec != asio::error::would_block) {
      asio::post(socket_.get_executor(), [handler = std::move(handler), ec, size]() mutable { handler(ec, size); });
      return;
    }
    socket_.async_wait(wanted_,
                       [this, into, handler = std::move(handler)](const boost::system::error_code& failed) mutable {
                         if (failed)
                           return handler(failed, std::size_t{0});
                         async_read_some(into, std::move(handler));
                       });
  }

  /// After write_some returned would_block: calls back when it should be tried again.
  template <class Handler>
  void async_wait_writable(Handler handler) {
    socket_.async_wait(ssl_ ? wanted_ : tcp_socket::wait_write, std::move(handler));
  }

  /// Tells the client that nothing more will be written.
  void shutdown_send();
  void close();
  /// Closes with a reset, which also frees what the kernel has not sent.
  void abort();

  /// What TLS keeps while a record is incomplete.
  std::size_t buffered_bytes() const { return ssl_ ? std::size_t{17} << 10 : 0; }

  tcp_socket& next_layer() { return socket_; }

  tcp_socket::executor_type get_executor() { return socket_.get_executor(); }

private:
  std::size_t read_some(asio::mutable_buffer into, boost::system::error_code& ec);
  boost::system::error_code why(int result);

  tcp_socket socket_;
  std::shared_ptr<ssl_st> ssl_;
  tcp_socket::wait_type wanted_ = tcp_socket::wait_read; // what the last blocked TLS operation waits for
};

} // namespace sluice::net
