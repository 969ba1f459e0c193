// What operators are told about a payment account, and about an event file that uses one.
#include "services/payments/account_check.hpp"

#include "services/payments/curl_transport.hpp"
#include "support/fake_accounts.hpp"

#include <catch2/catch.hpp>

namespace account_check_test {

using namespace sluice;
using namespace sluice::payments;
using Catch::Contains;

namespace {

struct checked_account {
  checked_account() {
    account.name = "shop";
    account.provider = provider_kind::stripe;
    account.url = "https://provider.example";
    account.secret = "sk_live_hidden";
    account.webhook_secrets = {"whsec_hidden"};
    account.mode = domain::account_mode::live;
    evidence.public_url = "https://tickets.example";
    evidence.answer.payment = domain::payment_state::none;
    evidence.list = domain::list_page{.is = domain::list_page::outcome::listed};
  }

  /// "failed NAME: DETAIL; FIX", or "warning ...", for each item that is not ok.
  std::string problems() const {
    std::string text;
    for (const auto& item : judge_account(account, evidence))
      if (item.is != check_item::verdict::ok)
        text.append(item.is == check_item::verdict::failed ? "failed " : "warning ")
            .append(item.name + ": " + item.detail + "; " + item.fix + "\n");
    return text;
  }

  void fail_with(net::http_error error, net::connect_obstacle obstacle = net::connect_obstacle::none) {
    net::http_response response;
    response.error = error;
    response.obstacle = obstacle;
    evidence = {evidence.public_url, {{}, failure_of(response), "the cause"}};
  }

  void refuse_with(std::uint32_t status) {
    evidence = {evidence.public_url};
    evidence.answer.status = status;
    evidence.answer.fault = domain::call_fault::key_refused;
  }

  account_settings account;
  check_evidence evidence;
};

domain::event_definition event_on(std::string account, std::int64_t price, std::string currency = "EUR") {
  domain::event_definition d;
  d.payment = std::move(account);
  d.currency = std::move(currency);
  d.categories = {{"free", "Free", 0}, {"seat", "Seat", price}};
  auto& area = d.areas.emplace_back();
  area.category = 1;
  area.capacity = 10;
  return d;
}

} // namespace

TEST_CASE("account check: a sound account passes, and shows its webhook URL but no secret", "[payments]") {
  checked_account c;
  CHECK(c.problems().empty());
  CHECK_THAT(check_json(c.account, c.evidence),
             Contains(R"("ok":true)") && !Contains("hidden") &&
                 Contains(R"("webhookUrl":"https://tickets.example/api/v1/payments/shop/webhook")"));
}

TEST_CASE("account check: each fault is named once, with its fix", "[payments]") {
  using net::http_error;
  checked_account c;
  std::string expected;
  SECTION("DNS") {
    c.fail_with(http_error::unreachable, net::connect_obstacle::dns);
    expected = "failed connection: the DNS lookup failed: the cause";
  }
  SECTION("the proxy") {
    c.account.proxy = "http://proxy.example:3128";
    c.fail_with(http_error::unreachable, net::connect_obstacle::proxy);
    expected = "failed connection: the proxy http://proxy.example:3128";
  }
  SECTION("an untrusted certificate") {
    c.fail_with(http_error::untrusted);
    expected = "set ca-file";
  }
  SECTION("a refused key") {
    c.refuse_with(401);
    expected = "failed key: key refused";
  }
  SECTION("a missing permission") {
    c.refuse_with(403);
    expected = "failed key: the key lacks a permission";
  }
  SECTION("a key that cannot list") {
    c.evidence.list = domain::list_page{.fault = domain::call_fault::key_refused};
    expected = "failed list: the key lacks the permission";
  }
  SECTION("a key that cannot list disputes") {
    c.evidence.list->fault = domain::call_fault::key_refused;
    expected = "warning list: the key lacks the permission to list disputes";
  }
  SECTION("a refused payment page") {
    c.evidence.page_opened.emplace().detail = "not activated";
    expected = "failed page: the provider opened no payment page: not activated";
  }
  SECTION("a page that stays open") {
    c.evidence.page_opened.emplace().payment = domain::payment_state::open;
    c.evidence.page_expired.emplace();
    expected = "failed page: the provider opened a payment page, but did not expire it";
  }
  SECTION("refused refunds") {
    c.evidence.refused_before = {{"refunds", "no permission"}, {"new payments", "ended by the check's page"}};
    c.evidence.state.refused_calls = {c.evidence.refused_before.front()};
    expected = "warning calls: refunds were refused since";
  }
  SECTION("no list") {
    c.evidence.list->is = domain::list_page::outcome::not_offered;
    expected = "warning list: the provider offers no list";
  }
  SECTION("a live account at a sandbox") {
    c.evidence.state.is_sandbox = true;
    expected = "failed mode: wrong mode";
  }
  SECTION("no webhook secret") {
    c.account.webhook_secrets.clear();
    expected = "warning webhooks: no webhook secret";
  }
  SECTION("no public URL") {
    c.evidence.public_url.clear();
    expected = "failed public-url: not set";
  }
  auto problems = c.problems();
  CHECK_THAT(problems, Contains(expected));
  CHECK(problems.find('\n') == problems.size() - 1);
  CHECK_THAT(check_json(c.account, c.evidence),
             Contains(problems.starts_with("failed") ? R"("ok":false)" : R"("ok":true)"));
}

TEST_CASE("scenario 17: an event file is warned of what its account would refuse", "[payments]") {
  test::fake_accounts accounts;
  auto doubts = [&accounts](const domain::event_definition& d) {
    std::string text;
    for (const auto& doubt : doubts_about_account(d, accounts)) {
      CHECK_THAT(doubt.detail, Contains("payment account"));
      text.append(doubt.pointer + " " + doubt.detail + "\n");
    }
    return text;
  };
  CHECK(doubts(event_on("stripe", 5'000)).empty());
  CHECK(doubts(event_on("toss", 5'000, "KRW")).empty());
  CHECK(doubts(event_on("external", 20)).empty());
  CHECK(doubts(event_on("unknown", 0)).empty());
  CHECK_THAT(doubts(event_on("stripe", 20)), Catch::StartsWith("/categories/1/price would be refused"));
  CHECK_THAT(doubts(event_on("toss", 5'000)), Contains("KRW"));
  CHECK_THAT(doubts(event_on("stripee", 5'000)), Contains("did you mean 'stripe'?"));

  auto limited = accounts.find("stripe")->settings;
  limited.calls_per_second = 100;
  limited.endpoint_calls_per_second = 25;
  accounts.add(limited);
  auto event = event_on("stripe", 5'000);
  event.admission.users_per_minute = 1'200;
  CHECK(doubts(event).empty());
  ++event.admission.users_per_minute;
  CHECK_THAT(doubts(event), Contains("is more than the 1200 purchases a minute"));

  accounts.url.clear();
  CHECK_THAT(doubts(event_on("stripe", 5'000)), Contains("needs public-url"));
  CHECK(doubts(event_on("", 5'000)).empty());
}

} // namespace account_check_test
