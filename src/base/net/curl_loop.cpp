#include "base/net/curl_loop.hpp"

#include "base/core/assert.hpp"

#include <algorithm>

#include <poll.h>

namespace sluice::net {

curl_loop::curl_loop(std::size_t connections_kept) {
  start_curl();
  multi_.reset(curl_multi_init());
  SLUICE_ASSERT(multi_ != nullptr, "cannot create a libcurl multi handle");
  curl_multi_setopt(multi_.get(), CURLMOPT_MAXCONNECTS, static_cast<long>(connections_kept));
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
  std::vector<curl_waitfd> sockets;
  std::vector<std::pair<curl_task*, curl_task::time_point>> waiting;
  auto now = steady_clock::now();
  for (const auto& [handle, task] : tasks_)
    if (auto wanted = task->waits_for()) {
      sockets.push_back(wanted->socket);
      waiting.emplace_back(task.get(), wanted->deadline);
      wait = std::clamp(ceil<milliseconds>(wanted->deadline - now), milliseconds{0}, wait);
    }
  curl_multi_poll(multi_.get(), sockets.data(), static_cast<unsigned>(sockets.size()), static_cast<int>(wait.count()),
                  nullptr);
  now = steady_clock::now();
  for (std::size_t i = 0; i < waiting.size(); ++i) {
    pollfd errors{sockets[i].fd, 0, 0}; // libcurl wakes for errors and hang-ups, but does not report them
    auto [task, deadline] = waiting[i];
    if ((sockets[i].revents != 0 || now >= deadline || ::poll(&errors, 1, 0) > 0) && !task->on_socket(*this))
      remove(task->handle());
  }
  int count = 0;
  curl_multi_perform(multi_.get(), &count);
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
