// When a leader waits for more commands.
#include "cluster/partition/linger.hpp"

#include "cluster/partition_fixture.hpp"

#include <catch2/catch.hpp>

#include <random>

namespace linger_test {

using namespace sluice;
using namespace sluice::partition;
using namespace sluice::partition::test;
using std::chrono::microseconds;

namespace {

constexpr microseconds longest{4'200};

} // namespace

TEST_CASE("linger: commands that arrive at random, 500 a second, share entries", "[cluster][partition]") {
  linger waiting{longest};
  std::mt19937 random{1};
  std::exponential_distribution<double> gap{1 / 2'000.0};
  constexpr int commands = 10'000;
  int entries = 0;
  host_time now{1s};
  for (int i = 0; i < commands; ++i) {
    now += microseconds{static_cast<std::int64_t>(gap(random))};
    if (auto until = waiting.until(); until && *until <= now) {
      waiting.note_entry(*until);
      ++entries;
    }
    waiting.note_arrival(now);
    REQUIRE(waiting.until().value_or(now) - now <= longest);
    if (!waiting.until()) {
      waiting.note_entry(now);
      ++entries;
    }
  }
  CHECK(entries < commands * 2 / 5);
}

TEST_CASE("linger: clients that wait for their responses lose about a hundredth of their time",
          "[cluster][partition]") {
  auto clients = GENERATE(1, 8);
  linger waiting{longest};
  microseconds waited{};
  for (host_time now{1s}; now < host_time{11s}; now += 1ms) {
    for (int i = 0; i < clients; ++i)
      waiting.note_arrival(now + i * 100us);
    auto begins = waiting.until().value_or(now);
    waited += begins - now;
    waiting.note_entry(now = begins);
  }
  CHECK(waited > 0ms);
  CHECK(waited <= 100ms);
}

TEST_CASE("linger: a partition answers a lone command at once, and the next ones when their wait is over",
          "[cluster][partition]") {
  config settings;
  settings.linger = longest;
  replica r{settings};
  open_house(r, {});
  r.pass(2s);
  auto answer_all = [&] {
    while (r.writing() > 0) {
      r.write_next();
      r.deliver_all();
    }
  };
  auto lone = r.propose(the_event, join{"a"});
  answer_all();
  CHECK(r.answers.contains(lone));

  auto before = r.core().applied();
  auto second = r.propose(the_event, join{"b"});
  r.let_pass(3ms);
  auto third = r.propose(the_event, join{"c"});
  CHECK(r.writing() == 0);
  r.let_pass(2ms);
  answer_all();
  CHECK(r.core().applied() == before + 1);
  CHECK((r.answers.contains(second) && r.answers.contains(third)));
}

} // namespace linger_test
