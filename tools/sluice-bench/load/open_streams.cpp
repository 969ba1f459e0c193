#include "sluice-bench/load/open_streams.hpp"

#include <array>
#include <cerrno>
#include <cstring>
#include <stdexcept>

#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

namespace sluice::bench {

open_streams::open_streams(const target& to, const std::string& event, const std::vector<token_holder>& people)
    : epoll_{epoll_create1(EPOLL_CLOEXEC)} {
  constexpr std::size_t at_once = 500; // fewer than a listener's backlog takes
  streams_.reserve(people.size());
  for (const auto& p : people) {
    open(to, "GET /api/v1/events/" + event + "/queue/stream?token=" + p.token + " HTTP/1.1\r\nHost: " + to.host +
                 "\r\n\r\n");
    if (streams_.size() % at_once == 0 || streams_.size() == people.size())
      if (hear("event: position", std::chrono::seconds{30}) < std::min(at_once, (streams_.size() - 1) % at_once + 1))
        throw std::runtime_error{"stream " + std::to_string(streams_.size()) + " did not tell its place"};
  }
}

open_streams::~open_streams() {
  for (auto& s : streams_)
    if (s.fd >= 0)
      close(s.fd);
  close(epoll_);
}

void open_streams::open(const target& to, const std::string& request) {
  stream s;
  s.fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (s.fd < 0 || connect(s.fd, reinterpret_cast<const sockaddr*>(&to.at), sizeof(to.at)) != 0 ||
      send(s.fd, request.data(), request.size(), 0) != static_cast<ssize_t>(request.size()))
    throw std::runtime_error{"stream " + std::to_string(streams_.size() + 1) +
                             " cannot be opened: " + std::strerror(errno)};
  epoll_event e{};
  e.events = EPOLLIN;
  e.data.u32 = static_cast<std::uint32_t>(streams_.size());
  epoll_ctl(epoll_, EPOLL_CTL_ADD, s.fd, &e);
  streams_.push_back(std::move(s));
}

void open_streams::forget() {
  for (auto& s : streams_) {
    s.tail.clear();
    s.has_heard = false;
  }
}

std::size_t open_streams::hear(std::string_view word, nanoseconds patience) {
  auto until = clock::now() + patience;
  std::size_t heard = 0;
  std::size_t wanted = 0;
  for (const auto& s : streams_)
    wanted += s.fd >= 0 && !s.has_heard ? 1 : 0;
  std::array<epoll_event, 512> events{};
  std::array<char, 4096> bytes{};
  while (heard < wanted && clock::now() < until) {
    auto count = epoll_wait(epoll_, events.data(), static_cast<int>(events.size()), 100);
    for (int i = 0; i < count; ++i) {
      auto& s = streams_[events[static_cast<std::size_t>(i)].data.u32];
      auto size = recv(s.fd, bytes.data(), bytes.size(), MSG_DONTWAIT);
      if (size <= 0) {
        close(s.fd);
        s.fd = -1;
        continue;
      }
      s.tail.append(bytes.data(), static_cast<std::size_t>(size));
      if (!s.has_heard && s.tail.find(word) != std::string::npos) {
        s.has_heard = true;
        ++heard;
      }
      if (s.tail.size() > word.size())
        s.tail.erase(0, s.tail.size() - word.size());
    }
  }
  return heard;
}

} // namespace sluice::bench
