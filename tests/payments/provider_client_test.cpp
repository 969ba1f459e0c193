// The transport for plain HTTP: responses as they come over the wire, and where the provider is found.
#include "services/payments/provider_client.hpp"

#include <boost/asio/read_until.hpp>
#include <boost/asio/streambuf.hpp>
#include <boost/asio/write.hpp>

#include <catch2/catch.hpp>

#include <future>

namespace provider_client_test {

using namespace sluice;
using namespace sluice::payments;
using namespace std::chrono_literals;
using tcp = asio::ip::tcp;

namespace {

/// Answers each connection once, with these bytes, and closes it. Empty: closes at once.
class blunt_server {
public:
  blunt_server(const char* address, std::vector<std::string> answers)
      : acceptor_{context_, tcp::endpoint{asio::ip::make_address(address), 0}}, thread_{[this,
                                                                                         answers = std::move(answers)] {
          for (const auto& text : answers) {
            tcp::socket s{context_};
            acceptor_.accept(s);
            if (text.empty())
              continue;
            asio::streambuf request;
            boost::system::error_code ignored;
            asio::read_until(s, request, "\r\n\r\n", ignored);
            asio::write(s, asio::buffer(text), ignored);
            s.shutdown(tcp::socket::shutdown_send, ignored);
          }
        }} {}

  ~blunt_server() { thread_.join(); }

  std::uint16_t port() const { return acceptor_.local_endpoint().port(); }

private:
  asio::io_context context_;
  tcp::acceptor acceptor_;
  std::thread thread_;
};

call_result call(provider_client& client, milliseconds timeout = 60s) {
  std::promise<call_result> said;
  client.send({"GET", "/v1/payments/x", {}}, {timeout}, [&](call_result r) { said.set_value(std::move(r)); });
  return said.get_future().get();
}

} // namespace

TEST_CASE("provider_client: a request has the adapter's headers, and a length unless it is a GET", "[http][provider]") {
  CHECK(request_bytes({"GET", "/v1/x", {"Accept: a"}}, "bank:1", "") ==
        "GET /v1/x HTTP/1.1\r\nHost: bank:1\r\nAccept: a\r\n\r\n");
  CHECK(request_bytes({"POST", "/v1/x", {"A: 1", "B: 2"}, "{}"}, "bank:1", "/pay") ==
        "POST /pay/v1/x HTTP/1.1\r\nHost: bank:1\r\nA: 1\r\nB: 2\r\nContent-Length: 2\r\n\r\n{}");
}

TEST_CASE("provider_client: a response without a length ends with its connection", "[http][provider]") {
  blunt_server server{"127.0.0.1",
                      {"HTTP/1.0 429 Wait\r\nRetry-After: 3\r\n\r\n{\"state\":\"CAPTURED\"}",
                       "HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n{\"state\":\"CAPTURED\"}", ""}};
  provider_client client{{{"127.0.0.1", server.port()}}};
  auto whole = call(client).reply;
  CHECK(whole.status == 429);
  CHECK(whole.headers.at("retry-after") == "3");
  CHECK(whole.body == R"({"state":"CAPTURED"})");
  auto cut_off = call(client);
  CHECK(cut_off.failure == call_failure::broken);
  CHECK(cut_off.reply.body.empty());
  CHECK(call(client).failure == call_failure::broken); // closed without a response
}

TEST_CASE("provider_client: of several addresses it takes one that answers", "[http][provider]") {
  // "localhost" is both ::1 and 127.0.0.1, or only one of them: the server is at the one nobody may find first.
  blunt_server server{"127.0.0.1", {"HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}"}};
  provider_client client{{{"localhost", server.port()}}};
  CHECK(call(client).reply.status == 200);
}

TEST_CASE("provider_client: a refused connection fails without waiting, and silence at the timeout",
          "[http][provider]") {
  asio::io_context context;
  tcp::acceptor bound{context, tcp::v4()};
  bound.bind({asio::ip::make_address("127.0.0.1"), 0});
  provider_client client{{{"127.0.0.1", bound.local_endpoint().port()}}};
  CHECK(call(client).failure == call_failure::connect);
  bound.listen();
  CHECK(call(client, 50ms).failure == call_failure::timeout);
}

} // namespace provider_client_test
