#include "base/net/curl_loop.hpp"

#include "base/core/assert.hpp"

#include <algorithm>
#include <array>

#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <unistd.h>

namespace sluice::net {

curl_loop::curl_loop(std::size_t connections_kept)
    : epoll_{::epoll_create1(EPOLL_CLOEXEC)}, wake_{::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)} {
  start_curl();
  multi_.reset(curl_multi_init());
  SLUICE_ASSERT(multi_ != nullptr, "cannot create a libcurl multi handle");
  curl_multi_setopt(multi_.get(), CURLMOPT_MAXCONNECTS, static_cast<long>(connections_kept));
  curl_multi_setopt(multi_.get(), CURLMOPT_SOCKETFUNCTION, on_socket_change);
  curl_multi_setopt(multi_.get(), CURLMOPT_SOCKETDATA, this);
  curl_multi_setopt(multi_.get(), CURLMOPT_TIMERFUNCTION, on_timer_change);
  curl_multi_setopt(multi_.get(), CURLMOPT_TIMERDATA, this);
}

curl_loop::~curl_loop() {
  drop_all();
  multi_.reset(); // it may still call back
  ::close(epoll_);
  ::close(wake_);
}

int curl_loop::on_socket_change(CURL*, curl_socket_t socket, int what, void* self, void*) {
  auto epoll = static_cast<curl_loop*>(self)->epoll_;
  epoll_event wanted{.events =
                         ((what & CURL_POLL_IN) != 0 ? EPOLLIN : 0U) | ((what & CURL_POLL_OUT) != 0 ? EPOLLOUT : 0U),
                     .data = {.fd = socket}};
  if (what == CURL_POLL_REMOVE)
    ::epoll_ctl(epoll, EPOLL_CTL_DEL, socket, nullptr);
  else if (::epoll_ctl(epoll, EPOLL_CTL_ADD, socket, &wanted) != 0)
    ::epoll_ctl(epoll, EPOLL_CTL_MOD, socket, &wanted);
  return 0; // a failure would abort all transfers; this way, one times out
}

int curl_loop::on_timer_change(CURLM*, long milliseconds, void* self) {
  auto& timer = static_cast<curl_loop*>(self)->timer_;
  timer.reset();
  if (milliseconds >= 0)
    timer = std::chrono::steady_clock::now() + std::chrono::milliseconds{milliseconds};
  return 0;
}

void curl_loop::wake() const {
  ::eventfd_write(wake_, 1);
}

void curl_loop::start(std::unique_ptr<curl_task> task) {
  auto* handle = task->handle();
  tasks_[handle] = std::move(task);
  curl_multi_add_handle(multi_.get(), handle);
}

void curl_loop::remove(CURL* handle) {
  curl_multi_remove_handle(multi_.get(), handle);
  tasks_.erase(handle);
}

void curl_loop::step(std::chrono::milliseconds wait) {
  using namespace std::chrono;
  std::vector<pollfd> sockets;
  std::vector<std::pair<curl_task*, curl_task::time_point>> waiting;
  auto now = steady_clock::now();
  auto end_by = [&](curl_task::time_point deadline) {
    wait = std::clamp(ceil<milliseconds>(deadline - now), milliseconds{0}, wait);
  };
  for (const auto& [handle, task] : tasks_)
    if (auto wanted = task->waits_for()) {
      sockets.push_back(wanted->socket);
      waiting.emplace_back(task.get(), wanted->deadline);
      end_by(wanted->deadline);
    }
  if (timer_)
    end_by(*timer_);
  if (tasks_.size() > waiting.size())
    end_by(next_sweep_);
  sockets.insert(sockets.end(), {{epoll_, POLLIN, 0}, {wake_, POLLIN, 0}});
  ::poll(sockets.data(), sockets.size(), static_cast<int>(wait.count()));
  if (eventfd_t ignored = 0; sockets.back().revents != 0)
    ::eventfd_read(wake_, &ignored);
  now = steady_clock::now();
  for (std::size_t i = 0; i < waiting.size(); ++i)
    if (auto [task, deadline] = waiting[i]; (sockets[i].revents != 0 || now >= deadline) && !task->on_socket(*this))
      remove(task->handle());
  advance_transfers();
}

/// After a host's address has failed, libcurl 7.88 can wait with neither a socket nor a timer before it tries the next one.
void curl_loop::sweep() {
  constexpr std::chrono::milliseconds interval{100};
  auto now = std::chrono::steady_clock::now();
  if (now < next_sweep_)
    return;
  next_sweep_ = now + interval;
  int count = 0;
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored                                                                                         \
    "-Wdeprecated-declarations" // nothing else advances all transfers and reports their sockets
  curl_multi_socket_all(multi_.get(), &count);
#pragma GCC diagnostic pop
}

void curl_loop::advance_transfers() {
  int count = 0;
  std::array<epoll_event, 64> ready{};
  auto ready_count = ::epoll_wait(epoll_, ready.data(), ready.size(), 0);
  for (int i = 0; i < ready_count; ++i) {
    auto event = ready.at(static_cast<std::size_t>(i));
    auto flag = [&event](std::uint32_t events, int as) { return (event.events & events) != 0 ? as : 0; };
    curl_multi_socket_action(multi_.get(), event.data.fd,
                             flag(EPOLLIN | EPOLLHUP | EPOLLERR, CURL_CSELECT_IN) | flag(EPOLLOUT, CURL_CSELECT_OUT),
                             &count);
  }
  if (timer_ && *timer_ <= std::chrono::steady_clock::now()) {
    timer_.reset();
    curl_multi_socket_action(multi_.get(), CURL_SOCKET_TIMEOUT, 0, &count);
  }
  sweep();
  while (const auto* message = curl_multi_info_read(multi_.get(), &count)) {
    auto* handle = message->easy_handle;
    if (!tasks_.at(handle)->on_transfer_end(*this, message->data.result))
      remove(handle);
  }
}

void curl_loop::cancel(std::uint64_t group) {
  for (auto next = tasks_.begin(); next != tasks_.end();)
    if (auto& task = *(next++)->second; task.group() == group) {
      task.on_cancel();
      remove(task.handle());
    }
}

void curl_loop::drop_all() {
  while (!tasks_.empty())
    remove(tasks_.begin()->first);
}

} // namespace sluice::net
