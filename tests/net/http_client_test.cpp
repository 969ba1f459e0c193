#include "base/net/http_client.hpp"

#include <catch2/catch.hpp>

#include <array>
#include <chrono>
#include <cstdlib>
#include <future>
#include <mutex>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

namespace http_client_test {

namespace {

using sluice::net::async_http_client;
using sluice::net::http_client;
using sluice::net::http_error;
using sluice::net::http_request;
using sluice::net::http_response;

/// A loopback server that answers its n-th request with the n-th reply. It serves one connection at a time, and leaves
/// requests beyond the script unanswered. Declare it before the client, which must disconnect first.
class scripted_http_server {
public:
  struct reply {
    std::string bytes;
    bool then_close = false;
  };

  explicit scripted_http_server(std::vector<reply> script) : script_{std::move(script)} {
    sockaddr_in at{};
    at.sin_family = AF_INET;
    at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof at;
    REQUIRE(::bind(listener_, reinterpret_cast<sockaddr*>(&at), size) == 0);
    REQUIRE(::listen(listener_, 8) == 0);
    REQUIRE(::getsockname(listener_, reinterpret_cast<sockaddr*>(&at), &size) == 0);
    address_ = "127.0.0.1:" + std::to_string(ntohs(at.sin_port));
    thread_ = std::thread{[this] { run(); }};
  }

  ~scripted_http_server() {
    ::shutdown(listener_, SHUT_RDWR);
    thread_.join();
    ::close(listener_);
  }

  const std::string& address() const { return address_; }

  http_request request(const std::string& method = "GET", const std::string& path = "/") const {
    http_request r;
    r.method = method;
    r.url = "http://" + address_ + path;
    return r;
  }

  std::vector<std::string> heads() {
    std::lock_guard guard{lock_};
    return heads_;
  }

  int connections() {
    std::lock_guard guard{lock_};
    return connections_;
  }

private:
  void run() {
    for (int peer = -1; (peer = ::accept(listener_, nullptr, nullptr)) >= 0; ::close(peer)) {
      std::unique_lock guard{lock_};
      ++connections_;
      guard.unlock();
      while (answer_one(peer)) {
      }
    }
  }

  bool answer_one(int peer) {
    std::string head;
    std::array<char, 4096> bytes{};
    while (head.find("\r\n\r\n") == std::string::npos) {
      auto size = ::recv(peer, bytes.data(), bytes.size(), 0);
      if (size <= 0)
        return false;
      head.append(bytes.data(), static_cast<std::size_t>(size));
    }
    std::lock_guard guard{lock_};
    heads_.push_back(head);
    if (heads_.size() > script_.size())
      return true;
    const auto& r = script_[heads_.size() - 1];
    return ::send(peer, r.bytes.data(), r.bytes.size(), MSG_NOSIGNAL) >= 0 && !r.then_close;
  }

