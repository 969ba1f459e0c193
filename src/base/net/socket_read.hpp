// An asynchronous read that knows when it has emptied the socket.
//
// Asio tries every read at once, before it waits for epoll. Between a response and the next request that `recv` nearly always
// fails, and costs 6 % of a position poll. Asio's reactor skips the attempt if the previous operation reported that nothing was
// left, but its own read never does. So this is an operation of the reactor, and the only code that uses that part of Asio.
#pragma once

#include <boost/asio/basic_stream_socket.hpp>
#include <boost/asio/buffer.hpp>
#include <boost/asio/detail/reactor.hpp>
#include <boost/asio/detail/reactor_op.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

#include <memory>
#include <utility>

namespace sluice::net {

namespace asio = boost::asio;

/// Uses a concrete executor instead of Asio's type-erased default, which costs a virtual call per operation.
using tcp_socket = asio::basic_stream_socket<asio::ip::tcp, asio::io_context::executor_type>;

/// Lets `async_read_available` see what a read leaves behind. Connections inherit this from their listening socket.
void report_unread_bytes(int socket);

class socket_read : public asio::detail::reactor_op {
public:
  /// The reactor owns the operation from here on.
  void start(tcp_socket& socket);

protected:
  socket_read(asio::mutable_buffer into, func_type on_complete) : reactor_op{{}, receive, on_complete}, into_{into} {}

private:
  static status receive(reactor_op* base);

  int socket_ = -1;
  asio::mutable_buffer into_;
};

/// Like `socket.async_read_some`. Do not mix it with other reads. A reset that arrives together with the last bytes does not end the
/// next read, so the caller needs a short timeout or must write next.
template <class Handler>
void async_read_available(tcp_socket& socket, asio::mutable_buffer into, Handler handler) {
  struct with_handler final : socket_read {
    with_handler(asio::mutable_buffer buffer, Handler h) : socket_read{buffer, finish}, done{std::move(h)} {}

    static void finish(void* scheduler, asio::detail::operation* base, const boost::system::error_code&, std::size_t) {
      std::unique_ptr<with_handler> read{static_cast<with_handler*>(base)};
      if (scheduler != nullptr) // else the io_context is being destroyed
        read->done(read->ec_, read->bytes_transferred_);
    }

    Handler done;
  };

  (new with_handler{into, std::move(handler)})->start(socket);
}

} // namespace sluice::net
