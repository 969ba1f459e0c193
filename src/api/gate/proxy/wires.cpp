#include "api/gate/proxy/wires.hpp"

#include <sys/socket.h>

#include <algorithm>
#include <cerrno>

namespace sluice::gate {

namespace {

constexpr std::size_t idle_max = 64; // to one address
constexpr std::chrono::seconds idle_time{30};
constexpr std::chrono::milliseconds connect_timeout{3'000};

/// Nothing has come, not even the end.
bool is_quiet(stream& s) {
  char one = 0;
  auto got = recv(s.socket().native_handle(), &one, 1, MSG_PEEK | MSG_DONTWAIT);
  return got < 0 && errno == EAGAIN;
}

} // namespace

wire wires::idle(const web_address& to) {
  auto& all = idle_[to.text()];
  while (!all.empty()) {
    auto last = std::move(all.back());
    all.pop_back();
    if (clock::now() - last.since < idle_time && is_quiet(*last.w))
      return std::move(last.w);
  }
  return nullptr;
}

wire wires::create() {
  return std::make_unique<stream>(asio::ip::tcp::socket{context_});
}

asio::awaitable<error_code> wires::connect(stream& s, const web_address& to, std::chrono::milliseconds timeout) {
  s.expires_after(std::min(timeout, connect_timeout));
  error_code error = co_await s.connect(to.at);
  if (error || !to.is_secure)
    co_return error;
  auto trusted = trust_.context();
  co_return co_await s.start_tls(std::move(trusted), trust_.name_of(to));
}

void wires::keep(const web_address& to, wire w) {
  auto& all = idle_[to.text()];
  if (all.size() < idle_max && !w->is_closed()) {
    w->expires_never();
    all.push_back({std::move(w), clock::now()});
  }
}

} // namespace sluice::gate
