// The node's only way to its payment providers: it passes each call to the client of the account that the call names.
#pragma once

#include "services/payments/account_client.hpp"

#include <map>

namespace sluice::payments {

/// Thread-safe. The set of accounts is fixed; only their secrets change.
class gateway final : public actors::provider_port, public account_directory {
public:
  struct parts {
    std::vector<account_settings> accounts;
    std::string public_url;
    std::string fingerprint_key;
    std::size_t connections_max; // for each account that uses Sluice's own protocol
    call_gate& gate;
    std::function<bool(const std::string& account)> is_suspended;
  };

  explicit gateway(const parts& p);

  void stop();

  void call(actors::provider_request request, std::function<void(domain::provider_answer)> done) override;

  std::shared_ptr<const account> find(std::string_view name) const override;
  std::vector<std::shared_ptr<const account>> all() const override;

  std::string public_url() const override { return public_url_; }

  void list(const std::string& name, domain::list_query query, std::function<void(domain::list_page)> done) override;
  void read(const std::string& name, const reservation_id& reservation, const domain::provider_ref& ref,
            std::function<void(domain::provider_answer)> done) override;
  void check(const std::string& name, std::function<void(result<std::string>)> done) override;
  void note_webhook(const std::string& name, const std::string& problem) override;
  bool is_key_refused(const std::string& name) const override;
  account_state state_of(std::string_view name) const override;

  /// Null: there is no such account.
  account_client* client_of(std::string_view name) const;

private:
  std::string public_url_;
  std::map<std::string, std::unique_ptr<account_client>, std::less<>> clients_;
};

} // namespace sluice::payments
