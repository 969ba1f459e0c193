// Tickets, links, addresses and the door, on real state machines.
#include "api/http/route.hpp"
#include "support/fake_services.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace ticket_routes_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;
using Catch::Contains;

namespace {

constexpr const char* with_tickets = R"("tickets":true,"contact":"required")";

http_response pay_with(customer& buyer, const std::string& hold, const std::string& more) {
  return buyer.node.post(hold + "/payment", R"({"method":"card","card":"4242424242424242")" + more + "}",
                         buyer.admission, {{"Idempotency-Key", std::to_string(++buyer.keys)}});
}

/// Ann has booked A-1-1 and A-1-2.
struct evening {
  evening() {
    node.put_event("show", {}, with_tickets);
    ann.enter();
    path = pay_with(ann, ann.hold({"A-1-1", "A-1-2"}), R"(,"email":" ann@example.org ")").field("Location");
    id = path.substr(path.rfind('/') + 1);
    REQUIRE(node.within(10s, [&] { return node.get(path, ann.token).text("/state") == "CONFIRMED"; }));
    booked = node.get(path + "/tickets", ann.token);
    door_key = node.admin("POST", "/keys", R"({"name":"north","role":"door"})").text("/key");
  }

  http_response scan(const std::string& code, const std::string& scan_id, const std::string& event = "show",
                     const std::string& undo = {}) {
    return node.post("/api/v1/door/events/" + event + "/check-ins" + undo,
                     R"({"code":")" + code + R"(","scanId":")" + scan_id + "\"}", door_key);
  }

  test_node node;
  customer ann{node, "show", "ann@user.example"};
  std::string path;
  std::string id;
  std::string door_key;
  http_response booked;
};

} // namespace

TEST_CASE_METHOD(evening, "door: a ticket is admitted once, by its QR code or its short code", "[http][tickets]") {
  auto qr = booked.text("/tickets/0/qr");
  CHECK(qr == "https://tickets.example/door#" + booked.text("/tickets/0/code"));
  auto first = scan(qr, "s1");
  CHECK(first.text("/result") == "ADMITTED");
  CHECK(first.text("/ticket/seat") == "A-1-1");
  CHECK_THAT(first.body, !Contains("ann@"));
  CHECK_THAT(scan(qr, "s1").body, Contains(R"("repeated":true)"));
  auto second = scan(booked.text("/tickets/0/shortCode"), "s2");
  CHECK(second.problem() == "409 ALREADY_CHECKED_IN");
  CHECK(second.text("/ticket/checkIn/by") == "north");
  CHECK(second.time("/ticket/checkIn/at") == node.now());
  CHECK(scan(booked.text("/tickets/1/shortCode"), "s3").text("/ticket/seat") == "A-1-2");
  CHECK(node.admin("GET", "/events/show/stats").number("/checkedIn") == 2);
  CHECK_FALSE(node.get(path + "/tickets", ann.token).has("/tickets/0/checkIn/by"));
  CHECK(node.send("DELETE", path, {}, ann.token).problem() == "409 ALREADY_CHECKED_IN");

  CHECK(scan(qr, "s2", "show", "/undo").problem() == "409 ALREADY_CHECKED_IN");
  CHECK(scan(qr, "s1", "show", "/undo").text("/ticket/status") == "VALID");
  CHECK(node.get("/api/v1/door/events", door_key).number("/events/0/checkedIn") == 1);
  CHECK(scan(qr, "s4").status == 200);
}

TEST_CASE_METHOD(evening, "door: a void, foreign or invented ticket is refused with the reason", "[http][tickets]") {
  auto code = booked.text("/tickets/0/code");
  CHECK(scan(code.substr(0, 71) + (code.back() == 'a' ? "b" : "a"), "s").problem() == "404 TICKET_UNKNOWN");
  CHECK(scan("22222-22222", "s").problem() == "404 TICKET_UNKNOWN");
  CHECK(scan(code, "a b").problem() == "422 BAD_VALUE");
  node.put_event("other", {}, with_tickets);
  CHECK(scan(code, "s", "other").text("/event/id") == "show");
  CHECK(scan(booked.text("/tickets/0/shortCode"), "s", "other").problem() == "404 TICKET_UNKNOWN");
  node.put_event("plain");
  CHECK(scan(code, "s", "plain").problem() == "409 ACTION_NOT_ALLOWED");

  node.post("/admin/v1/reservations/" + id + "/refunds", R"({"seats":["A-1-1"],"reason":"ill"})", test_node::admin_key,
            {{"Idempotency-Key", "r"}});
  CHECK(scan(code, "s").problem() == "409 TICKET_REFUNDED");
  auto after = node.get(path + "/tickets", ann.token);
  CHECK_FALSE(after.has("/tickets/0/qr"));
  CHECK(after.text("/tickets/1/qr") == booked.text("/tickets/1/qr"));

  node.admin("POST", "/events/show/actions/cancel", R"({"reason":"flood"})");
  CHECK(scan(booked.text("/tickets/1/code"), "s").problem() == "409 TICKET_CANCELLED");
}

