#include "node/shared_settings.hpp"

#include "core/ascii.hpp"
#include "diagnosis/observation.hpp"

#include <set>

namespace sluice::node {

namespace {

std::string sorted_hosts(const std::vector<std::string>& hosts) {
  std::string text;
  for (const auto& host : std::set<std::string>{hosts.begin(), hosts.end()})
    text.append(text.empty() ? "" : ",").append(host);
  return text;
}

} // namespace

std::map<std::string, std::string> shared_settings(const config& settings) {
  auto retention = settings.feed_retention_seconds;
  std::map<std::string, std::string> all{
      // Bridges call the provider too: a card number stays in the node that received it.
      {std::string{diagnosis::provider_setting}, ascii_lower_case(settings.payment_provider)},
      {"feed-retention", retention == 0 ? "" : std::to_string(retention) + "s"},
      // One node issues a challenge, and another may verify the answer.
      {"challenge-provider", settings.challenges.name},
      {"challenge-site-key", settings.challenges.site_key},
  };
  if (!settings.bridge) { // only leaders use these
    all["webhook-allow"] = sorted_hosts(settings.webhook_hosts);
    all["sale-health"] = settings.sale_health.empty() ? "" : "set"; // the URL may differ, and may contain a secret
  }
  return all;
}

} // namespace sluice::node
