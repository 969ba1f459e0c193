// The gate check, as a proxy calls it.
#include "api/http/bridge_services.hpp"
#include "api/http/unattended.hpp"
#include "base/json/times.hpp"
#include "platform/views/newcomers.hpp"
#include "platform/views/pass_users.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

#include <set>

namespace gate_check_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;
using Catch::Contains;

namespace {

struct gated_site {
  test_node node;
  std::string base = "/api/v1/events/shop";

  /// An event that sells nothing. The arguments are JSON members.
  void put(const std::string& admission, const std::string& more = R"("identity":"anonymous","fairShare":false)") {
    node.admin(
        "PUT", "/events/shop?confirm=true",
        R"({"id":"shop","name":"Shop","timeZone":"UTC","startsAt":"2031-05-01T20:00","gate":"renewed","admission":{)" +
            admission + "}," + more + "}");
    node.pass(1s);
  }

  static header_fields from(unsigned host, header_fields more = {}) {
    more.emplace_back("X-Forwarded-For", "203.0.113." + std::to_string(host));
    return more;
  }

  /// Lets time pass until the check is answered, and until the board shows its effect.
  http_response check(const header_fields& fields, const std::string& query = "?enter=1") {
    auto pending = node.begin("GET", base + "/gate" + query, {}, {}, fields);
    REQUIRE(node.within(2s, [&] { return pending->response().has_value(); }));
    node.pass(200ms);
    return *pending->response();
  }

  static header_fields pass_in(const http_response& r) {
    auto cookie = r.field("Set-Cookie");
    return {{"Cookie", cookie.substr(0, cookie.find(';'))}};
  }

  views::event_view& event() { return *node.services().models.find(event_number{1}); }

  std::int64_t users(const char* kind) { return node.get(base + "/status").number(kind); }
};

} // namespace

TEST_CASE_METHOD(gated_site, "gate check: newcomers pass at once until the room is full", "[http][gate]") {
  put(R"("maxActiveUsers":3)");
  CHECK(check(from(1), "").status == 401); // this proxy would drop the cookie
  for (int visitor = 1; visitor <= 3; ++visitor) {
    auto first = check(from(1));
    REQUIRE(first.status == 204);
    CHECK(first.field("X-Queue-Ticket") == std::to_string(visitor));
    CHECK_THAT(first.field("Set-Cookie"), Contains("SameSite=None"));
    auto next = check(from(1, pass_in(first)));
    CHECK(next.field("X-Queue-Ticket") == std::to_string(visitor));
    CHECK(next.field("Set-Cookie").empty());
  }
  CHECK(check(from(1)).status == 401);
  CHECK(users("/activeUsers") == 3);
  CHECK(users("/waitingUsers") == 0);
}

TEST_CASE_METHOD(gated_site, "gate check: a visit from before a postponement waits for the opening", "[http][gate]") {
  put(R"("maxActiveUsers":3)");
  auto first = check(from(1));
  auto opens = json::to_text(wall_time_from_ms(node.now()) + 10min);
  put(R"("maxActiveUsers":3)", R"("identity":"anonymous","sale":{"opensAt":")" + opens + R"("})");
  CHECK(check(from(1, pass_in(first))).status == 401);
  CHECK(node.send("POST", base + "/queue/admission", {}, first.field("X-Queue-Token")).problem() ==
        "409 EVENT_NOT_OPEN");
  node.pass(10min, 1s);
  CHECK(check(from(1, pass_in(first))).field("X-Queue-Ticket") == "1");
}

TEST_CASE_METHOD(gated_site, "gate check: a burst of newcomers waits for the rate, or leaves nothing behind",
                 "[http][gate]") {
  auto is_slow = GENERATE(false, true);
  put(is_slow ? R"("usersPerMinute":2)" : R"("usersPerMinute":600)");
  std::vector<std::unique_ptr<pending_request>> burst;
  for (unsigned host = 1; host <= 5; ++host)
    burst.push_back(node.begin("GET", base + "/gate?enter=1", {}, {}, from(host)));
  node.pass(1500ms);
  std::int64_t passed = 0;
  for (const auto& pending : burst)
    passed += pending->response().value().status == 204 ? 1 : 0;
  CHECK(passed == (is_slow ? 1 : 5));
  CHECK(users("/activeUsers") == passed);
  CHECK(users("/waitingUsers") == 0);
}

