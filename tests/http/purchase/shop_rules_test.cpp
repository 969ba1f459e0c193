// The rules that a shop's own client follows: when a payment and a refusal are final, and what it may send back.
#include "base/json/document.hpp"
#include "base/net/response.hpp"
#include "support/fake_provider.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace shop_rules_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

std::string member(const std::string& body, std::string_view name) {
  auto parsed = json::parse_json(body);
  const auto* found = parsed->find(name);
  return found != nullptr ? json::canonical_json(*found) : "null";
}

TEST_CASE("payment: one whose capture is unanswered stays pending, and each answer has the current state",
          "[http][purchase]") {
  test_node node;
  node.put_event("show", {}, R"("paymentWindowSeconds":10)");
  customer ann{node, "show", "ann"};
  ann.enter();
  bool is_one_call = GENERATE(false, true);
  std::string card = R"({"method":"card","card":"4242424242424242"})";
  auto path = is_one_call ? ann.base + "/reservations" : ann.hold({"A-1-1"}) + "/payment";
  auto body = is_one_call ? R"({"seats":["A-1-1"],"payment":)" + card + '}' : card;
  auto repeat = [&] { return node.post(path, body, ann.admission, {{"Idempotency-Key", "pay"}}); };
  auto unanswered = domain::charge_step::capture;
  node.provider().adjust = [&](const domain::charge& c, domain::charge_settled& settled) {
    if (c.step == unanswered)
      settled = {c.reservation, c.step, c.attempt, domain::charge_outcome::unknown, {}};
    return true;
  };

  auto waiting = node.begin("POST", path, body, ann.admission, {{"Idempotency-Key", "pay"}, {"Prefer", "wait=30"}});
  node.pass(31s);
  for (const auto& answer : {waiting->response().value(), repeat()}) {
    CHECK(answer.status == 202);
    CHECK(answer.text("/state") == "STUCK");
    CHECK(member(answer.body, "paymentPending") == "true");
  }
  auto reservation = repeat().field("Location");
  CHECK_FALSE(node.begin("GET", reservation + "?waitMs=30000", {}, ann.token)->response());

  unanswered = domain::charge_step::refund;
  node.pass(2min, 1s);
  CHECK(repeat().text("/state") == "CONFIRMED");
  CHECK(member(repeat().body, "paymentPending") == "false");

  REQUIRE(node.send("DELETE", reservation, {}, ann.token).status == 202);
  node.pass(10min, 1s);
  CHECK(repeat().text("/state") == "STUCK");
  CHECK(member(repeat().body, "paymentPending") == "false");
}

TEST_CASE("problem: it is final only if no copy of the request can have taken effect", "[http][purchase]") {
  using enum errc;
  for (auto why : {seat_not_available, hold_lapsed, not_admitted, bad_value})
    CHECK(member(net::problem(why, {}, "id", "/").body, "final") == "true");
  for (auto why : {timed_out, token_expired, internal, too_many_requests, request_timeout, idempotency_key_in_use,
                   idempotency_key_reused, client_blocked, login_required})
    CHECK(member(net::problem(why, {}, "id", "/").body, "final") == "false");
}

/// The members of an answer that name its places, as a client copies them.
std::string places_in(const http_response& answer) {
  std::string members;
  for (const auto* name : {"seats", "area", "quantity", "items"})
    members.append(members.empty() ? "\"" : ",\"").append(name).append("\":").append(member(answer.body, name));
  return members;
}

const std::string shop_event =
    R"("payment":"external","areas":[{"id":"floor","name":"Floor","category":"seat","capacity":9}])";

TEST_CASE("items: what Sluice returns, it accepts back", "[http][purchase]") {
  test_node node;
  node.put_event("show", {},
                 shop_event + GENERATE(as<std::string>{}, "", R"(,"ticketTypes":[{"id":"adult","name":"Adult"}])"));
  customer ann{node, "show", "ann"};
  ann.enter();
  auto post = [&](const std::string& path, const std::string& members, const std::string& token) {
    auto answer = node.post(path, '{' + members + '}', token, {{"Idempotency-Key", std::to_string(++ann.keys)}});
    CAPTURE(path, members, answer.body);
    REQUIRE(answer.status < 300);
    return answer;
  };
  auto wish = GENERATE(as<std::string>{}, R"("seats":["A-1-1","A-1-2"])", R"("area":"floor","quantity":2)",
                       R"("items":[{"seat":"A-1-1"},{"area":"floor"}])");
  auto first = post(ann.base + "/holds", wish, ann.admission);
  node.send("DELETE", first.field("Location"), {}, ann.admission);
  auto hold = post(ann.base + "/holds", places_in(first), ann.admission);
  CHECK(places_in(hold) == places_in(first));
  auto booked = post(hold.field("Location") + "/book", R"("orderId":"o-1","amount":10000,)" + places_in(hold),
                     test_node::admin_key);
  auto orders = GENERATE_REF(ann.base + "/orders/", std::string{"/admin/v1/reservations/"});
  auto refunded = post(orders + booked.text("/reservationId") + "/refunds", R"("reason":"ill",)" + places_in(booked),
                       test_node::admin_key);
  CHECK(refunded.number("/refunds/0/amount") == 10'000);
  auto joined = post(ann.base + "/queue", R"("userId":"bob","claim":true,"intent":{)" + places_in(hold) + '}', {});
  CHECK(joined.number("/hold/amount") == 10'000);
}

TEST_CASE("items: seats that say more than the items are refused", "[http][purchase]") {
  test_node node;
  node.put_event("show", {}, shop_event);
  customer ann{node, "show", "ann"};
  ann.enter();
  for (const auto* body : {R"({"items":[{"seat":"A-1-1"}],"seats":["A-1-2"]})",
                           R"({"items":[{"area":"floor","quantity":1}],"area":"floor","quantity":2})",
                           R"({"seats":[{"id":"A-1-1","row":"1","ticketType":"child"}]})"})
    CHECK(node.post(ann.base + "/holds", body, ann.admission, {{"Idempotency-Key", "k"}}).problem() == "422 BAD_VALUE");
}

TEST_CASE("purchase: a retry finds its booking although the event would now refuse the request", "[http][purchase]") {
  test_node node;
  node.put_event("show");
  customer ann{node, "show", "ann"};
  ann.enter();
  auto buy = [&](const char* key) {
    return node.post(ann.base + "/reservations",
                     R"({"seats":["A-1-1"],"payment":{"method":"card","card":"4242424242424242"}})", ann.admission,
                     {{"Idempotency-Key", key}});
  };
  buy("first");
  node.pass(1s);
  node.put_event("show", {}, R"("contact":"required")");
  CHECK(buy("second").problem() == "422 MISSING_FIELD");
  CHECK(buy("first").text("/state") == "CONFIRMED");
}

TEST_CASE("purchase: it is refused for good once the visit and its token have expired", "[http][purchase]") {
  test_node node;
  node.put_event("show", R"("activeTtlSeconds":20)");
  customer ann{node, "show", "ann"};
  ann.enter();
  node.pass(1h, 1s);
  auto refused =
      node.post(ann.base + "/reservations", R"({"seats":["A-1-1"]})", ann.admission, {{"Idempotency-Key", "k"}});
  CHECK(refused.problem() == "401 TOKEN_EXPIRED");
  CHECK(member(refused.body, "final") == "true");
}

} // namespace shop_rules_test
