#include "api/gate/access/verdict.hpp"
#include "api/gate/access/visitor.hpp"

#include <catch2/catch.hpp>

namespace visitor_test {

using namespace sluice::gate;

namespace {

head head_with(std::initializer_list<std::pair<const char*, const char*>> fields, web::verb method = web::verb::get) {
  head h;
  h.method(method);
  for (const auto& [name, value] : fields)
    h.insert(name, value);
  return h;
}

} // namespace

TEST_CASE("visitor: a page, what a page loads, or a program", "[gate]") {
  CHECK(kind_of_client(head_with({{"Accept", "text/html,*/*"}})) == client_kind::page);
  CHECK(kind_of_client(head_with({{"Sec-Fetch-Mode", "cors"}, {"Sec-Fetch-Site", "same-origin"}})) ==
        client_kind::script);
  CHECK(kind_of_client(head_with({{"Sec-Fetch-Mode", "cors"}, {"User-Agent", "node"}})) == client_kind::program);
}

TEST_CASE("visitor: a preflight carries nothing that the site could act on", "[gate]") {
  auto preflight =
      head_with({{"Origin", "https://a.example"}, {"Access-Control-Request-Method", "PUT"}}, web::verb::options);
  CHECK(is_preflight(preflight));
  CHECK_FALSE(is_preflight(head_with({{"Origin", "https://a.example"}}, web::verb::options)));
  for (const auto* name : {"Cookie", "Content-Length", "Transfer-Encoding", "Upgrade"}) {
    auto other = preflight;
    other.set(name, "1");
    CHECK_FALSE(is_preflight(other));
  }
  preflight.method(web::verb::get);
  CHECK_FALSE(is_preflight(preflight));
}

TEST_CASE("visitor: the pass is found by its whole name", "[gate]") {
  auto h = head_with({{"Cookie", "x__Host-sluice-shop=1; a=__Host-sluice-shop=2"},
                      {"Cookie", "__Host-sluice-shop2=3;__Host-sluice-shop=4; b=5"}});
  CHECK(cookie_in(h, "__Host-sluice-shop") == "__Host-sluice-shop=4");
  CHECK(cookie_in(h, "__Host-sluice-sho").empty());
}

TEST_CASE("verdict: a response with a pass is private, and any other stays as it is", "[gate]") {
  auto response = head_with({{"Cache-Control", "Public, max-age=60,s-maxage=600"},
                             {"Cache-Control", "private=\"a, b\", no-transform"},
                             {"CDN-Cache-Control", "max-age=600"},
                             {"Surrogate-Control", "max-age=600"},
                             {"Set-Cookie", "site=1"}});
  verdict pass;
  add_pass(response, pass);
  CHECK(std::distance(response.begin(), response.end()) == 5);
  pass.cookie = "pass=2";
  add_pass(response, pass);
  CHECK(joined(response, "Cache-Control") == "private, max-age=60, no-transform");
  CHECK(joined(response, "Set-Cookie") == "site=1, pass=2");
  CHECK(std::distance(response.begin(), response.end()) == 3);
}

} // namespace visitor_test
