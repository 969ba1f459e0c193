// A buyer's own calls when the event is paid on a provider's page or in a shop.
#include "support/redirect_sale.hpp"

#include <catch2/catch.hpp>

namespace redirect_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

bool contains(const std::string& text, std::string_view part) {
  return text.find(part) != std::string::npos;
}

} // namespace

TEST_CASE("redirect: the event says how it is paid, and whether money moves", "[http][redirect]") {
  test_node node;
  auto event_with = [&](const std::string& more) {
    node.put_event("show", {}, more);
    return node.get("/api/v1/events/show").body;
  };
  CHECK(contains(event_with(""), R"("payment":{"method":"card","test":true})"));
  CHECK(contains(event_with(R"("payment":"stripe")"), R"("payment":{"method":"redirect","test":true})"));
  node.fakes().accounts.add("stripe", payments::provider_kind::stripe, "sk_live_1", domain::account_mode::live);
  CHECK(contains(node.get("/api/v1/events/show").body, R"("payment":{"method":"redirect","test":false})"));
  node.fakes().accounts.add("", payments::provider_kind::sluice, "", domain::account_mode::unknown);
  CHECK(contains(event_with(""), R"("payment":{"method":"card","test":false})"));
  auto external = event_with(R"("payment":"external","checkoutUrl":"https://shop.example/pay")");
  CHECK(contains(external, R"("payment":{"method":"external","test":false,"checkoutUrl":"https://shop.example/pay"})"));
  CHECK(contains(external, R"("cancelUntil":"never")"));
}

TEST_CASE_METHOD(redirect_sale, "redirect: the provider gets links on the public URL", "[http][redirect]") {
  open_checkout(R"(,"language":"ko")");
  REQUIRE(node.provider().seen.size() == 1);
  auto details = node.provider().seen.front().details.value();
  CHECK(details.account == domain::payment_account{"stripe", domain::account_mode::test});
  CHECK(details.checkout.value() ==
        domain::checkout_terms{"https://tickets.example/api/v1/payments/stripe/return/" + id,
                               "https://tickets.example/#/return/show", "Show, 2031-05-01 20:00", "ko", 600s});
  auto r = reservation();
  CHECK(r.text("/state") == "PAYING");
  CHECK(r.text("/method") == "redirect");
  CHECK(r.text("/redirectUrl") == "https://provider.example/pay/" + id);
  CHECK(r.time("/payBefore") - node.now() == Approx(600'000).margin(1'000));
  CHECK_FALSE(r.has("/account"));
  CHECK_FALSE(r.has("/providerPaymentId"));
}

TEST_CASE_METHOD(redirect_sale, "redirect: Prefer: wait ends as soon as there is a link", "[http][redirect]") {
  node.pause_provider(true);
  auto request = node.begin("POST", hold + "/payment", R"({"method":"redirect"})", ann.admission,
                            {{"Idempotency-Key", "pay"}, {"Prefer", "wait=20"}});
  node.pass(2s);
  CHECK_FALSE(request->response());
  node.pause_provider(false);
  node.pass(40ms);
  auto r = request->response().value();
  CHECK(r.status == 202);
  CHECK(r.field("Preference-Applied") == "wait");
  CHECK(r.has("/redirectUrl"));
}

TEST_CASE_METHOD(redirect_sale, "redirect: a long poll and a stream wait for the link", "[http][redirect]") {
  node.pause_provider(true);
  path = try_pay().field("Location");
  auto for_link = node.begin("GET", path + "?waitMs=20000&until=redirect", {}, ann.token);
  auto for_outcome = node.begin("GET", path + "?waitMs=20000", {}, ann.token);
  auto stream = node.begin("GET", path + "/stream", {}, ann.token);
  node.pass(1s);
  CHECK_FALSE(for_link->response());
  CHECK_FALSE(contains(stream->response().value().body, "redirectUrl"));
  node.pause_provider(false);
  node.pass(40ms);
  CHECK(for_link->response().value().has("/redirectUrl"));
  CHECK(contains(stream->response().value().body, "redirectUrl"));
  CHECK_FALSE(for_outcome->response());
  CHECK(node.get(path + "?waitMs=20000&until=redirect", ann.token).has("/redirectUrl")); // at once
  CHECK(node.get(path + "?waitMs=20000&until=tomorrow", ann.token).problem() == "422 BAD_VALUE");
}

TEST_CASE_METHOD(redirect_sale, "scenario 5: a second request for the hold gets the same link", "[http][redirect]") {
  open_checkout();
  for (const auto* key : {"pay", "another-tab"}) {
    auto again = node.post(hold + "/payment", R"({"method":"redirect"})", ann.admission,
                           {{"Idempotency-Key", key}, {"Prefer", "wait=5"}});
    CHECK(again.text("/redirectUrl") == reservation().text("/redirectUrl"));
  }
  CHECK(node.provider().count(domain::charge_step::open) == 1);
}

TEST_CASE_METHOD(redirect_sale, "scenario 6: only the buyer can abandon the payment", "[http][redirect]") {
  open_checkout();
  customer bob{node, "show", "bob"};
  bob.enter();
  CHECK(node.send("DELETE", path + "/payment").problem() == "401 UNAUTHENTICATED");
  CHECK(node.send("DELETE", path + "/payment", {}, bob.token).problem() == "404 RESERVATION_UNKNOWN");
  CHECK(reservation().has("/redirectUrl"));
  auto abandoned = node.send("DELETE", path + "/payment", {}, ann.token);
  CHECK(abandoned.status == 202);
  CHECK_FALSE(abandoned.has("/redirectUrl"));
  REQUIRE(becomes("FAILED"));
  CHECK(reservation().text("/reason") == "PAYMENT_ABANDONED");
  CHECK(node.send("DELETE", path + "/payment", {}, ann.token).status == 202);
  CHECK(try_pay({}, "again").text("/reservationId") != id);
}

TEST_CASE_METHOD(redirect_sale, "redirect: returnUrl must be on a known origin", "[http][redirect]") {
  for (std::string url : {"https://evil.example/", "https://shop.example.evil.example/",
                          "https://shop.example@evil.example/", "https://shop.example:8443/", "http://shop.example/",
                          "//shop.example/", "/done", "javascript:alert(1)", R"(https://shop.example\\@evil.example/)",
                          R"(https://shop.example/\r\nSet-Cookie:a=1)", "https://shop.example/a b"}) {
    INFO(url);
    CHECK(try_pay(R"(,"returnUrl":")" + url + '"').problem() == "422 BAD_VALUE");
  }
  CHECK(try_pay(R"(,"returnUrl":"https://shop.example/)" + std::string(1024, 'a') + '"').problem() == "422 BAD_VALUE");
  CHECK(try_pay(R"(,"language":"xx")").problem() == "422 BAD_VALUE");
  CHECK(try_pay(R"(,"card":"4242424242424242")").problem() == "422 BAD_VALUE");
  CHECK(node.get(hold, ann.admission).status == 200);
  std::string allowed =
      GENERATE("https://shop.example", "https://shop.example:443/?a=1#b", "https://tickets.example/x");
  CHECK(try_pay(R"(,"returnUrl":")" + allowed + '"').status == 202);
}

TEST_CASE_METHOD(redirect_sale, "redirect: a node that cannot take the payment says why", "[http][redirect]") {
  auto& accounts = node.fakes().accounts;
  auto stripe = accounts.known.extract("stripe");
  CHECK(try_pay().problem() == "503 PAYMENT_UNAVAILABLE");
  CHECK(contains(try_pay().text("/detail"), "no payment account \"stripe\""));
  accounts.known.insert(std::move(stripe));
  auto url = std::exchange(accounts.url, {});
  CHECK(try_pay().problem() == "503 PAYMENT_UNAVAILABLE");
  CHECK(contains(try_pay().text("/detail"), "public-url"));
  CHECK(node.get(hold, ann.admission).status == 200);
  accounts.url = url;
  open_checkout();
}

TEST_CASE_METHOD(redirect_sale, "redirect: the method must be the event's, except in a retry", "[http][redirect]") {
  CHECK(ann.try_pay(hold).problem() == "422 METHOD_NOT_ACCEPTED");
  open_checkout();
  node.put_event("show");
  CHECK(try_pay().text("/reservationId") == id);
  hold = ann.hold({"A-1-2"});
  CHECK(try_pay({}, "next").problem() == "422 METHOD_NOT_ACCEPTED");
  CHECK(ann.try_pay(hold).status == 202);
}

TEST_CASE("external: buyers cannot pay, abandon or cancel", "[http][redirect]") {
  redirect_sale sale{"external"};
  auto& node = sale.node;
  CHECK(sale.try_pay().problem() == "422 METHOD_NOT_ACCEPTED");
  CHECK(sale.ann.try_pay(sale.hold).problem() == "422 METHOD_NOT_ACCEPTED");
  sale.path =
      "/api/v1/reservations/" + node.post(sale.hold + "/checkout", "{}", test_node::admin_key).text("/reservationId");
  CHECK(node.send("DELETE", sale.path + "/payment", {}, sale.ann.token).status / 100 == 4);
  CHECK(sale.reservation().text("/state") == "PAYING");
  node.post(sale.hold + "/book", R"({"orderId":"o-1","amount":5000})", test_node::admin_key);
  CHECK(node.send("DELETE", sale.path, {}, sale.ann.token).problem() == "409 CANCELLATION_CLOSED");
  auto r = sale.reservation();
  CHECK(r.text("/state") == "CONFIRMED");
  CHECK(r.text("/orderId") == "o-1");
  CHECK(r.text("/cancelUntil") == "never");
  CHECK(node.provider().seen.empty());
}

TEST_CASE("cancelling: a request that names a part cancels nothing", "[http][redirect]") {
  test_node node;
  node.put_event("show");
  customer ann{node, "show", "ann"};
  ann.enter();
  auto path = ann.pay(ann.hold({"A-1-1", "A-1-2"}));
  node.pass(100ms);
  for (const auto* body : {R"({"seats":["A-1-1"]})", R"({"seatIds":["A-1-1"]})", R"({"quantity":1})",
                           R"({"amount":100})", R"(["A-1-1"])", "seats=A-1-1"}) {
    INFO(body);
    CHECK(node.send("DELETE", path, body, ann.token).problem() == "422 BAD_VALUE");
  }
  CHECK(node.send("DELETE", path + "?seats=A-1-1", {}, ann.token).problem() == "422 BAD_VALUE");
  CHECK(node.get(path, ann.token).text("/state") == "CONFIRMED");
  CHECK(node.send("DELETE", path, R"({"reason":"ill"})", ann.token).status == 202);
}

TEST_CASE("refunds: buyers see amounts and states, and operators also reasons", "[http][redirect]") {
  test_node node;
  node.put_event("show");
  customer ann{node, "show", "ann"};
  ann.enter();
  auto path = ann.pay(ann.hold({"A-1-1", "A-1-2", "A-1-3"}));
  node.pass(100ms);
  auto id = node.get(path, ann.token).text("/reservationId");
  auto refund = [&](const std::string& seat) {
    auto r =
        node.post("/admin/v1/reservations/" + id + "/refunds", R"({"reason":"goodwill","seats":[")" + seat + "\"]}",
                  test_node::admin_key, {{"Idempotency-Key", seat}});
    REQUIRE(r.status == 200);
    node.pass(100ms);
  };
  refund("A-1-1");
  node.provider().adjust = [](const domain::charge&, domain::charge_settled& s) {
    s.outcome = domain::charge_outcome::refused;
    s.report.reset();
    return true;
  };
  refund("A-1-2");
  auto r = node.get(path, ann.token);
  CHECK(r.text("/state") == "CONFIRMED");
  CHECK(r.text("/seats/0/id") == "A-1-3");
  CHECK(r.number("/amount") == 15'000);
  CHECK(r.number("/refundedAmount") == 5'000);
  CHECK(r.text("/refunds/0/id").starts_with(id + "-1_"));
  CHECK(r.text("/refunds/0/seats/0/id") == "A-1-1");
  CHECK(r.text("/refunds/0/state") == "SUCCEEDED");
  CHECK(r.text("/refunds/1/state") == "FAILED");
  CHECK_FALSE(contains(r.body, "goodwill"));
  auto for_operators = node.admin("GET", "/reservations/" + id).body;
  CHECK(contains(for_operators, R"("reason":"goodwill")"));
  CHECK(contains(for_operators, R"("refundableAmount":5000)"));
}

} // namespace redirect_test
