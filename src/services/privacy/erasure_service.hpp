// Hosts this module in a node: the driver, the purges, and the calls of routes and other nodes.
#pragma once

#include "platform/rpc/erasures.hpp"
#include "services/privacy/erasure_driver.hpp"
#include "services/privacy/partition_service.hpp"
#include "services/privacy/purge_job.hpp"
#include "services/privacy/purge_timing.hpp"

namespace sluice::privacy {

/// Thread-safe. Its work has a low priority, and there is none while the catalogue lists no work.
class erasure_service final : public rpc::erasures, private cluster_access {
public:
  explicit erasure_service(context node);

  /// Call once a second, from one thread. Does not block.
  void tick();
  /// Call after the node's calls and commands have stopped.
  void stop();

  void trace(const std::string& user, on_traces done) override;

private:
  /// When an event was last asked whether its retention period has passed.
  struct retention_look {
    std::chrono::steady_clock::time_point at;
    std::uint32_t period_seconds = 0;
  };

  std::shared_ptr<const domain::catalogue_update> catalogue() const override { return node_.models.catalogue(); }

  std::uint32_t partitions() const override { return node_.calls.partitions(); }

  bool is_in_rush() const override { return is_in_rush_; }

  bool needs_pause() const override { return pause_.count() > 0; }

  bool exists(event_number event) const override;
  domain::reply tell_catalogue(const domain::catalogue_message& command) override;
  domain::reply erase(event_number event, const domain::erase_users& command) override;
  domain::reply ask_retention(event_number event) override;
  domain::reply note_retention(event_number event, ticket_number last_entry) override;
  domain::reply redact_letters() override;
  result<rpc::calls::mentions::page> find(const rpc::calls::mentions::search& search) override;
  bool log_step(const rpc::calls::erasure_step::request& step) override;

  void purge();
  void drive();
  void look_at_retention();
  result<std::vector<rpc::customer_trace>> traces_of(const std::string& user);

  context node_;
  std::atomic<bool> stopping_{false};
  rush_meter rush_; // in `tick` only
  std::atomic<bool> is_in_rush_{false};
  std::stop_source stop_;
  purge_job purges_{node_, stopping_, stop_.get_token()};
  partition_service partitions_{node_, purges_};
  // On `driving_` only:
  erasure_driver driver_;
  std::chrono::nanoseconds pause_{}; // that the current step's last batch calls for
  std::chrono::steady_clock::time_point resume_at_{};
  event_number polled_;
  std::map<event_number, retention_look> retention_looks_;
  std::string last_failure_;

  // At most one step waits on each of the first two, so ticks and timers do not add up.
  actors::task_queue driving_{node_.pools.background};
  actors::task_queue purging_{node_.pools.background};
  actors::task_queue tracing_{node_.pools.background};
};

} // namespace sluice::privacy
