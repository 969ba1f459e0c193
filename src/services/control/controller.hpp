// The actor that runs the cluster policies of control/policy on timers. It decides nothing itself.
#pragma once

#include "services/control/policy/actions.hpp"
#include "services/control/policy/failure_detector.hpp"
#include "services/control/policy/heartbeat.hpp"
#include "services/control/policy/leader_balancer.hpp"
#include "services/control/policy/leader_monitor.hpp"
#include "services/control/policy/level_activator.hpp"
#include "services/control/policy/lost_event_sweeper.hpp"
#include "services/control/policy/membership.hpp"
#include "services/control/policy/observation.hpp"
#include "services/control/policy/provider_guard.hpp"
#include "services/control/policy/replica_placer.hpp"

#include <caf/all.hpp>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

namespace sluice::control {

// ---- timers ----

struct time_to_observe {};

struct time_to_place {};

struct time_to_balance {
  std::uint64_t round = 0; // dropped if a forced round has restarted the timer since
};

// ---- outcomes of actions ----

struct bootstrap_replied {
  bool answered = false;
};

struct announcement_replied {
  bool accepted = false;
};

struct event_located {
  listed_event event;
  event_location where;
};

struct removal_timed_out {
  event_number event;
};

// ---- from the rest of the node ----

/// Starts the timers. Send it once.
struct start_controller {};

struct peer_connected {};

struct rebalance_now {};

/// An operator has made this node the partition's leader.
struct pin_leader {
  partition_id partition;
};

/// Calls `done` once, on the controller's thread: with true when `condition` holds, with false after `timeout` or if too
/// many are waiting. Neither function may block.
struct await_condition {
  std::function<bool()> condition;
  milliseconds timeout{0};
  std::function<void(bool in_time)> done;
};

/// The node is shutting down: run no more policies and send no more status, but keep ending waits and requests.
struct stop_deciding {};

struct stop_controller {};

using controller_actor =
    caf::typed_actor<caf::reacts_to<start_controller>, caf::reacts_to<time_to_observe>, caf::reacts_to<time_to_place>,
                     caf::reacts_to<time_to_balance>, caf::reacts_to<bootstrap_replied>,
                     caf::reacts_to<announcement_replied>, caf::reacts_to<event_located>,
                     caf::reacts_to<removal_timed_out>, caf::reacts_to<peer_connected>, caf::reacts_to<rebalance_now>,
                     caf::reacts_to<pin_leader>, caf::reacts_to<await_condition>, caf::reacts_to<stop_deciding>,
                     caf::reacts_to<stop_controller>>;

/// A weak handle for callbacks, which may run on any thread and after the controller has stopped.
class controller_ref {
public:
  controller_ref() = default;

  explicit controller_ref(caf::actor_addr address) : address_{std::move(address)} {}

  /// False: the controller no longer exists.
  template <class Message>
  bool send(Message message) const {
    auto handle = caf::actor_cast<controller_actor>(address_);
    if (handle)
      caf::anon_send(handle, std::move(message));
    return static_cast<bool>(handle);
  }

private:
  caf::actor_addr address_;
};

/// The controller's access to its node. Called only from the controller's thread.
class controller_port {
public:
  virtual ~controller_port() = default;
  /// Retries requests to other nodes and to the catalogue, and ends those that have timed out.
  virtual void service_requests() = 0;
  virtual observation observe(host_time now) = 0;
  /// May wait for the disk. An action that has an outcome sends it to `reply_to`.
  virtual void execute(const action& what, const controller_ref& reply_to) = 0;
};

/// The policies that keep state between steps.
struct policies {
  control::membership membership{stored_membership{}};
  control::heartbeat heartbeat{};
  replica_placer placer{};
  failure_detector detector{};
  leader_balancer balancer{};
  leader_monitor monitor{};
  provider_guard guard{};
  level_activator activator{};
  lost_event_sweeper sweeper{std::nullopt};
};

struct controller_state {
  static inline const char* name = "cluster_controller";
  static constexpr milliseconds observe_interval{100};
  static constexpr milliseconds starting_interval{5}; // until the node serves: several steps must pass before it can
  static constexpr std::uint64_t starting_steps_max = 2'000;
  static constexpr milliseconds stopping_interval{20}; // open requests delay the shutdown
  static constexpr std::size_t waits_max = 1'000;

  struct wait {
    await_condition request;
    host_time until;
  };

  controller_port* node = nullptr;
  policies policy;
  std::vector<wait> waits;
  std::uint64_t balance_round = 0;
  bool has_served = false;
  std::uint64_t starting_steps = 0;
  bool is_deciding = true;
};

/// Spawn it with caf::detached: actions wait for the disk, which must not hold up the partitions' scheduler threads.
/// It runs until `stop_controller`, and `node` must live as long.
controller_actor::behavior_type controller(controller_actor::stateful_pointer<controller_state> self,
                                           controller_port* node, policies initial);

} // namespace sluice::control

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::control::time_to_observe)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::control::time_to_place)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::control::time_to_balance)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::control::bootstrap_replied)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::control::announcement_replied)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::control::event_located)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::control::removal_timed_out)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::control::start_controller)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::control::peer_connected)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::control::rebalance_now)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::control::pin_leader)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::control::await_condition)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::control::stop_deciding)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::control::stop_controller)
