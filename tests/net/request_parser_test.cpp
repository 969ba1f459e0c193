#include "base/net/request_parser.hpp"

#include <boost/beast/http/error.hpp>

#include <catch2/catch.hpp>

#include <algorithm>
#include <functional>
#include <optional>
#include <random>
#include <tuple>

namespace request_parser_test {

using namespace sluice;
using namespace sluice::net;

namespace {

/// The refusal, or the request and how many bytes it took; neither if it is incomplete.
struct outcome {
  std::optional<errc> refused;
  std::optional<request> got;
  std::size_t used = 0;
};

/// Feeds `text` as a connection does, in pieces of so many bytes. `behind` lies in memory behind what is given.
outcome parse(const std::string& text, const std::function<std::size_t()>& piece, const std::string& behind = {},
              const server_limits& limits = {}) {
  request_parser p{limits};
  outcome o;
  for (std::size_t sent = 0; sent < text.size() && !p.is_done();) {
    sent += std::min(piece(), text.size() - sent);
    for (std::size_t taken = 1; taken > 0 && o.used < sent && !p.is_done();) {
      auto given = text.substr(o.used, sent - o.used) + behind;
      boost::system::error_code ec;
      taken = p.parse(given.data(), sent - o.used, ec);
      REQUIRE(taken <= sent - o.used);
      o.used += taken;
      if (ec && ec != beast::http::error::need_more) {
        o.refused = p.refusal(ec);
        return o;
      }
      if (ec)
        break;
    }
  }
  if (p.is_done())
    o.got = std::move(p.get());
  return o;
}

outcome parse(const std::string& text, std::size_t step = 4096) {
  return parse(text, [step] { return step; });
}

const std::string host = "Host: x\r\n";

} // namespace

TEST_CASE("request_parser: a plain request, however it is cut up", "[http][parser]") {
  std::string text = "POST /a/b?c=d%20e&f HTTP/1.1\r\n" + host +
                     "Content-Type: application/json\r\nIdempotency-Key: k\r\nContent-Length: 2\r\n\r\n{}";
  for (std::size_t step : {1u, 7u, 4096u}) {
    auto o = parse(text, step);
    REQUIRE(o.got);
    CHECK(o.got->method == method::post);
    CHECK(o.got->path == "/a/b");
    CHECK(o.got->parameter("c") == "d e");
    CHECK(o.got->parameter("f") == "");
    CHECK_FALSE(o.got->parameter("g"));
    CHECK(o.got->idempotency_key == "k");
    CHECK(o.got->body == "{}");
  }
}

TEST_CASE("request_parser: what no client has to avoid is read over", "[http][parser]") {
  auto chunked = "POST / HTTP/1.1\r\n" + host + "Transfer-Encoding: chunked\r\n\r\n";
  CHECK(parse(chunked + "3;ext=1\r\nabc\r\n0;last\r\n\r\n", 7).got->body == "abc");
  CHECK(parse(chunked + "5;a=\"\n\"\r\nabcde\r\n0\r\n\r\n").refused == errc::bad_request);
  std::string many = chunked;
  for (int i = 0; i < 40; ++i)
    many += "1;" + std::string(1000, 'x') + "\r\na\r\n";
  CHECK(parse(many + "0\r\n\r\n").refused == errc::bad_request);
  CHECK(parse("GET http://elsewhere:80/a?b=c HTTP/1.1\r\n" + host + "\r\n", 100).got->path == "/a");
  CHECK(parse("GET HTTPS://elsewhere HTTP/1.1\r\n" + host + "\r\n", 100).got->path == "/");
  CHECK(parse("GET http://elsewhere?b=c HTTP/1.1\r\n" + host + "\r\n", 100).got->query == "b=c");
}

TEST_CASE("request: If-None-Match names a tag weakly, in a list, or as any", "[http]") {
  CHECK(names_tag("\"a\"", "\"a\""));
  CHECK(names_tag("W/\"a\"", "\"a\""));
  CHECK(names_tag("\"a\"", "W/\"a\""));
  CHECK(names_tag("\"b\" , W/\"c,d\",\"a\"", "\"a\""));
  CHECK(names_tag("\"c,d\"", "\"c,d\""));
  CHECK(names_tag("*", "\"a\""));
  CHECK_FALSE(names_tag("", "\"a\""));
  CHECK_FALSE(names_tag("\"b\"", "\"a\""));
  CHECK_FALSE(names_tag("a, \"b", "\"a\""));
}

TEST_CASE("request_parser: chunked bodies are put together", "[http][parser]") {
  auto o =
      parse("POST / HTTP/1.1\r\n" + host + "Transfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n2\r\nde\r\n0\r\n\r\n", 5);
  REQUIRE(o.got);
  CHECK(o.got->body == "abcde");
}

TEST_CASE("request_parser: what two servers could read differently is refused", "[http][parser]") {
  auto refused = [](const std::string& text) {
    INFO(text);
    auto o = parse(text);
    REQUIRE(o.refused);
    CHECK_FALSE(o.got);
    return *o.refused;
  };
  auto with = [](const std::string& fields) { return "POST / HTTP/1.1\r\n" + host + fields + "\r\nabcdef"; };
  for (const auto& fields :
       {"Content-Length: 3\r\nContent-Length: 3\r\n", "Content-Length: 3\r\nContent-Length: 4\r\n",
        "Content-Length: 3, 3\r\n", "Content-Length: -1\r\n", "Content-Length: +3\r\n", "Content-Length: 0x3\r\n",
        "Content-Length: 99999999999999999999\r\n", "Content-Length: 3\r\nTransfer-Encoding: chunked\r\n",
        "Transfer-Encoding: chunked\r\nContent-Length: 3\r\n", "Transfer-Encoding : chunked\r\n",
        "X-Folded: a\r\n b\r\n", "X: a\nb: c\r\n", "X\0Y: a\r\n", ": no name\r\n", "Host: y\r\n"})
    CHECK(refused(with(fields)) == errc::bad_request);
  CHECK(refused(with("Transfer-Encoding: chunked, identity\r\n")) == errc::not_implemented);
  CHECK(refused(with("Transfer-Encoding: xchunked\r\n")) == errc::not_implemented);
  CHECK(refused(with("Expect: 200-maybe\r\n")) == errc::expectation_failed);
  auto chunked = "POST / HTTP/1.1\r\n" + host + "Transfer-Encoding: chunked\r\n\r\n";
  CHECK(refused(chunked + "fffffffffffffffff\r\n") == errc::bad_request);
  CHECK(refused(chunked + "0\r\nX-Trailer: 1\r\n\r\n") == errc::bad_request);
  CHECK(refused(chunked + "zz\r\n") == errc::bad_request);
  CHECK(refused("GET / HTTP/1.1\r\n\r\n") == errc::bad_request); // no host
  CHECK(refused("CONNECT x:1 HTTP/1.1\r\n" + host + "\r\n") == errc::not_implemented);
  CHECK(refused("GET / HTTP/2.0\r\n" + host + "\r\n") == errc::bad_request);
  CHECK(refused("GET /\r\n\r\n") == errc::bad_request);
  CHECK(refused("G\x01T / HTTP/1.1\r\n\r\n") == errc::bad_request);
  CHECK(refused("GET / HTTP/1.1\n" + host + "\r\n") == errc::bad_request);
}

TEST_CASE("request_parser: limits have their own answers", "[http][parser]") {
  CHECK(parse("GET /" + std::string(9'000, 'a') + " HTTP/1.1\r\n" + host + "\r\n").refused == errc::uri_too_long);
  CHECK(parse("GET /" + std::string(40'000, 'a')).refused == errc::uri_too_long);
  CHECK(parse("GET / HTTP/1.1\r\n" + host + "X: " + std::string(9'000, 'a') + "\r\n\r\n").refused ==
        errc::header_too_large);
  std::string many = "GET / HTTP/1.1\r\n" + host;
  for (int i = 0; i < 150; ++i)
    many += "X-" + std::to_string(i) + ": a\r\n";
  CHECK(parse(many + "\r\n").refused == errc::header_too_large);
  std::string large = "GET / HTTP/1.1\r\n" + host;
  for (int i = 0; i < 10; ++i)
    large += "X: " + std::string(4'000, 'a') + "\r\n";
  CHECK(parse(large + "\r\n").refused == errc::header_too_large);
}

TEST_CASE("request_parser: what just fits is taken, one more is not", "[http][parser]") {
  server_limits limits;
  limits.file_bytes_max = 12;
  auto answer_to = [&](const std::string& text) {
    auto o = parse(
        text, [] { return 4096; }, {}, limits);
    return o.got ? errc::ok : o.refused.value_or(errc::request_timeout);
  };
  auto get = [&](const std::string& target, const std::string& fields = {}) {
    return answer_to("GET " + target + " HTTP/1.1\r\n" + host + fields + "\r\n");
  };
  CHECK(get("/" + std::string(8'191, 'a')) == errc::ok);
  CHECK(get("/" + std::string(8'192, 'a')) == errc::uri_too_long);
  CHECK(get("/", "X: " + std::string(8'191, 'a') + "\r\n") == errc::ok);
  CHECK(get("/", "X: " + std::string(8'192, 'a') + "\r\n") == errc::header_too_large);
  CHECK(get("/", "Cookie: a=" + std::string(20'000, 'a') + "\r\n") == errc::ok);
  std::string fields;
  for (int i = 1; i < 100; ++i)
    fields += "X: a\r\n";
  CHECK(get("/", fields) == errc::ok);
  CHECK(get("/", fields + "X: a\r\n") == errc::header_too_large);
  auto post = [&](const std::string& body) { return answer_to("POST / HTTP/1.1\r\n" + host + body); };
  CHECK(post("Content-Length: 12\r\n\r\n" + std::string(12, 'a')) == errc::ok);
  CHECK(post("Content-Length: 13\r\n\r\n" + std::string(13, 'a')) == errc::body_too_large);
  auto chunks = "Transfer-Encoding: chunked\r\n\r\n6\r\nabcdef\r\n" + std::string{"6\r\nabcdef\r\n"};
  CHECK(post(chunks + "0\r\n\r\n") == errc::ok);
  CHECK(post(chunks + "1\r\na\r\n0\r\n\r\n") == errc::body_too_large);
}

TEST_CASE("request_parser: percent escapes hide nothing", "[http][parser]") {
  CHECK(percent_decoded("a%2Fb") == "a/b");
  CHECK_FALSE(percent_decoded("a%00"));
  CHECK_FALSE(percent_decoded("a%2"));
  CHECK_FALSE(percent_decoded("%zz"));
  CHECK(percent_decoded("%C3%BC") == "\xC3\xBC");
  CHECK_FALSE(percent_decoded("%FF")); // no text of a command may be that
  CHECK_FALSE(percent_decoded("%C3"));
}

TEST_CASE("request_parser: whatever comes, in whatever pieces, it is read one way and within the limits",
          "[http][parser]") {
  server_limits limits;
  limits.target_bytes_max = 24;
  limits.header_line_bytes_max = 32;
  limits.header_fields_max = 6;
  limits.header_bytes_max = 160;
  limits.file_bytes_max = 12;
  const std::vector<std::string> seeds{
      "POST /api?a=b HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\nIdempotency-Key: k\r\n\r\nabcde",
      "POST /api HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nabcde\r\n3\r\nfgh\r\n0\r\n\r\n",
      "GET / HTTP/1.1\r\nHost: a\r\nAccept: text/html\r\nX-Queue-Token: t\r\nUser-Agent: u\r\n\r\nGET / HTTP/1.1\r\n",
      "POST /api HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nabcde\r\n0\r\n\r\n"};
  const std::string behind = "\r\n\r\n0\r\n\r\n"; // would complete some
  const std::string likely = "\r\n :;,09afAF\t/?%-";
  std::mt19937_64 r{11};
  auto read = [](const request& q) {
    return std::tie(q.method, q.target, q.path, q.query, q.version, q.authorization, q.queue_token, q.idempotency_key,
                    q.content_type, q.accept, q.if_none_match, q.prefer, q.request_id, q.user_agent,
                    q.has_idempotency_key, q.has_content_encoding, q.body);
  };
  auto any = [&] { return 1 + r() % 40; };
  int taken = 0;
  int refused = 0;
  for (int i = 0; i < 60'000; ++i) {
    auto text = seeds[r() % seeds.size()];
    for (auto n = r() % 4; n > 0; --n) {
      auto at = r() % text.size();
      switch (r() % 4) {
      case 0:
        text[at] = static_cast<char>(r());
        break;
      case 1:
        text[at] = likely[r() % likely.size()];
        break;
      case 2:
        text.insert(at, std::string{text}, r() % text.size(), r() % 40);
        break;
      default:
        text.insert(at, r() % 40, 'a');
      }
    }
    CAPTURE(i, text);
    auto all = [&] { return text.size(); };
    auto whole = parse(text, all, {}, limits);
    auto cut = parse(text, any, behind, limits);
    if (whole.got.has_value() != cut.got.has_value())
      FAIL("it depends on the pieces whether this is a request");
    if (whole.refused || cut.refused) {
      ++refused;
      if (parse(text + behind, any, {}, limits).got)
        FAIL("refused, until more came");
    }
    if (!whole.got)
      continue;
    ++taken;
    const auto& q = *whole.got;
    if (read(q) != read(*cut.got) || whole.used != cut.used)
      FAIL("it depends on the pieces what this request is");
    auto longest = std::max({q.authorization.size(), q.queue_token.size(), q.idempotency_key.size(),
                             q.content_type.size(), q.accept.size(), q.prefer.size(), q.user_agent.size()});
    if (q.target.size() > limits.target_bytes_max || longest > limits.header_line_bytes_max ||
        q.body.size() > limits.file_bytes_max || q.target.front() != '/')
      FAIL("beyond the limits");
  }
  CHECK(taken > 10'000);
  CHECK(refused > 10'000);
}

} // namespace request_parser_test
