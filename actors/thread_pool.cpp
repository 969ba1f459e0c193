#include "actors/thread_pool.hpp"

#include <algorithm>
#include <pthread.h>
#include <sys/resource.h>
#include <system_error>
#include <unistd.h>
#include <utility>

namespace sluice::actors {

thread_pool::thread_pool(std::string name, std::size_t threads_max, int nice)
    : name_{std::move(name)}, threads_max_{threads_max}, nice_{nice} {
  std::lock_guard lock{lock_};
  threads_.emplace_back([this] { work(); });
}

thread_pool::~thread_pool() {
  {
    std::lock_guard lock{lock_};
    is_stopping_ = true;
  }
  wake_.notify_all();
  for (auto& thread : threads_)
    thread.join();
}

void thread_pool::work() {
  pthread_setname_np(pthread_self(), name_.c_str());
  if (nice_ > 0) // on Linux each thread has its own nice value
    setpriority(PRIO_PROCESS, static_cast<id_t>(gettid()), nice_);
  std::unique_lock lock{lock_};
  while (!is_stopping_) {
    if (turns_.empty()) {
      wake_.wait(lock);
      continue;
    }
    auto [due, queue] = *turns_.begin();
    if (clock::now() < due) {
      wake_.wait_until(lock, due);
      continue;
    }
    turns_.erase(turns_.begin());
    if (!turns_.empty())
      wake_.notify_one(); // this may have been the only thread that waited for a turn
    auto task = queue->tasks_.extract(queue->tasks_.begin());
    queue->is_running_ = true;
    if (++busy_threads_ == threads_.size())
      start_spare_thread();
    lock.unlock();
    task.mapped()();
    task = {}; // its destructor may submit tasks, and must have ended when `stop` returns
    lock.lock();
    --busy_threads_;
    queue->is_running_ = false;
    schedule(*queue);
    queue->task_ended_.notify_all();
  }
}

void thread_pool::start_spare_thread() {
  if (threads_.size() >= threads_max_)
    return;
  try {
    threads_.emplace_back([this] { work(); });
  } catch (const std::system_error&) {
    return; // the system has no thread to give; the next task tries again
  }
}

/// A turn is never in the past, so that a queue with a backlog goes behind the queues that are already waiting.
void thread_pool::schedule(task_queue& queue) {
  if (!queue.tasks_.empty() && !queue.is_stopping())
    turns_.emplace(std::max(queue.tasks_.begin()->first, clock::now()), &queue);
}

void thread_pool::unschedule(const task_queue& queue) {
  std::erase_if(turns_, [&queue](const auto& turn) { return turn.second == &queue; });
}

task_queue::~task_queue() {
  stop();
}

bool task_queue::run(task work, std::size_t waiting_max) {
  return run_after({}, std::move(work), waiting_max);
}

bool task_queue::run_after(std::chrono::nanoseconds delay, task work, std::size_t waiting_max) {
  std::lock_guard lock{pool_.lock_};
  if (is_stopping() || tasks_.size() >= waiting_max)
    return false;
  auto added = tasks_.emplace(thread_pool::clock::now() + delay, std::move(work));
  if (added == tasks_.begin() && !is_running_) {
    pool_.unschedule(*this);
    pool_.schedule(*this);
    pool_.wake_.notify_one();
  }
  return true;
}

void task_queue::stop() {
  stop_.request_stop();
  decltype(tasks_) dropped; // destroyed without the lock
  std::unique_lock lock{pool_.lock_};
  dropped.swap(tasks_);
  pool_.unschedule(*this);
  task_ended_.wait(lock, [this] { return !is_running_; });
}

} // namespace sluice::actors
