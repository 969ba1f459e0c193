// One node of the control plane simulation. It runs the production policies as the controller does, and the production
// provider_watch as the provider's client does.
#pragma once

#include "services/control/policy/failure_detector.hpp"
#include "services/control/policy/heartbeat.hpp"
#include "services/control/policy/leader_balancer.hpp"
#include "services/control/policy/provider_guard.hpp"
#include "services/control/policy/replica_placer.hpp"
#include "services/payments/provider_watch.hpp"

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace sluice::control_sim {

constexpr milliseconds tick{500};

/// Mistakes of the policies' host, planted to prove that the checkers would see them.
enum class planted_bug : std::uint8_t {
  none,
  hides_broken_links,   // a node reports links to all nodes
  hides_wrong_clock,    // or a clock that is always right
  assumes_provider,     // or that the provider answers, although it has not tried
  never_probes,         // a follower does not try the provider when another node misses it
  pays_while_suspended, // a node calls a provider that the members have not confirmed
  always_ready,         // a node is ready although a leader is behind a broken link
  forgets_pin,          // an operator's transfer is not pinned
  assumes_peers_run,    // the placer takes every node for reachable
  hides_other_leaders,  // or sees no other leader's report
  forgets_zones,        // or no zones
  hasty_detector,       // the failure detector's clock is too fast
  never_proposes_death, // its proposals are dropped
};

struct sent_report {
  node_id from;
  host_time arrives_at;
  std::shared_ptr<const control::node_report> report;
};

struct sim_node {
  /// Everything that a crash loses.
  struct process {
    control::observation seen;
    std::map<node_id, host_time> heard_at;
    std::map<node_id, host_time> open_until; // a broken connection is noticed with a delay
    std::set<node_id> linked;
    std::vector<sent_report> inbox;
    std::multiset<host_time> failing_calls; // when each times out
    control::heartbeat heartbeat;
    control::failure_detector detector;
    control::leader_balancer balancer;
    control::provider_guard guard;
    control::settings_verdict verdict;
    payments::provider_watch watch;
    bool is_probing = false;
    bool is_serving = false;
  };

  bool is_bridge = false;
  bool is_up = true;
  bool is_disk_full = false;
  bool is_clock_wrong = false;
  bool reaches_provider = true;
  bool has_other_provider = false;
  std::vector<control::local_replica> replicas;
  control::replica_placer placer;
  process running;

  control::node_report report(host_time now, planted_bug bug) const;
  /// Runs the policies on `running.seen`.
  control::actions decide(bool is_time_to_balance, planted_bug bug);
  /// The rule of /readyz, as far as it depends on these policies.
  bool is_ready(planted_bug bug) const;
};

} // namespace sluice::control_sim