TEST_CASE_METHOD(gated_site, "gate check: a client without cookies neither fills the room nor skips the queue",
                 "[http][gate]") {
  put(R"("maxActiveUsers":10)");
  CHECK_FALSE(check(from(1)).field("X-Queue-Token").empty());
  for (int i = 0; i < 12; ++i) {
    auto again = check(from(1));
    CHECK(again.status == 204);
    CHECK(again.field("X-Queue-Token").empty());
  }
  CHECK(users("/activeUsers") == 1);
  for (int i = 0; i < 12; ++i)
    CHECK(check(from(1, {{"User-Agent", "script " + std::to_string(i)}})).status == 204);
  CHECK(users("/activeUsers") == views::newcomers::visits_per_network_max);
  put(R"("maxActiveUsers":4)");
  CHECK(check(from(1)).status == 401);
}

TEST_CASE_METHOD(gated_site, "gate check: people behind one address each get their own visit, up to the cap",
                 "[http][gate]") {
  put(R"("maxActiveUsers":6)");
  std::vector<http_response> first_pages;
  first_pages.reserve(10);
  for (int person = 0; person < 10; ++person)
    first_pages.push_back(check(from(1)));
  std::multiset<std::string> tickets;
  for (const auto& page : first_pages) {
    REQUIRE(page.status == 204);
    auto image = node.begin("GET", base + "/gate?enter=1", {}, {}, from(1, pass_in(page)));
    auto next = check(from(1, pass_in(page)));
    auto ticket = image->response().value().field("X-Queue-Ticket");
    tickets.insert(ticket);
    if (tickets.size() < 6) // with the last place taken, a request that lacks the new pass must queue
      CHECK(next.status == 204);
  }
  CHECK(tickets == std::multiset<std::string>{"", "", "", "", "1", "2", "3", "4", "5", "6"});
  CHECK(users("/activeUsers") == 6);
}

TEST_CASE_METHOD(gated_site, "gate check: a hot-linked image takes no place, and passes only while there is room",
                 "[http][gate]") {
  put(R"("maxActiveUsers":1)");
  const header_fields hot_link{{"Sec-Fetch-Site", "cross-site"}, {"Sec-Fetch-Mode", "no-cors"}};
  auto image = check(from(1, hot_link));
  CHECK(image.status == 204);
  CHECK(image.field("Set-Cookie").empty());
  CHECK(check(from(2, {{"Sec-Fetch-Site", "cross-site"}, {"Sec-Fetch-Mode", "navigate"}})).field("X-Queue-Ticket") ==
        "1");
  CHECK(check(from(1, hot_link)).status == 401);
}

TEST_CASE_METHOD(gated_site, "gate check: entering at once avoids none of the event's rules", "[http][gate]") {
  SECTION("everybody queues") {
    put(R"("mode":"always")");
  }
  SECTION("a challenge") {
    put({}, R"("identity":"anonymous","challenge":"at-join")");
  }
  SECTION("only servers join") {
    put({}, R"("identity":"keyed")");
  }
  SECTION("a limit on joins") {
    put({}, R"("identity":"anonymous","limits":[{"call":"join","per":"address","most":1,"seconds":600}])");
    auto first = check(from(1));
    if (GENERATE(false, true)) // otherwise the next request could pass without a visit
      REQUIRE(check(from(1, pass_in(first))).status == 204);
  }
  SECTION("a pause, even without a queue") {
    put(GENERATE(R"("mode":"auto")", R"("mode":"off")"));
    node.admin("POST", "/events/shop/actions/pause", "{}");
    node.pass(1s);
  }
  SECTION("a pre-queue that nobody has joined yet") {
    put(R"("mode":"off")", R"("identity":"anonymous","preQueueSeconds":7200,"sale":{"opensAt":")" +
                               sluice::json::to_text(node.services().clock.wall() + 1h) + R"("})");
  }
  SECTION("a buyer's browser needs its tokens") {
    node.put_event("shop", {}, R"("gate":"fixed")");
    node.pass(1s);
  }
  auto before = users("/activeUsers");
  CHECK(check(from(1, {{"Accept", "text/html"}})).status == 401);
  CHECK(users("/activeUsers") + users("/waitingUsers") == before);
}

