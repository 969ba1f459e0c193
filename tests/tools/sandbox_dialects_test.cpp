// The sandbox's Stripe and Toss Payments dialects, without sockets or a clock. tests/e2e/payments/stripe_sdk_test.py checks the
// same API with Stripe's SDK.
#include "sandbox-provider/dialects/form.hpp"
#include "sandbox-provider/dialects/provider.hpp"
#include "sandbox-provider/dialects/webhooks.hpp"
#include "sandbox-provider/dialects/words.hpp"

#include <catch2/catch.hpp>

namespace sandbox_dialects_test {

using namespace sluice;
using namespace sluice::sandbox::dialects;
using namespace std::chrono_literals;

namespace {

constexpr std::int64_t start_seconds = 1'893'456'000; // 2030-01-01T09:00:00+09:00

struct result_of_call : api_reply {
  /// The value at a dotted path of the body, as text.
  std::string operator[](std::string_view path) const {
    auto parsed = json::parse_json(body, {.values_max = body.size()});
    REQUIRE(parsed);
    const auto* at = &*parsed;
    for (auto name : split(path, '.')) {
      if (name == "size")
        return std::to_string(at->items.size());
      at = at->is == json::document::kind::array ? &at->items.at(std::stoul(std::string{name})) : at->find(name);
      if (at == nullptr)
        return "(absent)";
    }
    return at->is == json::document::kind::string ? at->text : json::canonical_json(*at);
  }

  bool says(std::string_view text) const { return body.find(text) != std::string::npos; }
};

std::string session_form(const std::string& more = {}) {
  return "mode=payment&client_reference_id=order-1&success_url=https://shop.example/paid?s={CHECKOUT_SESSION_ID}"
         "&cancel_url=https://shop.example/back&line_items[0][quantity]=2&line_items[0][price_data][currency]=eur"
         "&line_items[0][price_data][unit_amount]=2500&line_items[0][price_data][product_data][name]=Concert"
         "&payment_intent_data[capture_method]=manual&" +
         more;
}

std::string window_json(const std::string& order_id = "order-1", const std::string& more = R"("amount":5000)") {
  return R"({"method":"CARD","orderName":"Concert","successUrl":"https://shop.example/r?result=success",)"
         R"("failUrl":"https://shop.example/r","orderId":")" +
         order_id + "\"," + more + "}";
}

class account {
public:
  wall_time now = wall_time_from_ms(start_seconds * 1'000);

  store& state() { return provider_.state(); }

  result_of_call send(const api_request& request) {
    result_of_call reply{provider_.handle(request, now)};
    save();
    return reply;
  }

  result_of_call get(const std::string& path, const std::string& query = {}) {
    return send({"GET", path, query, {}, key_for(path)});
  }

  result_of_call post(const std::string& path, const std::string& body = {}, const std::string& key = {}) {
    const auto* type = path.starts_with("/v1/") ? "application/x-www-form-urlencoded" : "application/json";
    return send({"POST", path, {}, body, key_for(path), key, type});
  }

  void set(const std::string& json) { REQUIRE(post("/sandbox/habits", json).status == 200); }

  void fault(const std::string& step, const std::string& kind) {
    REQUIRE(post("/sandbox/faults", R"({"step":")" + step + R"(","fault":")" + kind + "\"}").status == 200);
  }

  /// Where the button leads; empty if it is refused.
  std::string press(const std::string& id, const std::string& button) {
    return post("/pay/" + id, "action=" + button).headers["Location"];
  }

  std::string open_session(const std::string& more = {}) {
    return post("/v1/checkout/sessions", session_form(more))["id"];
  }

  std::string authorised_intent() {
    auto id = open_session();
    press(id, "pay");
    return get("/v1/checkout/sessions/" + id)["payment_intent"];
  }

  std::string captured_intent() {
    auto id = authorised_intent();
    REQUIRE(post("/v1/payment_intents/" + id + "/capture").status == 200);
    return id;
  }

  result_of_call confirm(const std::string& payment_key, const std::string& amount = "5000",
                         const std::string& key = {}) {
    return post("/toss/v1/payments/confirm",
                R"({"orderId":"order-1","paymentKey":")" + payment_key + R"(","amount":)" + amount + "}", key);
  }

  std::string ledger(const std::string& field) { return get("/sandbox/payments")["payments.0." + field]; }

