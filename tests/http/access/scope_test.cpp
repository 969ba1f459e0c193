// Whatever a key that is limited to one series does there, nothing changes at another event.
#include "api/http/bridge_services.hpp"
#include "api/http/login/key_access.hpp"
#include "base/json/times.hpp"
#include "support/machine_host.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

#include <regex>

namespace scope_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

constexpr const char* hall =
    R"("name":"Gala","timeZone":"UTC","identity":"keyed","tickets":true,"notices":"en","categories":[{"id":"a","price":100}],
  "buyerGroups":[{"id":"friends"}],"areas":[{"id":"pit","category":"a","capacity":9}],
  "sections":[{"id":"s","blocks":[{"id":"A","category":"a","rows":1,"seatsPerRow":9}]}])";

std::string event_file_of(const std::string& id, const std::string& more = {}) {
  return R"({"id":")" + id + R"(","startsAt":"2031-05-01T20:00",)" + hall + more + "}";
}

/// A valid body for each route, by the end of its pattern. A preview has that of its action.
std::string body_for(std::string_view pattern) {
  static const std::vector<std::pair<std::string, std::string>> bodies{
      {"/events/{event}", event_file_of("gala", R"(,"series":{"id":"guests","name":"Guests"})")},
      {"/series/{series}",
       std::string{R"({"id":"guests","dates":["2031-06-01T20:00",{"id":"gala","startsAt":"2031-05-01T20:00"}],)"} +
           hall + "}"},
      {"/seats/release", R"({"seats":["A-1-9"]})"},
      {"/seats/withhold", R"({"seats":["A-1-9"]})"},
      {"/admission", R"({"maxActiveUsers":5})"},
      {"/mail", R"({"email":"ann@example.org"})"},
      {"/check-ins", R"({"code":"AAAAA-AAAAA","scanId":"0123456789abcdef"})"},
      {"/check-ins/undo", R"({"code":"AAAAA-AAAAA","scanId":"0123456789abcdef"})"},
      {"/guests", R"({"query":"ann"})"},
      {"/reservations", R"({"items":[{"seat":"A-1-2"}],"payment":"cash","userId":"ann"})"},
      {"/exchange", R"({"give":[{"seat":"A-1-1"}],"take":[{"seat":"A-1-3"}],"reason":"r"})"},
      {"/assign", R"({"userId":"bob","reason":"r"})"},
      {"/messages", R"({"subject":"s","text":"t"})"},
      {"/group-grants", R"({"userId":"ann","group":"friends"})"},
      {"/buyer-token", R"({"userId":"ann"})"},
      {"/clients/remove", R"({"client":"203.0.113.7"})"},
      {"/orders", R"({"orderId":"o","reservationId":"BOOKING","amount":100,"seats":["A-1-4"]})"},
      {"/refunds", R"({"reason":"r","allSeats":true})"},
      {"/delete-finished", R"({"dryRun":true})"},
      {"/cancel", R"({"reason":"r"})"},
      {"/resolve", R"({"reason":"r"})"},
      {"/payment", R"({"reason":"r"})"}};
  for (std::string_view end : {"/preview", "/plan"})
    pattern.remove_suffix(pattern.ends_with(end) ? end.size() : 0);
  auto found = std::ranges::find_if(bodies, [&](const auto& one) { return pattern.ends_with(one.first); });
  return found != bodies.end() ? found->second : "{}";
}

struct two_events {
  two_events() {
    node.admin("PUT", "/events/gala", body_for("/events/{event}"));
    node.admin("PUT", "/events/main", event_file_of("main"));
    key = node.admin("POST", "/keys", R"({"name":"guest","role":"admin","series":["guests"]})").text("/key");
    booking = book("gala");
    book("main");
  }

  std::string book(const std::string& event) {
    return send("POST", "/admin/v1/events/" + event + "/reservations",
                R"({"items":[{"seat":"A-1-1"}],"payment":"cash","userId":"ann"})", test_node::admin_key)
        .text("/reservationId");
  }