TEST_CASE_METHOD(gated_site, "gate check: the statistics say so if everybody passes a gate that has not opened",
                 "[http][gate]") {
  put(R"("mode":"off")", R"("identity":"anonymous","sale":{"opensAt":"2031-05-01T10:00"})");
  CHECK(check(from(1)).status == 204);
  CHECK(node.admin("GET", "/events/shop/stats").text("/limitedBy/code") == "DEMAND");
}

TEST_CASE_METHOD(gated_site, "gate check: a published pass admits only a few clients", "[http][gate]") {
  put(R"("maxActiveUsers":1)");
  auto first = check(from(1));
  for (unsigned host = 1; host <= views::pass_users::clients_max; ++host)
    CHECK(check(from(host, pass_in(first))).status == 204);
  CHECK(check(from(99, pass_in(first))).problem() == "403 FORBIDDEN");
  CHECK(check(from(99, {{"X-Queue-Token", first.field("X-Queue-Token")}})).problem() == "403 FORBIDDEN");
  CHECK(check(from(1, pass_in(first))).status == 204);
}

TEST_CASE_METHOD(gated_site, "gate check: the site's own Authorization does not hide a token", "[http][gate]") {
  put(R"("maxActiveUsers":1)");
  auto token = check(from(1)).field("X-Queue-Token");
  for (const auto* own : {"Basic YW5uOnNlY3JldA==", "Bearer of-the-site"})
    CHECK(check(from(1, {{"Authorization", own}, {"X-Queue-Token", token}})).status == 204);
}

TEST_CASE_METHOD(gated_site, "gate check: a blocked device's page views do not pass", "[http][gate]") {
  put({});
  auto first = check(from(1, {{"X-Device", "abc123def456"}}));
  auto cookie = first.field("Set-Cookie");
  auto device = cookie.substr(cookie.find(".d-") + 1, 18);
  node.admin("POST", "/blocklist", R"({"client":"device:)" + device + "\"}");
  node.pass(1s);
  CHECK(check(from(2, pass_in(first))).problem() == "403 CLIENT_BLOCKED");
  CHECK(check(from(1)).status == 204); // a neighbour
}

TEST_CASE_METHOD(gated_site, "gate check: only a page view is redirected, and keeps its fragment", "[http][gate]") {
  put(R"("mode":"always")");
  auto with = [&](const char* verb, const char* query) {
    return check({{"Accept", "text/html"}, {"X-Forwarded-Method", verb}, {"X-Forwarded-Uri", "/faq"}}, query);
  };
  CHECK(with("GET", "?page=/line/&enter=1").field("Location") == "/line/?event=shop&to=%2Ffaq");
  CHECK(with("GET", "?page=/line/").field("Location") == "/line/?event=shop&to=%2Ffaq#/event/shop");
  CHECK(with("POST", "?page=/line/&enter=1").status == 401);
}

TEST_CASE_METHOD(gated_site, "gate check: by default, one address gets its share, and later a tenth of the visits",
                 "[http][gate]") {
  put(R"("maxActiveUsers":100,"usersPerMinute":60000)", R"("identity":"anonymous")");
  auto arrive = [this] {
    for (int person = 0; person < 12; ++person)
      if (auto page = check(from(1)); page.status == 204)
        check(from(1, pass_in(page)));
    return users("/activeUsers");
  };
  CHECK(arrive() == 2);
  node.pass(2min, 1s);
  CHECK(arrive() == 10);
  CHECK(check({{"X-Forwarded-For", "198.51.100.1"}}).status == 204);
}

