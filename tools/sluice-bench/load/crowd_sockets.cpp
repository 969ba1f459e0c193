#include "sluice-bench/load/crowd_sockets.hpp"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <array>
#include <cerrno>
#include <system_error>
#include <utility>

#include <netinet/tcp.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

namespace sluice::bench {

namespace {

constexpr std::size_t tls_read_small = 1'024; // OpenSSL reads ahead by much more

/// The value of a line such as "data: …" in a server-sent event. A node's chunks hold whole events, so their sizes are
/// just further lines.
std::string_view event_line(std::string_view event, std::string_view prefix) {
  while (!event.empty()) {
    auto line = event.substr(0, event.find('\n'));
    if (line.starts_with(prefix))
      return line.substr(prefix.size());
    event.remove_prefix(std::min(event.size(), line.size() + 1));
  }
  return {};
}

} // namespace

crowd_sockets::crowd_sockets(std::size_t lanes, bool has_tls, crowd_listener& listener)
    : lanes_(lanes), has_priority_(lanes), has_tls_{has_tls}, listener_{listener}, epoll_{epoll_create1(EPOLL_CLOEXEC)},
      priority_epoll_{epoll_create1(EPOLL_CLOEXEC)}, scratch_(std::size_t{256} * 1024) {
  if (epoll_ < 0 || priority_epoll_ < 0)
    throw std::system_error{errno, std::generic_category(), "epoll_create1"};
}

crowd_sockets::~crowd_sockets() {
  for (lane_number i = 0; i < lanes_.size(); ++i)
    close(i);
  ::close(epoll_);
  ::close(priority_epoll_);
}

void crowd_sockets::open(lane_number i, const sockaddr_in& to, in_addr source) {
  auto& l = lanes_[i];
  l.fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
  if (l.fd < 0)
    throw std::system_error{errno, std::generic_category(),
                            "cannot open a connection; raise the limit on open files, or give onsale more --clients"};
  const int on = 1;
  setsockopt(l.fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  setsockopt(l.fd, IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, &on, sizeof on);
  sockaddr_in from{};
  from.sin_family = AF_INET;
  from.sin_addr = source;
  if (bind(l.fd, reinterpret_cast<const sockaddr*>(&from), sizeof from) != 0 ||
      (connect(l.fd, reinterpret_cast<const sockaddr*>(&to), sizeof to) != 0 && errno == EADDRNOTAVAIL))
    throw std::system_error{errno, std::generic_category(), "cannot connect: no local address or port is free"};
  l.is_connecting = true;
  ++connecting_;
  if (has_tls_)
    l.tls = start_tls(l.fd);
  watch(i);
}

void crowd_sockets::prioritise(lane_number i) {
  has_priority_[i] = true;
  has_any_priority_ = true;
  if (is_open(i) && epoll_ctl(epoll_, EPOLL_CTL_DEL, lanes_[i].fd, nullptr) == 0)
    watch(i);
}

void crowd_sockets::watch(lane_number i) {
  const auto& l = lanes_[i];
  epoll_event wanted{};
  wanted.events = EPOLLIN | EPOLLOUT | EPOLLRDHUP | EPOLLET;
  wanted.data.u64 = std::uint64_t{l.generation} << 32 | i;
  if (epoll_ctl(has_priority_[i] ? priority_epoll_ : epoll_, EPOLL_CTL_ADD, l.fd, &wanted) != 0)
    throw std::system_error{errno, std::generic_category(), "epoll_ctl"};
}

void crowd_sockets::close(lane_number i) {
  auto& l = lanes_[i];
  if (l.fd < 0)
    return;
  ::close(l.fd);
  end_connecting(l);
  auto generation = l.generation + 1;
  l = lane{};
  l.generation = generation;
}

void crowd_sockets::end_connecting(lane& l) {
  if (std::exchange(l.is_connecting, false))
    --connecting_;
}

void crowd_sockets::send(lane_number i, std::string_view request, bool is_stream) {
  auto& l = lanes_[i];
  l.next = is_stream ? expecting::stream_head : expecting::response;
  l.out = request;
  flush(l);
}

void crowd_sockets::flush(lane& l) {
  if (l.out.empty())
    return;
  auto sent = l.tls ? SSL_write(l.tls.get(), l.out.data(), static_cast<int>(l.out.size()))
                    : ::send(l.fd, l.out.data(), l.out.size(), MSG_NOSIGNAL);
  if (sent > 0)
    l.out = l.out.substr(static_cast<std::size_t>(sent));
}

long crowd_sockets::read(lane& l) {
  if (!l.tls) {
    auto size = recv(l.fd, scratch_.data(), scratch_.size(), 0);
    return size > 0 ? size : size < 0 && errno == EAGAIN ? 0 : -1;
  }
  if (ERR_peek_error() != 0)
    ERR_clear_error();
  auto size = SSL_read(l.tls.get(), scratch_.data(), static_cast<int>(scratch_.size()));
  if (size > 0)
    return size;
  auto why = SSL_get_error(l.tls.get(), size);
  return why == SSL_ERROR_WANT_READ || why == SSL_ERROR_WANT_WRITE ? 0 : -1;
}

bool crowd_sockets::serve(nanoseconds timeout) {
  return (!has_any_priority_ || serve_some(priority_epoll_, {})) && serve_some(epoll_, timeout);
}

bool crowd_sockets::serve_some(int epoll, nanoseconds timeout) {
  std::array<epoll_event, 64> ready; // filled by the call
  const timespec limit{timeout / std::chrono::seconds{1}, (timeout % std::chrono::seconds{1}).count()};
  auto count = epoll_pwait2(epoll, ready.data(), static_cast<int>(ready.size()), &limit, nullptr);
  for (int n = 0; n < count; ++n) {
    const auto& event = ready[static_cast<std::size_t>(n)];
    auto i = static_cast<lane_number>(event.data.u64);
    if (lanes_[i].generation == event.data.u64 >> 32)
      on_ready(i, (event.events & (EPOLLRDHUP | EPOLLHUP | EPOLLERR)) != 0);
  }
  return count < static_cast<int>(ready.size());
}

void crowd_sockets::on_ready(lane_number i, bool has_hung_up) {
  auto& l = lanes_[i];
  end_connecting(l);
  const auto generation = l.generation;
  for (std::size_t total = 0;;) {
    auto size = read(l);
    if (size < 0 || (size == 0 && has_hung_up))
      return lose(i);
    if (size == 0)
      break;
    std::string_view bytes{scratch_.data(), static_cast<std::size_t>(size)};
    auto joined = std::exchange(l.in, {});
    if (!joined.empty())
      bytes = joined += bytes;
    auto whole = bytes.size();
    while (auto used = bytes.empty() ? 0 : take(i, bytes)) {
      if (l.generation != generation)
        return;
      bytes.remove_prefix(used);
    }
    l.in = bytes.size() == whole && !joined.empty() ? std::move(joined) : std::string{bytes};
    total += static_cast<std::size_t>(size);
    bool is_short = l.tls ? total < tls_read_small && SSL_has_pending(l.tls.get()) == 0
                          : static_cast<std::size_t>(size) < scratch_.size();
    if (is_short && !has_hung_up)
      break; // a short read has emptied the socket
  }
  flush(l);
}

std::size_t crowd_sockets::take(lane_number i, std::string_view bytes) {
  auto& l = lanes_[i];
  if (l.next == expecting::events) {
    auto end = bytes.find("\n\n");
    if (end == std::string_view::npos)
      return 0;
    auto event = bytes.substr(0, end);
    if (auto name = event_line(event, "event: "); !name.empty())
      listener_.heard(i, name, event_line(event, "data: "));
    return end + 2;
  }
  answer a;
  auto progress = read_answer(bytes, a);
  if (progress == reading::more)
    return 0;
  if (progress == reading::nonsense) {
    lose(i);
    return bytes.size();
  }
  if (l.next == expecting::stream_head && a.status == 200) {
    l.next = expecting::events;
    return a.size;
  }
  if (a.closes)
    close(i);
  listener_.answered(i, a);
  return a.size;
}

void crowd_sockets::lose(lane_number i) {
  close(i);
  listener_.lost(i);
}

} // namespace sluice::bench
