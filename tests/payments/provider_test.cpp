// The payment provider's answers as they come over the wire, and where it is found.
#include "payments/provider_client.hpp"

#include "core/text_id.hpp"

#include <boost/asio/read_until.hpp>
#include <boost/asio/streambuf.hpp>
#include <boost/asio/write.hpp>

#include <catch2/catch.hpp>

#include <future>

namespace provider_test {

using namespace sluice;
using namespace sluice::http;
using namespace std::chrono_literals;
using domain::charge_step;
using domain::payment_state;
using tcp = asio::ip::tcp;

namespace {

actors::provider_request request(charge_step step = charge_step::capture, bool inquire = false) {
  actors::provider_request r;
  r.reservation.bytes[19] = 7;
  r.step = step;
  r.inquire = inquire;
  r.amount = 500;
  r.currency = "EUR";
  r.deadline = 2s;
  return r;
}

const auto now = wall_time_from_ms(1'800'000'000'000);

domain::provider_answer read(unsigned status, std::string_view body, std::string_view retry_after = {}) {
  return read_provider_answer(request(), {status, retry_after, body}, now);
}

/// Answers each connection once, with these bytes, and closes it. Empty: closes at once.
class blunt_server {
public:
  blunt_server(const char* address, std::vector<std::string> answers)
      : acceptor_{context_, tcp::endpoint{asio::ip::make_address(address), 0}}, thread_{[this, answers] {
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

domain::provider_answer call(provider_client& client, actors::provider_request r) {
  std::promise<domain::provider_answer> said;
  client.call(std::move(r), [&](domain::provider_answer a) { said.set_value(std::move(a)); });
  return said.get_future().get();
}

} // namespace

TEST_CASE("provider: only its own word counts", "[http][provider]") {
  CHECK(read(200, R"({"state":"CAPTURED"})").payment == payment_state::captured);
  CHECK(read(409, R"({"state":"CAPTURED","code":"ALREADY_CAPTURED"})").payment == payment_state::captured);
  CHECK(read(409, R"({"state":"CAPTURED","code":"ALREADY_CAPTURED"})").reason == "ALREADY_CAPTURED");
  CHECK(read(404, R"({"state":"NONE"})").payment == payment_state::none);
  CHECK(read(404, R"({"code":"UNKNOWN_PAYMENT"})").payment == payment_state::none);
  for (const char* nonsense : {"<html>404 Not Found</html>", "", "{}", "[]", "null", R"({"state":7})",
                               R"({"state":"captured"})", R"({"state":null})", R"({"error":"not found"})"}) {
    CHECK_FALSE(read(404, nonsense).payment);
    CHECK_FALSE(read(200, nonsense).payment);
  }
  SECTION("about this very payment") {
    auto own = to_text(request().reservation);
    CHECK(read(200, R"({"reference":")" + own + R"(","state":"CAPTURED"})").payment == payment_state::captured);
    CHECK_FALSE(read(200, R"({"reference":"another","state":"CAPTURED"})").payment);
  }
}

TEST_CASE("provider: it says when to come back, in seconds or with a date", "[http][provider]") {
  CHECK(read(429, "{}", "3").come_back == 3s);
  CHECK(read(503, "", "Fri, 15 Jan 2027 08:00:30 GMT").come_back == 30s); // 1 800 000 000 is 08:00:00
  CHECK(read(503, "", "Fri, 15 Jan 2027 07:00:00 GMT").come_back == 0s);
  CHECK(read(503, "", "soon").come_back == 0s);
  CHECK(read(429, "", "").come_back > 0s);
  CHECK(read(200, R"({"state":"CAPTURED"})", "3").come_back == 0s);
}

TEST_CASE("provider_client: an answer without a length ends with its connection", "[http][provider]") {
  blunt_server server{"127.0.0.1",
                      {"HTTP/1.0 200 OK\r\nContent-Type: application/json\r\n\r\n{\"state\":\"CAPTURED\"}",
                       "HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n{\"state\":\"CAPTURED\"}", ""}};
  provider_client client{{{"127.0.0.1", server.port()}}};
  CHECK(call(client, request()).payment == payment_state::captured);
  CHECK_FALSE(call(client, request()).payment);                // cut off: who knows what it wanted to say
  CHECK(call(client, request()) == domain::provider_answer{}); // closed without a word
}

TEST_CASE("provider_client: of several addresses it takes one that answers", "[http][provider]") {
  // "localhost" is both ::1 and 127.0.0.1, or only one of them: the server is at the one nobody may find first.
  blunt_server server{"127.0.0.1", {"HTTP/1.1 200 OK\r\nContent-Length: 20\r\n\r\n{\"state\":\"CAPTURED\"}"}};
  provider_client client{{{"localhost", server.port()}}};
  CHECK(call(client, request()).payment == payment_state::captured);
}

TEST_CASE("provider_client: a provider that is not there is no answer, at once", "[http][provider]") {
  asio::io_context context;
  tcp::acceptor taken{context, tcp::endpoint{asio::ip::make_address("127.0.0.1"), 0}};
  auto port = taken.local_endpoint().port();
  taken.close();
  provider_client client{{{"127.0.0.1", port}}};
  auto began = std::chrono::steady_clock::now();
  CHECK(call(client, request()) == domain::provider_answer{});
  CHECK(std::chrono::steady_clock::now() - began < 1s);
}

TEST_CASE("provider_client: nothing is sent while payments are suspended", "[http][provider]") {
  blunt_server server{"127.0.0.1", {"HTTP/1.1 200 OK\r\nContent-Length: 20\r\n\r\n{\"state\":\"CAPTURED\"}"}};
  std::atomic<bool> is_suspended{true};
  provider_client client{{.at = {"127.0.0.1", server.port()}, .is_suspended = [&] { return is_suspended.load(); }}};
  CHECK(call(client, request()) == domain::provider_answer{});
  is_suspended = false;
  CHECK(call(client, request()).payment == payment_state::captured); // the server's only answer was still to be had
}

TEST_CASE("provider: a token is asked for by a call of its own, and nothing else is taken for one",
          "[http][provider]") {
  auto r = request();
  r.makes_token = true;
  r.card = "4242424242424242";
  auto text = provider_request_text(r, "bank:1");
  CHECK(text.starts_with("POST /v1/tokens HTTP/1.1\r\n"));
  CHECK(text.ends_with("\r\n\r\n{\"card\":\"4242424242424242\"}"));
  auto token = [&](unsigned status, std::string_view body) {
    auto a = read_provider_answer(r, {status, {}, body}, now);
    CHECK_FALSE(a.is_told());
    return a.token;
  };
  CHECK(token(201, R"({"token":"tok_1"})") == "tok_1");
  CHECK(token(404, R"({"token":"tok_1"})").empty());
  CHECK(token(200, R"({"state":"AUTHORISED"})").empty());
  CHECK(token(200, "<html>").empty());
}

} // namespace provider_test