  void restart() {
    save();
    provider_ = provider{"http://sandbox.test", "salt" + std::to_string(journal_.size())};
    for (const auto& line : journal_)
      REQUIRE(state().replay(line));
  }

private:
  static std::string key_for(const std::string& path) {
    return path.starts_with("/toss/") ? "Basic dGVzdF9za194Og==" : "Bearer sk_test_x"; // "test_sk_x:"
  }

  void save() {
    if (auto line = state().take_changes(); !line.empty())
      journal_.push_back(std::move(line));
  }

  provider provider_{"http://sandbox.test", "salt"};
  std::vector<std::string> journal_;
};

} // namespace

TEST_CASE("sandbox dialects: Managed Payments refuses a session that does not turn it off", "[tools][sandbox]") {
  account a;
  CHECK(a.post("/v1/checkout/sessions", session_form("managed_payments[enabled]=true")).status == 400);
  a.set(R"({"managedPayments":true})");
  CHECK(a.post("/v1/checkout/sessions", session_form()).says("Managed Payments"));
  CHECK(a.post("/v1/checkout/sessions", session_form("managed_payments[enabled]=false")).status == 200);
}

TEST_CASE("sandbox dialects: forms have nested keys, and malformed ones are refused", "[tools][sandbox]") {
  auto form = parse_form("a%5Bb%5D[0]=x+y%2B&c[]=1&c[]=2&d&e=1&e=2");
  REQUIRE(form);
  CHECK(json::canonical_json(*form) == R"({"a":{"b":{"0":"x y+"}},"c":{"0":"1","1":"2"},"d":"","e":"2"})");
  for (const auto* bad : {"a=%", "a=%zz", "a=%ff", "a=%00", "=1", "a[=1", "a]=1", "a[b]c=1", "[a]=1", "a=1&a[b]=2",
                          "a[b]=1&a=2", "a[1][2][3][4][5][6][7][8]=1"}) {
    INFO(bad);
    CHECK_FALSE(parse_form(bad));
  }
}

TEST_CASE("sandbox dialects: Stripe refuses a wrong session and creates nothing", "[tools][sandbox]") {
  account a;
  std::string many_keys;
  for (int i = 0; i < 51; ++i)
    many_keys.append("&metadata[k").append(std::to_string(i)).append("]=v");
  const std::vector<std::pair<std::string, std::string>> cases{
      {"colour=red", "Received unknown parameter: colour"},
      {"payment_method_types[0]=card", "no longer supported"},
      {"customer=cus_1", "does not implement"},
      {"payment_intent_data[capture_method]=later", "payment_intent_data[capture_method]"},
      {"line_items[0][price_data][unit_amount]=25.5", "parameter_invalid_integer"},
      {"line_items[0][price_data][unit_amount]=24", "amount_too_small"},
      {"line_items[0][price_data][unit_amount]=50000000", "amount_too_large"},
      {"line_items[0][price_data][currency]=EUR", "lower case"},
      {"line_items[0][price_data][currency]=isk&line_items[0][price_data][unit_amount]=550", "divisible by 100"},
      {"line_items[2][quantity]=1", "Invalid array"},
      {"client_reference_id=", "parameter_invalid_empty"},
      {"success_url=https://shop.example/%0d%0aX:y", "url_invalid"},
      {"cancel_url=javascript:alert(1)", "url_invalid"},
      {"expires_at=" + std::to_string(start_seconds + 1'799), "expires_at"},
      {"expires_at=" + std::to_string(start_seconds + 86'401), "expires_at"},
      {"metadata[k]=" + std::string(501, 'v'), "at most 500"},
      {"payment_intent_data[metadata][" + std::string(41, 'k') + "]=v", "up to 40"},
      {many_keys, "up to 50"},
      {"expand[0]=status", "cannot be expanded"},
  };
  for (const auto& [more, expected] : cases) {
    auto reply = a.post("/v1/checkout/sessions", session_form(more));
    INFO(more << " gave " << reply.body);
    CHECK(reply.status == 400);
    CHECK(reply.says(expected));
  }
  CHECK(a.post("/v1/checkout/sessions", "mode=payment")["error.code"] == "parameter_missing");
  CHECK(a.state().checkouts().empty());
  auto at_limits = "metadata[k]=" + std::string(500, 'v') + "&expires_at=" + std::to_string(start_seconds + 1'800);
  CHECK(a.post("/v1/checkout/sessions", session_form(at_limits)).status == 200);
}

TEST_CASE("sandbox dialects: Stripe's page stays open after a decline and during 3-D Secure", "[tools][sandbox]") {
  account a;
  auto id = a.open_session();
  auto session = [&] { return a.get("/v1/checkout/sessions/" + id, "expand[]=payment_intent"); };
  CHECK(session()["payment_intent"] == "null");
  CHECK(a.press(id, "approve").empty());
  CHECK(a.press(id, "back") == "https://shop.example/back");
  CHECK(a.press(id, "decline") == "http://sandbox.test/pay/" + id);
  CHECK(session()["payment_intent.last_payment_error.code"] == "card_declined");
  CHECK(a.post("/v1/payment_intents/" + session()["payment_intent.id"] + "/cancel").says("expiring"));
  a.press(id, "challenge");
  CHECK(session()["payment_intent.status"] == "requires_action");
  CHECK(session()["status"] == "open");
  CHECK(a.press(id, "approve") == "https://shop.example/paid?s=" + id);
  CHECK(session()["status"] == "complete");
  CHECK(session()["payment_status"] == "unpaid");
  CHECK(session()["payment_intent.amount_capturable"] == "5000");
  CHECK(a.post("/pay/" + id, "action=pay").status == 409);
  CHECK(a.post("/v1/checkout/sessions/" + id + "/expire").status == 400);
}

TEST_CASE("sandbox dialects: the page shows the merchant's text as text", "[tools][sandbox]") {
  account a;
  auto page = a.get("/pay/" + a.open_session("line_items[0][price_data][product_data][name]=<script>\"%26"));
  CHECK(page.says("&#60;script&#62;&#34;&#38;"));
  CHECK_FALSE(page.says("<script"));
  CHECK(page.says("No money is charged"));
  CHECK(page.says(">50.00 EUR<"));
  CHECK(a.get("/pay/" + a.post("/toss/v1/payments", window_json())["paymentKey"]).says(">5000 KRW<"));
  CHECK(a.get("/pay/nothing").status == 404);
}

TEST_CASE("sandbox dialects: pages and authorisations run out", "[tools][sandbox]") {
  account a;
  auto intent = a.authorised_intent();
  auto unpaid = a.open_session();
  auto window = a.post("/toss/v1/payments", window_json())["paymentKey"];
  a.press(window, "pay");
  a.now += 10min;
  CHECK(a.confirm(window)["code"] == "NOT_FOUND_PAYMENT_SESSION");
  a.now += 24h;
  CHECK(a.press(unpaid, "pay").empty());
  CHECK(a.get("/v1/checkout/sessions/" + unpaid)["status"] == "expired");
  CHECK(a.get("/v1/payment_intents/" + intent)["status"] == "requires_capture");
  a.now += 6 * 24h;
  CHECK(a.post("/v1/payment_intents/" + intent + "/capture")["error.code"] == "payment_intent_unexpected_state");
}

TEST_CASE("sandbox dialects: Stripe's keys replay responses and errors for a day", "[tools][sandbox]") {
  account a;
  auto capture = "/v1/payment_intents/" + a.authorised_intent() + "/capture";
  SECTION("a stored 500 outlasts its fault and a restart") {
    a.fault("capture", "stored-500");
    CHECK(a.post(capture, {}, "k").status == 500);
    a.restart();
    auto again = a.post(capture, {}, "k");
    CHECK(again.status == 500);
    CHECK(again.headers["Stripe-Should-Retry"] == "false");
    CHECK(a.ledger("captures") == "0");
    CHECK(a.post(capture, {}, "other").status == 200);
  }
  SECTION("a lost answer is replayed, to the same parameters only") {
    a.fault("capture", "lost-answer");
    CHECK(a.post(capture, {}, "k").travels == transport::cut);
    CHECK(a.post(capture, {}, "k")["status"] == "succeeded");
    CHECK(a.post(capture, "amount_to_capture=1", "k")["error.type"] == "idempotency_error");
    a.now += 24h;
    CHECK(a.post(capture, {}, "k")["error.code"] == "payment_intent_unexpected_state");
  }
  SECTION("refusals before the work begins are not stored") {
    CHECK(a.post(capture, "colour=red", "k").status == 400);
    for (const auto* kind : {"429", "503", "in-progress", "not-found", "lost-request"}) {
      a.fault("any", kind);
      CHECK(a.post(capture, {}, "k").status >= 400);
    }
    CHECK(a.post(capture, {}, "k").status == 200);
  }
  CHECK(a.ledger("captures") == "1");
}

TEST_CASE("sandbox dialects: Stripe's refunds never exceed the capture", "[tools][sandbox]") {
  account a;
  auto intent = "payment_intent=" + a.captured_intent();
  a.set(R"({"refunds":"pending"})");
  CHECK(a.post("/v1/refunds", intent + "&amount=2000")["status"] == "pending");
  CHECK(a.post("/v1/refunds", intent + "&amount=3001")["error.param"] == "amount");
  CHECK(a.post("/sandbox/payments/order-1/settle-refund", R"({"status":"succeeded"})")["net"] == "3000");
  CHECK(a.post("/sandbox/payments/order-1/settle-refund", R"({"status":"failed"})")["net"] == "5000");
  CHECK(a.post("/sandbox/payments/order-1/settle-refund", R"({"status":"succeeded"})").status == 400);
  a.set(R"({"refunds":"refuse"})");
  CHECK(a.post("/v1/refunds", intent)["error.code"] == "charge_not_refundable");
  a.set(R"({"refunds":"succeed"})");
  a.post("/sandbox/payments/order-1/dispute", R"({"status":"warning_needs_response"})");
  CHECK(a.get("/v1/disputes")["data.0.is_charge_refundable"] == "true");
  CHECK(a.post("/sandbox/payments/order-1/dispute")["dispute"] == "needs_response");
  a.post("/sandbox/payments/order-1/dispute", R"({"status":"lost"})");
  CHECK(a.post("/v1/refunds", intent)["error.code"] == "charge_disputed");
  a.post("/sandbox/payments/order-1/dispute", R"({"status":"won"})");
  CHECK(a.post("/sandbox/payments/order-1/refund", R"({"amount":1000})")["refunded"] == "1000");
  CHECK(a.post("/v1/refunds", intent)["amount"] == "4000");
  CHECK(a.post("/v1/refunds", intent)["error.code"] == "charge_already_refunded");
  CHECK(a.ledger("state") == "REFUNDED");
}

TEST_CASE("sandbox dialects: a Stripe key that may not list payments still reads its sessions", "[tools][sandbox]") {
  account a;
  a.fault("list", "forbidden");
  CHECK(a.get("/v1/checkout/sessions", "limit=1").status == 200);
  CHECK(a.get("/v1/checkout/sessions", "expand[]=data.payment_intent").status == 403);
}

TEST_CASE("sandbox dialects: Stripe's lists are newest first, page both ways, and can lag", "[tools][sandbox]") {
  account a;
  std::vector<std::string> ids;
  for (int i = 0; i < 3; ++i, a.now += 1s)
    ids.push_back(a.open_session());
  auto list = [&](const std::string& query) { return a.get("/v1/checkout/sessions", query); };
  CHECK(list("limit=2")["data.1.id"] == ids[1]);
  CHECK(list("limit=2")["has_more"] == "true");
  CHECK(list("starting_after=" + ids[1])["data.0.id"] == ids[0]);
  CHECK(list("limit=1&starting_after=" + ids[1])["has_more"] == "false");
  CHECK(list("ending_before=" + ids[0])["data.0.id"] == ids[2]);
  CHECK(list("created[gt]=" + std::to_string(start_seconds))["data.size"] == "2");
  CHECK(list("created[lte]=" + std::to_string(start_seconds))["data.size"] == "1");
  for (const auto* bad : {"limit=101", "starting_after=cs_none", "expand[]=payment_intent",
                          "expand[]=data.payment_intent.latest_charge.payment_intent.latest_charge"})
    CHECK(list(bad).status == 400);
  a.press(ids[0], "pay");
  CHECK(a.get("/v1/events", "type=payment_intent.*")["data.size"] == "2");
  CHECK(a.get("/v1/events", "types[]=checkout.session.completed")["data.0.data.object.id"] == ids[0]);
  a.set(R"({"listLagMs":2000})");
  CHECK(list("")["data.size"] == "2");
  CHECK(a.get("/v1/events")["data.size"] == "0");
}

TEST_CASE("sandbox dialects: rate limits hold for the account and for each endpoint", "[tools][sandbox]") {
  account a;
  a.set(R"({"callsPerSecond":3,"endpointCallsPerSecond":2})");
  CHECK(a.get("/v1/balance").status == 200);
  CHECK(a.get("/v1/balance").status == 200);
  auto limited = a.get("/v1/balance");
  CHECK(limited.headers == text_map{{"Stripe-Rate-Limited-Reason", "endpoint-rate"}});
  CHECK(a.get("/v1/events").status == 200);
  CHECK(a.get("/v1/events").headers["Stripe-Rate-Limited-Reason"] == "global-rate");
  CHECK(a.get("/toss/v1/payments/orders/none").status == 404);
  a.now += 500ms;
  CHECK(a.get("/v1/balance").status == 200);
  CHECK(a.get("/v1/balance").status == 429);
  CHECK(a.get("/sandbox/calls").says(R"("endpoint":"GET /v1/balance","step":"other","calls":5,"limited":2)"));
}

TEST_CASE("sandbox dialects: only test keys work, until they are revoked", "[tools][sandbox]") {
  account a;
  CHECK(a.send({"GET", "/v1/balance", {}, {}, "Bearer sk_live_x"}).status == 401);
  CHECK(a.send({"GET", "/toss/v1/payments/x", {}, {}, "Basic dGVzdF9za194"}).status == 401); // without the colon
  a.set(R"({"revokedKey":"sk_test_old"})");
  CHECK(a.send({"GET", "/v1/balance", {}, {}, "Bearer sk_test_old"}).status == 401);
  CHECK(a.get("/v1/balance").status == 200);
  a.set(R"({"keyRevoked":true})");
  a.restart();
  CHECK(a.get("/v1/balance").status == 401);
  CHECK(a.get("/toss/v1/payments/x")["code"] == "UNAUTHORIZED_KEY");
  CHECK(a.post("/sandbox/habits", R"({"keyRevoked":false,"webhooks":"sometimes"})").status == 422);
  CHECK(a.get("/v1/balance").status == 401);
  a.send({"DELETE", "/sandbox/habits"});
  CHECK(a.get("/v1/balance").status == 200);
  CHECK_FALSE(a.get("/sandbox/requests").says("sk_test"));
}

TEST_CASE("sandbox dialects: a payment can land just before an expire, and can be wrong", "[tools][sandbox]") {
  account a;
  auto session = "/v1/checkout/sessions/" + a.open_session();
  a.set(R"({"amountOffBy":-1,"currency":"usd","livemode":true})");
  a.fault("expire", "pay-first");
  CHECK(a.post(session + "/expire").status == 400);
  auto intent = a.post("/v1/payment_intents/" + a.get(session)["payment_intent"] + "/cancel");
  CHECK(intent["status"] == "canceled");
  CHECK(intent["amount"] == "4999");
  CHECK(intent["currency"] == "usd");
  CHECK(intent["livemode"] == "true");
}

TEST_CASE("sandbox dialects: Toss takes the money at confirm, and cancels it in parts", "[tools][sandbox]") {
  account a;
  auto key = a.post("/toss/v1/payments", window_json())["paymentKey"];
  auto cancel = [&](const std::string& amount, const std::string& once = {}) {
    return a.post("/toss/v1/payments/" + key + "/cancel", R"({"cancelReason":"r","cancelAmount":)" + amount + "}",
                  once);
  };
  CHECK(a.confirm(key)["code"] == "NOT_FOUND_PAYMENT_SESSION");
  CHECK(a.press(key, "pay") ==
        "https://shop.example/r?result=success&orderId=order-1&paymentKey=" + key + "&amount=5000");
  CHECK(a.get("/toss/v1/payments/orders/order-1")["status"] == "IN_PROGRESS");
  a.set(R"({"readsUnapproved":false})");
  CHECK(a.get("/toss/v1/payments/" + key)["code"] == "NOT_FOUND_PAYMENT");
  CHECK(cancel("1")["code"] == "NOT_CANCELABLE_PAYMENT");
  CHECK(a.confirm(key, "4999").status == 403);
  CHECK(a.confirm(key, "5000", "k")["approvedAt"] == "2030-01-01T09:00:00+09:00");
  CHECK(a.confirm(key)["code"] == "ALREADY_PROCESSED_PAYMENT");
  CHECK(a.post("/toss/v1/payments", window_json())["code"] == "DUPLICATED_ORDER_ID");
  a.now += 1h;
  CHECK(cancel("2000", "k")["balanceAmount"] == "3000");
  CHECK(cancel("1000", "k")["balanceAmount"] == "3000"); // replayed: the body is not compared
  CHECK(cancel("3001")["code"] == "NOT_CANCELABLE_AMOUNT");
  CHECK(cancel("3000")["status"] == "PARTIAL_CANCELED");
  CHECK(cancel("1")["code"] == "ALREADY_CANCELED_PAYMENT");

  auto list = [&](const std::string& query) { return a.get("/toss/v1/transactions", "endDate=2030-01-02&" + query); };
  CHECK(list("startDate=2030-01-01T09:00:01")["size"] == "2");
  auto first = list("startDate=2030-01-01&limit=1");
  CHECK(first["0.status"] == "DONE");
  CHECK(list("startDate=2030-01-01&startingAfter=" + first["0.transactionKey"])["0.amount"] == "2000");
  CHECK(list("startDate=yesterday").status == 400);
}

TEST_CASE("sandbox dialects: Toss refuses a wrong window, and can decline at confirm", "[tools][sandbox]") {
  account a;
  for (const auto& body :
       {window_json("short"), window_json("with space"), window_json("order-1", R"("amount":99)"),
        window_json("order-1", R"("amount":5000,"currency":"EUR")"), window_json("order-1", R"("amount":5000,"x":1)"),
        window_json("order-1", R"("amount":5000,"metadata":{"a":"","b":"","c":"","d":"","e":"","f":""})")})
    CHECK(a.post("/toss/v1/payments", body).status == 400);
  auto key = a.post("/toss/v1/payments", window_json())["paymentKey"];
  CHECK(a.press(key, "back").starts_with("https://shop.example/r?code=PAY_PROCESS_CANCELED&message=%"));
  a.press(key, "no-funds");
  CHECK(a.confirm(key)["code"] == "REJECT_CARD_PAYMENT");
  CHECK(a.get("/toss/v1/payments/" + key)["status"] == "ABORTED");
  CHECK(a.ledger("captured") == "0");
}

TEST_CASE("sandbox dialects: webhooks are retried, and follow the habits", "[tools][sandbox]") {
  account a;
  auto add = [&](const std::string& url) {
    return a.post("/sandbox/webhook-endpoints", R"({"dialect":"stripe","secret":"s","url":")" + url + "\"}").status;
  };
  CHECK(add("http://shop.example/hook") == 422);
  CHECK(add("http://127.0.0.1.shop.example/hook") == 422);
  REQUIRE(add("http://127.0.0.1:9/hook") == 204);
  webhook_queue queue;
  auto due = [&] { return queue.take_due(a.state(), a.now); };
  SECTION("a failed delivery is repeated, after a restart too") {
    a.authorised_intent();
    auto calls = due();
    REQUIRE(calls.size() == 4);
    CHECK(calls[0].headers.at(1).starts_with("Stripe-Signature: t=1893456000,v1="));
    CHECK(due().empty());
    for (const auto& call : calls)
      queue.finished(a.state(), call.delivery_number, call.delivery_number == 2 ? 500 : 200, a.now);
    a.restart();
    CHECK(due().empty());
    a.now += 1s;
    CHECK(due().at(0).body == calls[1].body);
  }
  SECTION("none") {
    a.set(R"({"webhooks":"none"})");
    a.authorised_intent();
    CHECK(due().empty());
  }
  SECTION("double and late") {
    a.set(R"({"webhooks":"double","webhookDelayMs":5000})");
    a.authorised_intent();
    CHECK(due().empty());
    a.now += 5s;
    CHECK(due().size() == 8);
  }
  SECTION("held, then newest first") {
    a.set(R"({"webhooks":"held"})");
    a.authorised_intent();
    CHECK(due().empty());
    a.set(R"({"webhooks":"reversed"})");
    auto calls = due();
    REQUIRE(calls.size() == 1);
    CHECK(calls[0].body.find("checkout.session.completed") != std::string::npos);
  }
}

TEST_CASE("sandbox dialects: the journal restores every object", "[tools][sandbox]") {
  account a;
  auto intent = a.captured_intent();
  a.post("/v1/refunds", "payment_intent=" + intent + "&amount=100&metadata[n]=1");
  a.post("/sandbox/payments/order-1/dispute");
  auto unpaid = a.open_session("metadata[k]=v&locale=ko");
  auto everything = [&] {
    return a.get("/v1/checkout/sessions", "expand[]=data.payment_intent.latest_charge.refunds").body +
           a.get("/v1/events", "limit=100").body + a.get("/v1/disputes").body + a.get("/sandbox/payments").body;
  };
  auto before = everything();
  a.restart();
  CHECK(everything() == before);
  CHECK_FALSE(a.press(unpaid, "pay").empty());
  CHECK_FALSE(a.state().replay(R"({"checkouts":[{"num)"));
}

} // namespace sandbox_dialects_test
