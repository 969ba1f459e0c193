// Sends a mail that is no feed record through the mail server of a webhook.
#pragma once

#include "platform/rpc/command_port.hpp"
#include "services/delivery/mail_budget.hpp"
#include "services/delivery/receiver_client.hpp"
#include "services/login/link_mail.hpp"

#include <mutex>
#include <optional>
#include <vector>

namespace sluice::login {

class webhook_mail_sender final : public mail_sender {
public:
  /// `commands` must stop before this goes.
  webhook_mail_sender(rpc::command_port& commands, std::string seal_key, delivery::outbound_settings outbound)
      : commands_{commands}, seal_key_{std::move(seal_key)}, outbound_{std::move(outbound)} {}

  void send(const std::string& event, delivery::mail_message mail) override;

private:
  using clock = std::chrono::steady_clock;

  /// With `lock_` held.
  void deliver(const std::string& event, const delivery::mail_message& mail);

  rpc::command_port& commands_;
  const std::string seal_key_;
  const delivery::outbound_settings outbound_;
  std::mutex lock_;
  delivery::mail_budget budget_;
  std::vector<domain::consumer> webhooks_; // cached, so that a rush of requests reaches no entity
  std::optional<clock::time_point> listed_at_;
  std::optional<delivery::receiver_client> client_; // with its thread, from the first mail on
};

} // namespace sluice::login
