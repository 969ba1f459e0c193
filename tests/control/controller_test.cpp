// The controller's timers and messages, in virtual time.
#include "control/policy/fixture.hpp"
#include "services/control/controller.hpp"

#include <catch2/catch.hpp>

#include <caf/scheduler/test_coordinator.hpp>
#include <memory>
#include <optional>
#include <utility>

namespace controller_test {

using namespace control_fixture;
using namespace std::chrono_literals;

namespace {

/// A node whose observation the test sets, and which records the actions.
class hosted_controller final : public controller_port {
public:
  observation seen = healthy(3, 6);
  int serviced = 0;
  controller_ref replies;

  hosted_controller() {
    config_.set("scheduler.policy", caf::atom("testing"));
    system_ = std::make_unique<caf::actor_system>(config_);
    controller_port* port = this;
    self_ = system_->spawn(controller, port, policies{});
  }

  ~hosted_controller() override {
    send(stop_controller{});
    self_ = controller_actor{};
    pass(leader_balancer::interval); // the timers hold references to the actor
  }

  template <class Message>
  void send(Message message) {
    caf::anon_send(self_, std::move(message));
    scheduler().run();
  }

  void pass(milliseconds duration) {
    for (milliseconds passed{0}; passed < duration; passed += controller_state::starting_interval) {
      scheduler().advance_time(controller_state::starting_interval);
      scheduler().run();
    }
  }

  /// The actions since the last call.
  actions take() { return std::exchange(executed_, {}); }

  void service_requests() override { ++serviced; }

  observation observe(host_time now) override {
    seen.now = now;
    return seen;
  }

  void execute(const action& what, const controller_ref& reply_to) override {
    executed_.push_back(what);
    replies = reply_to;
  }

private:
  caf::scheduler::test_coordinator& scheduler() {
    return dynamic_cast<caf::scheduler::test_coordinator&>(system_->scheduler());
  }

  actions executed_;
  caf::actor_system_config config_;
  std::unique_ptr<caf::actor_system> system_;
  controller_actor self_;
};

} // namespace

TEST_CASE("controller: each policy runs on its own timer", "[control][controller]") {
  hosted_controller node;
  set_state(node.seen.cluster, 3, domain::node_state::draining);
  node.send(start_controller{});
  node.take();
  node.pass(leader_balancer::tenure_min - 100ms);
  auto out = node.take();
  CHECK(node.serviced == 100);
  CHECK(only<send_status>(out).size() == 19);
  CHECK(only<change_replicas>(out).size() == 19 * node.seen.replicas.size());
  CHECK(only<transfer_leadership>(out).empty());
  node.pass(100ms);
  CHECK(only<transfer_leadership>(node.take()).size() == 1);
}

TEST_CASE("controller: it observes more often until the node serves", "[control][controller]") {
  hosted_controller node;
  report_of(node.seen, 1).serving = false;
  node.send(start_controller{});
  node.pass(100ms);
  CHECK(node.serviced == 21);
  report_of(node.seen, 1).serving = true;
  node.pass(5ms);
  CHECK(node.serviced == 22);
  node.pass(300ms);
  CHECK(node.serviced == 25);
}

TEST_CASE("controller: nothing is placed or balanced before the bootstrap", "[control][controller]") {
  hosted_controller node;
  set_state(node.seen.cluster, 1, domain::node_state::draining);
  edit_catalogue(node.seen.cluster, [](auto& c) { c.founded = false; });
  node.send(start_controller{});
  node.send(rebalance_now{});
  node.pass(1s);
  auto out = node.take();
  CHECK(only<send_status>(out).size() == out.size());
}

TEST_CASE("controller: a forced round runs at once and replaces the periodic timer", "[control][controller]") {
  hosted_controller node;
  node.send(start_controller{});
  node.pass(leader_balancer::tenure_min + 1s);
  node.take();
  node.send(rebalance_now{});
  CHECK(only<transfer_leadership>(node.take()).size() == 4);
  node.pass(leader_balancer::interval - 100ms);
  CHECK(only<transfer_leadership>(node.take()).empty());
  node.pass(100ms);
  CHECK(only<transfer_leadership>(node.take()).size() == 1);
}

TEST_CASE("controller: pinned partitions stay until this node is unfit", "[control][controller]") {
  hosted_controller node;
  node.send(start_controller{});
  for (std::uint32_t p = 0; p < node.seen.replicas.size(); ++p)
    node.send(pin_leader{{p}});
  node.pass(2 * leader_balancer::tenure_min);
  CHECK(only<transfer_leadership>(node.take()).empty());
  health_of(node.seen, 1).is_clock_wrong = true;
  node.pass(leader_balancer::confirmation_time(fault::wrong_clock) + controller_state::observe_interval);
  CHECK(only<transfer_leadership>(node.take()).size() == node.seen.replicas.size());
}

TEST_CASE("controller: the outcome of an action reaches its policy", "[control][controller]") {
  hosted_controller node;
  node.send(start_controller{});
  node.pass(1s);
  CHECK(only<propose_announcement>(node.take()).size() == 1);
  CHECK(node.replies.send(announcement_replied{false}));
  node.pass(1s);
  CHECK(only<propose_announcement>(node.take()).size() == 1);
}

TEST_CASE("controller: a stopping node decides nothing, but ends its waits", "[control][controller]") {
  bool holds = false;
  std::vector<bool> results;
  hosted_controller node;
  node.send(start_controller{});
  node.send(await_condition{[&] { return holds; }, 1s, [&](bool in_time) { results.push_back(in_time); }});
  node.send(stop_deciding{});
  node.take();
  node.send(rebalance_now{});
  node.pass(900ms);
  CHECK(results.empty());
  holds = GENERATE(false, true);
  node.pass(100ms);
  CHECK(results == std::vector<bool>{holds});
  node.pass(1s);
  CHECK(results.size() == 1);
  CHECK(node.take().empty());
  CHECK(node.serviced > 20);
}

TEST_CASE("controller: the number of waits is bounded", "[control][controller]") {
  int refused = 0;
  hosted_controller node;
  for (std::size_t n = 0; n <= controller_state::waits_max; ++n)
    node.send(await_condition{[] { return false; }, 1s, [&](bool in_time) { refused += in_time ? 0 : 1; }});
  CHECK(refused == 1);
}

} // namespace controller_test
