#include "api/gate/proxy/cache_rules.hpp"

#include <catch2/catch.hpp>

namespace cache_rules_test {

using namespace sluice::gate;

namespace {

bool is_static(unsigned status, const std::string& type, const char* accept = "*/*") {
  head request;
  request.set(web::field::accept, accept);
  web::response_header<> response;
  response.result(status);
  if (!type.empty())
    response.set(web::field::content_type, type);
  return is_static_file(request, response);
}

/// The Cookie lines that the site gets, separated by "|".
std::string cookies_for_site(std::initializer_list<const char*> lines) {
  web::fields request;
  for (const auto* line : lines)
    request.insert(web::field::cookie, line);
  drop_sluice_cookies(request);
  return request.count(web::field::cookie) == 0 ? "none" : joined(request, "Cookie", "|");
}

} // namespace

TEST_CASE("cache rules: the response's type tells static files from pages and data", "[gate]") {
  for (const auto* type :
       {"text/css", "Text/JavaScript; charset=utf-8", "image/svg+xml", "font/woff2", "application/pdf"})
    CHECK(is_static(200, type, "text/html"));
  for (const auto* type : {"text/html", "application/xhtml+xml", "application/json", "text/plain", ""})
    CHECK_FALSE(is_static(200, type, "image/*"));
  CHECK_FALSE(is_static(301, ""));
}

TEST_CASE("cache rules: a 304 without a type is judged by its request", "[gate]") {
  CHECK(is_static(304, "", "text/css,*/*"));
  CHECK_FALSE(is_static(304, "", "text/html,*/*"));
  CHECK_FALSE(is_static(304, "text/html"));
}

TEST_CASE("cache rules: a response without Cache-Control becomes private too", "[gate]") {
  web::fields response;
  response.set("X-Accel-Expires", "600");
  response.set("Expires", "Thu, 01 Jan 2099 00:00:00 GMT");
  make_private(response);
  make_private(response);
  CHECK(joined(response, "Cache-Control") == "private");
  CHECK(response.count("X-Accel-Expires") == 0);
  CHECK(response.count("Expires") == 1);
}

TEST_CASE("cache rules: the site gets its own cookies unchanged, and none of Sluice's", "[gate]") {
  CHECK(cookies_for_site({"__Host-sluice-a=1; __Host-sluice_probe-a=2;", "__Host-sluice_login=3"}) == "none");
  CHECK(cookies_for_site({"__Host-sluice-a=1; a=\"x;y\"; __Host-sluice-b=2; bare", "b=="}) == "a=\"x;y\"; bare; b==");
  CHECK(cookies_for_site({"sluice=1;a=__Host-sluice-a", "b=2"}) == "sluice=1;a=__Host-sluice-a|b=2");
}

} // namespace cache_rules_test
