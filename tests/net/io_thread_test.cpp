#include "base/net/io_thread.hpp"

#include <boost/asio/post.hpp>
#include <catch2/catch.hpp>

#include <functional>
#include <future>
#include <vector>

namespace io_thread_test {

using namespace sluice::net;

TEST_CASE("io_thread: a backlog of connections is accepted in few turns of a busy event loop", "[net]") {
  constexpr std::size_t waiting = 96;
  edge shared;
  shared.limits.connections_max = 1'000;
  unsigned turns = 0;
  std::promise<void> all_accepted;
  std::function<void()> count_turn;
  io_thread server{shared, {asio::ip::address_v4::loopback(), 0}};

  asio::io_context client_context;
  std::vector<asio::ip::tcp::socket> clients;
  clients.reserve(waiting);
  while (clients.size() < waiting)
    clients.emplace_back(client_context).connect(server.endpoint());

  count_turn = [&] {
    if (shared.figures.connections == waiting)
      return all_accepted.set_value();
    ++turns;
    asio::post(server.context(), count_turn);
  };
  asio::post(server.context(), count_turn);
  server.start("test");
  REQUIRE(all_accepted.get_future().wait_for(std::chrono::seconds{30}) == std::future_status::ready);
  CHECK(turns <= waiting / 8);
}

} // namespace io_thread_test
