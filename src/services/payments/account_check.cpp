#include "services/payments/account_check.hpp"

#include "base/core/text/near_word.hpp"
#include "base/core/text/text_id.hpp"
#include "base/json/document.hpp"
#include "base/json/times.hpp"
#include "domain/model/payment/restores.hpp"
#include "services/payments/call_budget.hpp"

#include <algorithm>

namespace sluice::payments {

namespace {

using check_verdict = check_item::verdict;
using check_items = std::vector<check_item>;

/// The name of a setting in the account's configuration.
std::string option_of(const account_settings& account, const std::string& setting) {
  return account.name.empty() ? "--payment-" + setting : setting;
}

std::string with_detail(const std::string& text, const std::string& detail) {
  return detail.empty() ? text : text + ": " + detail;
}

std::string webhook_url(const account_settings& account, const std::string& public_url) {
  return public_url + "/api/v1/payments/" + label_of_account(account.name) + "/webhook";
}

check_item judge_connection(const account_settings& account, const call_result& probe) {
  auto failed = [&probe](const std::string& what, std::string fix) {
    return check_item{"connection", check_verdict::failed, with_detail(what, probe.cause), std::move(fix)};
  };
  bool is_secure = account.url.starts_with("https://");
  switch (probe.failure) {
  case call_failure::none:
    return {"connection", check_verdict::ok,
            std::string{is_secure ? "connected with verified TLS" : "connected without TLS"} +
                (account.proxy.empty() ? "" : " through the proxy " + account.proxy)};
  case call_failure::dns:
    return failed("the DNS lookup failed",
                  "check the URL and this machine's name servers; if it needs a proxy, set --outbound-proxy");
  case call_failure::proxy:
    return failed("the proxy " + account.proxy + " gave no connection",
                  "check the proxy's address and login, and that it allows CONNECT to the provider");
  case call_failure::connect:
    return failed("the provider cannot be reached",
                  "check the URL, routes and firewalls; if this machine needs a proxy, set --outbound-proxy");
  case call_failure::ca_file:
    return failed("the CA certificates cannot be loaded",
                  "correct " + option_of(account, "ca-file") + ", or install the package ca-certificates");
  case call_failure::untrusted:
    return failed("the provider's TLS certificate is not trusted",
                  "check the URL and this machine's clock; for a private CA, set " + option_of(account, "ca-file"));
  case call_failure::tls:
    return failed("the TLS handshake failed", "check that the URL's port serves HTTPS");
  case call_failure::timeout:
  case call_failure::broken:
    return failed("the provider gave no complete response",
                  "check the URL's scheme and port, and the provider's status");
  default:
    return failed("this node is too busy to check the account", "try again");
  }
}

check_item judge_key(const account_settings& account, const check_evidence& e) {
  const auto& a = e.answer;
  auto replace = "put a valid key into the file that " + option_of(account, "secret-file") + " names";
  constexpr const char* grant = "grant the key the permissions that docs/how-to/integrate/going-live.md lists";
  if (a.fault == domain::call_fault::key_refused && a.status == 403)
    return {"key", check_verdict::failed, with_detail("the key lacks a permission", a.detail), grant};
  if (a.fault == domain::call_fault::key_refused)
    return {"key", check_verdict::failed, with_detail("key refused", a.detail), replace};
  if (a.fault == domain::call_fault::busy || a.come_back.count() > 0)
    return {"key", check_verdict::failed, "not checked, because the provider asks to wait", "try again"};
  if (!a.is_told())
    return {"key", check_verdict::failed,
            with_detail("not checked, because the response with status " + std::to_string(e.probe.reply.status) +
                            " is not a valid answer of the provider",
                        a.detail),
            "check the URL, and the provider's status"};
  if (e.state.key_refused_since)
    return {"key", check_verdict::failed, with_detail("the key lacked a permission for a payment", e.state.refusal),
            grant};
  return {"key", check_verdict::ok, account.secret.empty() ? "the provider needs none" : "accepted"};
}

check_item judge_mode(const account_settings& account, const check_evidence& e) {
  using mode = domain::account_mode;
  auto reported = e.state.is_sandbox ? mode::test : e.answer.report.mode;
  if (reported != mode::unknown && account.mode != mode::unknown && reported != account.mode)
    return {"mode", check_verdict::failed,
            "wrong mode: the account is configured as " + std::string{domain::word_of(account.mode)} +
                ", but the provider reports " + std::string{domain::word_of(reported)},
            account.redirects() ? "check the key and the URL" : "correct the URL or " + option_of(account, "mode")};
  auto known = account.mode != mode::unknown ? account.mode : reported;
  if (known == mode::unknown)
    return {"mode", check_verdict::warning, "unknown, so the pages show no test notice",
            "set " + option_of(account, "mode") + " to test or live"};
  return {"mode", check_verdict::ok, known == mode::test ? "test: no money is charged" : "live: money is charged"};
}

check_item judge_list(const domain::list_page& page) {
  using outcome = domain::list_page::outcome;
  if (page.is == outcome::listed && page.fault == domain::call_fault::key_refused)
    return {"list", check_verdict::warning, "the key lacks the permission to list disputes",
            "grant the key the permissions that docs/how-to/integrate/going-live.md lists"};
  if (page.is == outcome::listed)
    return {"list", check_verdict::ok, "the provider lists its payments"};
  if (page.is == outcome::not_offered)
    return {"list", check_verdict::warning,
            "the provider offers no list of payments, so a restore cannot find payments made after the backup",
            "implement the list that docs/reference/provider-protocol.md describes"};
  if (page.fault == domain::call_fault::key_refused)
    return {"list", check_verdict::failed, with_detail("the key lacks the permission to list payments", page.failure),
            "grant the key the permissions that docs/how-to/integrate/going-live.md lists"};
  return {"list", check_verdict::warning, with_detail("the list of payments could not be read", page.failure),
          "try again; reconciliation needs the list"};
}

check_item judge_page(const domain::provider_answer& opened, const std::optional<domain::provider_answer>& expired) {
  auto failed = [](const char* what, const domain::provider_answer& a) {
    const char* fix = a.fault == domain::call_fault::key_refused
                          ? "grant the key the permissions that docs/how-to/integrate/going-live.md lists"
                      : a.fault == domain::call_fault::invalid
                          ? "correct what the provider names, in its dashboard or with its support"
                          : "try again, and check the provider's status";
    return check_item{"page", check_verdict::failed, with_detail(what, a.detail), fix};
  };
  if (opened.payment != domain::payment_state::open)
    return failed("the provider opened no payment page", opened);
  if (expired && expired->payment != domain::payment_state::expired)
    return failed("the provider opened a payment page, but did not expire it", *expired);
  return {"page", check_verdict::ok,
          expired ? "opened and expired a payment page" : "opened a payment page, which expires by itself"};
}

check_item judge_refusal(const refused_call& refused, const account_state& after) {
  auto is_same = [&](const refused_call& r) { return r.calls == refused.calls && r.since == refused.since; };
  if (std::ranges::none_of(after.refused_calls, is_same))
    return {"calls", check_verdict::ok, refused.calls + " are accepted again"};
  return {"calls", check_verdict::warning,
          with_detail(refused.calls + " were refused since " + json::to_text(refused.since) + " (" +
                          std::to_string(refused.count) + " in a row)",
                      refused.reason),
          "see PAYMENT_CALLS_REFUSED in docs/reference/runbook.md"};
}

check_item judge_public_url(const account_settings& account, const std::string& url) {
  if (url.empty())
    return {"public-url", check_verdict::failed, "not set, so buyers cannot return from the provider's page",
            "set public-url on every node"};
  if (account.mode == domain::account_mode::live && !url.starts_with("https://"))
    return {"public-url", check_verdict::failed, url + " does not use HTTPS", "live payments need an https:// URL"};
  return {"public-url", check_verdict::ok, url};
}

check_item judge_webhooks(const account_settings& account, const account_state& state) {
  if (account.provider == provider_kind::stripe && account.webhook_secrets.empty())
    return {"webhooks", check_verdict::warning,
            "no webhook secret, so a buyer who pays and closes the tab is confirmed later",
            "register the webhook URL, and put its signing secret into the file that webhook-secret-file names"};
  if (!state.webhook_problem.empty())
    return {"webhooks", check_verdict::warning, with_detail("this node rejected one", state.webhook_problem),
            "compare webhook-secret-file with the endpoint's signing secret, and check this machine's clock"};
  return {"webhooks", check_verdict::ok,
          state.last_webhook ? "this node last accepted one at " + json::to_text(*state.last_webhook)
                             : "this node has received none since it started"};
}

std::string_view verdict_word(check_verdict v) {
  return v == check_verdict::ok ? "OK" : v == check_verdict::warning ? "WARNING" : "FAILED";
}

std::string_view account_state_word(const account_state& s) {
  if (s.is_suspended)
    return "SUSPENDED";
  if (s.unreachable_since)
    return "UNREACHABLE";
  if (s.key_refused_since)
    return "KEY_REFUSED";
  if (!s.refused_calls.empty())
    return "CALLS_REFUSED";
  return s.answers ? "OK" : "IDLE";
}

void write_account(json::json_writer& w, const account_settings& a, const account_state& s,
                   const std::string& public_url) {
  w.field("name", label_of_account(a.name)).field("provider", provider_word(a.provider)).field("url", a.url);
  w.field("mode", domain::word_of(a.mode == domain::account_mode::unknown && s.is_sandbox ? domain::account_mode::test
                                                                                          : a.mode));
  w.field("state", account_state_word(s));
  if (auto purchases = purchases_per_minute(a); purchases > 0)
    w.field("purchasesPerMinute", purchases);
  if (!s.identity.empty())
    w.field("providerAccountId", s.identity);
  if (!s.key_fingerprint.empty())
    w.field("keyFingerprint", s.key_fingerprint);
  if (a.redirects() && !public_url.empty())
    w.field("webhookUrl", webhook_url(a, public_url));
}

} // namespace

actors::provider_request trial_page_request(const account_settings& account, const std::string& public_url,
                                            wall_time now, const std::array<std::uint8_t, 14>& random) {
  actors::provider_request r;
  r.reservation = make_routed_id<reservation_id>({}, {}, random);
  r.step = domain::charge_step::open;
  r.amount = 1'000;
  r.currency = account.provider == provider_kind::toss ? "KRW" : "USD";
  r.metadata = "check=account";
  r.details.account = {account.name, account.mode};
  r.details.method = domain::payment_method::redirect;
  r.details.created = now;
  auto& terms = r.details.checkout.emplace();
  terms.return_url =
      public_url + "/api/v1/payments/" + label_of_account(account.name) + "/return/" + to_text(r.reservation);
  terms.title = "Sluice account check";
  return r;
}

std::vector<check_item> judge_account(const account_settings& account, const check_evidence& evidence) {
  check_items items{judge_connection(account, evidence.probe)};
  if (evidence.probe.failure == call_failure::none)
    items.push_back(judge_key(account, evidence));
  if (evidence.answer.is_told())
    items.push_back(judge_mode(account, evidence));
  if (evidence.list)
    items.push_back(judge_list(*evidence.list));
  if (evidence.page_opened)
    items.push_back(judge_page(*evidence.page_opened, evidence.page_expired));
  for (const auto& refused : evidence.refused_before)
    items.push_back(judge_refusal(refused, evidence.state));
  if (account.redirects()) {
    items.push_back(judge_public_url(account, evidence.public_url));
    items.push_back(judge_webhooks(account, evidence.state));
  }
  if (!evidence.state.secret_error.empty())
    items.push_back({"secret-files", check_verdict::failed, evidence.state.secret_error,
                     "the node uses the previous secrets until then, and would not start"});
  if (evidence.state.is_suspended)
    items.push_back({"cluster", check_verdict::failed,
                     "the other nodes have not confirmed this node's settings of the account, so it makes no payments",
                     "see: sluicectl cluster status"});
  return items;
}

std::string check_json(const account_settings& account, const check_evidence& evidence) {
  auto items = judge_account(account, evidence);
  std::string text;
  json::json_writer w{text};
  w.begin_object();
  write_account(w, account, evidence.state, evidence.public_url);
  w.field("ok", std::none_of(items.begin(), items.end(), [](const auto& i) { return i.is == check_verdict::failed; }));
  w.key("checks").begin_array();
  for (const auto& item : items) {
    w.begin_object().field("name", item.name).field("result", verdict_word(item.is)).field("detail", item.detail);
    if (!item.fix.empty())
      w.field("fix", item.fix);
    w.end_object();
  }
  w.end_array().end_object();
  return text;
}

std::string accounts_json(const account_directory& accounts) {
  std::string text;
  json::json_writer w{text};
  w.begin_object().key("accounts").begin_array();
  for (const auto& a : accounts.all()) {
    w.begin_object();
    write_account(w, a->settings, accounts.state_of(a->settings.name), accounts.public_url());
    w.end_object();
  }
  w.end_array().end_object();
  return text;
}

bool uses_account(const domain::event_definition& event) {
  return !event.pays_externally() && domain::takes_money(event);
}

std::vector<domain::definition_error> doubts_about_account(const domain::event_definition& event,
                                                           const account_directory& accounts) {
  std::vector<domain::definition_error> doubts;
  auto doubt = [&doubts](std::string pointer, std::string detail) {
    doubts.push_back({std::move(pointer), std::move(detail), error_cause::payment_account});
  };
  if (!uses_account(event))
    return doubts;
  auto found = accounts.find(event.payment);
  if (!found) {
    std::vector<std::string> names;
    for (const auto& a : accounts.all())
      names.push_back(a->settings.name);
    auto meant = std::string{word_meant(event.payment, names)};
    doubt("/payment", "names a payment account that this node does not have, so nobody can pay; " +
                          (meant.empty() ? "add [payment." + event.payment + "] to every node's configuration"
                                         : "did you mean '" + meant + "'?"));
    return doubts;
  }
  auto label = "payment account " + label_of_account(event.payment);
  if (found->settings.redirects() && accounts.public_url().empty())
    doubt("/payment",
          "names the " + label + ", which needs public-url in every node's configuration; nobody can pay without it");
  std::vector<std::string> reasons; // an unsupported currency is the same for all categories
  for (std::size_t i = 0; i < event.categories.size(); ++i) {
    auto price = event.categories[i].price;
    auto why = price > 0 ? found->dialect->doubt_about(price, event.currency) : std::string{};
    if (why.empty() || std::find(reasons.begin(), reasons.end(), why) != reasons.end())
      continue;
    doubt("/categories/" + std::to_string(i) + "/price", with_detail("would be refused by the " + label, why));
    reasons.push_back(std::move(why));
  }
  if (auto most = purchases_per_minute(found->settings); most > 0 && event.admission.users_per_minute > most)
    doubt("/admission/usersPerMinute", "is more than the " + std::to_string(most) +
                                           " purchases a minute that the rate limit of the " + label +
                                           " allows, so Sluice will admit fewer people");
  return doubts;
}

} // namespace sluice::payments
