// `fairShare` and the removal of a client, as browsers, scripts and staff see them.
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace clients_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;
using Catch::Contains;

namespace {

const std::string script = "203.0.113.7";

/// An address has one order, and a network two.
struct show {
  test_node node;
  unsigned users = 0;

  http_response join_from(const std::string& address, const std::string& more = {}, header_fields fields = {}) {
    fields.emplace_back("X-Forwarded-For", address);
    return node.post("/api/v1/events/show/queue", R"({"userId":"u)" + std::to_string(++users) + '"' + more + "}", {},
                     fields);
  }

  customer enters_from(const std::string& address) {
    customer c{node, "show", "u" + std::to_string(users + 1)};
    c.token = join_from(address).text("/token");
    c.claim();
    return c;
  }

  http_response remove(const std::string& client, bool is_dry_run) {
    return node.post("/admin/v1/events/show/clients/remove",
                     R"({"client":")" + client + R"(","dryRun":)" + (is_dry_run ? "true}" : "false}"), node.admin_key);
  }
};

struct fair_show : show {
  fair_show() { node.put_event("show", {}, R"("lanes":[{"id":"m","name":"M","codes":["RIGHT"]}])"); }
};

} // namespace

TEST_CASE_METHOD(fair_show, "clients: the excess is told why it waits, whatever headers it sends", "[http][clients]") {
  enters_from(script);
  std::string token;
  for (int n = 1; n <= 3; ++n) {
    auto name = std::to_string(n);
    auto told = join_from(("198.51.100." + name).append(", ").append(script), {},
                          {{"X-Device", "d" + name}, {"User-Agent", name}});
    CHECK(told.has("/slowed"));
    CHECK(told.number("/position") == n);
    CHECK(told.number("/estimatedWaitSeconds/likely") == Approx(120).margin(5));
    token = told.text("/token");
  }
  CHECK_THAT(node.get("/plain/show", {}, {{"Cookie", "sluice-line-show=" + token}}).body,
             Contains("Others go first") && !Contains("Your position"));
  auto person = join_from("198.51.100.1");
  CHECK(person.status == 200);
  CHECK(person.text("/phase") == "OPEN");
  CHECK(node.get("/api/v1/events/show/status").number("/waitingUsers") == 0);
  CHECK(node.get("/api/v1/events/show/status").number("/slowedUsers") == 3);
  CHECK(node.admin("GET", "/events/show/stats").text("/limitedBy/code") == "FAIR_SHARE");
  node.pass(1min, 1s);
  CHECK(node.get("/api/v1/events/show/queue", token).number("/estimatedWaitSeconds/likely") == Approx(60).margin(5));
  node.pass(61s, 1s);
  CHECK(node.get("/api/v1/events/show/queue", token).number("/position") == 2);
}

TEST_CASE_METHOD(fair_show, "clients: an IPv6 home is one address, and its /48 one network", "[http][clients]") {
  CHECK(join_from("2001:db8:1:1::1").status == 200);
  CHECK(join_from("2001:db8:1:1::2").has("/slowed"));
  CHECK(join_from("2001:db8:1:2::1").status == 200);
  CHECK(join_from("2001:db8:1:ff00::1").has("/slowed"));
  CHECK(join_from("2001:db8:2::1").status == 200);
}

TEST_CASE_METHOD(fair_show, "clients: behind NAT64, each IPv4 address counts", "[http][clients]") {
  for (int n = 1; n < 5; ++n)
    CHECK(join_from("64:ff9b::198.51." + std::to_string(n) + ".1").status == 200);
  CHECK(join_from("198.51.1.1").has("/slowed"));
}

TEST_CASE_METHOD(fair_show, "clients: a test cluster slows nobody on its own machine", "[http][clients]") {
  for (int n = 0; n < 10; ++n)
    CHECK(node.post("/api/v1/events/show/queue", R"({"userId":"u)" + std::to_string(n) + "\"}").status == 200);
}

TEST_CASE_METHOD(fair_show, "clients: a proxy that is not trusted slows nobody, and is reported", "[http][clients]") {
  for (int n = 0; n < 20; ++n)
    CHECK(join_from("198.51.100." + std::to_string(n) + ", 192.168.0.9").status == 200);
  auto report = [&] { return node.admin("GET", "/events/show/clients").body; };
  CHECK_THAT(report(), Contains(R"("behindUntrustedProxy":true)") && Contains(R"("dominates":true)"));

  for (int n = 0; n < 8; ++n) // a campus with private addresses, on which somebody sends the header
    join_from("192.168." + std::to_string(n + 1) + ".1");
  CHECK(join_from("198.51.100.2, 192.168.0.9").has("/slowed"));
  CHECK_THAT(report(), Contains(R"("behindUntrustedProxy":false)"));
}