  http_response send(std::string_view method, const std::string& path, const std::string& body,
                     const std::string& token) {
    auto pending =
        node.begin(method, path, body, token, {{"Idempotency-Key", "0123456789abcdef" + std::to_string(++sent)}});
    std::optional<http_response> answer;
    REQUIRE(node.within(10s, [&] { return (answer = pending->response()).has_value(); }));
    return *answer;
  }

  std::string token_at(const std::string& event) {
    return node.post("/api/v1/events/" + event + "/buyer-token", R"({"userId":"ann"})", test_node::admin_key)
        .text("/token");
  }

  test_node node;
  std::string key;
  std::string booking;
  int sent = 0;
};

} // namespace

TEST_CASE("scope: no route lets a limited key change another event, or a buyer's access to it", "[http][access]") {
  for (const auto& r : http::all_routes()) {
    auto scope = http::scope_of(r);
    if (!r.role || r.method == net::method::get || scope == http::route_scope::cluster ||
        scope == http::route_scope::filtered)
      continue;
    two_events at;
    auto token = at.token_at("main");
    auto outside = [&] {
      return std::vector{at.node.get("/api/v1/reservations", token).body, at.node.admin("GET", "/events/main").body,
                         at.node.admin("GET", "/blocklist").body};
    };
    auto before = outside();
    at.node.machines().feed = [main = at.node.services().models.find("main")->number()](
                                  auto, event_number event, const auto&) { CHECK(event.value != main.value); };
    std::string path{r.pattern};
    for (const auto& [parameter, value] : std::vector<std::pair<std::string, std::string>>{{"event", "gala"},
                                                                                           {"series", "guests"},
                                                                                           {"reservation", at.booking},
                                                                                           {"area", "pit"},
                                                                                           {"action", "close"},
                                                                                           {"\\w+", "1"}})
      path = std::regex_replace(path, std::regex{std::string{"\\{"}.append(parameter).append("\\}")}, value);
    auto answer = at.send(to_string(r.method), path,
                          r.body == http::body_kind::none
                              ? ""
                              : std::regex_replace(body_for(r.pattern), std::regex{"BOOKING"}, at.booking),
                          at.key);
    INFO(path << ": " << answer.body);
    CHECK(answer.status != 403);
    CHECK_FALSE((answer.status >= 400 && answer.has("/errors"))); // add a body above
    at.node.pass(1s);
    CHECK(outside() == before);
  }
}

TEST_CASE_METHOD(two_events, "scope: a limited key's reissue ends the customer's tokens for that event",
                 "[http][access]") {
  auto lost_phone = token_at("gala");
  CHECK(send("POST", "/admin/v1/reservations/" + booking + "/reissue", "{}", key).status == 204);
  CHECK(node.get("/api/v1/reservations", lost_phone).status == 401);
  CHECK(node.get("/api/v1/reservations", token_at("gala")).status == 200);
}

TEST_CASE("access: the expiry of a key ends the tokens that it obtained", "[http][access]") {
  test_node node;
  node.put_event("shop", {}, R"("identity":"keyed")");
  auto expiry = json::to_text(wall_time_from_ms(node.now()) + 1h);
  auto key =
      node.admin("POST", "/keys", R"({"name":"shop","role":"caller","expiresAt":")" + expiry + "\"}").text("/key");
  auto token = node.post("/api/v1/events/shop/queue", R"({"userId":"ann"})", key).text("/token");
  CHECK_FALSE(node.admin("GET", "/keys").has("/keys/1/keepsTokens"));
  node.pass(59min, 1min);
  CHECK(node.get("/api/v1/reservations", token).status == 200);
  node.pass(1min, 1s);
  CHECK(node.get("/api/v1/reservations", token).status == 401);
}

} // namespace scope_test
