#include "base/net/socket_read.hpp"

#include <boost/asio/write.hpp>
#include <catch2/catch.hpp>

#include <optional>

#include <poll.h>

namespace socket_read_test {

using namespace sluice::net;

namespace {

struct connected_pair {
  connected_pair() {
    asio::ip::tcp::acceptor listener{context, {asio::ip::address_v4::loopback(), 0}};
    report_unread_bytes(listener.native_handle());
    client.connect(listener.local_endpoint());
    listener.accept(server);
  }

  /// Returns when the bytes have arrived.
  void send(std::string_view text) {
    asio::write(client, asio::buffer(text));
    await(POLLIN);
  }

  void await(short event) {
    pollfd wanted{server.native_handle(), event, 0};
    REQUIRE(::poll(&wanted, 1, 30'000) == 1);
  }

  void begin_read() {
    result.reset();
    async_read_available(server, asio::buffer(buffer), [this](const boost::system::error_code& ec, std::size_t size) {
      result = ec == asio::error::eof ? "end" : ec ? "error" : std::string{buffer.data(), size};
    });
  }

  std::string finish_read() {
    context.restart();
    context.run_for(std::chrono::seconds{30});
    return result.value_or("nothing");
  }

  std::string read() {
    begin_read();
    return finish_read();
  }

  asio::io_context context;
  tcp_socket client{context};
  tcp_socket server{context};
  std::array<char, 4> buffer{};
  std::optional<std::string> result;
};

} // namespace

TEST_CASE_METHOD(connected_pair, "socket_read: what is left is read at once, and an emptied socket only after epoll",
                 "[net]") {
  begin_read();
  send("abcdef");
  CHECK(finish_read() == "abcd");
  CHECK(read() == "ef");
  send("g");
  begin_read();
  CHECK(server.available() == 1);
  CHECK(finish_read() == "g");
}

TEST_CASE_METHOD(connected_pair, "socket_read: an end that arrives with the last bytes is noticed", "[net]") {
  begin_read();
  send("ab");
  client.shutdown(tcp_socket::shutdown_send);
  await(POLLRDHUP);
  CHECK(finish_read() == "ab");
  CHECK(read() == "end");
}

TEST_CASE_METHOD(connected_pair, "socket_read: closing ends a read, and a closed socket fails the next", "[net]") {
  begin_read();
  server.close();
  CHECK(finish_read() == "error");
  CHECK(read() == "error");
}

} // namespace socket_read_test
