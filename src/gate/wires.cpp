#include "gate/wires.hpp"

#include <sys/socket.h>

#include <cerrno>

namespace sluice::gate {

namespace {

constexpr std::size_t idle_max = 64; // to one address
constexpr std::chrono::seconds idle_time{30};
constexpr std::chrono::seconds connect_patience{3};

/// Nothing has come, not even the end.
bool is_quiet(stream& s) {
  char one = 0;
  auto got = recv(s.socket().native_handle(), &one, 1, MSG_PEEK | MSG_DONTWAIT);
  return got < 0 && errno == EAGAIN;
}

} // namespace

wire wires::idle(const host_port& to) {
  auto& all = idle_[to.text()];
  while (!all.empty()) {
    auto last = std::move(all.back());
    all.pop_back();
    if (clock::now() - last.since < idle_time && is_quiet(*last.w))
      return std::move(last.w);
  }
  return nullptr;
}

asio::awaitable<wire> wires::connect(const host_port& to) {
  auto w = std::make_unique<stream>(asio::ip::tcp::socket{context_});
  co_await w->connect(to.host, to.port, connect_patience);
  co_return w;
}

void wires::keep(const host_port& to, wire w) {
  auto& all = idle_[to.text()];
  if (all.size() < idle_max) {
    w->expires_never();
    all.push_back({std::move(w), clock::now()});
  }
}

} // namespace sluice::gate
