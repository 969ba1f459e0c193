// What streams and polls do for a crowd: shared encodings, the pace of positions, and the limits.
#include "api/http/bridge_services.hpp"
#include "api/http/push/position_pace.hpp"
#include "base/net/limits.hpp"
#include "node/monitoring/burst_cache.hpp"
#include "support/self_signed_tls.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

#include <map>

namespace crowd_streams_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;
using Catch::Contains;

namespace {

/// Gives out what a stream has sent since the last call.
struct listener {
  std::unique_ptr<pending_request> stream;
  std::size_t known = 0;

  std::string news() {
    auto body = stream->response().value().body;
    return body.substr(std::exchange(known, body.size()));
  }
};

std::size_t occurrences(const std::string& text, const std::string& part) {
  std::size_t count = 0;
  for (auto at = text.find(part); at != std::string::npos; at = text.find(part, at + 1))
    ++count;
  return count;
}

std::string seat(const std::string& id, const std::string& status) {
  return R"({"id":")" + id + R"(","status":")" + status + "\"}";
}

} // namespace

TEST_CASE("seats stream: each client gets what it lacks, whenever it came", "[http][stream]") {
  const std::string path = "/api/v1/events/show/seats/stream";
  test_node node;
  node.put_event("show");
  customer ann{node, "show", "ann"};
  customer bob{node, "show", "bob"};
  ann.enter();
  bob.enter();
  listener early{node.begin("GET", path)};
  CHECK_THAT(early.news(), Contains(R"("seats":[])") && Contains(R"("available":20)"));

  // Each new client makes a generation, so `early` misses several before the next tick.
  auto first = ann.hold({"A-1-1"});
  listener second{node.begin("GET", path)};
  CHECK_THAT(second.news(), Contains(seat("A-1-1", "HELD")));
  bob.hold({"A-1-2"});
  node.send("DELETE", first, {}, ann.admission);
  listener third{node.begin("GET", path)};
  CHECK_THAT(third.news(), Contains(seat("A-1-2", "HELD")) && !Contains("A-1-1"));

  node.pass(200ms);
  CHECK_THAT(early.news(), Contains(seat("A-1-2", "HELD")) && !Contains(seat("A-1-1", "HELD")));
  CHECK_THAT(second.news(), Contains(seat("A-1-1", "AVAILABLE")) && Contains(seat("A-1-2", "HELD")));
  CHECK(third.news().empty());

  ann.hold({"A-2-1"});
  node.pass(200ms);
  auto change = early.news();
  CHECK_THAT(change, Contains(seat("A-2-1", "HELD")) && Contains(R"("held":2)") && !Contains("A-1-"));
  CHECK(second.news() == change);
  CHECK(third.news() == change);
}

TEST_CASE("availability: it is never older than the last change", "[http][stock]") {
  test_node node;
  // More events than the cache has entries.
  for (int round = 0; round < 2; ++round)
    for (int i = 0; i < 10; ++i) {
      auto id = "show-" + std::to_string(i);
      if (round == 0)
        node.put_event(id);
      customer buyer{node, id, "buyer-" + std::to_string(round)};
      buyer.enter();
      CHECK(node.get(buyer.base + "/availability").number("/categories/0/held") == round);
      CHECK(node.get(buyer.base + "/plan/state").number("/places/0/held") == round);
      buyer.hold({"A-1-" + std::to_string(round + 1)});
      CHECK(node.get(buyer.base + "/availability").number("/categories/0/held") == round + 1);
      CHECK(node.get(buyer.base + "/plan/state").number("/places/0/held") == round + 1);
    }
}

