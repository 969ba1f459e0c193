// What a live cluster refuses, and what any cluster refuses until it is confirmed.
#include "http/safety/live_node.hpp"

namespace refusals_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;
using Catch::Contains;

namespace {

struct live_shows : live_node {
  const std::string header = "id: show\nname: Show\ntimeZone: UTC\n";
  const std::string stock =
      "categories: [{id: c, price: 20.00}]\nsections: [{id: s, blocks: [{id: A, category: c, rows: 1, seatsPerRow: 9}]}]\n";
  const std::string show = header + "startsAt: 2031-05-01T20:00\n" + stock;
  const std::string careless = show + "identity: trusted\ncontact: required\n";
};

std::string pointers_in(const http_response& r, const std::string& list) {
  std::string all;
  for (int i = 0; r.has(list + '/' + std::to_string(i)); ++i)
    all += r.text(list + '/' + std::to_string(i) + "/pointer") + ';';
  return all;
}

/// Ann has booked A-1-1, and a place in the area `floor`.
struct booked_show : live_shows {
  booked_show() {
    services().node.is_test = true;
    REQUIRE(apply(file).status == 201);
    ann.enter();
    auto held = post(ann.base + "/holds", R"({"items":[{"seat":"A-1-1"},{"area":"floor"}]})", ann.admission,
                     {{"Idempotency-Key", "h"}});
    booking = ann.pay(held.field("Location"));
    REQUIRE(within(10s, [&] { return admin("GET", "/events/show/stats").number("/sold") == 2; }));
  }

  std::string edited(const std::string& from, const std::string& to) const {
    return std::string{file}.replace(file.find(from), from.size(), to);
  }

  const std::string file =
      show + "identity: trusted\ntickets: true\nnotices: en\nareas: [{id: floor, category: c, capacity: 5}]\n";
  customer ann{*this, "show", "ann@example.org"};
  std::string booking;
};

} // namespace

TEST_CASE_METHOD(live_shows, "live: everything that is missing is named at once, and a test cluster lists the same",
                 "[http][safety]") {
  const std::string all = "/identity;/payment;/contact;/contact;;;";
  for (const char* suffix : {"", "?confirm=true&force=true", "/plan"}) {
    auto refused = apply(careless, suffix);
    CHECK(refused.problem() == "422 DEFINITION_INVALID");
    CHECK(pointers_in(refused, "/errors") == all);
    CHECK_THAT(refused.body, Contains("payment-mode") && Contains("webhook add") && Contains("public-url") &&
                                 Contains("backup-destination") && Contains("trusted-proxy"));
  }
  CHECK(pointers_in(apply(header + stock + "dates: [2031-05-01T20:00, 2031-05-02T20:00]"), "/errors") == "/payment;;;");
  CHECK(get("/api/v1/events/show").status == 404);
  services().node.is_test = true;
  CHECK(apply(careless).status == 201);
  CHECK(pointers_in(apply(careless, "/plan"), "/liveFaults") == all);
}

TEST_CASE_METHOD(live_shows, "live: an edit is refused only for a fault that it introduces", "[http][safety]") {
  services().node.is_test = true;
  REQUIRE(apply(show + "identity: trusted").status == 201);
  services().node.is_test = false;
  CHECK(apply(show + "identity: trusted\nvenue: Hall").status == 200);
  CHECK(pointers_in(apply(careless), "/errors") == "/contact;/contact;");
}

TEST_CASE_METHOD(live_shows, "live: the price of a ticket type needs a live account too", "[http][safety]") {
  auto free = std::string{show}.replace(show.find("20.00"), 5, "0");
  CHECK(pointers_in(apply(free), "/errors") == ";;");
  CHECK(pointers_in(apply(free + "ticketTypes: [{id: child}, {id: adult, price: 25.00}]"), "/errors") == "/payment;;;");
}

TEST_CASE("live: every node that buyers can reach needs TLS", "[http][safety]") {
  const domain::node_setup secure{"a"}, local{"b", false, true, true}, exposed{"c", false, true, false};
  CHECK(domain::live_faults({.nodes = {secure, local}}).empty());
  CHECK_THAT(domain::live_faults({.nodes = {local}}).at(0).detail, Contains("reach b without TLS"));
  CHECK_THAT(domain::live_faults({.nodes = {secure, local, exposed}}).at(0).detail, Contains("reach c without TLS"));
}

