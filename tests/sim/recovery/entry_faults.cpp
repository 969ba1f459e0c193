#include "sim/recovery/entry_faults.hpp"

namespace sluice::simulation {

void entry_faults::begin() {
  if (!run_.options.fails_entries)
    return;
  home_.extensions.push_back(this);
  run_.time.after(second, [this] { operate(); });
}

// ---- the node's part -------------------------------------------------------------------------------------------------

void entry_faults::on_start(sim_node& node, partition::config& settings, partition::start& found) {
  founding_ = settings.founding;
  auto& records = journals_[{node.id(), settings.partition}].records;
  found.faults = records =
      partition::decode_faults(partition::encode_faults(records), node.disk().checkpoint_index(settings.partition));
  // A voter that has moved away or lost its disk may never report.
  if (!run_.settings.has_local_faults && !all_.empty() && all_.back().partition == settings.partition)
    settings.forced_suspension = all_.back().fault.index;
}

void entry_faults::on_outputs(sim_node& node, partition_id partition, const partition::core& core,
                              partition::outputs& out) {
  auto& own = journals_[{node.id(), partition}];
  own.completed = std::max(own.completed, core.applied());
  if (out.leading_began && core.status().founding < founding_)
    for (auto& i : all_)
      i.may_be_released = true; // by the restore
  if (out.faults)
    own.records = *out.faults;
  if (out.untrue && core.status().stalled) {
    ++run_.counts[deed::replica_replaced];
    run_.untrue.emplace(node.id(), partition);
  }
  for (const auto& w : out.writes)
    for (const auto& e : w.what.append)
      if (e.payload && partition::is_decision(*e.payload)) {
        auto fault = partition::decode_entry(*e.payload)->suspends.front();
        for (auto& i : all_)
          i.is_logged = i.is_logged || (i.partition == partition && i.fault.is_same(fault));
        if (std::ranges::none_of(
                all_, [&](const injected& i) { return i.where == reach::everywhere && i.fault.is_same(fault); }))
          run_.fail("containment",
                    "entry " + std::to_string(fault.index) + " is changed, although a replica can execute it");
      }
  if (out.deliveries.empty() || out.deliveries.back().index <= begun_[partition])
    return;
  begun_[partition] = out.deliveries.back().index;
  const auto& d = dice_.one_of(out.deliveries);
  if (!is_armed_ || !d.to.event || d.now.level < partition::suspension_level ||
      run_.time.now() + 5 * second >= run_.settings.storm)
    return;
  std::set<entity_ref> bystanders;
  for (const auto& other : out.deliveries)
    if (other.index == d.index && other.to.event != d.to.event)
      bystanders.insert(other.to);
  if (bystanders.empty() && dice_.below(4) != 0) // few entries have several events
    return;
  inject(node.id(), partition, d);
  all_.back().bystanders = std::move(bystanders);
}

void entry_faults::inject(node_id node, partition_id partition, const partition::delivery& d) {
  is_armed_ = false;
  auto where = dice_.below(4) == 0                              ? reach::once
               : run_.settings.has_local_faults && dice_.coin() ? reach::one_replica
                                                                : reach::everywhere;
  all_.push_back({partition, {d.index, partition::unit_of(d.to), "injected"}, where, node});
  run_.counts[deed::entry_retried] += where == reach::once ? 1 : 0;
  if (where == reach::everywhere) {
    run_.faulty_events.insert(d.to.event);
    checkers_.cluster.event_moved(d.to.event); // its holds expire late, as after a move
  }
  run_.say("entry " + std::to_string(d.index) + " of partition " + std::to_string(partition.value) + " will fail in " +
           to_string(d.to) +
           (where == reach::once          ? " once"
            : where == reach::one_replica ? " on one replica"
                                          : " everywhere"));
}

bool entry_faults::is_fatal(sim_node& node, partition_id partition, const partition::delivery& d) {
  auto& own = journals_[{node.id(), partition}];
  if (own.failed_process == node.incarnation())
    return true;
  for (auto& i : all_) {
    if (i.is_logged && i.partition == partition && d.index == i.fault.index)
      i.bystanders.erase(d.to);
    if (i.partition != partition || i.fault.unit != partition::unit_of(d.to))
      continue;
    if (i.where == reach::everywhere && d.index > i.fault.index && !i.may_be_released)
      run_.fail("containment", to_string(d.to) + " gets a command while it is suspended");
    bool strikes =
        i.where == reach::everywhere || (i.first == node.id() && (i.where == reach::one_replica || !i.has_struck));
    if (d.index != i.fault.index || !strikes)
      continue;
    i.has_struck = true;
    own.failed_process = node.incarnation();
    partition::add_fault(own.records, i.fault, {}, own.completed);
    run_.time.after(0, [&node, down = dice_.between(1, 100) * ms] { node.crash(down); });
    return true;
  }
  return false;
}

// ---- the operator's part ---------------------------------------------------------------------------------------------

void entry_faults::operate() {
  for (partition_id partition{0}; partition.value < run_.settings.partitions; ++partition.value)
    if (auto* leader = home_.leader(partition))
      for (auto status = leader->core().status(); const auto& suspended : status.suspensions)
        release(*leader, partition, suspended);
  is_armed_ = is_calm() && (is_armed_ || dice_.below(6) == 0);
  run_.time.after(300 * ms, [this] { operate(); });
}

void entry_faults::release(replica& leader, partition_id partition, const partition::entry_fault& suspended) {
  for (auto& i : all_) {
    if (i.partition != partition || !i.fault.is_same(suspended))
      continue;
    if (!i.bystanders.empty())
      run_.fail("containment",
                to_string(*i.bystanders.begin()) + " has lost its commands in another event's faulty entry");
    run_.counts[deed::event_suspended] += std::exchange(i.is_decided, true) ? 0 : 1;
    if (run_.stormy && !i.may_be_released && dice_.below(4) != 0)
      continue;
    run_.counts[deed::event_released] += std::exchange(i.may_be_released, true) ? 0 : 1;
    leader.node().clock().after(
        0, [&leader, suspended] { leader.handle(partition::propose{{partition::release_of(suspended)}}); });
  }
}

/// Whether every voter is past the last fault, and no event is suspended.
bool entry_faults::is_calm() {
  if (all_.empty())
    return true;
  const auto& last = all_.back();
  return home_.is_settled() && std::ranges::all_of(home_.target(last.partition).voters, [&](node_id voter) {
           auto status = home_.node(voter).find(last.partition)->core().status();
           return status.applied >= last.fault.index && status.suspensions.empty();
         });
}

void entry_faults::check_at_end() {
  if (!is_calm())
    run_.fail("containment", "a replica is still stalled, or an event suspended");
}

} // namespace sluice::simulation
