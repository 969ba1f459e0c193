// Background jobs under CAF's testing scheduler, whose clock the test advances.
#include "actors/job_scheduler.hpp"

#include <caf/all.hpp>
#include <caf/scheduler/test_coordinator.hpp>
#include <catch2/catch.hpp>

#include <future>
#include <set>

namespace job_scheduler_test {

using namespace sluice;
using namespace std::chrono_literals;

namespace {

struct scheduled_jobs {
  scheduled_jobs() = default;

  ~scheduled_jobs() {
    jobs.stop();
    coordinator.run();
  }

  void pass(std::chrono::milliseconds time) {
    coordinator.run();
    coordinator.advance_time(time);
    coordinator.run();
  }

  caf::actor_system_config config;
  caf::actor_system system{config.set("scheduler.policy", caf::atom("testing"))};
  caf::scheduler::test_coordinator& coordinator = dynamic_cast<caf::scheduler::test_coordinator&>(system.scheduler());
  actors::job_scheduler jobs{system};
};

} // namespace

TEST_CASE_METHOD(scheduled_jobs, "jobs: each runs on its own timer, until the scheduler stops", "[actors]") {
  int fast = 0;
  std::vector<actors::job_scheduler::time_point> slow;
  jobs.every(100ms, "fast", [&](auto) { ++fast; });
  jobs.every(1s, "slow", [&](auto now) { slow.push_back(now); });
  pass(1s);
  CHECK(fast == 0);

  jobs.start();
  pass(0ms);
  for (int i = 0; i < 10; ++i)
    pass(100ms);
  CHECK(fast == 11);
  REQUIRE(slow.size() == 2);
  pass(1s + 7ms);
  CHECK(slow.at(2) - slow[1] == 1s); // without the timer's jitter
  pass(1s + 500ms);
  CHECK(slow.at(3) - slow[2] > 1s + 500ms);

  jobs.stop();
  pass(1s);
  CHECK(fast == 13);
  CHECK(system.registry().running() == 0);
}

TEST_CASE_METHOD(scheduled_jobs, "jobs: those with round delays run together, whenever they began", "[actors]") {
  std::set<actors::job_scheduler::time_point> wake_ups;
  auto note = [&](auto now) {
    wake_ups.insert(now);
    return std::optional{100ms};
  };
  for (auto first : {3ms, 27ms, 41ms})
    jobs.add("round", note, nullptr, first);
  jobs.start();
  for (int i = 0; i < 1'010; ++i)
    pass(1ms);
  CHECK(wake_ups.size() == 3 + 10);
}

TEST_CASE_METHOD(scheduled_jobs, "jobs: a step chooses the next delay, or ends the job", "[actors]") {
  int steps = 0;
  jobs.add(
      "twice", [&](auto) { return ++steps == 1 ? std::optional{5ms} : std::nullopt; }, nullptr, 50ms);
  jobs.start();
  pass(49ms);
  CHECK(steps == 0);
  pass(1ms);
  pass(4ms);
  CHECK(steps == 1);
  pass(1ms);
  pass(1h);
  CHECK(steps == 2);
}

TEST_CASE_METHOD(scheduled_jobs,
                 "jobs: a step that blocks in a pool delays no other job, and is not repeated meanwhile", "[actors]") {
  actors::thread_pool threads{"test", 1};
  actors::task_queue pool{threads};
  std::promise<void> release;
  auto wait_for_pool = [&] {
    std::promise<void> reached;
    pool.run([&] { reached.set_value(); });
    reached.get_future().wait();
  };
  int blocked = 0;
  int others = 0;
  jobs.every(
      100ms, "blocking",
      [&, released = release.get_future().share()](auto) {
        released.wait();
        ++blocked;
      },
      &pool);
  jobs.every(100ms, "other", [&](auto) { ++others; });
  jobs.start();
  pass(0ms);
  for (int i = 0; i < 5; ++i)
    pass(100ms);
  CHECK(others == 6);

  release.set_value();
  wait_for_pool();
  CHECK(blocked == 1);
  jobs.stop();
}

} // namespace job_scheduler_test