TEST_CASE_METHOD(live_shows, "live: a sale keeps its mail server, and a webhook needs TLS", "[http][safety]") {
  complete_setup();
  REQUIRE(apply(show + "contact: required").status == 201);
  auto remove = [this] { return send("DELETE", "/admin/v1/webhooks/mail", {}, admin_key); };
  CHECK_THAT(remove().body, Contains("the buyers of show would get no mail"));
  CHECK(send("PATCH", "/admin/v1/webhooks/mail", R"({"events":["other"]})", admin_key).status == 409);
  CHECK(post("/admin/v1/webhooks", R"({"name":"shop","url":"http://shop.example/"})", admin_key)
            .text("/errors/0/pointer") == "/url");
  admin("POST", "/events/show/actions/close");
  pass(1s);
  CHECK(remove().status == 204);
}

TEST_CASE_METHOD(booked_show, "mail: nothing is said to be sent without a mail server", "[http][safety]") {
  auto resend = [this] {
    return post("/admin" + booking.substr(std::string_view{"/api"}.size()) + "/mail", R"({"email":"a@example.org"})",
                admin_key)
        .status;
  };
  auto message = [this] {
    return post("/admin/v1/events/show/messages", R"({"subject":"s","text":"t"})", admin_key).status;
  };
  CHECK(resend() == 409);
  CHECK(message() == 409);
  CHECK(post("/api/v1/me/link", R"({"email":"a@example.org"})").status == 409);
  add_mail_server();
  CHECK(resend() == 204);
  CHECK(message() == 204);
}

TEST_CASE_METHOD(booked_show, "tests: pages say that they are one, and a test ticket stays marked", "[http][safety]") {
  for (const char* page : {"/", "/door", "/plain/show"}) {
    services().node.is_test = true;
    CHECK_THAT(get(page).body, Contains(R"(<aside class="banner test")"));
    services().node.is_test = false;
    CHECK(get(page).body.find(R"(<aside class="banner test")") == std::string::npos);
  }
  auto tickets = get(booking + "/tickets", ann.token);
  CHECK(tickets.has("/tickets/0/test"));
  CHECK(post("/api/v1/door/events/show/check-ins",
             R"({"scanId":"1","code":")" + tickets.text("/tickets/0/code") + "\"}", admin_key)
            .has("/ticket/test"));
}

TEST_CASE_METHOD(booked_show, "risks: a doubt about money, access or seats is refused until it is confirmed",
                 "[http][safety]") {
  auto [from, to, pointers] = GENERATE(table<std::string, std::string, std::string>({
      {"capacity: 5}", "capacity: 5}, {id: parking, category: c, capacity: 5}", "/areas/1;"},
      {"capacity: 5}", "capacity: 5, cancelled: true}", "/areas/0/cancelled;"},
      {"05-01T20:00", "05-02T20:00", "/startsAt;"},
      {"tickets: true", "sale: {opensAt: 2026-01-01T10:00}", "/sale/opensAt;"},
      {"tickets: true", "raffle: true", "/raffle;"},
      {"notices: en", "notices: off\ncontact: required", "/contact;"},
      {"tickets: true", "tax: 0.19", "/tax;"},
      {"tickets: true", "ticketTypes: [{id: child, price: 5.00}]", "/categories/0/price;"},
      {"tickets: true", "buyerGroups: [{id: b, codes: X}]\ngroups: [{id: g, eligible: b}]", "/groups/0;"},
      // The same confirmation would cancel the area that is missing, so that is named too.
      {"id: floor, category: c, capacity: 5", "id: parking, category: c, capacity: 7", "/areas/0;/areas;"},
  }));
  auto risky = edited(from, to);
  CAPTURE(risky);
  CHECK(apply(risky, "/plan").text("/refusal/cause") == "NEEDS_CONFIRMATION");
  CHECK(pointers_in(apply(risky), "/errors") == pointers);
  CHECK(apply(risky, "?force=true").status == 422);
  CHECK(apply(file).body.contains(R"("changed":false)"));
  CHECK(apply(risky, "?confirm=true").status == 200);
  CHECK(apply(risky + "holdTtlSeconds: 100").status == 200);
}

TEST_CASE_METHOD(live_shows, "risks: a prerequisite that another section or code avoids", "[http][safety]") {
  complete_setup();
  auto term =
      header +
      "startsAt: 2031-05-01T20:00\ncategories: [{id: c, price: 0}]\nbuyerGroups: [{id: passed, codes: X}]\n"
      "areas: [{id: a, category: c, capacity: 5, groups: g, eligible: passed}, {id: b, category: c, capacity: 5, groups: g}]\n"
      "groups: [{id: g, limitPerUser: 1" +
      GENERATE("", ", capacity: 5");
  CHECK_THAT(apply(term + "}]").text("/errors/0/detail"), Contains("'b', which is open to everybody"));
  CHECK(apply(term + ", eligible: passed}]").status == 201);
}

TEST_CASE_METHOD(live_shows, "risks: a date of a series that moves without its id", "[http][safety]") {
  complete_setup();
  auto series = header + stock + "dates: [2031-05-01T20:00, ";
  REQUIRE(apply(series + "2031-05-02T20:00]").status == 200);
  CHECK_THAT(apply(series + "2031-05-09T20:00]").text("/errors/0/detail"), Contains("lack show-2031-05-02"));
  CHECK(apply(series + "2031-05-09T20:00]", "/plan").has("/needsConfirmation"));
  CHECK(apply(series + "{id: show-2031-05-02, startsAt: 2031-05-09T20:00}]").status == 200);
}

TEST_CASE_METHOD(live_shows, "admin: a key is refused if a proxy says that its client used no TLS", "[http][safety]") {
  auto status = [this](const char* name, const char* value) {
    return get("/admin/v1/keys", admin_key, {{name, value}}).status;
  };
  CHECK(status("X-Forwarded-Proto", "https") == 200);
  CHECK(status("Forwarded", "for=192.0.2.1;proto=https") == 200);
  CHECK(status("X-Forwarded-Proto", "http") == 403);
  CHECK(status("X-Forwarded-Proto", "https, HTTP") == 403);
  CHECK(status("Forwarded", R"(for=192.0.2.1;proto="http")") == 403);
}

} // namespace refusals_test
