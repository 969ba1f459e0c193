#include "base/net/handshake_queue.hpp"

#include "base/net/edge.hpp"

#include <boost/asio/post.hpp>

#include <netinet/tcp.h>
#include <sys/socket.h>

namespace sluice::net {

namespace {

constexpr std::chrono::milliseconds starved_handshake_every{10};

/// What the kernel knows of a connection that has not been read yet.
struct waiting_client {
  bool has_left = false;
  std::chrono::milliseconds waited{};
};

waiting_client client_of(tcp_socket& socket) {
  tcp_info info{};
  socklen_t size = sizeof info;
  if (getsockopt(socket.native_handle(), IPPROTO_TCP, TCP_INFO, &info, &size) != 0)
    return {};
  return {info.tcpi_state != TCP_ESTABLISHED, std::chrono::milliseconds{info.tcpi_last_data_recv}};
}

} // namespace

void handshake_queue::add(std::shared_ptr<connection> c, bool is_preferred) {
  (is_preferred ? preferred_ : others_).push_back(std::move(c));
  if (!is_running_)
    start_next();
}

bool handshake_queue::evict_newest() {
  if (others_.empty() || others_.back()->spare)
    return false;
  refuse(*others_.back());
  others_.pop_back();
  return true;
}

void handshake_queue::clear() {
  preferred_.clear();
  others_.clear();
}

std::shared_ptr<connection> handshake_queue::take() {
  // An overloaded node would otherwise spend all its time on clients that have given up.
  for (auto* queue : {&preferred_, &others_})
    for (; !queue->empty(); queue->pop_front()) {
      auto& c = *queue->front();
      if (!c.is_idle()) // closed
        continue;
      auto client = client_of(c.socket());
      if (!client.has_left && client.waited <= shared_.limits.header_timeout)
        break;
      // A TCP health check sends nothing, and a client that changed its mind leaves early.
      boost::system::error_code ignored;
      if (client.waited > shared_.limits.header_timeout / 5 && c.socket().available(ignored) > 0)
        shared_.figures.handshake_dropped.note(std::chrono::steady_clock::now());
      refuse(c);
    }
  auto& queue = preferred_.empty() ? others_ : preferred_;
  if (queue.empty())
    return nullptr;
  auto c = std::move(queue.front());
  queue.pop_front();
  return c;
}

void handshake_queue::start_next() {
  auto c = take();
  is_running_ = c != nullptr;
  if (!c)
    return;
  c->start();
  if (!shared_.is_starved())
    return asio::post(context_, [this] { start_next(); });
  pause_.expires_after(starved_handshake_every);
  pause_.async_wait([this](const boost::system::error_code&) { start_next(); });
}

void handshake_queue::refuse(connection& c) {
  ++shared_.figures.connections_refused;
  c.close();
}

} // namespace sluice::net
