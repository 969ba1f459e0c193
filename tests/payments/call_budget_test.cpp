#include "services/payments/call_budget.hpp"

#include <catch2/catch.hpp>

#include <deque>
#include <random>

namespace call_budget_test {

using namespace sluice;
using namespace sluice::payments;
using namespace std::chrono_literals;

namespace {

account_settings limited(std::uint32_t in_all, std::uint32_t by_endpoint) {
  account_settings account;
  account.name = "shop";
  account.calls_per_second = in_all;
  account.endpoint_calls_per_second = by_endpoint;
  return account;
}

/// Nodes that exchange their demand as the real ones do, and a provider that records when calls arrive.
struct cluster_model {
  cluster_model(std::size_t size, account_settings settings) : account{std::move(settings)}, nodes(size) {}

  void call(std::size_t node, const std::string& endpoint, call_priority priority) {
    auto verdict = nodes[node].enter(now, ++last, account, endpoint, priority);
    if (verdict == call_budget::verdict::go)
      sent.push_back({now, node, endpoint});
    else if (verdict == call_budget::verdict::wait)
      endpoints[last] = endpoint;
    else
      ++refused[endpoint];
  }

  /// `each_step` is called 40 times a second.
  void run(milliseconds duration, const std::function<void()>& each_step) {
    for (auto end = now + duration; now < end; now += 25ms) {
      each_step();
      for (std::size_t n = 0; n < nodes.size(); ++n) {
        for (auto [number, may_go] : nodes[n].step(now))
          if (may_go)
            sent.push_back({now, n, endpoints.at(number)});
          else
            ++refused[endpoints.at(number)];
        if (now % 250ms == 0ms && n != silent)
          exchange(n);
      }
    }
  }

  void exchange(std::size_t from) {
    for (std::size_t to = 0; to < nodes.size(); ++to)
      if (to != from)
        nodes[to].note_demand(now, node_id{static_cast<std::uint32_t>(from + 1)}, nodes[from].demand(now));
  }

  struct arrival {
    milliseconds at;
    std::size_t node;
    std::string endpoint;
  };

  std::ptrdiff_t count_in_last(milliseconds period, const std::function<bool(const arrival&)>& which) const {
    return std::count_if(sent.begin(), sent.end(), [&](const auto& a) { return a.at >= now - period && which(a); });
  }

  std::ptrdiff_t count_in_last(milliseconds period) const {
    return count_in_last(period, [](const arrival&) { return true; });
  }

  /// The most calls in any second from `from` on; of all endpoints if none is named.
  std::size_t peak(milliseconds from, const std::string& endpoint = {}) const {
    std::deque<milliseconds> window;
    std::size_t most = 0;
    for (const auto& a : sent)
      if (a.at >= from && (endpoint.empty() || a.endpoint == endpoint)) {
        window.push_back(a.at);
        while (a.at - window.front() >= 1s)
          window.pop_front();
        most = std::max(most, window.size());
      }
    return most;
  }

