#include "actors/scheduler.hpp"

#include "base/core/assert.hpp"

#include <caf/all.hpp>

#include <utility>

#include <pthread.h>

namespace sluice::actors {

namespace {

[[noreturn]] void fail_unsupported(const std::string& what) {
  fail_stop("the actors' scheduler does not support " + what + "; use delayed_send", __FILE__, __LINE__);
}

} // namespace

class scheduler::worker final : public caf::execution_unit {
public:
  explicit worker(scheduler& owner) : caf::execution_unit{&owner.system()}, owner_{owner} {}

  void exec_later(caf::resumable* job) override { owner_.enqueue(job); }

  void run() {
    while (auto* job = owner_.next_job()) {
      if (job->resume(this, owner_.max_throughput()) == caf::resumable::resume_later)
        owner_.enqueue(job); // keeps the queue's reference
      else
        intrusive_ptr_release(job);
    }
  }

private:
  scheduler& owner_;
};

scheduler::scheduler(caf::actor_system& system, std::string name)
    : abstract_coordinator{system}, name_{std::move(name)} {}

void scheduler::start() {
  for (std::size_t i = 0; i < num_workers(); ++i)
    threads_.emplace_back([this] {
      pthread_setname_np(pthread_self(), name_.c_str());
      worker{*this}.run();
    });
  abstract_coordinator::start();
}

void scheduler::stop() {
  stop_actors();
  {
    std::lock_guard lock{lock_};
    is_stopping_ = true;
  }
  timekeeper_.notify_all();
  sleepers_.notify_all();
  for (auto& thread : threads_)
    thread.join();
  cancel_all();
  while (auto* job = next_job())
    cleanup_and_release(job);
}

void scheduler::enqueue(caf::resumable* job) {
  std::unique_lock lock{lock_};
  jobs_.push_back(job);
  wake_worker(lock);
}

void scheduler::wake_worker(std::unique_lock<std::mutex>& lock) {
  auto* idle = sleeping_ > 0 ? &sleepers_ : has_timekeeper_ ? &timekeeper_ : nullptr;
  lock.unlock();
  if (idle != nullptr)
    idle->notify_one();
}

caf::resumable* scheduler::next_job() {
  std::unique_lock lock{lock_};
  for (;;) {
    if (!timers_.empty() && timers_.begin()->first <= now()) {
      auto due = timers_.extract(timers_.begin());
      lock.unlock();
      due.mapped().receiver->enqueue(std::move(due.mapped().content), nullptr);
      due = {}; // may end the receiver, which must not happen under the lock
      lock.lock();
    } else if (!jobs_.empty()) {
      auto* job = jobs_.front();
      jobs_.pop_front();
      if (!jobs_.empty() || !has_timekeeper_) // this job may take long
        wake_worker(lock);
      return job;
    } else if (is_stopping_) {
      return nullptr;
    } else {
      sleep(lock);
    }
  }
}

void scheduler::sleep(std::unique_lock<std::mutex>& lock) {
  if (has_timekeeper_) {
    ++sleeping_;
    sleepers_.wait(lock);
    --sleeping_;
    return;
  }
  has_timekeeper_ = true;
  if (timers_.empty())
    timekeeper_.wait(lock);
  else
    timekeeper_.wait_until(lock, time_point{timers_.begin()->first}); // a copy: another worker may take the timer
  has_timekeeper_ = false;
}

// ---- timers ----------------------------------------------------------------------------------------------------------

void scheduler::schedule_message(time_point due, caf::strong_actor_ptr receiver, caf::mailbox_element_ptr content) {
  std::unique_lock lock{lock_};
  auto added = timers_.emplace(due, delayed_message{std::move(receiver), std::move(content)});
  if (added != timers_.begin() || !has_timekeeper_)
    return;
  lock.unlock();
  timekeeper_.notify_one();
}

void scheduler::cancel_all() {
  std::multimap<time_point, delayed_message> cancelled; // outlives the lock
  std::lock_guard lock{lock_};
  cancelled.swap(timers_);
}

void scheduler::schedule_message(time_point, caf::group, caf::strong_actor_ptr, caf::message) {
  fail_unsupported("messages to groups");
}

void scheduler::set_ordinary_timeout(time_point, caf::abstract_actor*, caf::atom_value, std::uint64_t) {
  fail_unsupported("timeouts of behaviours");
}

void scheduler::set_multi_timeout(time_point, caf::abstract_actor*, caf::atom_value, std::uint64_t) {
  fail_unsupported("timeouts of streams");
}

void scheduler::set_request_timeout(time_point, caf::abstract_actor*, caf::message_id) {
  fail_unsupported("timeouts of requests");
}

} // namespace sluice::actors