TEST_CASE("queue stream: a busy node sends fewer positions behind the front, but all news", "[http][stream]") {
  test_node node;
  node.put_event("show", R"("usersPerMinute":120)");
  std::vector<customer> queue;
  queue.reserve(http::queue_front + 120);
  for (std::size_t i = 0; i < http::queue_front + 120; ++i)
    queue.emplace_back(node, "show", "user-" + std::to_string(i)).join();
  node.pass(200ms);
  listener front{node.begin("GET", queue[100].base + "/queue/stream", {}, queue[100].token)};
  listener back{node.begin("GET", queue.back().base + "/queue/stream", {}, queue.back().token)};
  node.pass(2s);
  front.news();
  back.news();
  node.pass(8s);
  CHECK(occurrences(front.news(), "event: position") == 8);
  CHECK(occurrences(back.news(), "event: position") == 8);

  node.overload_pushes();
  node.pass(10s);
  front.news();
  back.news();
  node.pass(12s);
  CHECK(occurrences(front.news(), "event: position") == 12);
  auto rare = occurrences(back.news(), "event: position");
  CHECK((rare == 1 || rare == 2));

  node.admin("POST", "/events/show/actions/message", R"({"message":"Soon"})");
  node.pass(http::back_check_every + 100ms);
  CHECK_THAT(back.news(), Contains("event: notice") && Contains("event: position"));
  node.admin("POST", "/events/show/actions/pause");
  node.pass(1s + http::back_check_every);
  CHECK_THAT(back.news(), Contains("PAUSED"));
  node.send("DELETE", queue.back().base + "/queue", {}, queue.back().token);
  node.pass(1s + http::back_check_every);
  CHECK_THAT(back.news(), Contains("event: expired"));
}

TEST_CASE("queue stream: those far from their turn leave a node last, and return last", "[http][stream]") {
  test_node node;
  node.put_event("show", R"("usersPerMinute":60)");
  std::vector<customer> queue;
  queue.reserve(http::queue_front + 100);
  for (std::size_t i = 0; i < http::queue_front + 100; ++i)
    queue.emplace_back(node, "show", "user-" + std::to_string(i)).join();
  node.pass(200ms);
  auto open = [&](std::size_t first) {
    std::vector<listener> streams;
    streams.reserve(40);
    for (auto i = first; i < first + 40; ++i)
      streams.push_back({node.begin("GET", queue[i].base + "/queue/stream", {}, queue[i].token)});
    return streams;
  };
  auto longest_retry = [](std::vector<listener>& streams) {
    int longest = 0;
    for (auto& stream : streams) {
      auto text = stream.news();
      longest = std::max(longest, std::stoi(text.substr(text.rfind("retry: ") + 7)));
    }
    return milliseconds{longest};
  };
  auto front = open(500);
  auto back = open(http::queue_front + 60);
  CHECK(longest_retry(front) <= 5s);
  auto longest = longest_retry(back);
  CHECK((longest > 10s && longest <= 17s));

  const auto& open_streams = node.services().shared.figures.streams;
  node.cut_off(true);
  node.pass(views::leader_liveness::silence_max + 1s);
  for (auto& stream : front)
    CHECK_THAT(stream.news(), Contains(": reconnect"));
  auto kept = open_streams.load();
  CHECK(kept >= 30);

  SECTION("the others stay if news returns") {
    node.cut_off(false);
    node.pass(20s);
    CHECK(open_streams.load() == kept);
  }
  SECTION("or follow within seconds") {
    node.pass(http::position_pace::interval_max);
    CHECK(open_streams.load() == 0);
  }
}

TEST_CASE("handshakes: an address is preferred from its turn on, and not while it waits", "[http][stream]") {
  test_node node;
  node.put_event("show", R"("maxActiveUsers":1)");
  customer inside{node, "show", "inside"};
  customer ann{node, "show", "ann"};
  inside.enter();
  auto& edge = node.services().shared;
  edge.use_tls(self_signed_tls());
  auto is_preferred = [&] {
    return edge.prefers(net::client_address::from("127.0.0.1").value(), node.services().clock.steady());
  };
  ann.join();
  node.pass(1s);
  auto stream = node.begin("GET", ann.base + "/queue/stream", {}, ann.token);
  node.pass(1s);
  REQUIRE_FALSE(is_preferred());

  SECTION("when a stream reports the turn") {
    node.post(inside.base + "/queue/complete", "{}", inside.token);
    node.pass(2s);
  }
  SECTION("when a buyer holds seats") {
    inside.hold({"A-1-1"});
  }
  SECTION("when an operator asks") {
    node.admin("GET", "/events/show");
  }
  CHECK(is_preferred());
}

