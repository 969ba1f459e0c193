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
  for (auto* queue : {&preferred_, &others_})
    while (!queue->empty()) {
      auto c = std::move(queue->front());
      queue->pop_front();
      if (!c->is_idle()) // closed
        continue;
      auto client = client_of(c->socket());
      if (!client.has_left && client.waited <= shared_.limits.header_timeout)
        return c;
      if (client.waited > shared_.limits.header_timeout / 5) // a TCP health check leaves at once
        shared_.figures.handshake_dropped.note(std::chrono::steady_clock::now());
      refuse(*c); // an overloaded node would otherwise spend all its time on clients that have given up
    }
  return nullptr;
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
