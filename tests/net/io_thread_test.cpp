#include "base/net/io_thread.hpp"
#include "support/self_signed_tls.hpp"

#include <boost/asio/post.hpp>
#include <catch2/catch.hpp>

#include <algorithm>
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

TEST_CASE("io_thread: a starved node begins 100 handshakes a second, and those of preferred clients first", "[net]") {
  edge shared;
  shared.limits.connections_max = 1'000;
  shared.limits.header_timeout = std::chrono::minutes{1};
  shared.use_tls(sluice::test::self_signed_tls());
  shared.is_cut_off = true;
  REQUIRE_FALSE(shared.is_starved());
  shared.is_machine_busy = true;
  shared.prefer(client_address::from("127.0.0.2").value(), std::chrono::steady_clock::now());
  io_thread server{shared, {asio::ip::address_v4::loopback(), 0}};

  // The node closes each connection as soon as it reads it, since this is not TLS.
  constexpr std::size_t crowd = 31;
  asio::io_context client_context;
  std::vector<asio::ip::tcp::socket> clients;
  std::vector<std::size_t> served;
  clients.reserve(crowd + 1);
  for (std::size_t i = 0; i <= crowd; ++i) {
    asio::ip::tcp::endpoint from{asio::ip::make_address(i < crowd ? "127.0.0.1" : "127.0.0.2"), 0};
    auto& client = clients.emplace_back(client_context, from);
    client.connect(server.endpoint());
    client.send(asio::buffer(std::string_view{"GET / HTTP/1.1\r\n\r\n"}));
    client.async_wait(asio::ip::tcp::socket::wait_read, [&served, i](auto) { served.push_back(i); });
  }
  auto began = std::chrono::steady_clock::now();
  server.start("test");
  client_context.run();
  CHECK(std::chrono::steady_clock::now() - began >= std::chrono::milliseconds{300});
  CHECK(std::find(served.begin(), served.end(), crowd) - served.begin() < 10);
  CHECK(shared.figures.connections_refused == 0);
}

TEST_CASE("io_thread: a client that waited in vain for its handshake is noted, a health check is not", "[net]") {
  bool has_waited = GENERATE(true, false);
  edge shared;
  shared.limits.connections_max = 10;
  shared.limits.header_timeout = std::chrono::milliseconds{50};
  shared.use_tls(sluice::test::self_signed_tls());
  io_thread server{shared, {asio::ip::address_v4::loopback(), 0}};
  asio::io_context client_context;
  asio::ip::tcp::socket client{client_context};
  client.connect(server.endpoint());
  if (has_waited)
    client.send(asio::buffer(std::string_view{"\x16\x03\x01"}));
  else
    client.shutdown(asio::socket_base::shutdown_send);
  std::this_thread::sleep_for(std::chrono::milliseconds{100});
  server.start("test");
  client.wait(asio::socket_base::wait_read);
  CHECK(shared.figures.connections_refused == 1);
  CHECK(shared.figures.handshake_dropped.is_after({}) == has_waited);
}

TEST_CASE("preferred addresses: an address counts for a while, and no other does", "[net]") {
  preferred_addresses preferred;
  const std::chrono::steady_clock::time_point now{std::chrono::hours{1}};
  auto address = [](int n) { return client_address::from("2001:db8::" + std::to_string(n)).value(); };
  preferred.add(address(0), now);
  CHECK(preferred.has(address(0), now + preferred_addresses::lifetime - std::chrono::seconds{1}));
  CHECK_FALSE(preferred.has(address(0), now + preferred_addresses::lifetime));
  for (int n = 1; n < 10'000; ++n)
    REQUIRE_FALSE(preferred.has(address(n), now));
}

TEST_CASE("io_thread: ticks end while the handler has no work, and begin again when it has", "[net]") {
  // Responds on the third tick of its work, which begins long after the request.
  struct slow_handler final : request_handler {
    body_terms terms_for(const request&) override { return {}; }

    response refuse(sluice::errc, const request&) override { return {}; }

    void handle(request&, exchange to) override {
      open = std::move(to);
      has_request.set_value();
    }

    void tick(std::chrono::steady_clock::time_point) override {
      ++ticks;
      if (work > 0 && --work == 0)
        open.answer({});
    }

    bool is_busy() const override { return work > 0; }

    exchange open;
    std::promise<void> has_request;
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
  std::this_thread::sleep_for(std::chrono::milliseconds{200});
  CHECK(handler.ticks == 1);

  handler.has_request.get_future().wait();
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
