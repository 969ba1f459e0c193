// The node's scheduler, with real threads.
#include "actors/runtime.hpp"

#include <caf/all.hpp>
#include <catch2/catch.hpp>

#include <future>

namespace scheduler_test {

using namespace sluice;
using namespace std::chrono_literals;

namespace {

/// Calls `handle` for each number, until it gets 0.
caf::behavior read_numbers(caf::event_based_actor* self, std::function<void(int)> handle) {
  return [self, handle = std::move(handle)](int number) {
    handle(number);
    if (number == 0)
      self->quit();
  };
}

caf::actor spawn_reader(actors::runtime& host, std::function<void(int)> handle) {
  return host.system().spawn(read_numbers, std::move(handle));
}

} // namespace

TEST_CASE("scheduler: an earlier timer is not held up by a later one, which does not hold up the stop", "[actors]") {
  actors::runtime host{"test", GENERATE(1U, 3U)};
  std::vector<int> received;
  auto began = std::chrono::steady_clock::now();
  {
    auto reader = spawn_reader(host, [&](int number) { received.push_back(number); });
    caf::delayed_anon_send(reader, 1h, 9);
    caf::anon_send(reader, 2);
    caf::delayed_anon_send(reader, 10ms, 1);
    caf::delayed_anon_send(reader, 20ms, 0);
  }
  host.stop();
  CHECK(received == std::vector{2, 1, 0});
  CHECK(std::chrono::steady_clock::now() - began >= 20ms);
}

TEST_CASE("scheduler: while all workers but one are busy, that one keeps the time", "[actors]") {
  auto workers = GENERATE(2U, 4U);
  for (int round = 0; round < 50; ++round) {
    actors::runtime host{"test", workers};
    std::promise<void> timer;
    std::atomic<unsigned> released{0};
    auto wait_for_timer = [&, fired = timer.get_future().share()](int) {
      released += fired.wait_for(30s) == std::future_status::ready ? 1 : 0;
    };
    for (unsigned busy = 1; busy < workers; ++busy)
      caf::delayed_anon_send(spawn_reader(host, wait_for_timer), round % 2 * 1ms, 0);
    caf::delayed_anon_send(spawn_reader(host, [&](int) { timer.set_value(); }), 2ms, 0);
    host.stop();
    REQUIRE(released == workers - 1);
  }
}

} // namespace scheduler_test
