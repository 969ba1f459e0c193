#include "actors/job_scheduler.hpp"

#include "actors/aligned_timer.hpp"
#include "actors/exceptions.hpp"
#include "base/core/at_work.hpp"

#include <caf/all.hpp>

#include <atomic>
#include <mutex>
#include <utility>

namespace sluice::actors {

struct job_due {
  job_scheduler::time_point at;
};

/// A step has ended, or the job starts.
struct job_rescheduled {
  std::optional<std::chrono::milliseconds> delay; // nothing: the job ends
};

} // namespace sluice::actors

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::job_due)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::job_rescheduled)

namespace sluice::actors {

struct job_scheduler::job {
  std::string name;
  step run;
  task_queue* queue = nullptr;
  std::chrono::milliseconds first_delay{};
  std::mutex in_actor; // held while the actor uses `run` or `queue`
  std::atomic<bool> is_stopped{false};
};

namespace {

using job_actor = caf::typed_actor<caf::reacts_to<job_due>, caf::reacts_to<job_rescheduled>>;

constexpr std::chrono::milliseconds full_queue_retry_delay{100};

job_rescheduled run_step(const job_scheduler::job& job, const job_due& due, job_scheduler::time_point actual) {
  constexpr std::chrono::milliseconds jitter_max{20};
  auto now = actual - due.at < jitter_max ? due.at : actual;
  if (job.is_stopped)
    return {};
  return {must_do([&] { return "the job '" + job.name + "'"; }, [&] { return job.run(now); })};
}

job_actor::behavior_type host_job(job_actor::pointer self, std::shared_ptr<job_scheduler::job> job) {
  stop_on_exceptions(*self);
  auto reschedule = [self](const job_rescheduled& next) {
    if (!next.delay)
      return self->quit();
    auto at = aligned_due(self->clock().now(), *next.delay);
    self->scheduled_send(self, at, job_due{at});
  };
  return {
      [self, job, reschedule](const job_due& due) {
        std::lock_guard lock{job->in_actor};
        if (job->is_stopped || job->queue == nullptr)
          return reschedule(run_step(*job, due, self->clock().now()));
        auto in_queue = [job, due, host = job_actor{self}, &clock = self->clock()] {
          auto next = run_step(*job, due, clock.now());
          if (!next.delay)
            return caf::anon_send(host, next);
          // Directly, since a message would wake the actor only to set the timer.
          auto now = clock.now();
          auto at = aligned_due(now, *next.delay);
          caf::delayed_anon_send(host, at - now, job_due{at});
        };
        if (!job->queue->run(std::move(in_queue)))
          reschedule({full_queue_retry_delay});
      },
      reschedule,
  };
}

} // namespace

job_scheduler::job_scheduler(caf::actor_system& system) : system_{system} {}

job_scheduler::~job_scheduler() {
  stop();
}

void job_scheduler::add(std::string name, step run, task_queue* queue, std::chrono::milliseconds first_delay) {
  auto& added = *jobs_.emplace_back(std::make_shared<job>());
  added.name = std::move(name);
  added.run = std::move(run);
  added.queue = queue;
  added.first_delay = first_delay;
}

void job_scheduler::every(std::chrono::milliseconds delay, std::string name, std::function<void(time_point)> run,
                          task_queue* queue) {
  auto repeat = [delay, run = std::move(run)](time_point now) {
    run(now);
    return std::optional{delay};
  };
  add(std::move(name), std::move(repeat), queue);
}

void job_scheduler::start() {
  for (const auto& j : jobs_) {
    auto host = system_.spawn(host_job, j);
    caf::anon_send(host, job_rescheduled{j->first_delay});
    end_actors_.emplace_back([host] { caf::anon_send(host, job_rescheduled{}); });
  }
}

void job_scheduler::stop() {
  for (const auto& j : jobs_) {
    std::lock_guard lock{j->in_actor};
    j->is_stopped = true;
  }
  for (const auto& end_actor : std::exchange(end_actors_, {}))
    end_actor();
}

} // namespace sluice::actors