TEST_CASE_METHOD(evening, "door: a short code for another date of the series says which", "[http][tickets]") {
  auto series = std::string{with_tickets} + R"(,"series":{"id":"run","name":"Run"})";
  node.put_event("show", {}, series);
  node.admin(
      "PUT", "/events/next",
      R"({"id":"next","name":"Show","venue":"Hall","timeZone":"UTC","identity":"trusted","startsAt":"2031-05-02T20:00",
    "categories":[{"id":"c","name":"C","price":0}],"areas":[{"id":"a","name":"A","category":"c","capacity":1}],)" +
          series + "}");
  auto refused = scan(booked.text("/tickets/0/shortCode"), "s", "next");
  CHECK(refused.problem() == "409 WRONG_EVENT");
  CHECK(refused.text("/event/id") == "show");
}

TEST_CASE_METHOD(evening, "door: its key opens no other route", "[http][tickets]") {
  for (const auto& route : http::all_routes()) {
    if (!route.role || route.role == domain::key_role::door)
      continue;
    std::string target{route.pattern};
    for (auto open = target.find('{'); open != std::string::npos; open = target.find('{'))
      target.replace(open, target.find('}') - open + 1, "show");
    INFO(target);
    CHECK(node.send(net::name_of(route.method), target, {}, door_key).problem() == "403 FORBIDDEN");
  }
  CHECK(node.post("/api/v1/door/events/show/check-ins", "{}", ann.token).problem() == "401 UNAUTHENTICATED");
}

TEST_CASE_METHOD(evening, "tickets: the link reads its own booking, and can do nothing else", "[http][tickets]") {
  auto key = booked.text("/bookingKey");
  CHECK(booked.text("/link") == "https://tickets.example/#/tickets/" + id + "/" + key);
  CHECK(booked.text("/email") == "ann@example.org");
  auto opened = node.get(path + "/tickets", key, {{"X-Forwarded-Host", "evil.example"}});
  CHECK(opened.text("/tickets/1/qr") == booked.text("/tickets/1/qr"));
  CHECK_THAT(opened.body, !Contains("ann@"));
  CHECK_THAT(node.get(path + "/calendar", key).body, Contains("DTSTART:20310501T180000Z"));
  CHECK(node.send("DELETE", path, {}, key).problem() == "401 TOKEN_INVALID");
  CHECK(node.post(path + "/mail", "{}", key).problem() == "401 TOKEN_INVALID");
  CHECK(node.get(path + "/tickets", key + "a").problem() == "401 TOKEN_INVALID");
  CHECK(node.get(path + "/tickets?from=x", key).problem() == "422 BAD_VALUE");

  customer bob{node, "show", "bob"};
  bob.enter();
  CHECK(node.get(path + "/tickets", bob.token).problem() == "404 RESERVATION_UNKNOWN");
}

