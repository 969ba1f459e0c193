// The rules for payment accounts, which follow from the statuses of all nodes.
#include "base/core/account_setting.hpp"
#include "platform/diagnosis/diagnose.hpp"
#include "platform/diagnosis/wording.hpp"

#include <algorithm>

namespace sluice::diagnosis {

namespace {

std::string account_label(const std::string& name) {
  return name.empty() ? "default" : name;
}

void check_account(const peer_observation& n, const account_observation& a, findings& out) {
  auto label = account_label(a.name);
  auto account = "payment account " + label;
  auto check = "sluicectl payment check " + label;
  auto report = [&](code id, std::string message, std::string fix, const std::string& detail = {}) {
    auto& f = add(out, id, std::move(message), std::move(fix));
    f.node = n.name;
    f.subject = "account " + label;
    f.detail = detail;
  };
  if (!a.name.empty() && !a.unreachable_since.empty()) // the default account has a field of its own
    report(code::provider_unreachable,
           "the provider of " + account + " has not answered node " + n.name + " since " + a.unreachable_since +
               ", so its payments wait or fail while holds still expire",
           "find the cause with: " + check, a.failure);
  if (!a.key_refused_since.empty())
    report(code::payment_key_refused,
           account + ": key refused on node " + n.name + " since " + a.key_refused_since +
               ", so that node cannot take payments or make refunds",
           "grant the key the permission that it lacks, or put a valid key into the account's secret file; neither "
           "needs a restart. To see which, run: " +
               check,
           a.refusal);
  if (!a.refused_calls.empty() && a.key_refused_since.empty()) {
    std::vector<std::string> calls;
    std::string reasons;
    for (const auto& refused : a.refused_calls) {
      if (std::ranges::find(calls, refused.calls) == calls.end())
        calls.push_back(refused.calls);
      reasons.append(reasons.empty() ? "" : "; ")
          .append(refused.calls + " since " + refused.since + ": " + refused.reason);
    }
    report(code::payment_calls_refused, account + ": " + listed(calls) + " are refused on node " + n.name,
           "correct the account or the key's permissions at the provider, then run: " + check, reasons);
  }
  if (a.is_missing)
    report(code::payment_account_missing,
           "node " + n.name + " has no " + account + ", so it cannot take payments for " + a.events,
           "add [payment." + a.name + "] to its configuration and restart it, or correct `payment` in the event file");
  if (a.lacks_public_url)
    report(code::public_url_missing,
           "node " + n.name + " has no public-url, which " + account + " needs, so it cannot take payments for " +
               a.events,
           "set public-url on every node, and restart them");
  if (!a.secret_error.empty())
    report(code::payment_secret_not_loaded,
           "node " + n.name + " cannot load a secret file of " + account + ", and still uses the previous secrets",
           "correct the file; the node then reloads it", a.secret_error);
  if (a.ignores_tax_free)
    report(code::tax_free_ignored, account + " has reported VAT for a tax-exempt amount within the last day",
           "ask Toss Payments for an exempt or mixed contract");
  if (!a.webhook_problem.empty())
    report(code::payment_webhook_rejected,
           "node " + n.name + " rejected a webhook for " + account +
               " within the last ten minutes: " + a.webhook_problem,
           "if the provider sent it, check webhook-secret-file and the machine's clock");
}

/// Different keys are expected during a rotation. They are harmless if the provider says whose they are, because the
/// nodes then compare that.
void check_api_keys(const cluster_observation& o, findings& out) {
  std::map<std::string, std::map<std::string, std::vector<std::string>>> nodes_by_key;
  std::set<std::string> unidentified;
  for (const auto& n : o.nodes)
    for (const auto& a : n.accounts) {
      if (a.is_missing)
        continue;
      nodes_by_key[a.name][a.key_fingerprint].push_back(n.name);
      if (!n.settings.contains(identity_setting(a.name)))
        unidentified.insert(a.name);
    }
  for (const auto& [name, keys] : nodes_by_key) {
    if (keys.size() < 2 || !unidentified.contains(name))
      continue;
    auto& f =
        add(out, code::payment_keys_differ, "the nodes use different keys for payment account " + account_label(name),
            "finish the rotation, or check that all keys belong to the same account at the provider");
    f.subject = "account " + account_label(name);
    for (const auto& [key, nodes] : keys)
      f.detail.append(f.detail.empty() ? "" : "; ").append(listed(nodes) + ": " + (key.empty() ? "no key" : key));
  }
}

} // namespace

findings diagnose_accounts(const cluster_observation& o) {
  findings out;
  for (const auto& n : o.nodes)
    for (const auto& a : n.accounts)
      check_account(n, a, out);
  check_api_keys(o, out);
  return out;
}

} // namespace sluice::diagnosis
