#include "services/control/controller.hpp"

#include "actors/aligned_timer.hpp"
#include "actors/exceptions.hpp"

#include <chrono>

namespace sluice::control {

namespace {

using controller_pointer = controller_actor::stateful_pointer<controller_state>;

host_time now_of(controller_pointer self) {
  return host_time{std::chrono::duration_cast<host_time::duration>(self->clock().now().time_since_epoch())};
}

void execute_all(controller_pointer self, const actions& all) {
  controller_ref reply_to{self->address()};
  for (const auto& what : all)
    self->state.node->execute(what, reply_to);
}

void end_waits(controller_pointer self) {
  auto now = now_of(self);
  for (auto& w : std::exchange(self->state.waits, {})) {
    bool holds = w.request.condition();
    if (holds || now >= w.until)
      w.request.done(holds);
    else
      self->state.waits.push_back(std::move(w));
  }
}

/// The policies that react to every observation.
void step_policies(controller_pointer self) {
  auto& policy = self->state.policy;
  auto seen = self->state.node->observe(now_of(self));
  actions out;
  policy.heartbeat.step(seen, out);
  policy.membership.step(seen, out);
  if (policy.membership.is_current(*seen.cluster.catalogue)) {
    policy.activator.step(seen, out);
    policy.guard.step(seen, out);
    policy.balancer.step(seen, out);
    policy.sweeper.step(seen, out);
    policy.placer.track_departures(seen, out);
    policy.monitor.step(seen, policy.placer.departed(), out);
  }
  execute_all(self, out);
  if (const auto* own = fresh_report(seen.cluster, seen.cluster.self); own != nullptr && own->serving)
    self->state.has_served = true;
}

void on_time_to_observe(controller_pointer self) {
  auto& state = self->state;
  state.node->service_requests();
  if (state.is_deciding)
    step_policies(self);
  end_waits(self);
  // A node may never become ready, for example with a wrong clock.
  bool is_starting = !state.has_served && ++state.starting_steps < controller_state::starting_steps_max;
  auto interval = !state.is_deciding ? controller_state::stopping_interval
                  : is_starting      ? controller_state::starting_interval
                                     : controller_state::observe_interval;
  self->scheduled_send(self, actors::aligned_due(self->clock().now(), interval), time_to_observe{});
}

/// Runs one round of a periodic policy on a new observation.
template <class Policy>
void run_round(controller_pointer self, const Policy& decide) {
  if (!self->state.is_deciding)
    return;
  auto seen = self->state.node->observe(now_of(self));
  if (!self->state.policy.membership.is_current(*seen.cluster.catalogue))
    return;
  actions out;
  decide(seen, out);
  execute_all(self, out);
}

void place_replicas(controller_pointer self) {
  run_round(self, [self](const observation& seen, actions& out) {
    self->state.policy.detector.step(seen, out);
    self->state.policy.placer.place(seen, out);
  });
  self->scheduled_send(self, actors::aligned_due(self->clock().now(), replica_placer::interval), time_to_place{});
}

void balance_leaders(controller_pointer self, leader_balancer::round kind) {
  auto& state = self->state;
  run_round(self, [&](const observation& seen, actions& out) { state.policy.balancer.balance(seen, kind, out); });
  self->delayed_send(self, leader_balancer::interval, time_to_balance{++state.balance_round});
}

} // namespace

controller_actor::behavior_type controller(controller_pointer self, controller_port* node, policies initial) {
  actors::stop_on_exceptions(*self);
  self->state.node = node;
  self->state.policy = std::move(initial);
  return {
      [self](const start_controller&) {
        self->send(self, time_to_observe{});
        self->send(self, time_to_place{});
        self->send(self, time_to_balance{});
      },
      [self](const time_to_observe&) { on_time_to_observe(self); },
      [self](const time_to_place&) { place_replicas(self); },
      [self](const time_to_balance& m) {
        if (m.round == self->state.balance_round)
          balance_leaders(self, leader_balancer::round::periodic);
      },
      [self](const bootstrap_replied& m) { self->state.policy.membership.on_bootstrap_reply(m.answered); },
      [self](const announcement_replied& m) { self->state.policy.membership.on_announcement_reply(m.accepted); },
      [self](const event_located& m) {
        actions out;
        self->state.policy.sweeper.on_located(m.event, m.where, out);
        execute_all(self, out);
      },
      [self](const removal_timed_out& m) { self->state.policy.sweeper.on_removal_timeout(m.event); },
      [self](const peer_connected&) { self->state.policy.heartbeat.on_peer_connected(); },
      [self](const rebalance_now&) {
        run_round(self, [self](const observation& seen, actions& out) { self->state.policy.placer.spread(seen, out); });
        balance_leaders(self, leader_balancer::round::forced);
      },
      [self](const pin_leader& m) { self->state.policy.balancer.pin(m.partition, now_of(self)); },
      [self](const await_condition& m) {
        if (self->state.waits.size() < controller_state::waits_max)
          self->state.waits.push_back({m, now_of(self) + m.timeout});
        else
          m.done(false);
      },
      [self](const stop_deciding&) { self->state.is_deciding = false; },
      [self](const stop_controller&) {
        self->state.waits.clear(); // their callbacks refer to parts of the node that are destroyed next
        self->quit();
      },
  };
}

} // namespace sluice::control
