#include "base/net/buffer_budget.hpp"

#include <catch2/catch.hpp>

#include <deque>
#include <string>
#include <vector>

namespace buffer_budget_test {

using namespace sluice::net;
using numbers = std::vector<std::size_t>;

struct clients {
  buffer_budget budget{1'000};
  std::deque<buffer_budget::lease> leases;
  numbers evicted;

  void hold(std::size_t client, const buffer_budget::usage& usage) {
    while (leases.size() <= client)
      leases.emplace_back(budget);
    leases[client].hold(usage, [this, client] { evicted.push_back(client); });
  }
};

TEST_CASE_METHOD(clients, "buffer_budget: the client that has gone longest without progress is evicted", "[net]") {
  for (std::size_t client = 0; client < 5; ++client)
    hold(client, {200});
  hold(0, {.own = 200, .transferred = buffer_budget::progress_step});
  hold(1, {.own = 200, .transferred = 1});
  CHECK(evicted.empty());
  hold(5, {200});
  hold(1, {200}); // it is evicted once
  CHECK(evicted == numbers{1});
  CHECK(budget.used() == 1'000);
  leases.clear();
  CHECK(budget.used() == 0);
}

TEST_CASE_METHOD(clients, "buffer_budget: shared bytes count once, and a huge response does not evict the others",
                 "[net]") {
  auto document = std::make_shared<const std::string>(200, 'x');
  for (std::size_t client = 0; client < 50; ++client)
    hold(client, {1, {*document, document}});
  CHECK(budget.used() == 250);
  hold(50, {1'000'000});
  CHECK(evicted.empty());
  leases.clear();
  CHECK(budget.used() == 0);
}

} // namespace buffer_budget_test
