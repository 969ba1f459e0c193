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
  const char* cookies = "";
};

bool selects(std::string_view text, const probe& p) {
  std::string why;
  auto e = gate::read_pattern(text, why);
  INFO(why);
  REQUIRE(e);
  return gate::matches(*e, p.method, p.target, *net::client_address::from(p.address), [&](const std::string& name) {
    return std::string{name == "x-staff" ? p.staff : name == "cookie" ? p.cookies : ""};
  });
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
                           "url=/",
                           "url=/?",
                           "url=?a=b",
                           "url=/?wc-api=*",
                           "url=/index.php?wc-api=*",
                           "url=/결제?a=b",
                           "url=/?wc-api=wc_*",
                           "url=/*/a",
                           "url=/orders/a*",
                           "url=/?a=1;b=2",
                           "url=/a/../?a=b",
                           "pass=",
                           "pass=secret",
                           "pass=a-secret-with;a-semicolon",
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

TEST_CASE("request pattern: a URL matches with its whole query, and nothing below it", "[gate]") {
  CHECK(selects("url=/?wc-api=stripe", {.target = "/?wc-api=stripe"}));
  for (const auto* target :
       {"/", "/?", "/?wc-api=", "/?wc-api=stripe&wc-api=", "/?wc-api=stripe&add-to-cart=7", "/?p=1&wc-api=stripe",
        "/cart?wc-api=stripe", "//?wc-api=stripe", "/?wc-api=stripes", "/?wc-api=stripe?a"})
    CHECK_FALSE(selects("url=/?wc-api=stripe", {.target = target}));
  CHECK(selects("url=/orders/*/?key=*", {.target = "/orders/10/?key=a"}));
  for (const auto* target :
       {"/orders/10?key=a", "/orders//?key=a", "/orders/../?key=a", "/orders/1/2/?key=a", "/orders/%2e%2e/?key=a"})
    CHECK_FALSE(selects("url=/orders/*/?key=*", {.target = target}));
  const auto* with_order = "url=/?wc-api=pay&order=*";
  CHECK(selects(with_order, {.target = "/?wc-api=pay&order=7%2F1"}));
  for (const auto* target : {"/?wc-api=pay", "/?wc-api=pay&orders=7", "/?wc-api=pay&order=", "/?wc-api=pay&order=7#",
                             "/?wc-api=pay&order=7&wc-api=", "/?wc-api=pay&order=7;wc-api="})
    CHECK_FALSE(selects(with_order, {.target = target}));
}

TEST_CASE("request pattern: a pass is the whole value of the staff cookie", "[gate]") {
  const auto* passes = "pass=0123456789abcdefghij pass=ABCDEFGHIJ-0123456789";
  CHECK(selects(passes, {.cookies = "__Host-sluice_pass=0123456789abcdefghij"}));
  CHECK(selects(passes, {.cookies = "a=b; __Host-sluice_pass=ABCDEFGHIJ-0123456789; c=d"}));
  CHECK(selects(passes, {.cookies = "__Host-sluice_pass=withdrawn; __Host-sluice_pass_site=0123456789abcdefghij"}));
  for (const auto* cookies : {"", "__Host-sluice_pass", "__Host-sluice_pass=", "__Host-sluice_pass=0123456789abcdefghi",
                              "__Host-sluice_pass=0123456789abcdefghijk", "a=__Host-sluice_pass=0123456789abcdefghij"})
    CHECK_FALSE(selects(passes, {.cookies = cookies}));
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
