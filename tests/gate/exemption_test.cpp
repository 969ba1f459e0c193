#include "api/gate/access/exemption.hpp"

#include <catch2/catch.hpp>

namespace exemption_test {

using namespace sluice;

namespace {

struct probe {
  const char* method = "GET";
  const char* target = "/";
  const char* address = "203.0.113.1";
  const char* staff = "";
};

bool exempts(std::string_view text, const probe& p) {
  std::string why;
  auto e = gate::read_exemption(text, why);
  INFO(why);
  REQUIRE(e);
  return gate::is_exempt(*e, p.method, p.target, *net::client_address::from(p.address),
                         [&](const std::string& name) { return std::string{name == "x-staff" ? p.staff : ""}; });
}

} // namespace

TEST_CASE("exemption: every kind of condition must hold, with one of its values", "[gate]") {
  const auto* hooks = "path=/hooks/ path=/paid  method=POST address=192.0.2.0/24 address=2001:db8::/32";
  CHECK(exempts(hooks, {"POST", "/hooks", "192.0.2.7"}));
  CHECK(exempts(hooks, {"POST", "/paid/7?a=b", "2001:db8::1"}));
  CHECK_FALSE(exempts(hooks, {"GET", "/hooks", "192.0.2.7"}));
  CHECK_FALSE(exempts(hooks, {"POST", "/hooks2", "192.0.2.7"}));
  CHECK_FALSE(exempts(hooks, {"POST", "/hooks", "192.0.3.7"}));
  CHECK(exempts("header=X-Staff:a%20b:c", {.staff = "a b:c"}));
  for (const auto* other : {"", "a b", "A B:C", "a b:cd"})
    CHECK_FALSE(exempts("header=X-Staff:a%20b:c", {.staff = other}));
}

TEST_CASE("exemption: no spelling of another path is exempt", "[gate]") {
  for (const auto* target : {"/hooks/../tickets", "/hooks/%2e%2e/tickets", "/hooks/..;/tickets", "//hooks/tickets",
                             "/HOOKS", "/tickets?/hooks", "/tickets;/hooks", "/hooks%2fa"}) {
    INFO(target);
    CHECK_FALSE(exempts("path=/hooks", {.target = target}));
  }
}

TEST_CASE("exemption: one that opens more or less than it seems to is refused", "[gate]") {
  for (const auto* text : {"",
                           "path=/",
                           "path=",
                           "path=hooks",
                           "path=/hooks/*",
                           "path=/a?b",
                           "/hooks",
                           "paths=/hooks",
                           "method=post",
                           "method=GET|HEAD",
                           "method=",
                           "address=0.0.0.0/0",
                           "address=::/0",
                           "address=monitor.example",
                           "header=X-Staff",
                           "header=X-Staff:",
                           "header=:secret",
                           "header=X-Staff=secret",
                           "header=X-Staff: secret",
                           "header=X-Staff:secret%",
                           "header=X-Forwarded-For:10.0.0.1"}) {
    INFO(text);
    std::string why;
    CHECK_FALSE(gate::read_exemption(text, why));
    CHECK_FALSE(why.empty());
    if (std::string_view{text}.find("secret") != std::string_view::npos)
      CHECK_THAT(why, !Catch::Contains(text));
  }
}

} // namespace exemption_test
