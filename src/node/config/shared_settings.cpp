#include "node/config/shared_settings.hpp"

#include "base/core/account_setting.hpp"
#include "base/core/text/ascii.hpp"
#include "base/core/text/web_address.hpp"
#include "platform/diagnosis/observation.hpp"

#include <set>

namespace sluice::node {

namespace {

std::string sorted_hosts(const std::vector<std::string>& hosts) {
  std::string text;
  for (const auto& host : std::set<std::string>{hosts.begin(), hosts.end()})
    text.append(text.empty() ? "" : ",").append(host);
  return text;
}

/// A provider on plain HTTP is HOST:PORT, as older versions report it.
std::string provider_value(const std::string& payment_provider) {
  auto address = web_address::from(payment_provider);
  if (!address)
    return ascii_lower_case(payment_provider);
  return address->is_secure || address->path != "/" ? provider_url(payment_provider)
                                                    : ascii_lower_case(address->at.text());
}

std::string logins_value(const std::vector<login::provider_settings>& logins) {
  std::vector<std::string> all;
  all.reserve(logins.size());
  for (const auto& l : logins)
    all.push_back(l.name + " " + l.issuer + " " + l.client_id + " " + l.user_claim);
  return sorted_hosts(all);
}

void add_account_settings(const payments::account_settings& a, std::map<std::string, std::string>& to) {
  to[account_setting(a.name)] =
      std::string{payments::provider_word(a.provider)} + " " + a.url + " " + std::string{domain::word_of(a.mode)};
  to[limits_setting(a.name)] = std::to_string(a.calls_per_second) + " calls/s, " +
                               std::to_string(a.endpoint_calls_per_second) + " per endpoint, list-lag " +
                               std::to_string(a.list_lag.count()) + "ms";
}

} // namespace

std::map<std::string, std::string> shared_settings(const config& settings) {
  auto retention = settings.feed_retention_seconds;
  std::map<std::string, std::string> all{
      // Bridges call the provider too: a card number stays in the node that received it.
      {std::string{diagnosis::provider_setting}, provider_value(settings.payment_provider)},
      // The node that receives a payment writes these two into the log.
      {"payment-mode", std::string{domain::word_of(settings.payment.default_account.settings.mode)}},
      {"public-url", settings.payment.public_url},
      {"feed-retention", retention == 0 ? "" : std::to_string(retention) + "s"},
      // One node issues a challenge, and another may verify the answer.
      {"challenge-provider", settings.challenges.name},
      {"challenge-site-key", settings.challenges.site_key},
  };
  for (const auto& account : settings.payment.named_accounts)
    add_account_settings(account.settings, all);
  // One node begins a sign-in, and another may finish it.
  if (!settings.logins.empty())
    all["login"] = logins_value(settings.logins);
  if (!settings.bridge) { // only leaders use these
    all["webhook-allow"] = sorted_hosts(settings.webhook_hosts);
    all["payment-list-lag"] = std::to_string(settings.payment.default_account.settings.list_lag.count()) + "ms";
    all["sale-health"] = settings.sale_health.empty() ? "" : "set"; // the URL may differ, and may contain a secret
  }
  return all;
}

} // namespace sluice::node
