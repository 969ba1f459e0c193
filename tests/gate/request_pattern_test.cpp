#include "api/gate/access/request_pattern.hpp"
#include "api/gate/access/well_known_paths.hpp"

#include <catch2/catch.hpp>

namespace request_pattern_test {

using namespace sluice;

namespace {

struct probe {
  const char* method = "GET";
  const char* target = "/";
  const char* address = "203.0.113.1";
  const char* staff = "";
};

bool selects(std::string_view text, const probe& p) {
  std::string why;
  auto e = gate::read_pattern(text, why);
  INFO(why);
  REQUIRE(e);
  return gate::matches(*e, p.method, p.target, *net::client_address::from(p.address),
                       [&](const std::string& name) { return std::string{name == "x-staff" ? p.staff : ""}; });
}

} // namespace

TEST_CASE("request pattern: every kind of condition must hold, with one of its values", "[gate]") {
  const auto* hooks = "path=/hooks/ path=/paid  method=POST address=192.0.2.0/24 address=2001:db8::/32";
  CHECK(selects(hooks, {"POST", "/hooks", "192.0.2.7"}));
  CHECK(selects(hooks, {"POST", "/paid/7?a=b", "2001:db8::1"}));
  CHECK_FALSE(selects(hooks, {"GET", "/hooks", "192.0.2.7"}));
  CHECK_FALSE(selects(hooks, {"POST", "/hooks2", "192.0.2.7"}));
  CHECK_FALSE(selects(hooks, {"POST", "/hooks", "192.0.3.7"}));
  CHECK(selects("header=X-Staff:a%20b:c", {.staff = "a b:c"}));
  for (const auto* other : {"", "a b", "A B:C", "a b:cd"})
    CHECK_FALSE(selects("header=X-Staff:a%20b:c", {.staff = other}));
}

TEST_CASE("request pattern: no spelling of another path matches", "[gate]") {
  for (const auto* target : {"/hooks/../tickets", "/hooks/%2e%2e/tickets", "/hooks/..;/tickets", "//hooks/tickets",
                             "/HOOKS", "/tickets?/hooks", "/tickets;/hooks", "/hooks%2fa"}) {
    INFO(target);
    CHECK_FALSE(selects("path=/hooks", {.target = target}));
  }
}

TEST_CASE("request pattern: one that opens more or less than it seems to is refused", "[gate]") {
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
                           "query=",
                           "query==x",
                           "query=a=1&b=2",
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
    CHECK_FALSE(gate::read_pattern(text, why));
    CHECK_FALSE(why.empty());
    if (std::string_view{text}.find("secret") != std::string_view::npos)
      CHECK_THAT(why, !Catch::Contains(text));
  }
}

TEST_CASE("request pattern: a query condition names a whole parameter", "[gate]") {
  for (const auto* target : {"/doku.php?do=logout", "/?id=start&do=log%6Fut&token=7"})
    CHECK(selects("query=do=logout", {.target = target}));
  for (const auto* target : {"/do=logout", "/?undo=logout", "/?do=logouts", "/?id=do=logout", "/?do", "/?"})
    CHECK_FALSE(selects("query=do=logout", {.target = target}));
  CHECK(selects("query=ajax", {.target = "/?ajax"}));
  CHECK(selects("query=ajax", {.target = "/?a=b&ajax=cart"}));
  CHECK_FALSE(selects("query=ajax", {.target = "/?ajaxed=1"}));
}

TEST_CASE("well-known paths: only robots.txt and certificate challenges themselves are open", "[gate]") {
  for (const auto* target :
       {"/robots.txt", "/.well-known/acme-challenge/aZ-_9", "/.well-known/pki-validation/A1.txt"}) {
    CHECK(gate::is_always_open(target, "/"));
    CHECK_FALSE(gate::is_always_open(target, target));
  }
  for (const auto* target : {"/robots.txt?p=1", "/robots.txt/tickets", "/robots.txt;a", "/.well-known/acme-challenge/",
                             "/.well-known/acme-challenge/../../tickets", "/.well-known/acme-challenge/a.php",
                             "/.well-known/acme-challenge/a?p=1", "/.well-known/security.txt", "/"}) {
    INFO(target);
    CHECK_FALSE(gate::is_always_open(target, "/"));
  }
}

} // namespace request_pattern_test
