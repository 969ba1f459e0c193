// The buyer's return from a provider's page, and the provider's webhooks.
#include "base/crypto/crypto.hpp"
#include "support/redirect_sale.hpp"

#include <array>
#include <bit>
#include <catch2/catch.hpp>

namespace provider_routes_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;
using domain::charge_step;

namespace {

struct stripe_sale : redirect_sale {
  std::string return_path() const { return "/api/v1/payments/stripe/return/" + id; }

  static std::string completed(const std::string& reservation, std::size_t padding = 0) {
    return R"({"id":"evt_1","object":"event","type":"checkout.session.completed","livemode":false,"padding":")" +
           std::string(padding, ' ') +
           R"(","data":{"object":{"id":"cs_1","object":"checkout.session","client_reference_id":")" + reservation +
           R"(","metadata":{"sluice_reservation":")" + reservation + R"("}}}})";
  }

  http_response webhook(const std::string& body, std::string_view secret = fake_accounts::webhook_secret) {
    auto time = std::to_string(node.now() / 1000);
    auto digest = std::bit_cast<std::array<std::uint8_t, 32>>(crypto::hmac_sha256{secret}.sign(time + '.' + body));
    auto signature = "t=" + time + ",v1=" + hex(digest);
    return node.post("/api/v1/payments/stripe/webhook", body, {}, {{"Stripe-Signature", signature}});
  }
};

struct toss_sale : redirect_sale {
  toss_sale() : redirect_sale{"toss"} { open_checkout(); }

  std::string approval(const std::string& amount = "5000") const {
    return "/api/v1/payments/toss/return/" + id + "?result=success&orderId=" + id +
           "&paymentKey=" + fake_provider::payment_id(id) + "&amount=" + amount;
  }

  http_response webhook(const std::string& reservation) {
    return node.post("/api/v1/payments/toss/webhook",
                     R"({"eventType":"PAYMENT_STATUS_CHANGED","data":{"status":"DONE","orderId":")" + reservation +
                         "\"}}");
  }
};

void check_page(const http_response& r, unsigned status, std::string_view text) {
  CHECK(r.status == status);
  CHECK(r.field("Content-Type") == "text/html; charset=utf-8");
  CHECK(r.field("Location").empty());
  CHECK_THAT(r.body, Catch::Contains(std::string{text}));
}

/// An id of the same event and buyer that no reservation has.
std::string another_id(std::string id) {
  id[15] = id[15] == 'a' ? 'b' : 'a';
  return id;
}

} // namespace