TEST_CASE("position pace: the thread settles at a third of its time, and recovers", "[http][stream]") {
  constexpr std::size_t streams = 4'000;
  const auto round = GENERATE(as<std::chrono::microseconds>{}, 500ms, 1s, 2s); // of one update to every stream
  http::position_pace pace;
  steady_time now{1h};
  std::vector<steady_time> sent(streams, now);
  auto busy_in_a_second = [&](std::chrono::microseconds each) {
    std::chrono::microseconds busy{};
    for (auto until = now + 1s; now < until; now += 100ms) {
      pace.tick(now);
      for (std::size_t ticket = 0; ticket < streams; ++ticket) {
        if (now < pace.next_at(sent[ticket], http::queue_front, ticket))
          continue;
        sent[ticket] = now;
        now += each;
        busy += each;
        pace.add_busy(each);
      }
    }
    return std::chrono::duration<double>{busy}.count();
  };
  for (int second = 0; second < 200; ++second)
    busy_in_a_second(round / streams);
  for (int second = 0; second < 20; ++second) {
    auto began = now;
    auto busy = busy_in_a_second(round / streams);
    CHECK(busy / std::chrono::duration<double>{now - began}.count() == Approx(1.0 / 3).margin(0.07));
  }
  for (int second = 0; second < 20; ++second)
    busy_in_a_second(1us);
  CHECK(pace.back_interval() == 1s);
}

TEST_CASE("position pace: under load the front keeps its second, and the back spreads out", "[http][stream]") {
  http::position_pace pace;
  steady_time now{1h};
  for (int second = 0; second < 10; ++second) {
    pace.add_busy(1s);
    pace.tick(now += 1s);
  }
  REQUIRE(pace.back_interval() == 8s);
  std::map<std::int64_t, int> by_half_second;
  for (std::uint64_t ticket = 1; ticket <= 4'000; ++ticket) {
    REQUIRE((pace.next_at(now, http::queue_front - 1, ticket) == now + 1s));
    auto delay = pace.next_at(now, http::queue_front, ticket) - now;
    REQUIRE((delay > 6s && delay <= 8s));
    ++by_half_second[(delay - 1ms) / 500ms];
  }
  for (const auto& [half_second, count] : by_half_second)
    CHECK(count == Approx(1'000).epsilon(0.15));
}

TEST_CASE("burst cache: only a burst of calls shares a value, and only for 100 ms", "[node]") {
  sluice::node::burst_cache<int> cache;
  const std::chrono::steady_clock::time_point start{1h};
  int computed = 0;
  std::vector<int> values;
  for (auto after : {0ms, 0ms, 1ms, 2ms, 3ms, 99ms, 100ms, 101ms, 200ms, 600ms, 601ms})
    values.push_back(cache.get(start + after, [&] { return ++computed; }));
  CHECK(values == std::vector{1, 2, 3, 4, 4, 4, 5, 5, 6, 7, 8});
}

TEST_CASE("limits: those per address and of streams grow with the node, unless they are set", "[http][limits]") {
  net::server_limits limits;
  limits.connections_max = 1'000;
  CHECK(limits.connections_per_address_allowed() == 4'096);
  CHECK(limits.streams_allowed() == 50'000);
  limits.connections_max = 200'000;
  CHECK(limits.connections_per_address_allowed() == 50'000);
  CHECK(limits.streams_allowed() == 180'000);
  limits.connections_per_address_max = 10;
  limits.streams_max = 20;
  CHECK(limits.connections_per_address_allowed() == 10);
  CHECK(limits.streams_allowed() == 20);
}

} // namespace crowd_streams_test
