#include "api/gate/access/used_keys.hpp"
#include "api/gate/proxy/head_rules.hpp"

#include <catch2/catch.hpp>

namespace head_rules_test {

using namespace sluice;
using namespace std::chrono_literals;
namespace web = boost::beast::http;

TEST_CASE("head rules: a body ends at one place for everybody", "[gate]") {
  auto is_clear = [](std::initializer_list<std::pair<web::field, const char*>> lines) {
    web::fields h;
    for (const auto& [name, value] : lines)
      h.insert(name, value);
    return gate::is_end_clear(h);
  };
  using enum web::field;
  CHECK(is_clear({}));
  CHECK(is_clear({{content_length, "3"}}));
  CHECK(is_clear({{transfer_encoding, "Chunked"}}));
  CHECK_FALSE(is_clear({{transfer_encoding, "identity"}, {transfer_encoding, "chunked"}}));
  CHECK_FALSE(is_clear({{transfer_encoding, "gzip, chunked"}}));
  CHECK_FALSE(is_clear({{transfer_encoding, "gzip"}}));
  CHECK_FALSE(is_clear({{transfer_encoding, "chunked"}, {content_length, "3"}}));
}

TEST_CASE("head rules: what concerns one connection stays there", "[gate]") {
  web::fields h;
  h.set(web::field::connection, "close, X-Mine");
  h.insert(web::field::connection, "X-Second");
  h.set("X-Second", "1");
  h.set("X-Mine", "1");
  h.set("X-Theirs", "1");
  h.set(web::field::keep_alive, "timeout=5");
  h.set(web::field::transfer_encoding, "chunked");
  gate::drop_hop_fields(h);
  CHECK(h.count("X-Mine") == 0);
  CHECK(h.count("X-Second") == 0);
  CHECK(h.count(web::field::connection) == 0);
  CHECK(h.count(web::field::keep_alive) == 0);
  CHECK(h.count("X-Theirs") == 1);
  CHECK(h.count(web::field::transfer_encoding) == 1);
}

TEST_CASE("head rules: a site that knows its own address only", "[gate]") {
  auto sent_to = [](const char* location) {
    web::fields h;
    h.set(web::field::location, location);
    gate::keep_inside(h, *web_address::from("http://127.0.0.1:3000"));
    return gate::text_of(h[web::field::location]);
  };
  CHECK(sent_to("http://127.0.0.1:3000/account?a=b") == "/account?a=b");
  CHECK(sent_to("http://localhost:3000") == "/");
  CHECK(sent_to("http://localhost:3001/") == "http://localhost:3001/");
  CHECK(sent_to("https://bank.example/pay") == "https://bank.example/pay");
  CHECK(sent_to("/basket") == "/basket");
  CHECK(sent_to("https://127.0.0.1:3000/") == "https://127.0.0.1:3000/");
  CHECK(sent_to("http://127.0.0.1:3000//other.example/") == "/.//other.example/");
}

TEST_CASE("head rules: no upgrade to a protocol that carries unchecked requests", "[gate]") {
  auto forwarded = [](const char* offer) {
    web::fields h;
    h.set(web::field::upgrade, offer);
    return gate::forwarded_upgrade(h);
  };
  CHECK(forwarded("WebSocket") == "WebSocket");
  for (const auto* offer : {"h2c", "websocket, H2C", "HTTP/2.0", "TLS/1.2"})
    CHECK(forwarded(offer).empty());
}

TEST_CASE("head rules: a node gets none of the site's cookies and passwords", "[gate]") {
  web::fields h;
  h.insert(web::field::cookie, "session=sluice; __Host-sluice-shop=1.a;; b");
  h.insert(web::field::cookie, "sluice-line-shop=t");
  h.set(web::field::authorization, "Basic YTpi");
  gate::drop_site_credentials(h);
  CHECK(gate::joined(h, "Cookie") == "__Host-sluice-shop=1.a; sluice-line-shop=t");
  CHECK(h.count(web::field::authorization) == 0);
  h.set(web::field::cookie, "session=1");
  h.set(web::field::authorization, "bearer t");
  gate::drop_site_credentials(h);
  CHECK(h.count(web::field::cookie) == 0);
  CHECK(h.count(web::field::authorization) == 1);
}

TEST_CASE("head rules: how long somebody waits", "[gate]") {
  auto wish = [](const char* text) {
    web::fields h;
    h.insert("Prefer", "return=minimal");
    h.insert("Prefer", text);
    return gate::wished_wait(h);
  };
  CHECK_FALSE(wish("respond-async"));
  CHECK(wish("wait=20") == 20s);
  CHECK(wish("Wait = \"20\"") == 20s);
  CHECK(wish("wait") == 60s);
  CHECK(wish("wait=99999") == 600s);
}

TEST_CASE("head rules: tokens of the line and tokens of the site", "[gate]") {
  web::fields h;
  CHECK(gate::token_in(h).text.empty());
  h.set(web::field::authorization,
        "Bearer eyJhbGciOiJIUzI1NiIsInR5cCI6InF1ZXVlK2p3dCJ9.e30.x"); // {"alg":"HS256","typ":"queue+jwt"}
  CHECK(gate::token_in(h).is_place);
  h.set(web::field::authorization, "bearer eyJhbGciOiJIUzI1NiJ9.e30.x");
  CHECK(gate::token_in(h).text == "eyJhbGciOiJIUzI1NiJ9.e30.x");
  CHECK_FALSE(gate::token_in(h).is_place);
  h.set(web::field::authorization, "Basic YTpi");
  CHECK(gate::token_in(h).text.empty());
  h.set("X-Queue-Token", "any");
  CHECK(gate::token_in(h).is_place);
}

TEST_CASE("used keys: the latest are kept for a day, in bounded memory", "[gate]") {
  gate::used_keys keys{100};
  gate::used_keys::clock::time_point now{};
  for (std::uint64_t key = 1; key <= 1'050; ++key)
    REQUIRE(keys.add(key, now));
  CHECK(keys.size() <= 200);
  for (std::uint64_t key = 951; key <= 1'050; ++key)
    REQUIRE_FALSE(keys.add(key, now + 23h));
  keys.remove(951);
  CHECK(keys.add(951, now));
  CHECK(keys.add(952, now + 24h));
  CHECK_FALSE(keys.add(952, now + 25h));
}

} // namespace head_rules_test
