// A join that claims the turn.
#include "base/crypto/crypto.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace join_claim_test {

using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

const std::string queue_path = "/api/v1/events/show/queue";

http_response join_and_claim(customer& who, const std::string& more = {}) {
  auto joined = who.node.post(queue_path, R"({"claim":true,"userId":")" + who.user + '"' + more + '}');
  who.token = joined.text("/token");
  who.admission = joined.has("/admissionToken") ? joined.text("/admissionToken") : "";
  return joined;
}

std::string header_of(const std::string& token) {
  return sluice::crypto::from_base64url(token.substr(0, token.find('.'))).value();
}

} // namespace

TEST_CASE("join: only a join that asks for it claims the turn", "[http][purchase]") {
  test_node node;
  node.put_event("show");
  for (const auto* body : {R"({"userId":"bob"})", R"({"userId":"bob","claim":false})"}) {
    auto joined = node.post(queue_path, body);
    CHECK(joined.text("/state") == "ADMITTED");
    CHECK_FALSE(joined.has("/admissionToken"));
  }
  CHECK(node.post(queue_path, R"({"userId":"bob","claim":"yes"})").problem() == "422 BAD_VALUE");
  customer ann{node, "show", "ann"};
  auto joined = join_and_claim(ann);
  CHECK(joined.status == 200);
  CHECK(joined.text("/state") == "ACTIVE");
  CHECK_FALSE(joined.has("/claimBefore"));
  CHECK(joined.time("/expiresAt") == node.get(queue_path, ann.token).time("/expiresAt"));
  CHECK(ann.state() == "ACTIVE");
  CHECK(ann.try_hold({"A-1-1"}).status == 201);
}

TEST_CASE("join: a retry and a later claim get the same visit and the same hold", "[http][purchase]") {
  test_node node;
  node.put_event("show");
  customer ann{node, "show", "ann"};
  const std::string intent = R"(,"intent":{"seats":["A-1-1"]})";
  auto first = join_and_claim(ann, intent);
  CHECK(node.seat_status("show", "A-1-1") == "HELD");
  node.pass(2s);
  for (const auto& again : {join_and_claim(ann, intent), node.post(queue_path + "/admission", "{}", ann.token)}) {
    CHECK(again.text("/admissionToken") == first.text("/admissionToken"));
    CHECK(again.text("/hold/holdId") == first.text("/hold/holdId"));
  }
  customer bob{node, "show", "bob"};
  CHECK(join_and_claim(bob, intent).text("/intentRefused") == "SEAT_NOT_AVAILABLE");
  CHECK(bob.try_hold({"A-1-2"}).status == 201);
}

TEST_CASE("join: a claim does not pass the queue, but can wait for the turn", "[http][purchase]") {
  test_node node;
  node.put_event("show", R"("maxActiveUsers":1)");
  customer ann{node, "show", "ann"};
  customer bob{node, "show", "bob"};
  join_and_claim(ann);
  CHECK(join_and_claim(bob).status == 202);
  CHECK(bob.admission.empty());
  auto waiting = node.begin("POST", queue_path, R"({"userId":"bob","claim":true})", {}, {{"Prefer", "wait=10"}});
  node.pass(100ms);
  CHECK_FALSE(waiting->response());
  CHECK(node.post(queue_path + "/complete", "{}", ann.admission).status == 204);
  std::optional<http_response> joined;
  REQUIRE(node.within(3s, [&] { return (joined = waiting->response()).has_value(); }));
  CHECK(joined->field("Preference-Applied") == "wait");
  bob.admission = joined->text("/admissionToken");
  CHECK(bob.try_hold({"A-1-1"}).status == 201);
}

TEST_CASE("join: a claim does not pass a challenge", "[http][purchase]") {
  test_node node;
  node.put_event("show", {}, R"("challenge":"on-score")");
  for (int i = 0; i < 200; ++i) { // from one device, until it looks like a bot
    customer bot{node, "show", "bot" + std::to_string(i)};
    auto joined = join_and_claim(bot);
    if (!bot.admission.empty())
      continue;
    CHECK(joined.text("/state") == "ADMITTED");
    CHECK(node.post(queue_path + "/admission", "{}", bot.token).problem() == "403 CHALLENGE_REQUIRED");
    return;
  }
  FAIL("nobody was challenged");
}

TEST_CASE("join: a claimed turn opens the gate", "[http][purchase]") {
  test_node node;
  node.put_event("show", {}, R"("gate":"fixed")");
  customer ann{node, "show", "ann"};
  auto cookie = join_and_claim(ann).field("Set-Cookie");
  REQUIRE_FALSE(cookie.empty());
  CHECK(node.post(queue_path + "/admission", "{}", ann.token).field("Set-Cookie") == cookie);
}

TEST_CASE("join: admission tokens stay valid when internalTokens changes", "[http][purchase]") {
  test_node node;
  node.put_event("show");
  customer ann{node, "show", "ann"};
  customer bob{node, "show", "bob"};
  join_and_claim(ann);
  node.put_event("show", {}, R"("internalTokens":true)");
  bob.enter();
  CHECK_THAT(header_of(ann.admission), Catch::Contains("EdDSA"));
  CHECK_THAT(header_of(bob.admission), Catch::Contains("HS256"));
  CHECK(ann.try_hold({"A-1-1"}).status == 201);
  node.put_event("show");
  CHECK(bob.try_hold({"A-1-2"}).status == 201);
  bob.admission = bob.token;
  CHECK(bob.try_hold({"A-1-3"}).problem() == "403 NOT_ADMITTED");
}

} // namespace join_claim_test
