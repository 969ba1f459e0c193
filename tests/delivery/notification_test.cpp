// How readers at the end of the feed learn of new records.
#include "services/delivery/feed_version.hpp"
#include "services/delivery/waiting_readers.hpp"

#include <catch2/catch.hpp>

namespace notification_test {

using namespace sluice;
using namespace std::chrono_literals;
using delivery::waiting_readers;

namespace {

using numbers = std::vector<std::uint64_t>;
using polls = std::vector<waiting_readers::poll>;

constexpr waiting_readers::time_point start{1h};
constexpr node_id a{1};
constexpr node_id b{2};

/// Reader 7 waits until `start` + 2 s, and a long poll for version 40 is open at node `a`.
waiting_readers with_open_poll() {
  waiting_readers w;
  w.replied(a, 40);
  w.park(7, w.changes(), start + 2s);
  REQUIRE(w.step(start, {a}).polls == polls{{a, 40}});
  return w;
}

} // namespace

TEST_CASE("feed version: a long poll ends when records are written, or when it is released", "[delivery]") {
  delivery::feed_version version;
  numbers replies;
  auto note = [&](std::uint64_t v) { replies.push_back(v); };
  version.await(std::nullopt, note);
  version.await(5, note); // from before a restart
  CHECK(replies == numbers{0, 0});

  version.await(0, note);
  CHECK(replies.size() == 2);
  version.advance();
  version.advance();
  CHECK(replies == numbers{0, 0, 1});

  version.await(2, note);
  version.release_waiters();
  CHECK(replies == numbers{0, 0, 1, 2});

  for (std::size_t i = 0; i <= delivery::feed_version::waiters_max; ++i)
    version.await(2, note);
  CHECK(replies.size() == 5);
}

TEST_CASE("waiting readers: all share one poll per leader, and without readers there is none", "[delivery]") {
  waiting_readers w;
  auto idle = w.step(start, {a, b});
  CHECK(idle.polls.empty());
  CHECK_FALSE(idle.next_step);

  w.park(1, 0, start + 2s);
  CHECK(w.step(start, {a, b}).polls == polls{{a, std::nullopt}, {b, std::nullopt}});
  w.park(2, 0, start + 3s);
  auto second = w.step(start + 1s, {a, b});
  CHECK(second.polls.empty());
  CHECK(second.next_step == start + 2s);
  CHECK(w.step(start + 2s, {a, b}).resume == numbers{1});
}

TEST_CASE("waiting readers: new records resume them", "[delivery]") {
  auto w = with_open_poll();
  auto before = w.changes();
  w.replied(a, 41);
  CHECK(w.step(start + 1s, {a}).resume == numbers{7});

  SECTION("also one that was reading meanwhile, after the minimum interval") {
    w.park(8, before, start + 2s);
    auto early = w.step(start + 1s + 1ms, {a});
    CHECK(early.resume.empty());
    CHECK(early.next_step == start + 1s + waiting_readers::interval_min);
    CHECK(w.step(*early.next_step, {a}).resume == numbers{8});
  }
}

TEST_CASE("waiting readers: a node that replies at once, or fails, is polled at the minimum interval", "[delivery]") {
  auto w = with_open_poll();
  w.replied(a, GENERATE(std::optional<std::uint64_t>{40}, std::optional<std::uint64_t>{}));
  auto early = w.step(start + 1ms, {a});
  CHECK(early.resume.empty());
  CHECK(early.polls.empty());
  REQUIRE(early.next_step == start + waiting_readers::interval_min);
  CHECK(w.step(*early.next_step, {a}).polls == polls{{a, 40}});
}

TEST_CASE("waiting readers: a new leader is polled, and its first reply counts as new records", "[delivery]") {
  auto w = with_open_poll();
  CHECK(w.step(start + 100ms, {b}).polls == polls{{b, std::nullopt}});
  w.replied(b, 0);
  CHECK(w.step(start + 101ms, {b}).resume == numbers{7});
}

} // namespace notification_test
