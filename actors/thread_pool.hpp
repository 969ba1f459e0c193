// A bounded pool of threads for blocking work, and the serial task queues that share it.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <functional>
#include <map>
#include <mutex>
#include <stop_token>
#include <string>
#include <thread>
#include <vector>

namespace sluice::actors {

class task_queue;

/// Runs the tasks of its queues, which it must outlive. The queues take turns, one task at a time.
///
/// It starts with one thread, and keeps one spare until it has `threads_max`. Only its own threads start further ones: a
/// thread inherits its creator's nice value and cannot lower it, so a submitter must not create one.
class thread_pool {
public:
  /// `name` is the threads' name, of at most 15 characters. `nice` above 0 lowers their priority.
  thread_pool(std::string name, std::size_t threads_max, int nice = 0);
  ~thread_pool();
  thread_pool(const thread_pool&) = delete;
  thread_pool& operator=(const thread_pool&) = delete;

private:
  friend class task_queue;
  using clock = std::chrono::steady_clock;

  void work();
  // These need `lock_`.
  void start_spare_thread();
  void schedule(task_queue& queue);
  void unschedule(const task_queue& queue);

  const std::string name_;
  const std::size_t threads_max_;
  const int nice_;
  std::mutex lock_; // also guards the queues
  std::condition_variable wake_;
  std::multimap<clock::time_point, task_queue*> turns_; // the queues that have tasks and run none, by their next turn
  std::vector<std::thread> threads_;
  std::size_t busy_threads_ = 0;
  bool is_stopping_ = false;
};

/// Runs its tasks one after the other, in the order in which they become due. They may run on different threads, but
/// need no lock for state that only they use. Thread-safe. Declare it after the members that its tasks use.
class task_queue {
public:
  using task = std::function<void()>;

  static constexpr std::size_t default_waiting_max = 10'000;

  explicit task_queue(thread_pool& pool) : pool_{pool} {}

  ~task_queue();
  task_queue(const task_queue&) = delete;
  task_queue& operator=(const task_queue&) = delete;

  /// Returns false, and drops the task, if `waiting_max` tasks are waiting, due or not, or the queue has stopped.
  bool run(task work, std::size_t waiting_max = default_waiting_max);
  /// The same after a delay, during which the task holds no thread.
  bool run_after(std::chrono::nanoseconds delay, task work, std::size_t waiting_max = default_waiting_max);

  /// Waits for the running task and drops the others. A task of this queue must not call it.
  void stop();

  /// Signalled when `stop` begins, so that the running task can end its waits.
  std::stop_token stop_token() const { return stop_.get_token(); }

  bool is_stopping() const { return stop_.stop_requested(); }

private:
  friend class thread_pool;

  thread_pool& pool_;
  std::stop_source stop_;
  std::multimap<thread_pool::clock::time_point, task> tasks_; // by when they are due
  bool is_running_ = false;
  std::condition_variable task_ended_;
};

} // namespace sluice::actors