  std::vector<reply> script_;
  int listener_ = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  std::string address_;
  std::mutex lock_;
  std::vector<std::string> heads_;
  int connections_ = 0;
  std::thread thread_;
};

using http_script = std::vector<scripted_http_server::reply>;

scripted_http_server::reply hello_reply() {
  return {"HTTP/1.1 200 OK\r\nContent-Length: 5\r\nFeed-Offset: 7\r\nFeed-Missing: \r\n\r\nhello", false};
}

} // namespace

TEST_CASE("http_client: returns status, headers and body, and sends the path unchanged", "[net][http_client]") {
  scripted_http_server server{http_script{hello_reply()}};
  auto response = http_client{}.send(server.request("GET", "/a/../b?c=%2F"));
  CHECK(response.error == http_error::none);
  CHECK(response.status == 200);
  CHECK(response.body == "hello");
  CHECK(response.headers.at("feed-offset") == "7");
  CHECK(response.headers.at("feed-missing").empty());
  CHECK(server.heads().at(0).starts_with("GET /a/../b?c=%2F HTTP/1.1\r\n"));
}

TEST_CASE("http_client: reads share a connection, and reconnect when it was closed", "[net][http_client]") {
  scripted_http_server server{http_script{hello_reply(), hello_reply(), {"", true}, hello_reply()}};
  http_client client;
  CHECK(client.send(server.request()).is_success());
  CHECK(client.send(server.request()).is_success());
  CHECK(server.connections() == 1);
  CHECK(client.send(server.request()).is_success());
  CHECK(server.connections() == 2);
}

TEST_CASE("http_client: a write is never sent twice", "[net][http_client]") {
  scripted_http_server server{http_script{hello_reply(), {"", true}, hello_reply()}};
  http_client client;
  CHECK(client.send(server.request("POST")).is_success());
  CHECK(client.send(server.request("POST")).error == http_error::broken);
  CHECK(server.heads().size() == 2);
}

TEST_CASE("http_client: the caller's content type is the only one", "[net][http_client]") {
  scripted_http_server server{http_script{hello_reply(), hello_reply()}};
  http_client client;
  auto request = server.request("PATCH");
  CHECK(client.send(request).is_success());
  request.headers = {"Content-Type: application/json"};
  CHECK(client.send(request).is_success());
  CHECK_THAT(server.heads().at(0), Catch::StartsWith("PATCH / ") && !Catch::Contains("Content-Type"));
  CHECK_THAT(server.heads().at(1), Catch::Contains("Content-Type: application/json") && !Catch::Contains("urlencoded"));
  CHECK(server.connections() == 2); // writes never reuse a connection
}

TEST_CASE("http_client: follows no redirect and ignores proxy settings", "[net][http_client]") {
  scripted_http_server proxy{http_script{hello_reply()}};
  scripted_http_server server{
      http_script{{"HTTP/1.1 302 Found\r\nLocation: /b\r\nContent-Length: 0\r\n\r\n", false}, hello_reply()}};
  ::setenv("http_proxy", ("http://" + proxy.address()).c_str(), 1);
  auto response = http_client{}.send(server.request());
  ::unsetenv("http_proxy");
  CHECK(response.status == 302);
  CHECK(proxy.connections() == 0);
}

TEST_CASE("http_client: tells failures apart", "[net][http_client]") {
  auto [bytes, expected] = GENERATE(table<std::string, http_error>({
      {"", http_error::broken},
      {"HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nhe", http_error::broken},
      {"220 mail server ready\r\n", http_error::not_http},
      {"HTTP/1.1 200 OK\r\n\r\n123456", http_error::too_large},
      {"HTTP/1.1 200 OK\r\nA: " + std::string(70'000, 'a') + "\r\n\r\n", http_error::too_large},
      {"HTTP/1.1 200 OK\r\n\r\n12345", http_error::none},
  }));
  scripted_http_server server{http_script{{bytes, true}}};
  auto request = server.request();
  request.response_bytes_max = 5;
  auto response = http_client{}.send(request);
  CHECK(response.error == expected);
  CHECK(response.is_success() == (expected == http_error::none));
  CHECK(response.cause.empty() == (expected == http_error::none));
}

TEST_CASE("http_client: refuses other protocols without connecting", "[net][http_client]") {
  scripted_http_server server{http_script{}};
  auto request = server.request();
  request.url = "ftp://" + server.address() + "/";
  CHECK(http_client{}.send(request).error == http_error::unreachable);
  CHECK(server.connections() == 0);
}

TEST_CASE("http_client: connects only to addresses that the filter accepts", "[net][http_client]") {
  scripted_http_server server{{{"HTTP/1.1 204 No Content\r\n\r\n"}}};
  http_client client;
  auto request = server.request();
  request.proxy = GENERATE(false, true) ? "http://" + server.address() : "";
  request.may_connect = sluice::net::is_public;
  CHECK(client.send(request).obstacle == sluice::net::connect_obstacle::forbidden);
  CHECK(server.connections() == 0);
}

TEST_CASE("http_client: a proxy is given the checked address, not the name", "[net][http_client]") {
  scripted_http_server proxy{{{"HTTP/1.1 200 OK\r\n\r\n"}, {"HTTP/1.1 204 No Content\r\n\r\n"}}};
  http_client client;
  auto port = proxy.address().substr(proxy.address().find(':'));
  auto request = proxy.request();
  request.proxy = request.url;
  request.url = "http://shop.localhost" + port + "/hooks"; // libcurl resolves it to loopback by itself
  request.may_connect = [](const auto& address) { return address.is_loopback(); };
  REQUIRE(client.send(request).status == 204);
  CHECK(proxy.heads().at(0).starts_with("CONNECT " + proxy.address() + " "));
  CHECK(proxy.heads().at(1).starts_with("GET /hooks HTTP/1.1\r\nHost: shop.localhost"));
}

TEST_CASE("async_http_client: cancels the requests of one group", "[net][http_client]") {
  scripted_http_server server{{}};
  std::array<std::promise<http_error>, 2> ended;
  async_http_client client{2};
  for (std::size_t group = 0; group < ended.size(); ++group) {
    auto request = server.request();
    request.group = group;
    REQUIRE(client.send(request, [&ended, group](const http_response& r) { ended[group].set_value(r.error); }));
  }
  client.cancel(1);
  CHECK(ended[1].get_future().get() == http_error::cancelled);
  CHECK(ended[0].get_future().wait_for(std::chrono::seconds{0}) == std::future_status::timeout);
}

TEST_CASE("http_client: streams a body, and can be cancelled", "[net][http_client]") {
  scripted_http_server server{http_script{hello_reply()}};
  http_client client;
  std::string streamed;
  auto request = server.request();
  request.on_body = [&streamed](std::string_view piece) { return !streamed.append(piece).empty(); };
  CHECK(client.send(request).body.empty());
  CHECK(streamed == "hello");
  CHECK(client.send(server.request(), [] { return false; }).error == http_error::cancelled);
}

TEST_CASE("async_http_client: a stalled request blocks no other, and the limit holds", "[net][http_client]") {
  scripted_http_server stalled{http_script{}};
  scripted_http_server server{http_script{hello_reply()}};
  std::promise<http_response> answered;
  async_http_client client{2};
  auto slow = stalled.request();
  slow.timeout = std::chrono::hours{1};
  auto ignore = [](const http_response&) {};
  REQUIRE(client.send(slow, ignore));
  REQUIRE(client.send(server.request(), [&answered](http_response r) { answered.set_value(std::move(r)); }));
  CHECK(answered.get_future().get().body == "hello");
  CHECK(client.send(slow, ignore));
  CHECK_FALSE(client.send(slow, ignore));
}

} // namespace http_client_test
