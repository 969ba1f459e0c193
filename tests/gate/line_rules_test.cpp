#include "api/gate/access/line_rules.hpp"
#include "api/gate/access/request_path.hpp"

#include <catch2/catch.hpp>

#include <random>

namespace line_rules_test {

using namespace sluice;

namespace {

std::vector<gate::line_rule> rules_in(std::string_view text) {
  std::string why;
  auto rules = gate::read_rules({.lines = text}, *web_address::from("http://127.0.0.1:3000"), why);
  INFO(why);
  REQUIRE(rules);
  return rules->rules;
}

std::string line_for(const std::vector<gate::line_rule>& rules, std::string_view target) {
  auto match = gate::rule_for(rules, target);
  if (match.is_ambiguous)
    return "rejected";
  return match.rule == nullptr ? "none" : match.rule->event;
}

} // namespace

TEST_CASE("line rules: the longest path counts", "[gate]") {
  auto rules = rules_in("/ = shop , /tickets/=concert, /courses=course@http://127.0.0.1:4000, /static=");
  CHECK(line_for(rules, "/") == "shop");
  CHECK(line_for(rules, "/about?x=/tickets") == "shop");
  CHECK(line_for(rules, "/tickets") == "concert");
  CHECK(line_for(rules, "/tickets/7?a=b") == "concert");
  CHECK(line_for(rules, "/tickets-old") == "shop");
  CHECK(line_for(rules, "/static/site.css").empty());
  CHECK(gate::rule_for(rules, "/courses/1").rule->site.at.port == 4000);
  CHECK(line_for(rules_in("/tickets=concert"), "/about") == "none");
}

TEST_CASE("line rules: no spelling leads around a line", "[gate]") {
  auto rules = rules_in("/tickets=concert, /static=");
  for (const auto* target :
       {"//tickets",    "/%74ickets",           "/%2574ickets",        "/%u0074ickets",    "/tickets;a=1",
        "/;a/tickets",  "/;a%2fstatic/tickets", "/;a\\static/tickets", "/\\tickets",       "/tickets\\7",
        "/tickets%2F7", "/%2ftickets",          "/Tickets/7",          "/tickets./7",      "/tickets%20/7",
        "/tick%09ets",  "/tickets%3Fa",         "/tickets%23a",        "//static/tickets", "/\\static/tickets"}) {
    INFO(target);
    CHECK(line_for(rules, target) == "concert");
  }
}

TEST_CASE("line rules: dot segments and NUL are rejected in every spelling", "[gate]") {
  auto rules = rules_in("/tickets=concert, /static=");
  for (const auto* target : {"/a\\b/../tickets/",
                             "/./tickets",
                             "/x/../tickets",
                             "/static/../tickets",
                             "/static/%2e%2e/tickets",
                             "/static/.%2E/tickets",
                             "/static/..%2ftickets",
                             "/static\\..\\tickets",
                             "/../../tickets",
                             "/tickets/..",
                             "/tickets/7%2f..%2f..%2fstatic",
                             "/static/..%5CTICKETS",
                             "/static/..;/tickets",
                             "/static/%252e%252e/tickets",
                             "/static/%25%32%65%25%32%65/tickets",
                             "/static/..%20/tickets",
                             "/static/.%09./tickets",
                             "/a//../tickets",
                             "/tickets%00.css",
                             "/tickets%2500"}) {
    INFO(target);
    CHECK(line_for(rules, target) == "rejected");
  }
}

TEST_CASE("line rules: a visit to one event opens no page of another", "[gate]") {
  auto rules = rules_in("/=shop, /tickets=concert, /courses=course");
  for (const auto* target : {"/Tickets/7", "/tickets;jsessionid=1", "/%74ickets", "/tickets%2f7"}) {
    INFO(target);
    CHECK(line_for(rules, target) == "concert");
  }
  for (const auto* target : {"//tickets/courses", "//tickets/basket", "/;%2ftickets/courses"}) {
    INFO(target);
    CHECK(line_for(rules, target) == "rejected");
  }
}

TEST_CASE("line rules: ordinary addresses keep their rule", "[gate]") {
  auto rules = rules_in("/=shop, /static=, /사진=, /caf%C3%A9=cafe");
  for (const auto* target :
       {"/static/", "/static/a%20b.css", "/static/app.min.js?v=../../1\\%00", "/static/.hidden", "/static/a..b/...",
        "/static//a", "/static/group%2Fproject", "/static/100%", "/static/100%25", "/static/a;v=1", "/static/%C0%CC",
        "/static/https%3A%2F%2Fa.example%2Fb%2520c.png%3Fw%3D1", "/%EC%82%AC%EC%A7%84/1", "/%ec%82%ac%ec%a7%84"}) {
    INFO(target);
    CHECK(line_for(rules, target).empty());
  }
  CHECK(line_for(rules, "/caf%c3%a9/menu") == "cafe");
  CHECK(line_for(rules, "/.well-known/security.txt") == "shop");
  CHECK(line_for(rules, "*") == "shop");
}

TEST_CASE("line rules: the work for one path is bounded", "[gate]") {
  auto rules = rules_in("/tickets=concert, /static=");
  std::string nested = "/static/%";
  for (int i = 0; i < 1'000; ++i)
    nested += "25";
  CHECK(line_for(rules, nested) == "rejected");
  CHECK(line_for(rules, "/static/" + std::string(30'000, 'a')).empty());
}

TEST_CASE("request target: the absolute form is split, and other forms are rejected", "[gate]") {
  auto parts = [](std::string_view target) {
    auto parsed = gate::parse_target(target);
    return parsed ? parsed->authority + " " + parsed->origin_form : "rejected";
  };
  CHECK(parts("/a?b=http://c/") == " /a?b=http://c/");
  CHECK(parts("*") == " *");
  CHECK(parts("http://shop.example/tickets") == "shop.example /tickets");
  CHECK(parts("HTTPS://[::1]:8443") == "[::1]:8443 /");
  CHECK(parts("http://shop.example?a=/static/") == "shop.example /?a=/static/");
  for (const auto* target : {"", "tickets", "\\tickets", "http", "http:/tickets", "http:///tickets", "ftp://a/tickets",
                             "http://a\\tickets/static", "http://a@b/", "tickets?://a/static", "/tickets#x"}) {
    INFO(target);
    CHECK(parts(target) == "rejected");
  }
}

TEST_CASE("line rules: other letters lead to no line that is not asked for", "[gate]") {
  auto rules = rules_in("/=shop, /static=");
  CHECK(line_for(rules, "/static/a").empty());
  CHECK(line_for(rules, "/STATIC/a") == "shop"); // on some sites that is another page
}

TEST_CASE("line rules: a rule that would not protect what it seems to is refused", "[gate]") {
  for (const auto* text : {"",
                           "tickets=concert",
                           "/tickets",
                           "/tickets=",
                           "/a=b c",
                           "/a=b@shop",
                           "/a=b@http://shop/a",
                           "=x",
                           "/a=b, /a/=c",
                           "/a*=b",
                           "/index.php?page=tickets",
                           "/#/tickets=a",
                           "https://shop.example/a=b",
                           "//a=b",
                           "/a//b=c",
                           "/a/../b=c",
                           "/./a=b",
                           "/a\\b=c",
                           "/a;b=c",
                           "/a.=b",
                           "/%74ickets=a",
                           "/a%2Fb=c",
                           "/a/:id=b",
                           "/a/{id}=b",
                           "/a/<int:id>=b",
                           "/(a|b)=c",
                           "/a$=b",
                           "/a /b=c",
                           "/a=b;/c=d",
                           "/a\tb=c",
                           "/line=a",
                           "/line/a=b",
                           "/A=b, /a=c",
                           "/a b=c, /a%20b=d"}) {
    INFO(text);
    std::string why;
    CHECK_FALSE(gate::read_rules({.lines = text}, *web_address::from("http://127.0.0.1:3000"), why));
    CHECK_THAT(why, Catch::StartsWith("--lines: "));
  }
}

TEST_CASE("line rules: a rule that is accepted protects its own path and everything below", "[gate]") {
  constexpr std::string_view pieces[] = {"/",   "/",   "/",   "a",   "B",   "7", ".", "..", "-", "@", " ", "%20", "%2F",
                                         "%41", "%25", "%3F", "%2e", "%5B", "%", ";", "\\", "?", "#", ":", "예매"};
  unsigned accepted = 0;
  for (unsigned seed = 0; seed < 3'000; ++seed) {
    std::mt19937 random{seed};
    std::string path = "/x";
    for (auto n = random() % 4; n > 0; --n)
      path += pieces[random() % std::size(pieces)];
    path += 'z';
    CAPTURE(seed, path);
    std::string why;
    auto read = gate::read_rules({.lines = path + "=shop"}, *web_address::from("http://127.0.0.1:3000"), why);
    if (!read)
      continue;
    ++accepted;
    for (const auto& spelling : {path, gate::folded_path(path)})
      for (const auto* below : {"", "/", "/7?a=b"})
        REQUIRE(line_for(read->rules, spelling + below) == "shop");
  }
  CHECK(accepted > 1'000);
}

TEST_CASE("line rules: a file adds rules and exemptions, and its mistakes have a line", "[gate]") {
  auto site = *web_address::from("http://127.0.0.1:3000");
  std::string why;
  gate::rule_sources sources{
      .lines = "/=shop",
      .exemptions = "method=HEAD, address=10.0.0.0/8",
      .file = "\xEF\xBB\xBF# sale\r\n\r\n/@ann = fans@https://fans.example\r\nexempt\tpath=/hooks\r\n",
      .file_name = "gate.rules"};
  auto read = gate::read_rules(sources, site, why);
  INFO(why);
  REQUIRE(read);
  CHECK(line_for(read->rules, "/@ann/7") == "fans");
  CHECK(read->rules.front().site.is_secure);
  CHECK(read->exemptions.size() == 3);
  sources.ends = "path=/thanks";
  sources.file = "end-visit query=do=logout\nbackground path=/poll\n/a=b\n";
  read = gate::read_rules(sources, site, why);
  REQUIRE(read);
  CHECK(read->ends.size() == 2);
  CHECK(read->background.size() == 1);
  sources.file = "exempt query=staff\n";
  CHECK_FALSE(gate::read_rules(sources, site, why));
  CHECK_THAT(why, Catch::Contains("any client can add"));
  sources.file = "/a=b\n\nexempt\n/c\n";
  CHECK_FALSE(gate::read_rules(sources, site, why));
  CHECK_THAT(why, Catch::StartsWith("gate.rules:3: "));
}

TEST_CASE("web address: as people type it", "[gate]") {
  CHECK(web_address::from("http://shop.example")->text() == "http://shop.example:80/");
  CHECK(web_address::from("https://[::1]:8443/a?b")->text() == "https://[::1]:8443/a?b");
  CHECK(web_address::from("https://[::1]")->at.port == 443);
  for (const auto* text : {"shop.example", "ftp://x", "http://", "http://a:0", "http://a b/", "http://a/ b"})
    CHECK_FALSE(web_address::from(text));
}

} // namespace line_rules_test
