// A node's payment accounts for tests of routes. The adapters are real, but nothing is sent to a provider: a test sets the
// public members, and every callback runs at once.
#pragma once

#include "services/payments/account_directory.hpp"

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace sluice::test {

struct fake_accounts final : payments::account_directory {
  static constexpr const char* webhook_secret = "whsec_test";

  /// The default account, "stripe" and "toss", all in test mode.
  fake_accounts() {
    add("", payments::provider_kind::sluice, "");
    add("stripe", payments::provider_kind::stripe, "sk_test_1");
    add("toss", payments::provider_kind::toss, "test_sk_1");
  }

  /// Adds or replaces an account.
  void add(const payments::account_settings& settings) {
    known[settings.name] =
        std::make_shared<const payments::account>(payments::account{settings, payments::make_adapter(settings)});
  }

  void add(const std::string& name, payments::provider_kind provider, const std::string& secret,
           domain::account_mode mode = domain::account_mode::test) {
    payments::account_settings settings;
    settings.name = name;
    settings.provider = provider;
    settings.url = "https://provider.example";
    settings.secret = secret;
    settings.mode = mode;
    if (provider == payments::provider_kind::stripe)
      settings.webhook_secrets = {webhook_secret};
    add(settings);
  }

  std::map<std::string, std::shared_ptr<const payments::account>, std::less<>> known;
  std::string url = "https://tickets.example";
  std::set<std::string> refused_keys;                        // names of accounts
  std::vector<std::pair<std::string, std::string>> webhooks; // account and problem, as noted
  result<std::string> check_reply{std::string{"{}"}};
  domain::list_page page;
  domain::provider_answer payment;

  std::shared_ptr<const payments::account> find(std::string_view name) const override {
    auto found = known.find(name);
    return found == known.end() ? nullptr : found->second;
  }

  std::vector<std::shared_ptr<const payments::account>> all() const override {
    std::vector<std::shared_ptr<const payments::account>> accounts;
    accounts.reserve(known.size());
    for (const auto& entry : known)
      accounts.push_back(entry.second);
    return accounts;
  }

  std::string public_url() const override { return url; }

  void list(const std::string&, domain::list_query, std::function<void(domain::list_page)> done) override {
    done(page);
  }

  void read(const std::string&, const reservation_id&, const domain::provider_ref&,
            std::function<void(domain::provider_answer)> done) override {
    done(payment);
  }

  void check(const std::string&, std::function<void(result<std::string>)> done) override { done(check_reply); }

  void note_webhook(const std::string& account, const std::string& problem) override {
    webhooks.emplace_back(account, problem);
  }

  bool is_key_refused(const std::string& account) const override { return refused_keys.contains(account); }
};

} // namespace sluice::test