TEST_CASE_METHOD(gated_site, "gate check: only a person who is coming takes a place", "[http][gate]") {
  put(R"("maxActiveUsers":1)");
  const std::vector<header_fields> unattended{
      {{"Sec-Purpose", "prefetch;prerender"}},
      {{"Purpose", "prefetch"}},
      {{"Sec-Fetch-Dest", "manifest"}},
      {{"Sec-Fetch-Dest", "serviceworker"}},
      {{"User-Agent", "Mozilla/5.0 (compatible; Yeti/1.1; +https://naver.me/spd)"}},
      {{"User-Agent", "facebookexternalhit/1.1; kakaotalk-scrap/1.0"}}};
  for (const auto& fields : unattended) {
    auto passed = check(from(1, fields));
    CHECK(passed.status == 204);
    CHECK(passed.field("Set-Cookie").empty());
  }
  CHECK(check(from(1), "?enter=1&background=1").status == 204);
  CHECK(users("/activeUsers") == 0);
  CHECK_FALSE(http::is_robot("acme-sdk/2.0-preview (+https://acme.example)"));
  CHECK_FALSE(
      check(from(2, {{"User-Agent", "Mozilla/5.0 (Linux; Android 10; CUBOT X30)"}})).field("Set-Cookie").empty());
  for (auto fields : unattended) {
    fields.emplace_back("Accept", "text/html");
    auto refused = check(from(1, fields), "?enter=1&page=/line/");
    CHECK(refused.status == 401); // the waiting page would join the queue
    CHECK(refused.field("X-Gate-Unattended") == "true");
  }
}

TEST_CASE_METHOD(gated_site, "gate pages: without JavaScript, a closed queue says so and speaks of no sale",
                 "[http][gate]") {
  put(R"("maxActiveUsers":1)");
  CHECK_THAT(node.get("/plain/shop").body, Contains("Join the line") && !Contains("2031"));
  node.admin("POST", "/events/shop/actions/close", "{}");
  CHECK_THAT(node.get("/plain/shop").body, Contains("Nobody else is let in") && !Contains("Join") && !Contains("sale"));
}

TEST_CASE_METHOD(gated_site, "gate check: background requests pass, but do not renew the visit", "[http][gate]") {
  put(R"("activeTtlSeconds":20)");
  auto reader = from(1, pass_in(check(from(1))));
  auto idler = from(2, pass_in(check(from(2))));
  event().visits_used().take();
  event().visits_used().take();
  CHECK(check(reader, "").status == 204);
  CHECK(check(idler, "?background=1").status == 204);
  idler.emplace_back("Sec-Purpose", "prefetch");
  CHECK(check(idler, "").status == 204);
  CHECK(event().visits_used().take() == std::vector<ticket_number>{{1}});
}

TEST_CASE_METHOD(gated_site, "gate check: the site ends a visit, and another site cannot", "[http][gate]") {
  put(R"("activeTtlSeconds":300)");
  auto visitor = from(1, pass_in(check(from(1))));
  auto ends = [&](header_fields more) {
    more.insert(more.end(), visitor.begin(), visitor.end());
    CHECK(check(more, "?end=1").status == 204);
    return !event().visits_ended().take().empty();
  };
  CHECK_FALSE(ends({{"Sec-Fetch-Site", "cross-site"}, {"Sec-Fetch-Mode", "no-cors"}}));
  CHECK_FALSE(ends({{"Sec-Fetch-Site", "cross-site"}, {"Sec-Fetch-Mode", "navigate"}, {"Sec-Fetch-Dest", "object"}}));
  CHECK_FALSE(ends({{"Sec-Purpose", "prefetch"}}));
  CHECK(ends({{"Sec-Fetch-Site", "cross-site"}, {"Sec-Fetch-Dest", "document"}})); // back from a payment page
}

} // namespace gate_check_test
