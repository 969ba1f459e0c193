// Background jobs that measure processor time, memory and disk space, reload certificates, and probe the shop's health.
#pragma once

#include "actors/job_scheduler.hpp"
#include "actors/node_pools.hpp"
#include "base/core/metrics.hpp"
#include "base/net/edge.hpp"
#include "node/config/config.hpp"
#include "node/monitoring/certificate_watch.hpp"
#include "node/monitoring/cpu_share.hpp"
#include "node/monitoring/cpu_shortage.hpp"
#include "node/monitoring/disk_pressure.hpp"
#include "node/replicas/replica_host.hpp"
#include "services/control/cluster.hpp"

#include <cstdint>
#include <mutex>
#include <string>
#include <vector>

namespace sluice::node {

struct resource_usage {
  unsigned load_percent = 0;
  bool is_cpu_short = false; // this process is busy on a busy machine
  std::uint64_t memory = 0;  // resident, in bytes
  bool is_memory_full = false;
  disk_room disk;
  disk_pressure disk_state;
  bool is_shop_healthy = true; // see --sale-health
};

/// Sets the flags in net::edge that make the bridges reject joins or yield CPU time. Thread-safe.
class resource_monitor {
public:
  struct parts {
    const config& settings;
    net::edge& edge;
    control::cluster& peers;
    const replica_host& replicas;
    actors::job_scheduler& jobs;
    actors::node_pools& pools;
    metrics::registry& metrics;
  };

  explicit resource_monitor(const parts& p);

  /// Call once the connections to other nodes have started.
  void watch_certificates();
  void reload_certificates();
  /// Waits for the measurements that are running.
  void stop();

  /// The latest measurements.
  resource_usage usage() const;

  std::vector<diagnosis::certificate_observation> certificates() const { return certificates_.observe(); }

private:
  void measure_cpu();
  void measure_memory();
  void measure_disk();
  void add_shop_probe();
  void write_metrics(metrics::scrape& out) const;

  parts parts_;
  cpu_share cpu_;                       // used by `measure_cpu` only
  cpu_sample last_cpu_;                 // likewise
  std::uint64_t connection_memory_ = 0; // used by `measure_memory` only
  certificate_watch certificates_;
  mutable std::mutex lock_;
  resource_usage usage_;
  actors::task_queue files_{parts_.pools.system};
  actors::task_queue probes_{parts_.pools.system}; // a probe may take seconds
};

} // namespace sluice::node