  account_settings account;
  std::vector<call_budget> nodes;
  milliseconds now{100s};
  std::size_t silent = SIZE_MAX;
  call_budget::call_number last = 0;
  std::map<call_budget::call_number, std::string> endpoints;
  std::vector<arrival> sent;
  std::map<std::string, int> refused;
};

} // namespace

TEST_CASE("budget: purchases a minute follow the tighter limit", "[payments][budget]") {
  CHECK(purchases_per_minute(limited(100, 25)) == 1'200);
  CHECK(purchases_per_minute(limited(25, 25)) == 400);
  CHECK(purchases_per_minute(limited(0, 25)) == 1'200);
  CHECK(purchases_per_minute(limited(30, 0)) == 480);
  CHECK(purchases_per_minute(limited(0, 0)) == 0);
}

TEST_CASE("budget: the only busy node of three gets the whole budget", "[payments][budget]") {
  cluster_model m{3, limited(100, 25)};
  m.run(20s, [&] { m.call(0, "open", call_priority::open); });
  CHECK(m.count_in_last(10s) == Approx(200).margin(2));
  CHECK(m.peak({}) <= 25);
  CHECK(m.refused["open"] > 0);
  CHECK(m.nodes[0].capacity_percent(m.now, "shop") < 100);
  CHECK(m.nodes[1].capacity_percent(m.now, "shop") == 100);
}

TEST_CASE("budget: a very low limit is used in full, too", "[payments][budget]") {
  cluster_model m{1, limited(2, 0)};
  m.run(30s, [&] { m.call(0, "open", call_priority::open); });
  CHECK(m.count_in_last(20s) == Approx(32).margin(1));
  CHECK(m.peak({}) <= 2);
}

TEST_CASE("scenario 15: captures go first when opens exceed the budget", "[payments][budget]") {
  cluster_model m{1, limited(25, 25)};
  m.run(20s, [&] {
    m.call(0, "list", call_priority::reconciliation);
    m.call(0, "open", call_priority::open);
    if (m.now % 100ms == 0ms)
      m.call(0, "capture", call_priority::capture);
  });
  auto of = [&](const std::string& name) {
    return m.count_in_last(10s, [&](const auto& a) { return a.endpoint == name; });
  };
  CHECK(m.refused["capture"] == 0);
  CHECK(of("capture") == Approx(100).margin(1));
  CHECK(of("open") == Approx(100).margin(2));
  CHECK(of("list") == 0);
}

TEST_CASE("budget: a full endpoint does not delay the others", "[payments][budget]") {
  cluster_model m{1, limited(100, 25)};
  m.run(10s, [&] {
    m.call(0, "open", call_priority::open);
    if (m.now % 100ms == 0ms)
      m.call(0, "list", call_priority::reconciliation);
  });
  CHECK(m.refused["list"] == 0);
}

TEST_CASE("budget: a silent node's share stays reserved for a while", "[payments][budget]") {
  cluster_model m{2, limited(100, 0)};
  auto flood = [&] {
    for (std::size_t i = 0; i < 8; ++i)
      m.call(i % 2, {}, call_priority::read);
  };
  auto of_first = [&] { return m.count_in_last(2s, [](const auto& a) { return a.node == 0; }); };
  m.run(5s, flood);
  CHECK(of_first() == Approx(80).margin(2));
  m.silent = 1;
  m.run(4s, flood);
  CHECK(of_first() == Approx(80).margin(2));
  m.run(4s, flood);
  CHECK(of_first() == Approx(160).margin(2));
}

TEST_CASE("budget: 429s lower the rate once a second, and it recovers", "[payments][budget]") {
  cluster_model m{1, limited(100, 0)};
  auto flood = [&] {
    for (int i = 0; i < 4; ++i)
      m.call(0, {}, call_priority::refund);
  };
  m.run(2s, flood);
  for (int i = 0; i < 10; ++i)
    m.nodes[0].note_rate_limited(m.now, "shop");
  CHECK(m.nodes[0].capacity_percent(m.now, "shop") == 75);
  m.run(1s, flood);
  CHECK(m.count_in_last(1s) == Approx(60).margin(2));
  m.run(15s, flood);
  CHECK(m.count_in_last(1s) == Approx(80).margin(2));
}

TEST_CASE("budget: a full queue refuses at once, but not a capture", "[payments][budget]") {
  cluster_model m{1, limited(1, 0)};
  for (std::size_t i = 0; i < call_budget::waiting_max; ++i)
    m.call(0, "open", call_priority::open);
  m.call(0, "capture", call_priority::capture);
  CHECK(m.refused["open"] > 0);
  CHECK(m.refused["capture"] == 0);
  m.run(call_budget::wait_max + 25ms, [] {});
  CHECK(m.nodes[0].waiting() == 0);
  m.run(call_budget::demand_lasts, [] {});
  CHECK(m.nodes[0].demand(m.now).empty());
}

TEST_CASE("budget: under any steady load, all nodes together stay within the limits", "[payments][budget]") {
  auto seed = GENERATE(range(1U, 21U));
  CAPTURE(seed);
  std::mt19937 random{seed};
  const std::array<std::string, 4> endpoints{"capture", "read", "cancel", "open"};
  cluster_model m{1 + random() % 5, limited(100, 25)};
  std::vector<std::size_t> percent(m.nodes.size() * endpoints.size());
  for (auto& p : percent)
    p = random() % 3 == 0 ? 0 : 20 + random() % 80;
  auto settled = m.now + 3s;
  m.run(10s, [&] {
    for (std::size_t i = 0; i < percent.size(); ++i)
      if (random() % 100 < percent[i])
        m.call(i / 4, endpoints.at(i % 4), static_cast<call_priority>(i % 4));
  });
  CHECK(m.peak(settled) <= 100);
  for (const auto& endpoint : endpoints)
    CHECK(m.peak(settled, endpoint) <= 25);
}

} // namespace call_budget_test
