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

TEST_CASE("io_thread: ticks end while the handler has no work, and begin again when it has", "[net]") {
  // Responds on the third tick of its work, which begins long after the request.
  struct slow_handler final : request_handler {
    body_terms terms_for(const request&) override { return {}; }

    response refuse(sluice::errc, const request&) override { return {}; }

    void handle(request&, exchange to) override { open = std::move(to); }

    void tick(std::chrono::steady_clock::time_point) override {
      ++ticks;
      if (work > 0 && --work == 0)
        open.answer({});
    }

    bool is_busy() const override { return work > 0; }

    exchange open;
    int work = 0;
    std::atomic<int> ticks{0};
  } handler;

  edge shared;
  shared.limits.connections_max = 10;
  io_thread server{shared, {asio::ip::address_v4::loopback(), 0}};
  server.set_handler(handler);
  server.start("test");
  while (handler.ticks == 0)
    std::this_thread::yield();

  asio::io_context client_context;
  asio::ip::tcp::socket client{client_context};
  client.connect(server.endpoint());
  client.send(asio::buffer(std::string_view{"GET / HTTP/1.1\r\nHost: a\r\n\r\n"}));
  while (handler.ticks == 1)
    std::this_thread::yield();
  std::this_thread::sleep_for(std::chrono::milliseconds{200});
  CHECK(handler.ticks == 2);

  asio::post(server.context(), [&] {
    handler.work = 3;
    server.start_ticks();
  });
  std::string status(12, ' ');
  client.async_receive(asio::buffer(status), [](auto...) {});
  client_context.run_for(std::chrono::seconds{30});
  CHECK(status == "HTTP/1.1 200");
}

} // namespace io_thread_test
