// The threads and timers of a CAF actor system.
#pragma once

#include <caf/actor_clock.hpp>
#include <caf/execution_unit.hpp>
#include <caf/mailbox_element.hpp>
#include <caf/scheduler/abstract_coordinator.hpp>

#include <condition_variable>
#include <deque>
#include <map>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

namespace sluice::actors {

/// One queue for all workers, which on few cores is much faster than work stealing. CAF's schedulers have a further thread for
/// timers, which wakes up when one is set and again when it is due. Here an idle worker keeps the time, so that a delayed message
/// costs one wake-up instead of three.
///
/// It supports delayed messages to actors. Timeouts of requests and behaviours, and messages to groups, stop the process.
class scheduler final : public caf::scheduler::abstract_coordinator, private caf::actor_clock {
public:
  /// The workers have `name` in `top -H`.
  scheduler(caf::actor_system& system, std::string name);

  void start() override;
  void stop() override;
  void enqueue(caf::resumable* job) override;

  caf::actor_clock& clock() noexcept override { return *this; }

private:
  class worker;

  struct delayed_message {
    caf::strong_actor_ptr receiver;
    caf::mailbox_element_ptr content;
  };

  /// Waits for a job, and delivers due messages meanwhile. Null: the scheduler stops.
  caf::resumable* next_job();
  void sleep(std::unique_lock<std::mutex>& lock);
  /// Releases the lock first, or the worker would wake up only to wait for it.
  void wake_worker(std::unique_lock<std::mutex>& lock);

  // caf::actor_clock
  void schedule_message(time_point due, caf::strong_actor_ptr receiver, caf::mailbox_element_ptr content) override;
  void cancel_all() override;
  void schedule_message(time_point, caf::group, caf::strong_actor_ptr, caf::message) override;
  void set_ordinary_timeout(time_point, caf::abstract_actor*, caf::atom_value, std::uint64_t) override;
  void set_multi_timeout(time_point, caf::abstract_actor*, caf::atom_value, std::uint64_t) override;
  void set_request_timeout(time_point, caf::abstract_actor*, caf::message_id) override;

  void cancel_ordinary_timeout(caf::abstract_actor*, caf::atom_value) override {}

  void cancel_request_timeout(caf::abstract_actor*, caf::message_id) override {}

  void cancel_timeouts(caf::abstract_actor*) override {}

  std::string name_;
  std::vector<std::thread> threads_;

  std::mutex lock_;
  std::deque<caf::resumable*> jobs_;
  std::multimap<time_point, delayed_message> timers_;
  std::condition_variable timekeeper_; // the one idle worker that waits for the next timer
  std::condition_variable sleepers_;   // the other idle workers
  bool has_timekeeper_ = false;
  std::size_t sleeping_ = 0;
  bool is_stopping_ = false;
};

} // namespace sluice::actors
