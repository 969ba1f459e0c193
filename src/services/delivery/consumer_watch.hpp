// Monitors the feed's consumers. The node that leads their placement group runs the webhooks' senders and measures the
// lags; the others ask it for its warnings.
#pragma once

#include "actors/node_pools.hpp"
#include "base/core/metrics.hpp"
#include "platform/rpc/rpc_channel.hpp"
#include "services/delivery/webhook_dispatcher.hpp"

#include <mutex>

namespace sluice::delivery {

struct consumer_figures {
  std::string name;
  milliseconds lag{};
  std::size_t dead = 0;
  std::size_t retrying = 0;
  std::size_t members = 0;
  std::uint64_t delivered = 0;
  std::uint64_t skipped = 0;
  std::string standing; // of a webhook, else empty
  bool has_late_notices = false;
  std::string failure = {}; // the latest
  mail_status mail = {};
};

/// Thread-safe.
class consumer_watch final : public mail_port {
public:
  struct parts {
    actors::node_pools* pools = nullptr;
    webhook_dispatcher::parts sending;
    rpc::rpc_channel* asked = nullptr;
    actors::cluster_router* routes = nullptr;
    metrics::registry* metrics = nullptr;
    bool is_clone = false;
  };

  explicit consumer_watch(parts p);

  ~consumer_watch() override { stop(); }

  /// Call once a second. Does not block.
  void look();
  void stop();

  using warning_list = rpc::calls::consumer_warnings::texts;
  warning_list warnings() const;

  void send(direct_mail mail) override;
  std::shared_ptr<const std::vector<domain::consumer_terms>> known_terms() const override;

  webhook_dispatcher& senders() { return senders_; }

private:
  /// Empty unless this node leads the consumers.
  std::vector<consumer_figures> figures() const;
  void pass_on(const direct_mail& mail, unsigned tries);
  std::optional<std::vector<domain::consumer>> ask_consumers(bool with_all_letters);
  void run_senders(const std::vector<domain::consumer>& all);
  void delete_inherited_webhooks(std::vector<domain::consumer>& all) const;
  void lead();
  void follow();
  void measure(const std::vector<domain::consumer>& all);

  parts parts_;
  webhook_dispatcher senders_;
  mutable std::mutex lock_;
  std::vector<consumer_figures> figures_;
  warning_list warnings_;
  std::shared_ptr<const std::vector<domain::consumer_terms>> terms_;
  actors::task_queue queue_{parts_.pools->requests};
  actors::task_queue retries_{parts_.pools->requests}; // of `pass_on`
};

} // namespace sluice::delivery
