// Streams, and clients that do not read them.
#include "api/http/push/push_stream.hpp"
#include "support/test_node.hpp"

#include <boost/asio/buffer.hpp>

#include <catch2/catch.hpp>

#include <boost/asio/read.hpp>
#include <chrono>
#include <memory>
#include <string>

namespace push_stream_test {

using namespace sluice;
using namespace sluice::http;
using namespace sluice::net;
using namespace std::chrono_literals;

namespace {

class talker final : public push_stream {
public:
  using push_stream::push_stream;

  void look(std::chrono::steady_clock::time_point) override {}

  void say(std::string_view json, bool last = false) { send("status", "1", json, last); }
};

/// One stream over a real socket, and its client's end.
struct conversation {
  asio::io_context context{1};
  test::test_node node;
  bridge_services& parts = node.services();
  bridge_services services{parts.shared, parts.routes, parts.models, parts.node, machine_clock()};
  bridge owner{context, services};
  tcp_socket client{context};
  std::shared_ptr<talker> stream;

  conversation() {
    asio::basic_socket_acceptor<asio::ip::tcp, asio::io_context::executor_type> door{
        context, asio::ip::tcp::endpoint{asio::ip::address_v4::loopback(), 0}};
    client.open(asio::ip::tcp::v4());
    client.set_option(asio::socket_base::receive_buffer_size{4096});
    client.connect(door.local_endpoint());
    tcp_socket accepted{context};
    door.accept(accepted);
    stream =
        std::make_shared<talker>(owner.pushes(), client_socket{std::move(accepted), std::shared_ptr<ssl_ctx_st>{}});
    stream->is_chunked = true;
    stream->begin("X-Request-ID: test\r\n");
  }
};

} // namespace

TEST_CASE("stream: a client that takes nothing for long is cut off", "[http][stream]") {
  conversation c;
  auto now = std::chrono::steady_clock::now();
  CHECK_FALSE(c.stream->is_busy(now + 1h, 10s));     // it took all there was
  c.stream->say(std::string(16 * 1024 * 1024, 'x')); // more than any buffer on the way
  now = std::chrono::steady_clock::now();
  CHECK(c.stream->is_busy(now, 10s));
  CHECK(c.stream->is_busy(now + 9s, 10s));
  CHECK_FALSE(c.stream->over());
  c.stream->is_busy(now + 11s, 10s);
  CHECK(c.stream->over());
}

TEST_CASE("stream: a client that takes a little now and then is not", "[http][stream]") {
  conversation c;
  c.stream->say(std::string(16 * 1024 * 1024, 'x'));
  auto began = std::chrono::steady_clock::now();
  REQUIRE(c.stream->is_busy(began, 10s));
  c.client.non_blocking(true);
  std::string some(64 * 1024, '\0');
  std::size_t taken = 0;
  while (taken < 4 * 1024 * 1024 && std::chrono::steady_clock::now() < began + 20s) {
    boost::system::error_code ec;
    taken += c.client.read_some(asio::buffer(some), ec);
    c.context.run_one_for(1ms);
  }
  REQUIRE(taken >= 4 * 1024 * 1024);
  auto gained = std::chrono::steady_clock::now() - began;
  c.stream->is_busy(began + 10s, 10s); // ten seconds after the beginning, less than that after the last it took
  CHECK_FALSE(c.stream->over());
  c.stream->is_busy(began + gained + 11s, 10s);
  CHECK(c.stream->over());
}

TEST_CASE("stream: one that ends on purpose has the last chunk", "[http][stream]") {
  conversation c;
  bool is_last = GENERATE(false, true);
  c.stream->say("{}", is_last);
  c.stream->close();
  std::string received;
  boost::system::error_code end;
  asio::read(c.client, asio::dynamic_buffer(received), end);
  CHECK_THAT(received, Catch::Contains("Transfer-Encoding: chunked\r\n") && Catch::Contains("no-transform"));
  CHECK_THAT(received, Catch::EndsWith("\r\n1e\r\nevent: status\nid: 1\ndata: {}\n\n\r\n0\r\n\r\n"));
}

} // namespace push_stream_test