TEST_CASE_METHOD(stripe_sale, "return: the payment is read, and the buyer goes on", "[http][provider]") {
  open_checkout(R"(,"returnUrl":"https://shop.example/done?cart=7#top")");
  node.provider().pay(id);
  auto r = node.get(return_path() + "?result=success&returnUrl=https://evil.example/");
  CHECK(r.status == 303);
  CHECK(r.field("Location") == "https://shop.example/done?cart=7&reservation=" + id + "&result=success#top");
  CHECK(becomes("CONFIRMED"));
  CHECK(node.get(return_path() + "?result=success").field("Location") == r.field("Location"));
  CHECK(node.provider().count(charge_step::capture) == 1);
}

TEST_CASE_METHOD(stripe_sale, "return: neither result changes a payment by itself", "[http][provider]") {
  open_checkout();
  for (std::string result : {"cancel", "success"}) {
    CHECK(node.get(return_path() + "?result=" + result).field("Location") ==
          "https://tickets.example/?reservation=" + id + "&result=" + result + "#/return/show");
    node.pass(2s);
    CHECK(reservation().has("/redirectUrl"));
  }
  CHECK(node.provider().count(charge_step::check) == 2);
  CHECK(node.provider().count(charge_step::cancel) == 0);
  CHECK(node.provider().count(charge_step::capture) == 0);
}

TEST_CASE_METHOD(stripe_sale, "return: an unknown payment gets a readable page", "[http][provider]") {
  open_checkout();
  for (const auto& rest : {"stripe/return/" + another_id(id), "stripe/return/" + std::string(32, 'a'),
                           std::string{"stripe/return/%3Cb%3E"}, "toss/return/" + id, "nobody/return/" + id}) {
    INFO(rest);
    check_page(node.get("/api/v1/payments/" + rest), 404, "This payment cannot be found");
  }
  auto korean = node.get("/api/v1/payments/stripe/return/x", {}, {{"Accept-Language", "ko-KR,en"}});
  check_page(korean, 404, "결제 내역을 찾을 수 없습니다");
  CHECK_THAT(korean.body, Catch::Contains("\"../../../../../pages/base.css\""));
  node.pass(2s);
  CHECK(node.provider().count(charge_step::check) == 0);
}

TEST_CASE_METHOD(toss_sale, "return: an approval is sent again until the session has it", "[http][provider]") {
  std::optional<http_response> first;
  SECTION("without a leader") {
    node.lose_leader(true);
    auto request = node.begin("GET", approval());
    node.pass(5'100ms);
    first = request->response();
    node.lose_leader(false);
    node.pass(100ms);
  }
  SECTION("at a node without the account") {
    auto toss = node.fakes().accounts.known.extract("toss");
    first = node.get(approval());
    node.fakes().accounts.known.insert(std::move(toss));
  }
  SECTION("beyond the rate limit") {
    for (int i = 0; i < 10; ++i)
      CHECK(node.get(approval("1")).status == 303);
    first = node.get(approval());
    node.pass(2s);
  }
  check_page(first.value(), 503, "Keep this page open");
  CHECK(first->field("Refresh") == "2"); // of the same URL, with its query
  CHECK(reservation().text("/state") == "PAYING");
  CHECK(node.get(approval()).status == 303);
  CHECK(becomes("CONFIRMED"));
}

TEST_CASE_METHOD(toss_sale, "scenario 13: a return with another amount confirms nothing", "[http][provider]") {
  CHECK(node.get(approval("4999")).status == 303);
  node.pass(2s);
  CHECK(reservation().text("/state") == "PAYING");
  CHECK(node.provider().count(charge_step::capture) == 0);
}

TEST_CASE_METHOD(stripe_sale, "webhook: a signed one makes the session read the payment", "[http][provider]") {
  open_checkout();
  node.provider().pay(id);
  std::size_t padding = GENERATE(0u, 100'000u); // beyond the limit of other routes
  CHECK(webhook(completed(id, padding)).status == 200);
  CHECK(becomes("CONFIRMED"));
  CHECK(node.fakes().accounts.webhooks == std::vector<std::pair<std::string, std::string>>{{"stripe", ""}});
}

TEST_CASE_METHOD(stripe_sale, "scenario 11: a wrong signature changes nothing, and is noted", "[http][provider]") {
  open_checkout();
  node.provider().pay(id);
  auto refused = webhook(completed(id), "whsec_other");
  CHECK(refused.problem() == "400 SIGNATURE_INVALID");
  CHECK(node.fakes().accounts.webhooks.at(0).second == refused.text("/detail"));
  CHECK(node.post("/api/v1/payments/stripe/webhook", completed(id)).problem() == "400 SIGNATURE_INVALID");
  CHECK(node.post("/api/v1/payments/nobody/webhook", completed(id)).problem() == "404 NOT_FOUND");
  node.pass(2s);
  CHECK(node.provider().count(charge_step::check) == 0);
}

TEST_CASE_METHOD(stripe_sale, "scenario 12: a webhook about another payment is accepted and ignored",
                 "[http][provider]") {
  open_checkout();
  for (const auto& other : {std::string{"order-17"}, another_id(id), std::string(32, 'a')})
    CHECK(webhook(completed(other)).status == 200);
  CHECK(node.post("/api/v1/payments/toss/webhook",
                  R"({"eventType":"PAYMENT_STATUS_CHANGED","data":{"orderId":")" + id + "\"}}")
            .status == 200);
  node.pass(2s);
  CHECK(node.provider().count(charge_step::check) == 0);
}

TEST_CASE_METHOD(stripe_sale, "webhook: it is answered at once, also without a leader", "[http][provider]") {
  open_checkout();
  node.provider().pay(id);
  node.lose_leader(true);
  CHECK(webhook(completed(id)).status == 200);
  SECTION("a new leader gets the hint") {
    node.pass(1s);
    node.lose_leader(false);
    CHECK(becomes("CONFIRMED"));
  }
  SECTION("a node without news asks the provider to send it again") {
    node.pass(6s);
    CHECK(webhook(completed(id)).problem() == "503 NODE_NOT_READY");
  }
}

TEST_CASE_METHOD(toss_sale, "webhook: a flood is limited, and does not keep the buyer out", "[http][provider]") {
  int accepted = 0;
  for (int i = 0; i < 500; ++i)
    accepted += webhook(id).status == 200 ? 1 : 0;
  CHECK(accepted == 500);
  CHECK(webhook(id).problem() == "429 TOO_MANY_REQUESTS");
  CHECK(reservation().text("/state") == "PAYING");
  CHECK(node.get(approval()).status == 303);
  CHECK(becomes("CONFIRMED"));
}

TEST_CASE_METHOD(toss_sale, "provider routes: the block list does not apply", "[http][provider]") {
  node.admin("POST", "/blocklist", R"({"client":"203.0.113.9"})");
  CHECK(node.get(approval(), {}, {{"X-Forwarded-For", "203.0.113.9"}}).status == 303);
  CHECK(becomes("CONFIRMED"));
}

} // namespace provider_routes_test
