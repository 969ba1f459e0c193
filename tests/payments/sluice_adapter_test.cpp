// Sluice's own provider protocol: its requests, and what its answers mean.
#include "payments/adapter_fixture.hpp"

#include <catch2/catch.hpp>

namespace sluice_adapter_test {

using namespace sluice;
using namespace sluice::test::adapter_fixture;
using namespace std::chrono_literals;
using domain::call_fault;
using domain::charge_step;
using domain::payment_state;
using outcome = domain::list_page::outcome;

namespace {

std::unique_ptr<payments::adapter> dialect(const std::string& secret = {}) {
  return payments::make_adapter(account_of(payments::provider_kind::sluice, "http://bank:1", secret));
}

payments::http_call call_for(const actors::provider_request& r) {
  auto call = dialect()->request(r);
  REQUIRE(call);
  return *call;
}

domain::provider_answer heard(unsigned status, const std::string& body, const std::string& retry_after = {}) {
  return dialect()->answer(act(charge_step::capture), reply(status, body, {{"retry-after", retry_after}}), now);
}

domain::provider_answer read_as(const std::string& body) {
  return dialect()->answer(as_read(act(charge_step::refund)), reply(200, body), now);
}

domain::list_page page_of(unsigned status, const std::string& body, const std::string& cursor = {}) {
  return dialect()->answer(domain::list_query{{}, "show.1", {}, {}, cursor}, reply(status, body), now);
}

} // namespace

TEST_CASE("sluice adapter: the requests of the released protocol are unchanged", "[payments][adapter]") {
  auto r = act(charge_step::authorise);
  r.card = "tok_1";
  r.metadata = "sale=show.1; seats=A-1";
  auto call = call_for(r);
  CHECK(call.method == "POST");
  CHECK(call.target == "/v1/payments/" + reference() + "/authorise");
  CHECK(call.headers == std::vector<std::string>{"Accept: application/json", "Sluice-Metadata: sale=show.1; seats=A-1",
                                                 "Content-Type: application/json",
                                                 "Idempotency-Key: " + reference() + "-authorise"});
  CHECK(call.body == R"({"amount":5000,"currency":"EUR","card":"tok_1"})");
  for (auto [step, verb] :
       {std::pair{charge_step::capture, "capture"}, {charge_step::cancel, "void"}, {charge_step::refund, "refund"}}) {
    call = call_for(act(step));
    CHECK(call.target == "/v1/payments/" + reference() + "/" + verb);
    CHECK(header(call, "Idempotency-Key") == reference() + "-" + verb);
    CHECK(call.body == R"({"amount":5000,"currency":"EUR"})");
  }
  call = call_for(as_read(r));
  CHECK(call.method + " " + call.target == "GET /v1/payments/" + reference());
  CHECK(call.headers == std::vector<std::string>{"Accept: application/json"});
  CHECK(dialect()->probe().target == "/v1/payments/" + std::string(32, 'a'));
  CHECK_FALSE(dialect()->request(act(charge_step::open)));
}

TEST_CASE("sluice adapter: every request carries the credential", "[payments][adapter]") {
  auto with_secret = dialect("s3cret");
  auto token = act(charge_step::authorise);
  token.makes_token = true;
  for (const auto& call : {*with_secret->request(act(charge_step::capture)), *with_secret->request(token),
                           with_secret->request(domain::list_query{}), with_secret->probe()})
    CHECK(header(call, "Authorization") == "Bearer s3cret");
}

TEST_CASE("sluice adapter: a generation changes the key of a capture, and never that of a refund record",
          "[payments][adapter]") {
  auto key_of = [](charge_step step, std::uint32_t generation, std::uint32_t number) {
    auto r = act(step);
    r.details.generation = generation;
    r.details.refund_number = number;
    return header(call_for(r), "Idempotency-Key").substr(reference().size());
  };
  CHECK(key_of(charge_step::capture, 2, 0) == "-capture-g2");
  CHECK(key_of(charge_step::cancel, 1, 0) == "-void-g1");
  CHECK(key_of(charge_step::refund, 0, 1) == "-refund");
  CHECK(key_of(charge_step::refund, 3, 2) == "-refund-2");
}

TEST_CASE("sluice adapter: a released adapter is never asked for a partial refund", "[payments][adapter]") {
  CHECK(read_as("{'state':'CAPTURED'}").whole_refunds_only);
  CHECK(read_as("{'state':'CAPTURED','refunds':true}").whole_refunds_only);
  CHECK_FALSE(read_as("{'state':'CAPTURED','refunds':[]}").whole_refunds_only);
  auto call = call_for(as_partial(act(charge_step::refund), 1, 2'000));
  CHECK(call.target == "/v1/partial-refunds");
  CHECK(call.body == json_text("{'reference':'$R','number':1,'amount':2000,'currency':'EUR'}"));
  CHECK(header(call, "Idempotency-Key") == reference() + "-partial-refund-1");
}

TEST_CASE("sluice adapter: a read tells what is left of a payment", "[payments][adapter]") {
  auto report =
      read_as("{'state':'CAPTURED','amount':5000,'currency':'eur','refunded':2000,'dispute':'LOST','refunds':["
              "{'number':1,'id':'re_1','amount':2000,'state':'SUCCEEDED'},"
              "{'id':'a b','amount':5,'state':'FAILED','code':'CLOSED'},{'number':3}]}")
          .report;
  CHECK(report.amount == 5'000);
  CHECK(report.refunded == 2'000);
  CHECK(report.currency == "EUR");
  CHECK(report.dispute == domain::dispute_state::lost);
  CHECK(report.refunds == std::vector<domain::refund_report>{{"re_1", 1, 2'000, domain::refund_state::succeeded},
                                                             {"", 0, 5, domain::refund_state::failed, "CLOSED"}});
  CHECK(read_as("{'state':'CAPTURED','amount':3000}").report.amount == 3'000);
  CHECK_FALSE(read_as("{'state':'CAPTURED','amount':0}").report.amount);
  CHECK_FALSE(read_as("{'state':'CAPTURED','amount':-1}").report.amount);
  CHECK(read_as("{'state':'DISPUTED'}").state_text == "DISPUTED");
}

TEST_CASE("sluice adapter: only the provider's own state counts", "[payments][adapter]") {
  CHECK(heard(200, "{'state':'CAPTURED'}").payment == payment_state::captured);
  CHECK(heard(409, "{'state':'CAPTURED','code':'ALREADY_CAPTURED'}").payment == payment_state::captured);
  CHECK(heard(409, "{'state':'CAPTURED','code':'ALREADY_CAPTURED'}").reason == "ALREADY_CAPTURED");
  CHECK(heard(404, "{'state':'NONE'}").payment == payment_state::none);
  CHECK(heard(404, "{'code':'UNKNOWN_PAYMENT'}").payment == payment_state::none);
  for (const char* nonsense : {"<html>404 Not Found</html>", "", "{}", "[]", "null", "{'state':7}", "{'state':'OPEN'}",
                               "{'state':'captured'}", "{'state':null}", "{'error':'not found'}"}) {
    CHECK_FALSE(heard(404, nonsense).payment);
    CHECK_FALSE(heard(200, nonsense).payment);
  }
  CHECK(heard(200, "{'reference':'$R','state':'CAPTURED'}").payment == payment_state::captured);
  CHECK_FALSE(heard(200, "{'reference':'another','state':'CAPTURED'}").payment);
}

TEST_CASE("sluice adapter: statuses become faults", "[payments][adapter]") {
  CHECK(heard(402, "{'state':'AUTHORISED'}").is_final);
  CHECK_FALSE(heard(402, "<html>").is_final);
  CHECK(heard(429, "").fault == call_fault::busy);
  CHECK(heard(401, "{}").fault == call_fault::key_refused);
  CHECK(heard(403, "{'state':'DECLINED'}").fault == call_fault::none);
  CHECK(heard(500, "{'code':'INTERNAL_ERROR'}").fault == call_fault::stored_error);
  CHECK(heard(502, "").fault == call_fault::none);
}

TEST_CASE("sluice adapter: Retry-After is read as seconds or as a date", "[payments][adapter]") {
  CHECK(heard(429, "{}", "3").come_back == 3s);
  CHECK(heard(429, "{}", "9223372036854775807").come_back == 24h);
  CHECK(heard(503, "", "Fri, 15 Jan 2027 08:00:30 GMT").come_back == 30s);
  CHECK(heard(503, "", "Fri, 15 Jan 2027 07:00:00 GMT").come_back == 0s);
  CHECK(heard(503, "", "soon").come_back == 0s);
  CHECK(heard(429, "", "").come_back > 0s);
  CHECK(heard(200, "{'state':'CAPTURED'}", "3").come_back == 0s);
}

TEST_CASE("sluice adapter: a token has a call of its own, and nothing else is taken for one", "[payments][adapter]") {
  auto r = act(charge_step::authorise);
  r.makes_token = true;
  r.card = "4242424242424242";
  CHECK(call_for(r).target == "/v1/tokens");
  CHECK(call_for(r).body == R"({"card":"4242424242424242"})");
  auto token = [&](unsigned status, const std::string& body) {
    auto a = dialect()->answer(r, reply(status, body), now);
    CHECK_FALSE(a.is_told());
    return a.token;
  };
  CHECK(token(201, "{'token':'tok_1'}") == "tok_1");
  CHECK(token(404, "{'token':'tok_1'}").empty());
  CHECK(token(200, "{'state':'AUTHORISED'}").empty());
  CHECK(token(200, "<html>").empty());
}

TEST_CASE("sluice adapter: the list has the sale's payments, also those in an unknown state", "[payments][adapter]") {
  CHECK(dialect()->request(domain::list_query{{}, "show.1", {}, {}, "a&b c"}).target ==
        "/v1/payments?sale=show.1&after=a%26b%20c");
  auto page = page_of(200, "{'next':100,'payments':["
                           "{'reference':'$R','state':'DISPUTED','amount':30,'metadata':'sale=show.1; seats=A-1'},"
                           "{'reference':'$R','state':'CAPTURED','metadata':'sale=show.10'},"
                           "{'reference':'order-9','state':'CAPTURED','metadata':'sale=show.1'},7,"
                           "{'reference':'$R','state':'CAPTURED','amount':50,'metadata':'sale=show.1'}]}");
  CHECK(page.is == outcome::listed);
  CHECK(page.next == "100");
  REQUIRE(page.payments.size() == 2);
  CHECK_FALSE(page.payments[0].state);
  CHECK(page.payments[0].state_text == "DISPUTED");
  CHECK(page.payments[0].metadata == "sale=show.1; seats=A-1");
  CHECK(page.payments[1].reservation == reservation());
  CHECK(page.payments[1].state == payment_state::captured);
  CHECK(page.payments[1].report.amount == 50);
  CHECK(page_of(200, "{'payments':null}").is == outcome::listed);
  CHECK(page_of(200, "{'payments':[],'next':'x'}", "x").is == outcome::failed);
}

TEST_CASE("sluice adapter: only a definite answer to the first page means that there is no list",
          "[payments][adapter]") {
  for (unsigned status : {404u, 405u, 501u}) {
    CHECK(page_of(status, "").is == outcome::not_offered);
    CHECK(page_of(status, "", "100").is == outcome::failed);
  }
  for (unsigned status : {0u, 200u, 302u, 400u, 401u, 403u, 429u, 500u, 503u}) {
    CHECK(page_of(status, "{}").is == outcome::failed);
    CHECK_FALSE(page_of(status, "{}").failure.empty());
  }
  CHECK(page_of(401, "").fault == call_fault::key_refused);
  CHECK(page_of(429, "").fault == call_fault::busy);
}

} // namespace sluice_adapter_test
