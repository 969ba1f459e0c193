#include "platform/indexing/follower.hpp"

#include "base/core/entity.hpp"
#include "support/memory_shelf.hpp"
#include "support/written_feed.hpp"

#include <catch2/catch.hpp>

#include <future>
#include <random>
#include <semaphore>

namespace follower_test {

using namespace sluice;
using indexing::follower;

namespace {

constexpr auto partition = test::written_feed::partition;
constexpr milliseconds to_the_end = std::chrono::hours{1};

/// Lists the users who joined, in order.
struct join_list final : indexing::projection {
  std::uint32_t version = 1;
  int resets = 0;
  std::function<void()> applied = [] {};

  description describe() const override { return {'J', version}; }

  bool wants(std::uint32_t wire_number) const override { return wire_number == domain::user_joined::wire_number; }

  void apply(partition_id, std::span<const indexing::feed_item> items, indexing::batch& out) override {
    auto users = out.stored().get("users").value_or("");
    for (const auto& item : items)
      users += std::get<domain::user_joined>(item.what).user;
    out.put("users", users);
    applied();
  }

  void reset(partition_id) override { ++resets; }
};

struct indexed_feed : test::written_feed {
  indexed_feed() { indexes.add(joins); }

  void join(const std::string& user, event_number event = {1}) {
    append({{event, domain::turn_claimed{{1}}}, {event, domain::user_joined{{1}, user}}});
  }

  std::string users() {
    REQUIRE(indexes.catch_up(partition, to_the_end));
    return indexes.section_of(joins, partition).get("users").value_or("");
  }

