#include "base/net/socket_read.hpp"

#include <boost/asio/error.hpp>

#include <array>
#include <cerrno>
#include <cstring>

#include <netinet/tcp.h>
#include <sys/socket.h>

namespace sluice::net {

namespace {

/// A socket's state in the reactor is a protected member.
struct socket_internals : tcp_socket {
  static auto& of(tcp_socket& socket) { return (socket.*&socket_internals::impl_).get_implementation(); }
};

/// The kernel counts the end of the stream as one unread byte. Epoll would not report it again.
bool has_read_all(msghdr& message) {
  const auto* control = CMSG_FIRSTHDR(&message);
  if (control == nullptr || control->cmsg_level != SOL_TCP || control->cmsg_type != TCP_CM_INQ)
    return false;
  int unread = 0;
  std::memcpy(&unread, CMSG_DATA(control), sizeof unread);
  return unread == 0;
}

} // namespace

void report_unread_bytes(int socket) {
  int on = 1;
  ::setsockopt(socket, SOL_TCP, TCP_INQ, &on, sizeof on); // without it, reads only take one more call
}

void socket_read::start(tcp_socket& socket) {
  using asio::detail::reactor;
  socket_ = socket.native_handle();
  asio::use_service<reactor>(socket.get_executor().context())
      .start_op(reactor::read_op, socket_, socket_internals::of(socket).reactor_data_, this, false, true);
}

socket_read::status socket_read::receive(reactor_op* base) {
  auto& read = *static_cast<socket_read*>(base);
  iovec into{read.into_.data(), read.into_.size()};
  alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof(int))> control{};
  msghdr message{};
  message.msg_iov = &into;
  message.msg_iovlen = 1;
  message.msg_control = control.data();
  message.msg_controllen = control.size();
  auto size = ::recvmsg(read.socket_, &message, MSG_DONTWAIT);
  if (size > 0) {
    read.bytes_transferred_ = static_cast<std::size_t>(size);
    return has_read_all(message) ? done_and_exhausted : done;
  }
  if (size < 0 && errno == EAGAIN)
    return not_done;
  read.ec_ = size == 0 ? make_error_code(asio::error::eof)
                       : boost::system::error_code{errno, boost::system::system_category()};
  return done;
}

} // namespace sluice::net
