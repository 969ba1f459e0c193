// Stripe's adapter: its requests, what Stripe's answers mean, and webhooks.
#include "base/core/text/percent_encoding.hpp"
#include "payments/adapter_fixture.hpp"

#include "base/crypto/crypto.hpp"
#include "base/json/document.hpp"
#include "services/payments/adapters/request_writing.hpp"
#include "support/source_tree.hpp"

#include <catch2/catch.hpp>

#include <fstream>

namespace stripe_adapter_test {

using namespace sluice;
using namespace sluice::test::adapter_fixture;
using namespace std::chrono_literals;
using domain::call_fault;
using domain::charge_step;
using domain::payment_state;
using kind = domain::list_query::kind;

namespace {

std::unique_ptr<payments::adapter> dialect(const std::string& url = "https://api.stripe.com") {
  auto account = account_of(payments::provider_kind::stripe, url, "sk_test_secret");
  account.webhook_secrets = {"whsec_old", "whsec_new"};
  return payments::make_adapter(account);
}

actors::provider_request step_of(charge_step step, std::optional<payment_state> found = std::nullopt) {
  auto r = act(step);
  if (step != charge_step::open)
    r.details.ref = {"cs_test_1", "pi_1"};
  r.found = found;
  return r;
}

payments::http_call call_for(const actors::provider_request& r) {
  auto call = dialect()->request(r);
  REQUIRE(call);
  return *call;
}

domain::list_query query(kind what, const std::string& cursor = {}) {
  return {what, "", now - 1h, now, cursor};
}

std::string intent(const std::string& status, const std::string& more = {}) {
  return "{'id':'pi_1','object':'payment_intent','amount':5000,'currency':'eur','livemode':false,"
         "'metadata':{'sluice_reservation':'$R'},'status':'" +
         status + "'" + more + "}";
}

std::string session(const std::string& status, const std::string& its_intent = "null",
                    const std::string& url = "https://checkout.stripe.com/c/pay/cs_test_1#fid%2F") {
  return "{'id':'cs_test_1','object':'checkout.session','amount_total':5000,'currency':'eur','livemode':false,"
         "'metadata':{'sluice_reservation':'$R','sluice_2':'ts=A-1','sluice_1':'sale=show.1; sea'},'url':'" +
         url + "','status':'" + status + "','payment_intent':" + its_intent + "}";
}

domain::provider_answer checked(const std::string& body) {
  return dialect()->answer(as_read(step_of(charge_step::check)), reply(200, body), now);
}

domain::provider_answer failed(unsigned status, const std::string& error,
                               std::map<std::string, std::string> headers = {}) {
  return dialect()->answer(step_of(charge_step::capture), reply(status, "{'error':" + error + "}", std::move(headers)),
                           now);
}

std::string event(const std::string& type, const std::string& object, const std::string& more = {}) {
  return "{'id':'evt_1','object':'event','type':'" + type + "','data':{'object':" + object + "}" + more + "}";
}

std::string signature(const std::string& secret, const std::string& body, std::int64_t at = 1'800'000'000) {
  auto mac = crypto::hmac_sha256{secret}.sign(std::to_string(at) + "." + body);
  return hex({reinterpret_cast<const std::uint8_t*>(mac.data()), mac.size()});
}

result<std::optional<reservation_id>> delivered(const std::string& text) {
  auto body = json_text(text);
  return dialect()->read_webhook({body, "t=1800000000,v1=" + signature("whsec_new", body), now});
}

} // namespace

// The SDK's types check that file in tests/e2e/outside.
TEST_CASE("stripe adapter: stripe_requests.jsonl has every request", "[payments][adapter]") {
  auto korean = act(charge_step::open, "KRW");
  korean.details.checkout->language = "ko";
  const std::pair<const char*, payments::http_call> calls[] = {
      {"open", call_for(step_of(charge_step::open))},
      {"open in Korean", call_for(korean)},
      {"read the session", call_for(as_read(step_of(charge_step::check)))},
      {"read the intent", call_for(as_read(step_of(charge_step::refund)))},
      {"capture", call_for(step_of(charge_step::capture))},
      {"expire", call_for(step_of(charge_step::cancel, payment_state::open))},
      {"cancel", call_for(step_of(charge_step::cancel, payment_state::authorised))},
      {"refund a late capture", call_for(step_of(charge_step::refund))},
      {"refund a part", call_for(as_partial(step_of(charge_step::refund), 2, 2'000))},
      {"list", dialect()->request(query(kind::all))},
      {"list, next page", dialect()->request(query(kind::all, "cs_test_1"))},
      {"list disputes", dialect()->request(query(kind::all, "disputes:"))},
      {"list disputes, next page", dialect()->request(query(kind::all, "disputes:du_1"))},
      {"disputes of a payment", dialect()->request(domain::list_query{kind::disputes, {}, {}, {}, {}, "pi_1"})},
      {"changes", dialect()->request(query(kind::changes))},
      {"changes, next page", dialect()->request(query(kind::changes, "evt_1"))},
      {"probe", dialect()->probe()}};
  std::ifstream file{test::source_tree() / "tests/payments/stripe_requests.jsonl"};
  std::string line;
  for (const auto& [name, call] : calls) {
    std::string written;
    json::json_writer w{written};
    w.begin_object().field("name", name).field("method", call.method).field("target", call.target);
    w.field("body", call.body).field("idempotencyKey", header(call, "Idempotency-Key")).end_object();
    std::getline(file, line);
    CHECK(written == line);
    CHECK(header(call, "Authorization") == "Bearer sk_test_secret");
    CHECK(header(call, "Stripe-Version") == "2026-12-16.endive");
  }
  CHECK_FALSE(std::getline(file, line));
}

TEST_CASE("stripe adapter: it takes no card, and sends nothing without an id", "[payments][adapter]") {
  CHECK_FALSE(dialect()->request(step_of(charge_step::authorise)));
  CHECK_FALSE(dialect()->request(act(charge_step::capture)));
  CHECK_FALSE(dialect()->request(as_read(act(charge_step::check))));
  auto r = step_of(charge_step::capture);
  r.details.ref.payment = "../refunds?a";
  CHECK(call_for(r).target == "/v1/payment_intents/..%2Frefunds%3Fa/capture");
}

TEST_CASE("scenario 17: Stripe gets each currency in its own units", "[payments][adapter]") {
  auto sent = [](std::int64_t amount, const std::string& currency) {
    auto r = step_of(charge_step::capture);
    r.amount = amount;
    r.currency = currency;
    auto call = dialect()->request(r);
    return call ? call->body.substr(call->body.find('=') + 1) : call.why().detail;
  };
  CHECK(sent(5'000, "ISK") == "500000");
  CHECK(sent(5'000, "UGX") == "500000");
  CHECK(sent(5'000, "KRW") == "5000");
  CHECK(sent(5'000, "HUF") == "5000");
  CHECK(sent(500'000, "MGA") == "5000");
  CHECK(sent(5'120, "KWD") == "5120");
  CHECK(sent(5'124, "KWD") == "Stripe cannot charge 5.124 KWD; use multiples of 0.010 KWD");
  CHECK(sent(550, "MGA") == "Stripe cannot charge 5.50 MGA; use multiples of 1.00 MGA");
  auto reported = [](const std::string& amount, const std::string& currency) {
    return checked("{'id':'pi_1','object':'payment_intent','status':'requires_capture',"
                   "'metadata':{'sluice_reservation':'$R'},'amount':" +
                   amount + ",'currency':'" + currency + "'}");
  };
  CHECK(reported("500000", "isk").report.amount == 5'000);
  CHECK(reported("5000", "mga").report.amount == 500'000);
  CHECK_FALSE(reported("500001", "isk").payment);
}

TEST_CASE("scenario 17: an amount below Stripe's minimum is doubted", "[payments][adapter]") {
  CHECK_THAT(dialect()->doubt_about(20, "EUR"), Catch::Contains("minimum charge is 0.50 EUR"));
  CHECK(dialect()->doubt_about(50, "EUR").empty());
  CHECK(dialect()->doubt_about(30, "GBP").empty());
  CHECK(dialect()->doubt_about(0, "EUR").empty());
  CHECK_FALSE(dialect()->doubt_about(5'124, "KWD").empty());
}

TEST_CASE("scenario 17: the metadata of 200 seats fits Stripe's limits", "[payments][adapter]") {
  auto r = step_of(charge_step::open);
  r.metadata = many_seats(200, "a-block-with-a-very-long-id");
  auto body = call_for(r).body;
  auto fields = payments::adapters::metadata_fields(r.metadata, 500);
  CHECK(fields.size() < 50);
  std::string joined;
  for (const auto& [key, value] : fields) {
    CHECK(value.size() <= 500);
    auto field = "[" + key + "]=";
    field += percent_encoded(value);
    CHECK_THAT(body, Catch::Contains("&metadata" + field) && Catch::Contains("&payment_intent_data[metadata]" + field));
    joined += value;
  }
  CHECK(joined == r.metadata);
  auto around_space = payments::adapters::metadata_fields("abc; de", 4);
  REQUIRE(around_space.size() == 2);
  CHECK(around_space[1].second == "; de");
}

TEST_CASE("stripe adapter: an opened session gives its id and a link that is safe to follow", "[payments][adapter]") {
  auto opened = [](const std::string& url, const std::string& account = "https://api.stripe.com") {
    return dialect(account)->answer(step_of(charge_step::open), reply(200, session("open", "null", url)), now);
  };
  auto a = opened("https://checkout.stripe.com/c/pay/cs_test_1#fid%2F");
  CHECK(a.payment == payment_state::open);
  CHECK(a.report.ref == domain::provider_ref{"cs_test_1", ""});
  CHECK(a.report.redirect_url == "https://checkout.stripe.com/c/pay/cs_test_1#fid%2F");
  CHECK(a.report.amount == 5'000);
  CHECK(a.report.currency == "EUR");
  CHECK(a.report.mode == domain::account_mode::test);
  CHECK(a.metadata == "sale=show.1; seats=A-1");
  for (const auto& url :
       std::vector<std::string>{"", "javascript:alert(1)", "http://checkout.example/", "http://127.0.0.1:9/pay",
                                "https://a@b.example/", "https://a.example/\\r\\nSet-Cookie:a", "https://a.example/<b>",
                                "https://a.example/" + std::string(3'000, 'a')}) {
    INFO(url);
    CHECK_FALSE(opened(url).payment);
    CHECK(opened(url).fault == call_fault::invalid);
  }
  CHECK(opened("http://127.0.0.1:9/pay/1", "http://127.0.0.1:9").payment == payment_state::open);
  CHECK_FALSE(opened("http://127.0.0.1:10/pay/1", "http://127.0.0.1:9").payment);
  CHECK_FALSE(opened("http://127.0.0.1.example:9/pay/1", "http://127.0.0.1:9").payment);
}

TEST_CASE("stripe adapter: a session and its intent give one state", "[payments][adapter]") {
  CHECK(checked(session("open")).payment == payment_state::open);
  CHECK(checked(session("open", intent("requires_payment_method"))).payment == payment_state::open); // a declined card
  CHECK(checked(session("open", intent("requires_action"))).payment == payment_state::open);
  CHECK(checked(session("complete", intent("requires_capture"))).payment == payment_state::authorised);
  CHECK(checked(session("complete", intent("requires_capture"))).report.ref ==
        domain::provider_ref{"cs_test_1", "pi_1"});
  CHECK(checked(session("expired", intent("requires_capture"))).payment == payment_state::authorised);
  CHECK(checked(session("complete", intent("succeeded"))).payment == payment_state::captured);
  CHECK(checked(session("complete", intent("canceled"))).payment == payment_state::voided);
  CHECK(checked(session("expired", intent("canceled"))).payment == payment_state::expired);
  CHECK_FALSE(checked(session("complete", "'pi_1'")).payment);
  CHECK_FALSE(checked(session("complete", intent("processing"))).payment);
  CHECK(checked(session("complete", intent("processing"))).state_text == "processing");
}

TEST_CASE("stripe adapter: an answer counts only for its own reservation", "[payments][adapter]") {
  auto r = as_read(step_of(charge_step::check));
  r.reservation = reservation(8);
  CHECK_FALSE(dialect()->answer(r, reply(200, intent("succeeded")), now).payment);
  r.reservation = {}; // by Stripe's id alone
  CHECK(dialect()->answer(r, reply(200, intent("succeeded")), now).reservation == reservation());
  CHECK_FALSE(checked("<html>").payment);
}

TEST_CASE("stripe adapter: refunds are known by their numbers, and failed ones do not count", "[payments][adapter]") {
  std::string refunds = "{'id':'re_2','object':'refund','amount':2000,'status':'pending','metadata':{}},"
                        "{'id':'re_1','object':'refund','amount':500,'status':'failed','failure_reason':'declined',"
                        "'metadata':{'sluice_refund':'1'}}";
  auto a = checked(intent("succeeded", ",'latest_charge':{'disputed':true,'amount_refunded':2500,"
                                       "'refunds':{'has_more':false,'data':[" +
                                           refunds + "]}}"));
  CHECK(a.payment == payment_state::captured);
  CHECK(a.report.refunded == 2'000);
  CHECK(a.report.dispute == domain::dispute_state::open);
  CHECK(a.report.refunds ==
        std::vector<domain::refund_report>{{"re_2", 0, 2'000, domain::refund_state::pending},
                                           {"re_1", 1, 500, domain::refund_state::failed, "DECLINED"}});
  CHECK(checked(intent("succeeded", ",'latest_charge':{'amount_refunded':5000,'refunds':{'has_more':true,'data':[" +
                                        refunds + "]}}"))
            .payment == payment_state::refunded);
  auto made = reply(200, "{'id':'re_3','object':'refund','amount':100,'status':'succeeded',"
                         "'metadata':{'sluice_reservation':'$R','sluice_refund':'3'}}");
  a = dialect()->answer(as_partial(step_of(charge_step::refund), 3, 100), made, now);
  CHECK(a.payment == payment_state::captured);
  CHECK(a.report.refunds == std::vector<domain::refund_report>{{"re_3", 3, 100, domain::refund_state::succeeded}});
  CHECK_FALSE(dialect()->answer(as_partial(step_of(charge_step::refund), 4, 100), made, now).payment);
}

TEST_CASE("stripe adapter: errors become faults, and never a state", "[payments][adapter]") {
  CHECK(failed(429, "{'code':'lock_timeout'}").fault == call_fault::busy);
  CHECK(failed(429, "{}").come_back == 0s);
  CHECK(failed(500, "{'type':'api_error'}").fault == call_fault::stored_error);
  CHECK(failed(500, "{'type':'api_error'}", {{"stripe-should-retry", "true"}}).fault == call_fault::none);
  CHECK(failed(400, "{'type':'idempotency_error'}").fault == call_fault::stored_error);
  CHECK(failed(409, "{'type':'idempotency_error','code':'idempotency_key_in_use'}").fault == call_fault::none);
  CHECK(failed(503, "{'type':'api_error'}").fault == call_fault::none);
  CHECK(failed(403, "'by a proxy'").fault == call_fault::none);
  CHECK(failed(402, "{'code':'card_declined'}").is_final);
  auto a = failed(400, "{'code':'payment_intent_unexpected_state','message':'No\\nway','payment_intent':" +
                           intent("canceled") + "}");
  CHECK(a.fault == call_fault::invalid);
  CHECK(a.reason == "PAYMENT_INTENT_UNEXPECTED_STATE");
  CHECK(a.detail == "status 400: payment_intent_unexpected_state: No?way");
  CHECK_FALSE(a.payment);
  a = failed(401, "{'message':'Invalid API Key provided: sk_test_**cret'}");
  CHECK(a.fault == call_fault::key_refused);
  CHECK_THAT(a.detail, !Catch::Contains("sk_test"));
  CHECK_THAT(failed(400, "{'message':'sk_test_secret'}").detail, !Catch::Contains("sk_test"));
  auto missing = reply(404, "{'error':{'code':'resource_missing'}}");
  CHECK(dialect()->answer(as_read(step_of(charge_step::check)), missing, now).payment == payment_state::none);
  CHECK(dialect()->probe_answer(reply(200, "{'object':'list','data':[]}"), now).payment);
  CHECK_FALSE(dialect()->probe_answer(reply(200, "{}"), now).payment);
}

TEST_CASE("stripe adapter: the gravest of a payment's disputes is its state", "[payments][adapter]") {
  using enum domain::dispute_state;
  auto state_of = [](std::initializer_list<std::string> statuses, const std::string& more = {}) {
    std::string data;
    for (const auto& status : statuses)
      data.append(data.empty() ? "" : ",")
          .append("{'id':'du_1','payment_intent':'pi_1','status':'")
          .append(status)
          .append("'")
          .append(more)
          .append("}");
    auto page = dialect()->answer(query(kind::disputes), reply(200, "{'data':[" + data + "],'has_more':false}"), now);
    REQUIRE(page.payments.size() == 1);
    return page.payments[0].report.dispute;
  };
  CHECK(state_of({"warning_needs_response"}) == inquiry);
  CHECK(state_of({"warning_under_review"}, ",'is_charge_refundable':false") == open);
  CHECK(state_of({"appeal_under_review"}) == open);
  CHECK(state_of({"warning_closed", "won"}) == won);
  CHECK(state_of({"won", "needs_response"}) == open);
  CHECK(state_of({"won", "lost", "warning_needs_response"}) == lost);
}

TEST_CASE("stripe adapter: the list ends early if the key may not read disputes", "[payments][adapter]") {
  auto forbidden = reply(403, "{'error':{'type':'invalid_request_error'}}");
  auto page = dialect()->answer(query(kind::all, "disputes:"), forbidden, now);
  CHECK(page.is == domain::list_page::outcome::listed);
  CHECK(page.next.empty());
  CHECK(page.fault == call_fault::key_refused);
  CHECK(dialect()->answer(query(kind::all), forbidden, now).is == domain::list_page::outcome::failed);
}

TEST_CASE("stripe adapter: the list has Sluice's sessions, and then the disputes", "[payments][adapter]") {
  auto listed = [](const std::string& cursor, const std::string& data, const std::string& has_more) {
    return dialect()->answer(query(kind::all, cursor),
                             reply(200, "{'data':[" + data + "],'has_more':" + has_more + "}"), now);
  };
  auto page = listed("", session("open") + ",{'id':'cs_other','object':'checkout.session','metadata':{}}", "true");
  REQUIRE(page.payments.size() == 1);
  CHECK(page.payments[0].is_complete);
  CHECK(page.payments[0].reservation == reservation());
  CHECK(page.payments[0].metadata == "sale=show.1; seats=A-1");
  CHECK(page.next == "cs_other");
  CHECK(listed("cs_other", "", "false").next == "disputes:");
  page = listed("disputes:", "{'id':'du_1','payment_intent':'pi_1','status':'lost'}", "true");
  REQUIRE(page.payments.size() == 1);
  CHECK_FALSE(page.payments[0].is_complete);
  CHECK(page.payments[0].report.dispute == domain::dispute_state::lost);
  CHECK(page.next == "disputes:du_1");
  page = listed("disputes:du_1", "", "false");
  CHECK(page.is == domain::list_page::outcome::listed);
  CHECK(page.next.empty());
  CHECK(listed("", "", "true").is == domain::list_page::outcome::failed);
  CHECK(dialect()->answer(query(kind::all), reply(429, ""), now).fault == call_fault::busy);
}

TEST_CASE("stripe adapter: the change feed names each payment once", "[payments][adapter]") {
  auto events = event("charge.dispute.closed", "{'payment_intent':'pi_1','status':'won'}") + "," +
                event("charge.dispute.created", "{'payment_intent':'pi_1','status':'needs_response'}") + "," +
                event("refund.failed", "{'payment_intent':'pi_2','metadata':{}}") + "," +
                event("payment_intent.succeeded", "{'id':'pi_of_another_shop','metadata':{}}") + "," +
                event("payment_intent.succeeded", intent("succeeded"));
  auto page = dialect()->answer(query(kind::changes), reply(200, "{'has_more':false,'data':[" + events + "]}"), now);
  CHECK(page.next.empty());
  REQUIRE(page.payments.size() == 2);
  CHECK_FALSE(page.payments[0].is_complete);
  CHECK_FALSE(page.payments[0].state);
  CHECK(page.payments[0].reservation == reservation());
  CHECK(page.payments[0].report.dispute == domain::dispute_state::won);
  CHECK_FALSE(page.payments[1].reservation);
  CHECK(page.payments[1].report.ref.payment == "pi_2");
}

TEST_CASE("scenario 11: a webhook needs one right and recent signature", "[payments][adapter]") {
  auto body = json_text(event("checkout.session.completed", session("complete")));
  auto problem = [&](const std::string& signed_as) {
    auto read = dialect()->read_webhook({body, signed_as, now});
    CHECK((read ? *read == reservation() : read.why().code == errc::signature_invalid));
    return read ? std::string{} : read.why().detail;
  };
  std::string at = "t=1800000000";
  CHECK(problem(at + ",v1=" + signature("whsec_old", body)).empty());
  CHECK(problem(at + ",v1=" + signature("whsec_other", body) + ",v1=" + signature("whsec_new", body)).empty());
  CHECK(problem("t=1799999700,v1=" + signature("whsec_new", body, 1'799'999'700)).empty());
  CHECK_THAT(problem("t=1799999699,v1=" + signature("whsec_new", body, 1'799'999'699)), Catch::Contains("clock"));
  CHECK_THAT(problem("t=1800000301,v1=" + signature("whsec_new", body, 1'800'000'301)), Catch::Contains("clock"));
  CHECK_THAT(problem(at + ",v1=" + signature("whsec_other", body)), Catch::Contains("matches no webhook secret"));
  CHECK_THAT(problem(at + ",v1=" + signature("whsec_new", body + " ")), Catch::Contains("matches no webhook secret"));
  CHECK_THAT(problem("t=1800000001,v1=" + signature("whsec_new", body)), Catch::Contains("matches no webhook secret"));
  CHECK_THAT(problem(at + ",v0=" + signature("whsec_new", body)), Catch::Contains("no v1 signature"));
  CHECK_THAT(problem(""), Catch::Contains("missing"));
  auto without_secret = payments::make_adapter(account_of(payments::provider_kind::stripe, "", "sk_test_secret"));
  CHECK_FALSE(without_secret->read_webhook({body, at + ",v1=" + signature("", body), now}));
}

TEST_CASE("scenario 12: a webhook of another shop or type names nothing, and its version does not matter",
          "[payments][adapter]") {
  CHECK_FALSE(*delivered(event("checkout.session.completed", "{'id':'cs_2','client_reference_id':'cart-7'}")));
  CHECK_FALSE(*delivered(event("customer.created", session("open"))));
  CHECK(*delivered(event("checkout.session.completed", "{'metadata':{'sluice_reservation':'$R'}}",
                         ",'api_version':'2099-01-01.zucchini'")) == reservation());
  CHECK(delivered("[").why().code == errc::bad_json);
  CHECK_THAT(delivered(event("checkout.session.completed", session("complete"), ",'livemode':true")).why().detail,
             Catch::Contains("live mode"));
}

TEST_CASE("stripe adapter: a return approves nothing", "[payments][adapter]") {
  auto back = dialect()->read_return(query_of({{"result", "success"}, {"paymentKey", "pi_1"}, {"amount", "5000"}}));
  CHECK_FALSE(back.gave_up);
  CHECK_FALSE(back.approval);
  CHECK(dialect()->read_return(query_of({{"result", "cancel"}})).gave_up);
}

} // namespace stripe_adapter_test
