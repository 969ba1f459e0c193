// Runs background jobs. Each job is hosted by a typed actor with its own timer.
#pragma once

#include "actors/thread_pool.hpp"

#include <caf/fwd.hpp>

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace sluice::actors {

/// A job's steps never overlap, and the delay before a step counts from the end of the previous one. Round delays are adjusted by
/// `aligned_due`. Not thread-safe.
class job_scheduler {
public:
  using time_point = std::chrono::steady_clock::time_point;
  /// Returns the delay before the next step; nothing ends the job. Unless the step is late, `now` is when it was due, so that the
  /// times of steps differ by whole periods.
  using step = std::function<std::optional<std::chrono::milliseconds>(time_point now)>;

  /// `system` must outlive the scheduler and every queue given to it.
  explicit job_scheduler(caf::actor_system& system);
  ~job_scheduler();
  job_scheduler(const job_scheduler&) = delete;
  job_scheduler& operator=(const job_scheduler&) = delete;

  /// Adds a job, before `start`. Its steps run in its actor and must not block, unless they are given a `queue` to run in.
  void add(std::string name, step run, task_queue* queue = nullptr, std::chrono::milliseconds first_delay = {});
  /// Adds a job with a fixed delay.
  void every(std::chrono::milliseconds delay, std::string name, std::function<void(time_point now)> run,
             task_queue* queue = nullptr);

  void start();
  /// No step begins after this call. It waits for the steps that run in actors; to wait for one on a queue, stop the queue.
  void stop();

  struct job;

private:
  caf::actor_system& system_;
  std::vector<std::shared_ptr<job>> jobs_;
  std::vector<std::function<void()>> end_actors_;
};

} // namespace sluice::actors
