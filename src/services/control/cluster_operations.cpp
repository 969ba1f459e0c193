// Operators' requests. Those that take a moment are answered when the work is done or has timed out.
#include "services/control/cluster.hpp"

#include "base/logging/logging.hpp"
#include "services/control/cluster_observer.hpp"
#include "services/control/controller.hpp"
#include "services/control/event_locator.hpp"
#include "services/control/local_partitions.hpp"
#include "services/control/policy/fitness.hpp"

#include <atomic>
#include <memory>
#include <utility>

namespace sluice::control {

namespace {

constexpr milliseconds transfer_timeout{3'000}; // below the bridge's own deadline of 5 s
constexpr milliseconds spread_timeout{500};
constexpr milliseconds remove_timeout{1'500};

rpc::move_state move_state_of(move_progress progress) {
  switch (progress) {
  case move_progress::begun:
    return rpc::move_state::begun;
  case move_progress::under_way:
    return rpc::move_state::under_way;
  case move_progress::done:
    return rpc::move_state::done;
  case move_progress::not_now:
    return rpc::move_state::not_now;
  case move_progress::impossible:
    break;
  }
  return rpc::move_state::impossible;
}

} // namespace

/// The parts of these requests that other nodes pass on to this one.
void cluster::answer_operations() {
  auto& asked = *parts_.asked;
  asked.answer_with<rpc::calls::rebalance>([this](const auto&, const auto& done) {
    controller_->send(rebalance_now{});
    done(rpc::calls::accepted{});
  });
  asked.answer_with<rpc::calls::transfer>([this](const rpc::calls::transfer& q, const auto& done) {
    if (q.to == parts_.who->self) {
      controller_->send(pin_leader{q.at});
    } else {
      auto to = q.to ? q.to : successor_of(observer_->view(), local_replicas(parts_.replicas()), q.at);
      tell_partition(*parts_.routes, q.at, actors::hand_over{to});
    }
    done(rpc::calls::accepted{});
  });
  asked.answer_with<rpc::calls::know_event>([this](const rpc::calls::know_event& q, const auto& done) {
    await_event(q.slug, q.revision, [done] { done(rpc::calls::accepted{}); });
  });
}

void cluster::await(std::function<bool()> condition, milliseconds timeout,
                    const std::function<void(bool in_time)>& done) {
  if (condition())
    return done(true);
  if (!controller_->send(await_condition{std::move(condition), timeout, done}))
    done(false);
}

void cluster::note(const domain::note_deed& deed) {
  catalogue_->propose(deed, std::chrono::minutes{10}, [deed](const std::optional<domain::reply>& reply) {
    if (!reply)
      logging::warn("audit.not-written what=\"{}\" subject={} detail=\"{}\"", deed.what, deed.subject, deed.detail);
  });
}

/// Asks the leader to hand over, then waits until this node learns of another leader: only that proves the transfer.
/// The new leader is then asked to transfer the partition to itself, which pins it there.
void cluster::transfer(partition_id partition, node_id to, rpc::on_done done) {
  auto from = parts_.routes->leader_of(partition);
  if (!from)
    return done(no_leader_message(partition));
  auto pin = [this, partition](node_id leader) {
    if (leader)
      parts_.asked->ask(leader, rpc::calls::transfer{partition, leader}, [](const auto&) {});
  };
  if (from == to) {
    pin(to);
    return done({});
  }
  if (auto why = why_not_transfer(observer_->view(), from, to))
    return done("'" + observer_->name_of(to) + "' " + std::string{control::describe(*why)} +
                ", so it would hand the partition over again; fix that first; see: sluicectl cluster status");
  parts_.asked->ask(from, rpc::calls::transfer{partition, to}, [](const auto&) {}); // no answer: see the wait below
  auto is_over = [this, partition, from, to] {
    auto leader = parts_.routes->leader_of(partition);
    return leader && (to ? leader == to : leader != from);
  };
  await(std::move(is_over), transfer_timeout, [this, partition, to, pin, done = std::move(done)](bool in_time) {
    auto leader = parts_.routes->leader_of(partition);
    if (in_time) {
      pin(to ? to : leader);
      return done({});
    }
    done("partition " + std::to_string(partition.value) +
         (leader ? " is led by '" + observer_->name_of(leader) + "'" : " has no leader right now") + "; perhaps " +
         (to ? "'" + observer_->name_of(to) + "' has no voting copy of it, or an outdated one"
             : "no other voter is up to date") +
         "; see: sluicectl cluster status");
  });
}

void cluster::rebalance(rpc::on_done done) {
  controller_->send(rebalance_now{});
  for (auto node : reachable_others())
    parts_.asked->ask(node, rpc::calls::rebalance{}, [](const auto&) {});
  done({});
}

void cluster::place(event_number event, on_placed done) {
  events_->locate(event, [this, done = std::move(done)](const event_location& where) {
    if (!where.at)
      return done(std::nullopt);
    done({{*where.at, observer_->name_of(parts_.routes->leader_of(*where.at)), where.moving_to}});
  });
}

void cluster::move(event_number event, partition_id to, const rpc::on_moved& done) {
  events_->move(event, to, [done](const move_result& result) { done(move_state_of(result.is), result.why); });
}

/// Waits a moment, since a new leader or the move of the last replica shows only in the next statuses.
void cluster::may_remove(node_id node, rpc::on_done done) {
  auto why_not = [this, node] { return why_not_remove(observer_->view(), node); };
  await([why_not] { return why_not().empty(); }, remove_timeout,
        [why_not, done = std::move(done)](bool) { done(why_not()); });
}

std::string cluster::why_not_replace() const {
  auto still = standing_still();
  if (still.empty())
    return {};
  return still + "; this node may have the only copy, which its replacement gives up for good. Start it with its own "
                 "disk first, or restore a backup; force replaces it all the same";
}

void cluster::await_event(const std::string& slug, std::uint32_t revision, std::function<void()> done) {
  auto knows = [this, slug, revision] {
    auto event = parts_.models->find(slug);
    auto plan = event ? event->plan() : nullptr;
    return plan && plan->placed().revision >= revision;
  };
  await(std::move(knows), spread_timeout, [done = std::move(done)](bool) { done(); });
}

void cluster::spread(const std::string& slug, std::uint32_t revision, std::function<void()> done) {
  struct state {
    std::atomic<std::size_t> left{0};
    std::atomic<bool> told{false};
    std::function<void()> done;
  };

  auto others = reachable_others();
  if (others.empty())
    return done();
  auto s = std::make_shared<state>();
  s->left = others.size();
  s->done = std::move(done);
  for (auto node : others)
    parts_.asked->ask(node, rpc::calls::know_event{slug, revision}, [s](const auto&) {
      if (--s->left == 0 && !s->told.exchange(true))
        s->done();
    });
  await([s] { return s->told.load(); }, spread_timeout,
        [s](bool) {
          if (!s->told.exchange(true))
            s->done();
        });
}

} // namespace sluice::control
