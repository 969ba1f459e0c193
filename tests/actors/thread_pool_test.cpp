#include "actors/thread_pool.hpp"

#include <catch2/catch.hpp>

#include <deque>
#include <future>
#include <memory>
#include <numeric>
#include <set>
#include <sys/resource.h>
#include <unistd.h>

namespace thread_pool_test {

using namespace std::chrono_literals;
using sluice::actors::task_queue;
using sluice::actors::thread_pool;

namespace {

/// Returns once the tasks that are due have run.
void drain(task_queue& queue) {
  auto reached = std::make_shared<std::promise<void>>();
  auto has_reached = reached->get_future();
  REQUIRE(queue.run([reached] { reached->set_value(); }));
  has_reached.wait();
}

/// Occupies a queue, and one thread, until it is released or destroyed.
class blocker {
public:
  explicit blocker(task_queue& queue) {
    auto started = std::make_shared<std::promise<void>>();
    auto has_started = started->get_future();
    queue.run([started, released = release_.get_future().share()] {
      started->set_value();
      released.wait();
    });
    has_started.wait();
  }

  void release() { release_.set_value(); }

private:
  std::promise<void> release_;
};

int own_nice() {
  return getpriority(PRIO_PROCESS, static_cast<id_t>(gettid()));
}

} // namespace

TEST_CASE("thread_pool: each queue runs its tasks in order, on at most the pool's threads", "[actors]") {
  constexpr std::size_t count = 500;
  thread_pool pool{"test", 3};
  std::vector<std::vector<std::size_t>> seen(8);
  std::vector<std::set<pid_t>> threads(seen.size());
  std::deque<task_queue> queues;
  for (std::size_t q = 0; q < seen.size(); ++q)
    queues.emplace_back(pool);
  for (std::size_t i = 0; i < count; ++i)
    for (std::size_t q = 0; q < seen.size(); ++q)
      queues[q].run([&, q, i] {
        seen[q].push_back(i);
        threads[q].insert(gettid());
      });
  std::vector<std::size_t> expected(count);
  std::iota(expected.begin(), expected.end(), 0);
  std::set<pid_t> all_threads;
  for (std::size_t q = 0; q < seen.size(); ++q) {
    drain(queues[q]);
    CHECK(seen[q] == expected);
    all_threads.merge(threads[q]);
  }
  CHECK(all_threads.size() <= 3);
}

TEST_CASE("thread_pool: blocked queues do not delay another while a thread is left", "[actors]") {
  thread_pool pool{"test", 3};
  task_queue first{pool};
  task_queue second{pool};
  task_queue third{pool};
  blocker one{first};
  first.run([] {});
  blocker two{second};
  drain(third);
}

TEST_CASE("thread_pool: queues take turns", "[actors]") {
  thread_pool pool{"test", 1};
  std::string order;
  task_queue busy{pool};
  task_queue other{pool};
  blocker block{busy};
  for (int i = 0; i < 3; ++i)
    busy.run([&] { order += 'b'; });
  other.run([&] { order += 'o'; });
  block.release();
  drain(busy);
  CHECK(order == "obbb");
}

TEST_CASE("thread_pool: a full queue rejects tasks, and delayed tasks count", "[actors]") {
  thread_pool pool{"test", 1};
  task_queue queue{pool};
  blocker block{queue};
  auto nothing = [] {};
  CHECK(queue.run(nothing, 2));
  CHECK(queue.run_after(1h, nothing, 2));
  CHECK_FALSE(queue.run(nothing, 2));
  CHECK(queue.run(nothing, 3));
}

TEST_CASE("thread_pool: a delayed task holds no thread, and runs when it is due", "[actors]") {
  thread_pool pool{"test", 1};
  std::promise<std::chrono::steady_clock::time_point> ran;
  task_queue queue{pool};
  queue.run_after(1h, [] {});
  drain(queue);
  auto began = std::chrono::steady_clock::now();
  queue.run_after(20ms, [&] { ran.set_value(std::chrono::steady_clock::now()); });
  CHECK(ran.get_future().get() - began >= 20ms);
}

TEST_CASE("thread_pool: stop signals the running task, waits for it and drops the others", "[actors]") {
  thread_pool pool{"test", 2};
  std::promise<void> started;
  bool has_ended = false;
  auto runs = std::make_shared<int>(0);
  task_queue other{pool};
  task_queue queue{pool};
  queue.run([&] {
    std::mutex mutex;
    std::unique_lock lock{mutex};
    started.set_value();
    std::condition_variable_any{}.wait(lock, queue.stop_token(), [] { return false; });
    has_ended = true;
  });
  queue.run([runs] { ++*runs; });
  queue.run_after(1h, [runs] { ++*runs; });
  started.get_future().wait();
  queue.stop();
  CHECK(has_ended);
  CHECK(*runs == 0);
  CHECK(runs.use_count() == 1);
  CHECK_FALSE(queue.run([] {}));
  drain(other);
}

TEST_CASE("thread_pool: its threads have its priority, whoever submits a task", "[actors]") {
  auto normal = own_nice();
  thread_pool low{"test-low", 1, 19};
  thread_pool high{"test-high", 2};
  int submitter_nice = 0;
  std::promise<int> task_nice;
  task_queue occupied{high};
  task_queue target{high};
  task_queue submitter{low};
  blocker block{occupied};
  submitter.run([&] {
    submitter_nice = own_nice();
    target.run([&] { task_nice.set_value(own_nice()); });
  });
  CHECK(task_nice.get_future().get() == normal);
  CHECK(submitter_nice == 19);
}

} // namespace thread_pool_test