TEST_CASE_METHOD(evening, "contact: the checkout needs a usable address", "[http][tickets]") {
  customer bob{node, "show", "bob"};
  bob.enter();
  auto hold = bob.hold({"A-2-1"});
  CHECK(pay_with(bob, hold, {}).problem() == "422 MISSING_FIELD");
  for (const char* address : {"bob", "bob@example", "a@example.org, b@example.org", "a@example.org\\r\\nBcc: b",
                              "bob@example..org", "eve%example.org@example.com", "밥@example.org"})
    CHECK(pay_with(bob, hold, R"(,"email":")" + std::string{address} + '"').text("/errors/0/pointer") == "/email");
  node.put_event("show");
  auto paid = pay_with(bob, hold, R"(,"email":"bob@example.org")");
  CHECK_FALSE(node.get(paid.field("Location") + "/tickets", bob.token).has("/email"));
}

TEST_CASE_METHOD(evening, "contact: a waiting list needs an address, too", "[http][tickets]") {
  CHECK(node.post(ann.base + "/waiting-list", R"({"category":"seat"})", ann.token).text("/errors/0/pointer") ==
        "/email");
  CHECK(node.post(ann.base + "/waiting-list", R"({"category":"seat","email":"a@example.org"})", ann.token).problem() ==
        "422 NO_WAITING_LIST");
}

TEST_CASE("contact: a client's free bookings are muted after 60 addresses, and still succeed", "[http][tickets]") {
  test_node node;
  node.add_mail_server();
  node.admin(
      "PUT", "/events/talk",
      R"({"id":"talk","name":"Talk","venue":"Hall","timeZone":"UTC","identity":"trusted","startsAt":"2031-05-01T20:00",
    "tickets":true,"contact":"optional","limitPerUser":60,"categories":[{"id":"free","name":"Free","price":0}],
    "areas":[{"id":"room","name":"Room","category":"free","capacity":500}],
    "admission":{"usersPerMinute":600000,"maxActiveUsers":1000}})");
  auto book = [&](const std::string& user, const std::string& address, int quantity = 1) {
    customer buyer{node, "talk", user};
    REQUIRE(node.within(1s, [&] { return buyer.join().text("/state") == "ADMITTED"; }));
    buyer.claim();
    auto hold = node.post(buyer.base + "/holds", R"({"area":"room","quantity":)" + std::to_string(quantity) + "}",
                          buyer.admission, {{"Idempotency-Key", "h"}});
    auto paid = node.post(buyer.base + "/holds/" + hold.text("/holdId") + "/payment",
                          R"({"method":"free","email":"a@example.org"})", buyer.admission,
                          {{"Idempotency-Key", "p"}, {"X-Forwarded-For", address}});
    return std::pair{paid.field("Location"), buyer.token};
  };
  auto is_muted = [&](const auto& booking) {
    return node.get(booking.first + "/tickets", booking.second).body.find(R"("emailMuted":true)") != std::string::npos;
  };
  for (int i = 0; i < 60; ++i)
    REQUIRE_FALSE(is_muted(book("u" + std::to_string(i), "203.0.113.7")));
  auto late = book("late", "203.0.113.7");
  CHECK(is_muted(late));
  CHECK(node.post(late.first + "/mail", "{}", late.second, {{"X-Forwarded-For", "203.0.113.7"}}).status == 429);
  CHECK(node.post(late.first + "/mail", "{}", late.second, {{"X-Forwarded-For", "203.0.113.8"}}).status == 204);
  CHECK_FALSE(is_muted(late));

  auto [path, token] = book("school", "203.0.113.9", 52);
  CHECK(node.get(path + "/tickets", token).number("/next") == 50);
  auto rest = node.get(path + "/tickets?from=50", token);
  CHECK((rest.has("/tickets/1/qr") && !rest.has("/tickets/2") && !rest.has("/next")));
}

TEST_CASE("door: only a key that may finds guests, and never by their address", "[http][tickets]") {
  test_node node;
  node.put_event("show", {}, R"("tickets":true)");
  auto id = node.post("/admin/v1/events/show/reservations",
                      R"({"items":[{"seat":"A-1-1"}],"payment":"cash","userId":"z","name":"Zoë Marchetti"})",
                      test_node::admin_key, {{"Idempotency-Key", "0123456789abcdef"}})
                .text("/reservationId");
  node.fakes().customers.reply =
      R"({"customers":[{"userId":"z","matches":[{"matchedBy":"part","name":"Zoë Marchetti","reservationId":")" + id +
      R"("}]}]})";
  auto find = [&](const std::string& key, const std::string& query) {
    return node.post("/api/v1/door/events/show/guests", R"({"query":")" + query + "\"}", key);
  };
  auto plain = node.admin("POST", "/keys", R"({"name":"south","role":"door"})").text("/key");
  auto searching = node.admin("POST", "/keys", R"({"name":"north","role":"door","findsGuests":true})").text("/key");
  CHECK(find(plain, "zoe").problem() == "403 FORBIDDEN");
  CHECK_FALSE(find(searching, "z@example.org").has("/guests/0"));
  auto found = find(searching, "zoe");
  CHECK_FALSE(found.has("/guests/0/tickets/0/code"));
  auto code = found.text("/guests/0/tickets/0/ticketId");
  CHECK(node.post("/api/v1/door/events/show/check-ins", R"({"scanId":"1","code":")" + code + "\"}", plain)
            .text("/code") == "TICKET_UNKNOWN");
  CHECK(node.post("/api/v1/door/events/show/check-ins", R"({"scanId":"1","code":")" + code + "\"}", searching)
            .text("/result") == "ADMITTED");
}

} // namespace ticket_routes_test