TEST_CASE_METHOD(fair_show, "clients: wrong access codes are limited, and right ones are not", "[http][clients]") {
  for (int n = 0; n < 70; ++n)
    CHECK(join_from(script, R"(,"accessCode":"RIGHT")").status < 300);
  for (int n = 0; n < 60; ++n)
    CHECK(join_from(script, R"(,"accessCode":"WRONG")").problem() == "422 BAD_VALUE");
  CHECK(join_from(script, R"(,"accessCode":"RIGHT")").problem() == "429 TOO_MANY_REQUESTS");
  CHECK(join_from(script).status == 202);
  CHECK(join_from("198.51.100.1", R"(,"accessCode":"RIGHT")").status == 200);
  node.pass(10s, 1s);
  CHECK(join_from(script, R"(,"accessCode":"RIGHT")").status == 202);
}

TEST_CASE_METHOD(show, "clients: a shared address is neither slowed nor listed", "[http][clients]") {
  node.put_event("show", {}, R"("sharedAddresses":["198.51.100.0/25"])");
  for (int n = 0; n < 20; ++n) {
    CHECK(join_from("198.51.100.9").status == 200);
    CHECK(join_from("198.51.100.200").has("/slowed") == (n >= 1));
  }
  CHECK_FALSE(node.admin("GET", "/events/show/clients").has("/clients/1"));
}

TEST_CASE_METHOD(show, "clients: people with a login are not judged by their address", "[http][clients]") {
  node.put_event("show", {}, R"("identity":"keyed")");
  for (int n = 0; n < 90; ++n) {
    auto body = R"({"userId":"u)" + std::to_string(n) + "\"}";
    auto token =
        node.post("/api/v1/events/show/queue", body, node.admin_key, {{"X-Forwarded-For", script}}).text("/token");
    CHECK(node.post("/api/v1/events/show/queue/admission", "{}", token, {{"X-Forwarded-For", script}}).status == 200);
  }
}

TEST_CASE_METHOD(show, "clients: staff see a script, preview its removal, and block it by its hash",
                 "[http][clients]") {
  node.put_event("show", R"("maxActiveUsers":2)", R"("fairShare":false)");
  auto buyer = enters_from(script);
  auto booking = buyer.pay(buyer.hold({"A-1-1"}));
  node.pass(1s);
  enters_from(script).hold({"A-1-2", "A-1-3"});
  for (int n = 0; n < 30; ++n)
    join_from(script);
  customer person{node, "show", "ann"};
  person.token = join_from("198.51.100.1").text("/token");

  auto seen = node.admin("GET", "/events/show/clients");
  CHECK_THAT(seen.body, Contains(R"("kind":"ADDRESS","dominates":true,"waiting":29,"slowed":0,"visits":2,"held":2)") &&
                            !Contains("203.0"));
  auto hash = seen.text("/clients/0/client");
  for (const auto& name : {hash, script, std::string{"203.0.113.0/24"}})
    CHECK(remove(name, true).number("/waiting") == 29);
  CHECK(remove("203.0.0.0/16", true).status == 422);
  CHECK(node.seat_status("show", "A-1-2") == "HELD");

  node.admin("POST", "/blocklist", R"({"client":")" + hash + "\"}");
  auto removed = remove(hash, false);
  CHECK(removed.number("/waiting") == 29);
  CHECK(removed.number("/held") == 2);
  CHECK_THAT(booking, Contains(removed.text("/bookings/0/reservationId")));
  node.pass(1s);
  CHECK(node.seat_status("show", "A-1-2") == "AVAILABLE");
  CHECK(person.state() == "ADMITTED");
  CHECK(join_from(script).problem() == "403 CLIENT_BLOCKED");
  CHECK(join_from("203.0.113.8").status == 200);
  CHECK(node.admin("DELETE", "/blocklist/" + script).status < 300);
  CHECK(join_from(script).status < 300);
}

TEST_CASE_METHOD(show, "clients: staff can end a hold that is not being paid for", "[http][clients]") {
  node.put_event("show");
  auto buyer = enters_from(script);
  auto end = [&](const std::string& hold) {
    return node.send("DELETE", "/admin" + hold.substr(std::string{"/api"}.size()), {}, node.admin_key);
  };
  CHECK(end(buyer.hold({"A-1-1"})).status == 204);
  CHECK(node.seat_status("show", "A-1-1") == "AVAILABLE");
  node.pause_provider(true);
  auto paid = buyer.hold({"A-1-2"});
  buyer.pay(paid);
  CHECK_THAT(end(paid).problem(), Contains("PAYMENT_RUNNING"));
  CHECK(end("/api/v1/events/show/holds/none").problem() == "404 HOLD_UNKNOWN");
}

} // namespace clients_test