  test::memory_shelf shelf;
  join_list joins;
  follower indexes{{store, shelf, [] {}, [] { return std::vector<log_index>(partition.value + 1, 1); }}};
};

} // namespace

TEST_CASE("follower: each fact counts once, whichever writes a crash undoes", "[indexing]") {
  indexed_feed feed;
  std::mt19937 random{7};
  std::string expected;
  for (int i = 0; i < 300; ++i) {
    expected += static_cast<char>('a' + i % 26);
    feed.last += random() % 3; // entries without facts
    feed.join(expected.substr(expected.size() - 1));
    if (random() % 3 == 0)
      REQUIRE(feed.users() == expected);
    if (random() % 10 == 0)
      feed.shelf.lose_last(random() % 4);
  }
  CHECK(feed.users() == expected);
  CHECK(feed.joins.resets == 0);
}

TEST_CASE("follower: rehearsals, the catalogue and damaged records are left out", "[indexing]") {
  indexed_feed feed;
  feed.join("r", first_rehearsal);
  feed.join("c", {0});
  feed.store.append_feed(partition, ++feed.last, "\xFF\xFF");
  CHECK(feed.users().empty());
  feed.join("a");
  CHECK(feed.users() == "a");
}

TEST_CASE("follower: projections are rebuilt when they cannot be continued", "[indexing]") {
  indexed_feed feed;
  feed.join("a");
  feed.join("b");
  REQUIRE(feed.users() == "ab");
  auto overwrite = [&](log_index index, std::int64_t shift) {
    feed.store.append_feed(partition, index, feed.record_of(index, {{{1}, domain::user_joined{{1}, "x"}}}, shift));
  };
  SECTION("a restored cluster has used the cursor's index again") {
    overwrite(2, 5);
    CHECK(feed.users() == "ax");
  }
  SECTION("the feed ends before the cursor") {
    feed.store.drop_feed(partition, {2});
    CHECK(feed.users() == "a");
  }
  SECTION("a snapshot has replaced an indexed record") {
    overwrite(1, 0);
    storage::log_batch install;
    install.partition = partition;
    install.install = storage::install_record{{1, 2, 1, {}, {}}};
    feed.store.write({install});
    CHECK(feed.users() == "xb");
  }
  SECTION("the projection has another version") {
    ++feed.joins.version;
    CHECK(feed.users() == "ab");
  }
  feed.users();
  CHECK(feed.joins.resets == 1);
}

TEST_CASE("follower: a reader learns that a backlog remains, and the thread indexes it", "[indexing]") {
  actors::thread_pool pool{"test", 1};
  indexed_feed feed;
  for (int i = 0; i < 3; ++i)
    feed.join(std::string(600'000, 'a'));
  CHECK_FALSE(feed.indexes.catch_up(partition, milliseconds{0}));
  std::promise<void> finished;
  feed.joins.applied = [&, batches = 1]() mutable {
    if (++batches == 3)
      finished.set_value();
  };
  feed.indexes.start(pool);
  finished.get_future().get();
  feed.indexes.stop();
  CHECK(feed.indexes.section_of(feed.joins, partition).get("users")->size() == 1'800'000);
}

TEST_CASE("follower: scan_event visits all of an event's records and few others", "[indexing]") {
  indexed_feed feed;
  std::mt19937 random{11};
  std::vector<log_index> own;
  for (int i = 0; i < 3'000; ++i) {
    bool is_own = random() % 400 == 0 || i == 2'990;
    feed.join("a", {is_own ? 2U : 1U});
    if (is_own)
      own.push_back(feed.last);
    if (i == 2'900) // the rest is not indexed yet
      feed.users();
  }
  REQUIRE(own.size() > 3);
  for (log_index after : {log_index{0}, own[1] - 1, own[1], log_index{2'950}}) {
    std::vector<log_index> visited;
    feed.indexes.scan_event(partition, {2}, after,
                            [&](log_index index, auto) { return visited.push_back(index), true; });
    CHECK(std::ranges::adjacent_find(visited, std::greater_equal{}) == visited.end());
    CHECK(visited.front() > after);
    CHECK(std::includes(visited.begin(), visited.end(), std::ranges::upper_bound(own, after), own.end()));
    CHECK(visited.size() < 1'000);
  }
}

TEST_CASE("follower: it defers while the CPU is short, until a reader needs it", "[indexing]") {
  actors::thread_pool pool{"test", 1};
  test::written_feed feed;
  test::memory_shelf shelf;
  join_list joins;
  std::atomic<log_index> applied{0};
  std::atomic<bool> is_cpu_short{false};
  std::counting_semaphore<> turns{0};
  follower indexes{{feed.store, shelf, [] {}, [&] { return std::vector<log_index>(partition.value + 1, applied); },
                    [&] {
                      bool is_short = is_cpu_short;
                      turns.release();
                      return is_short;
                    }}};
  indexes.add(joins);
  auto await_whole_turn = [&] {
    while (turns.try_acquire()) {
    }
    turns.acquire();
    turns.acquire();
  };
  auto join = [&](const std::string& user) {
    feed.append({{{1}, domain::user_joined{{1}, user}}});
    ++applied;
  };
  auto users = [&] { return indexes.section_of(joins, partition).get("users").value_or(""); };
  indexes.start(pool);
  turns.acquire();
  is_cpu_short = true;
  await_whole_turn();

  join("a");
  await_whole_turn();
  CHECK(users().empty());
  CHECK(indexes.is_current());
  auto asked_at = std::chrono::steady_clock::now() - milliseconds{1};
  REQUIRE(indexes.catch_up_to(asked_at, partition));
  CHECK(users() == "a");

  join("b");
  await_whole_turn();
  CHECK(users() == "ab");

  // The record is not applied yet, so no pass indexes it. Only a reader that has asked after it does the work.
  feed.append({{{1}, domain::user_joined{{1}, "c"}}});
  REQUIRE(indexes.catch_up_to(asked_at, partition));
  CHECK(users() == "ab");
  REQUIRE(indexes.catch_up_to(std::chrono::steady_clock::now(), partition));
  CHECK(users() == "abc");
}

} // namespace follower_test
