// Runs tasks on one libcurl multi handle, which also keeps their idle connections. Include it from source files only.
#pragma once

#include "base/net/curl_handle.hpp"

#include <cstdint>
#include <map>
#include <optional>

#include <poll.h>

namespace sluice::net {

class curl_loop;

/// A libcurl transfer. After a transfer that only connects, the task may stay in the loop and use the socket.
class curl_task {
public:
  using time_point = std::chrono::steady_clock::time_point;

  struct socket_wait {
    pollfd socket;
    time_point deadline;
  };

  explicit curl_task(std::uint64_t group) : group_{group} {}

  virtual ~curl_task() = default;
  curl_task(const curl_task&) = delete;
  curl_task& operator=(const curl_task&) = delete;

  std::uint64_t group() const { return group_; }

  virtual CURL* handle() const = 0;
  /// libcurl has ended the transfer. Returns whether the task stays.
  virtual bool on_transfer_end(curl_loop& loop, CURLcode code) = 0;
  /// The task is removed next.
  virtual void on_cancel() = 0;

  /// What a task that stayed waits for.
  virtual std::optional<socket_wait> waits_for() const { return std::nullopt; }

  /// The socket is ready, or the deadline has passed. Returns whether the task stays.
  virtual bool on_socket(curl_loop&) { return false; }

private:
  std::uint64_t group_;
};

/// Uses libcurl's socket interface, so a step does not work on transfers that only wait. Only `wake` is thread-safe.
class curl_loop {
public:
  explicit curl_loop(std::size_t connections_kept = 1);
  ~curl_loop();
  curl_loop(const curl_loop&) = delete;
  curl_loop& operator=(const curl_loop&) = delete;

  void start(std::unique_ptr<curl_task> task);
  /// Waits up to `wait` for activity, then advances the tasks that are ready.
  void step(std::chrono::milliseconds wait);
  void cancel(std::uint64_t group);
  /// Removes all tasks without telling them.
  void drop_all();

  void wake() const;

  const std::map<CURL*, std::unique_ptr<curl_task>>& tasks() const { return tasks_; }

private:
  static int on_socket_change(CURL*, curl_socket_t socket, int what, void* self, void*);
  static int on_timer_change(CURLM*, long milliseconds, void* self);

  void remove(CURL* handle);
  void advance_transfers();
  void sweep();

  int epoll_;                                  // negative if the process has no descriptor left; transfers then fail
  int wake_;                                   // an eventfd
  std::optional<curl_task::time_point> timer_; // libcurl's next timeout
  curl_task::time_point next_sweep_;
  std::unique_ptr<CURLM, decltype(&curl_multi_cleanup)> multi_{nullptr, curl_multi_cleanup};
  std::map<CURL*, std::unique_ptr<curl_task>> tasks_;
};

} // namespace sluice::net
