// The node's payment accounts, as routes and background jobs use them.
#pragma once

#include "services/payments/account_state.hpp"
#include "services/payments/adapter.hpp"

namespace sluice::payments {

struct account {
  account_settings settings;
  std::shared_ptr<const adapter> dialect;
};

/// Thread-safe. Callbacks are called once, from any thread.
class account_directory {
public:
  virtual ~account_directory() = default;

  /// Null: this node has no such account. The empty name is the default account.
  virtual std::shared_ptr<const account> find(std::string_view name) const = 0;
  virtual std::vector<std::shared_ptr<const account>> all() const = 0;
  /// Where buyers and providers reach the cluster (`--public-url`), without a final slash; empty: not configured.
  virtual std::string public_url() const = 0;

  /// These two have the lowest priority in the account's call budget, and fail with `call_fault::busy` beyond it.
  virtual void list(const std::string& account, domain::list_query query,
                    std::function<void(domain::list_page)> done) = 0;
  /// Reads one payment: by `ref` where the provider has ids of its own, otherwise by the reservation.
  virtual void read(const std::string& account, const reservation_id& reservation, const domain::provider_ref& ref,
                    std::function<void(domain::provider_answer)> done) = 0;

  /// Tests the account now. The text is a JSON object.
  virtual void check(const std::string& account, std::function<void(result<std::string>)> done) = 0;
  /// Counts a webhook for the account's status. `problem` is empty if it was accepted.
  virtual void note_webhook(const std::string& account, const std::string& problem) = 0;
  /// Whether the provider refused the account's key at this node's last call.
  virtual bool is_key_refused(const std::string& account) const = 0;

  /// What this node has observed of the account. A directory that makes no calls has observed nothing.
  virtual account_state state_of(std::string_view /*account*/) const { return {}; }

  /// Whether the account is known to move no money: it has a test key, is configured as a test, or is a sandbox.
  bool is_test(std::string_view name) const {
    auto found = find(name);
    auto mode = found ? found->settings.mode : domain::account_mode::live;
    return mode == domain::account_mode::unknown ? state_of(name).is_sandbox : mode == domain::account_mode::test;
  }
};

} // namespace sluice::payments
