// The one actor that hosts the senders of all webhooks. It carries their actions to the consumers entity, the feed and
// the receivers, and never blocks.
#pragma once

#include "domain/model/catalogue/consumers_messages.hpp"
#include "platform/views/read_models.hpp"
#include "services/delivery/direct_mail.hpp"
#include "services/delivery/feed_port.hpp"
#include "services/delivery/receiver_address.hpp"

#include <caf/fwd.hpp>

#include <map>
#include <memory>
#include <set>

namespace sluice::actors {
class task_queue;
} // namespace sluice::actors

namespace sluice::rpc {
class command_port;
} // namespace sluice::rpc

namespace sluice::delivery {

/// Thread-safe, except for `stop`.
class webhook_dispatcher {
public:
  struct parts {
    caf::actor_system* system = nullptr; // must outlive the calls that are open through the two ports
    rpc::command_port* commands = nullptr;
    feed_port* feed = nullptr;
    const views::read_models* models = nullptr;
    std::string seal_key;
    outbound_settings outbound;
    actors::task_queue* mail_writer = nullptr; // for mail with tickets or receipts
    std::string public_url;
  };

  explicit webhook_dispatcher(const parts& p);
  ~webhook_dispatcher();

  /// Runs exactly these webhooks from here on. The requests of others are cancelled.
  void keep(std::set<std::string> names);
  /// `done` learns whether a sender has taken it.
  void send(direct_mail mail, std::function<void(bool)> done);
  /// Connects to a mail server, and logs in. `done` gets why that fails; empty: it works.
  void check(const domain::consumer_terms& terms, const std::function<void(std::string)>& done);
  mail_status status_of(const std::string& webhook) const;
  /// Waits up to two seconds for requests in progress and their commit, so that the next leader repeats none.
  void stop();

  struct shared_state;

private:
  struct handle;

  std::shared_ptr<shared_state> shared_;
  std::unique_ptr<handle> handle_;
};

} // namespace sluice::delivery
