// The authenticator, the abuse filter, CORS and long polls, each on its own.
#include "api/http/abuse_filter.hpp"
#include "api/http/authenticator.hpp"
#include "api/http/cors.hpp"
#include "api/http/long_polls.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace bridge_parts_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

http::call call_about(test_node& node, const std::string& event) {
  http::call c;
  c.event = node.services().models.find(event);
  c.plan = c.event->plan();
  c.req.peer = net::client_address::from("203.0.113.7").value();
  return c;
}

errc code_in(const std::optional<error>& why) {
  return why ? why->code : errc::ok;
}

} // namespace

TEST_CASE("authenticator: a key needs its role, and TLS unless it is a caller's", "[http][authenticator]") {
  using enum domain::key_role;
  test_node node;
  auto shop = node.admin("POST", "/keys", R"({"name":"shop","role":"caller"})").text("/key");
  http::authenticator auth{node.services()};
  const http::route route{};
  auto check = [&](const std::string& key, domain::key_role needed, bool secure) {
    http::call c;
    c.req.authorization = "Bearer " + key;
    c.req.secure = secure;
    c.matched = &route;
    auto who = auth.authorise(c, needed);
    CHECK(c.key_name.empty() == !who);
    return who ? errc::ok : who.why().code;
  };
  CHECK(check(test_node::admin_key, viewer, true) == errc::ok);
  CHECK(check(test_node::admin_key, viewer, false) == errc::tls_required);
  CHECK(check(test_node::admin_key, caller, false) == errc::tls_required);
  CHECK(check(shop, caller, false) == errc::ok);
  CHECK(check(shop, viewer, true) == errc::forbidden);
  CHECK(check("slk_unknown", viewer, true) == errc::unauthenticated);
}

TEST_CASE("authenticator: a token must be of the kind and event that the route needs", "[http][authenticator]") {
  using enum http::token_need;
  test_node node;
  node.put_event("show");
  node.put_event("other");
  customer ann{node, "show", "ann"};
  ann.enter();
  http::authenticator auth{node.services()};
  auto check = [&](const char* event, const std::string& token, http::token_need need) {
    auto c = call_about(node, event);
    c.req.queue_token = token;
    auto why = auth.authenticate(c, {.event = true, .token = need});
    CHECK(c.who.user == (why ? "" : "ann"));
    return code_in(why);
  };
  CHECK(check("show", ann.token, any) == errc::node_not_ready);
  auth.set_secrets(*node.services().secrets());
  CHECK(check("show", ann.token, any) == errc::ok);
  CHECK(check("show", ann.admission, any) == errc::ok);
  CHECK(check("show", ann.token, admission) == errc::not_admitted);
  CHECK(check("show", ann.admission, queue) == errc::token_invalid);
  CHECK(check("other", ann.token, any) == errc::token_invalid);
  CHECK(check("show", {}, any) == errc::unauthenticated);
}

TEST_CASE("abuse filter: counts a call, or only checks it, and can take a count back", "[http][abuse]") {
  constexpr auto join = domain::limited_call::join;
  test_node node;
  node.put_event("show", {}, R"("limits":[{"call":"join","per":"address","most":1,"seconds":600}])");
  boost::asio::io_context context;
  http::abuse_filter filter{context, node.services(), {}};
  filter.set_secrets(*node.services().secrets());
  auto first = call_about(node, "show");
  auto second = call_about(node, "show");
  CHECK_FALSE(filter.check(first, join, {}, false));
  CHECK_FALSE(filter.check(first, join, "ann"));
  CHECK(filter.check(second, join, "bob").value().status == 429);
  filter.uncount(second); // was not counted
  CHECK(filter.check(second, join, "bob"));
  filter.uncount(first);
  CHECK_FALSE(filter.check(second, join, "bob"));
}

TEST_CASE("cors: only the origins that an event lists may call it", "[http][cors]") {
  test_node node;
  node.put_event("show", {}, R"("origins":["https://shop.example"])");
  node.put_event("other");
  const auto& models = node.services().models;
  auto may_read = [&](const char* path, const char* origin = "https://shop.example") {
    return node.get(path, {}, {{"Origin", origin}}).field("Access-Control-Allow-Origin") == origin;
  };
  for (const auto* path : {"/api/v1/events/show", "/api/v1/events", "/api/v1/events/misspelt", "/api/v1/reservations",
                           "/api/v1/me", "/api/v1/logins", "/readyz"}) {
    CAPTURE(path);
    CHECK(may_read(path));
    CHECK_FALSE(may_read(path, "https://else.example"));
  }
  CHECK_FALSE(may_read("/api/v1/events/other"));
  CHECK_FALSE(may_read("/admin/v1/events/show"));
  CHECK(node.get("/api/v1/events").field("Vary") == "Origin");
  CHECK(node.get("/api/v1/events/other/availability").field("Vary").empty());
  auto allows = [&](const char* path, const char* origin = "https://shop.example") {
    net::request r;
    r.path = path;
    r.origin = origin;
    return http::cors_preflight(models, http::origin_index{models}, r).has_value();
  };
  CHECK(allows("/api/v1/events/show/queue"));
  CHECK(allows("/api/v1/reservations"));
  CHECK_FALSE(allows("/api/v1/events/show/queue", "https://else.example"));
  CHECK_FALSE(allows("/api/v1/events/other/queue"));
  CHECK_FALSE(allows("/admin/v1/events/show"));
}

TEST_CASE("long polls: a delayed action runs once, when it is due", "[http][waiting]") {
  boost::asio::io_context context;
  http::long_polls polls{context};
  constexpr steady_time start{};
  int runs = 0;
  int wakes = 0;
  polls.on_work([&] { ++wakes; });
  polls.at(start + 100ms, [&] { ++runs; });
  CHECK(wakes == 1);
  polls.tick(start + 99ms);
  CHECK(runs == 0);
  polls.tick(start + 100ms);
  polls.tick(start + 200ms);
  CHECK(runs == 1);
}

TEST_CASE("long polls: a waiter without a client is dropped", "[http][waiting]") {
  boost::asio::io_context context;
  http::long_polls polls{context};
  constexpr steady_time start{};
  int runs = 0;
  polls.await_reservation(http::call{}, {}, http::awaited::outcome, start + 10s,
                          [&](const domain::reservation_reply*) { ++runs; });
  SECTION("by the sweep, without a call") {
    polls.tick(start + 1s);
    polls.tick(start + 10s);
    CHECK(runs == 0);
  }
  SECTION("unless its time is up first") {
    polls.tick(start + 10s);
    CHECK(runs == 1);
  }
}

TEST_CASE("origin index: it follows the events' files", "[http][cors]") {
  test_node node;
  http::origin_index origins{node.services().models};
  CHECK_FALSE(origins.lists("https://shop.example"));
  node.put_event("show", {}, R"("origins":["https://shop.example"])");
  CHECK(origins.lists("https://shop.example"));
  CHECK_FALSE(origins.lists("https://shop.example", "club"));
  node.put_event("show", {}, R"("origins":["https://other.example"])");
  CHECK_FALSE(origins.lists("https://shop.example"));
  CHECK(origins.lists("https://other.example"));
}

} // namespace bridge_parts_test
