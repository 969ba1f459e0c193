#include "platform/views/leader_liveness.hpp"

#include <catch2/catch.hpp>

namespace leader_liveness_test {

using namespace sluice;
using namespace std::chrono_literals;
using views::leader_liveness;

namespace {

void pass(leader_liveness& news, milliseconds time) {
  for (; time > 0ms; time -= 100ms)
    news.advance(std::min(time, milliseconds{100}));
}

} // namespace

TEST_CASE("leader news: a partition is stale from four seconds of silence until the next news", "[views]") {
  leader_liveness news;
  news.heard({1});
  news.heard({2});
  pass(news, leader_liveness::silence_max - 1ms);
  CHECK_FALSE(news.is_stale({1}));
  news.heard({2});
  pass(news, 1ms);
  CHECK(news.is_stale({1}));
  CHECK_FALSE(news.is_stale({2}));
  pass(news, 1min);
  CHECK(news.is_stale({1}));
  news.heard({1});
  CHECK_FALSE(news.is_stale({1}));
}

TEST_CASE("leader news: silence counts from when the newest news arrived", "[views]") {
  leader_liveness news;
  news.heard({0}, 1s);
  news.heard({0}, 3s);
  pass(news, 2'900ms);
  CHECK_FALSE(news.is_stale({0}));
  pass(news, 100ms);
  CHECK(news.is_stale({0}));
}

TEST_CASE("leader news: a pause of this process is no silence of the leader", "[views]") {
  leader_liveness news;
  news.heard({0});
  news.advance(1min);
  CHECK_FALSE(news.is_stale({0}));
}

TEST_CASE("leader news: a partition that was never heard of is not stale", "[views]") {
  leader_liveness news;
  news.heard({leader_liveness::partitions_max}); // a peer can name any number
  pass(news, 10s);
  CHECK_FALSE(news.is_stale({0}));
  CHECK_FALSE(news.is_stale({leader_liveness::partitions_max}));
}

} // namespace leader_liveness_test
