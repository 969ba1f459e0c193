// The providers' transport: requests and responses as they go over the wire, and where the provider is found.
#include "services/payments/curl_transport.hpp"

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/write.hpp>

#include <catch2/catch.hpp>

#include <future>

namespace curl_transport_test {

using namespace sluice;
using namespace sluice::payments;
using namespace std::chrono_literals;
namespace asio = boost::asio;
using tcp = asio::ip::tcp;

namespace {

constexpr auto success = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}";

/// For each connection, the responses to its requests. It is closed after the last one, which may be empty.
using script = std::vector<std::vector<std::string>>;

class scripted_server {
public:
  explicit scripted_server(script connections)
      : requests_{std::async(std::launch::async, [this, all = std::move(connections)] { return serve(all); })} {}

  std::string url(const std::string& host = "127.0.0.1") const { return "http://" + host + ":" + port_; }

  /// Waits for the end of the script.
  std::vector<std::string> requests() { return requests_.get(); }

private:
  std::vector<std::string> serve(const script& connections) {
    std::vector<std::string> seen;
    for (const auto& responses : connections)
      for (auto socket = acceptor_.accept(); const auto& response : responses) {
        auto& request = seen.emplace_back();
        boost::system::error_code ignored;
        asio::read_until(socket, asio::dynamic_buffer(request), "\r\n\r\n", ignored);
        if (request.starts_with("POST"))
          asio::read_until(socket, asio::dynamic_buffer(request), "{}", ignored);
        asio::write(socket, asio::buffer(response), ignored);
      }
    return seen;
  }

  asio::io_context context_;
  tcp::acceptor acceptor_{context_, tcp::endpoint{asio::ip::address_v4::loopback(), 0}};
  std::string port_ = std::to_string(acceptor_.local_endpoint().port());
  std::future<std::vector<std::string>> requests_;
};

curl_transport transport_to(const std::string& url) {
  account_settings account;
  account.url = url;
  return {account, 4, 1'024};
}

call_result call(transport& client, http_call request = {"GET", "/v1/payments/x", {}}, milliseconds timeout = 60s) {
  auto said = std::make_shared<std::promise<call_result>>();
  client.send(std::move(request), {timeout}, [said](call_result r) { said->set_value(std::move(r)); });
  return said->get_future().get();
}

} // namespace

TEST_CASE("curl_transport: a request has the adapter's headers, and a length unless it is a GET", "[http][provider]") {
  scripted_server server{script{std::vector<std::string>(2, success)}};
  auto client = transport_to(server.url() + "/pay");
  call(client, {"GET", "/v1/x", {"Accept: a"}});
  call(client, {"POST", "/v1/x", {"Accept: a", "B: 2"}, "{}"});
  auto head =
      " /pay/v1/x HTTP/1.1\r\nHost: " + server.url().substr(std::string_view{"http://"}.size()) + "\r\nAccept: a\r\n";
  CHECK(server.requests() == std::vector{"GET" + head + "\r\n", "POST" + head + "B: 2\r\nContent-Length: 2\r\n\r\n{}"});
}

TEST_CASE("curl_transport: a response without a length ends with its connection", "[http][provider]") {
  scripted_server server{script{{"HTTP/1.0 429 Wait\r\nRetry-After: 3\r\n\r\n{\"state\":\"CAPTURED\"}"},
                                {"HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n{\"state\":\"CAPTURED\"}"},
                                {""}}};
  auto client = transport_to(server.url());
  auto whole = call(client).reply;
  CHECK(whole.status == 429);
  CHECK(whole.headers.at("retry-after") == "3");
  CHECK(whole.body == R"({"state":"CAPTURED"})");
  auto cut_off = call(client);
  CHECK(cut_off.failure == call_failure::broken);
  CHECK(cut_off.reply.body.empty());
  CHECK(call(client).failure == call_failure::broken); // closed without a response
}

TEST_CASE("curl_transport: a charge whose response is lost is not sent again", "[http][provider]") {
  scripted_server server{script{{std::string{success}, std::string{}}, {"HTTP/1.0 429 Wait\r\n\r\n"}}};
  auto client = transport_to(server.url());
  REQUIRE(call(client).reply.status == 200);
  CHECK(call(client, {"POST", "/v1/authorisations", {"Idempotency-Key: k"}, "{}"}).failure == call_failure::broken);
  CHECK(server.requests().back().empty());
}

TEST_CASE("curl_transport: of several addresses it takes one that answers", "[http][provider]") {
  // "localhost" is both ::1 and 127.0.0.1, and the server listens on only one.
  scripted_server server{script{{success}}};
  auto client = transport_to(server.url("localhost"));
  CHECK(call(client).reply.status == 200);
}

TEST_CASE("curl_transport: a refused connection fails without waiting, and silence at the timeout",
          "[http][provider]") {
  asio::io_context context;
  tcp::acceptor bound{context, tcp::v4()};
  bound.bind({asio::ip::address_v4::loopback(), 0});
  auto client = transport_to("http://127.0.0.1:" + std::to_string(bound.local_endpoint().port()));
  CHECK(call(client).failure == call_failure::connect);
  bound.listen();
  CHECK(call(client, {"GET", "/v1/x", {}}, 1s).failure == call_failure::timeout);
}

} // namespace curl_transport_test
