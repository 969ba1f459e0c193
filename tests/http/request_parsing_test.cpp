// Bodies, query parameters and header fields.
#include "api/http/requests/request_parsing.hpp"

#include <catch2/catch.hpp>

namespace request_parsing_test {

using namespace sluice;
using namespace std::chrono_literals;

TEST_CASE("parsing: a body is a JSON object", "[http][parsing]") {
  net::server_limits limits;
  net::request r;
  CHECK(http::optional_json_body(r, limits)->is == json::document::kind::object);
  CHECK(http::json_body(r, limits).why().code == errc::unsupported_media_type);
  r.content_type = "Application/JSON ; charset=utf-8";
  for (const auto* wrong : {"", "[]", "{", "{} x"}) {
    r.body = wrong;
    CHECK(http::json_body(r, limits).why().code == errc::bad_json);
  }
  r.body = "\xEF\xBB\xBF{\"a\":1}";
  CHECK(http::json_body(r, limits)->find("a")->integer == 1);
  r.content_type = "text/plain";
  CHECK(http::optional_json_body(r, limits).why().code == errc::unsupported_media_type);
}

TEST_CASE("parsing: a mistake of status 400 decides the status, and 100 are listed", "[http][parsing]") {
  std::vector<json::document_error> mistakes(100, {errc::bad_value, "/early", "is wrong", 0});
  CHECK(http::validation_problem(mistakes, "id", "/").status == 422);
  mistakes.push_back({errc::unknown_field, "/late", "is unknown", 0});
  auto response = http::validation_problem(mistakes, "id", "/");
  CHECK(response.status == 400);
  auto body = json::parse_json(response.body);
  CHECK(body->find("detail")->text == "/late is unknown");
  CHECK(body->find("errors")->items.size() == 100);
}

TEST_CASE("parsing: numbers in the query", "[http][parsing]") {
  net::request r;
  CHECK(*http::query_number(r, "n", 7) == 7);
  CHECK(*http::query_wait(r, 30s) == 0ms);
  r.query = "n=9007199254740992&waitMs=30001";
  CHECK(*http::query_number(r, "n", 7) == std::uint64_t{1} << 53);
  CHECK(*http::query_wait(r, 30s) == 30s);
  for (const auto* wrong : {"n=9007199254740993", "n=-1", "n=1.5", "n=", "n=1x"}) {
    r.query = wrong;
    CHECK(http::query_number(r, "n", 7).why() == error{errc::bad_value, "n must be a whole number"});
  }
}

TEST_CASE("parsing: Prefer", "[http][parsing]") {
  auto wait = [](const char* prefer) {
    net::request r;
    r.prefer = prefer;
    return http::preferred_wait(r, 30s).value_or(-1ms);
  };
  CHECK(wait("wait=5") == 5s);
  CHECK(wait(R"(respond-async, Wait = "7")") == 7s);
  CHECK(wait("wait=99") == 30s);
  for (const auto* none : {"", "await=5", "wait=soon"})
    CHECK(wait(none) == -1ms);
}

TEST_CASE("parsing: Idempotency-Key", "[http][parsing]") {
  net::request r;
  CHECK(http::idempotency_key(r).why().code == errc::idempotency_key_missing);
  r.has_idempotency_key = true;
  for (const auto* same : {"key", "\"key\""}) {
    r.idempotency_key = same;
    CHECK(*http::idempotency_key(r) == "key");
  }
  for (const auto& wrong : std::vector<std::string>{"\"\"", "a b", "\xC3\xA4", std::string(129, 'x')}) {
    r.idempotency_key = wrong;
    CHECK(http::idempotency_key(r).why().code == errc::idempotency_key_invalid);
  }
}

TEST_CASE("parsing: a bearer token comes before X-Queue-Token", "[http][parsing]") {
  net::request r;
  r.queue_token = "second";
  r.authorization = "bEARER first";
  CHECK(http::visitor_token(r) == "first");
  r.authorization = "Basic first";
  CHECK(http::bearer_token(r).empty());
  CHECK(http::visitor_token(r) == "second");
}

} // namespace request_parsing_test
