// Hosts the alerts: feeds the state machine, sends what it decides, and keeps open alerts in a file across restarts.
#pragma once

#include "actors/job_scheduler.hpp"
#include "actors/node_pools.hpp"
#include "base/core/metrics.hpp"
#include "node/config/config.hpp"
#include "platform/diagnosis/observation.hpp"
#include "platform/rpc/monitoring.hpp"
#include "services/alerts/alert_sender.hpp"
#include "services/control/cluster.hpp"

#include <mutex>

namespace sluice::node {

/// Thread-safe.
class alert_service final : public rpc::alerting {
public:
  struct parts {
    const config& settings;
    const control::identity& who;
    const control::cluster& peers;
    std::function<diagnosis::findings()> findings;
    actors::job_scheduler& jobs;
    actors::node_pools& pools;
    metrics::registry& metrics;
    std::string http_address;
  };

  explicit alert_service(const parts& p);

  ~alert_service() override { stop(); }

  void stop();

  std::string describe() const override;
  void send_test(const std::string& by, rpc::on_text done) override;

  /// Adds what the other nodes need in order not to send the same alerts.
  void report(proto::NodeStatus& status) const;
  std::vector<diagnosis::failing_destination> failing_destinations() const;

private:
  struct outcomes {
    std::uint64_t delivered = 0;
    std::uint64_t failed = 0;
    std::optional<wall_time> last_delivered{};
    std::string error{}; // of the last attempt
  };

  void step(actors::job_scheduler::time_point now);
  void step_heartbeat(milliseconds elapsed);
  void save(std::string text);
  std::vector<alerts::peer_report> peer_reports() const;
  alerts::origin origin() const;
  static void note(outcomes& o, const std::string& name, const std::string& error);
  static void write_outcomes(json::json_writer& w, const outcomes& o);
  void write_metrics(metrics::scrape& out) const;

  parts parts_;
  const alerts::alert_settings settings_;
  const std::filesystem::path file_;

  // Used by the job only.
  std::optional<actors::job_scheduler::time_point> stepped_at_;
  milliseconds heartbeat_in_{0};
  std::string saved_;

  mutable std::mutex lock_;
  alerts::alert_machine machine_;
  std::vector<outcomes> outcomes_; // by destination
  outcomes heartbeat_;
  bool is_heartbeat_in_flight_ = false;
  bool is_testing_ = false;

  // Last, so that their work ends before the state does.
  std::optional<alerts::alert_sender> sender_;   // only with a destination or a heartbeat
  actors::task_queue disk_{parts_.pools.system}; // a disk that hangs must not delay an alert
};

} // namespace sluice::node
