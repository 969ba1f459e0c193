#include "sim/hosts/historian.hpp"

#include "platform/history/replay.hpp"
#include "sluice/feed.pb.h"

namespace sluice::simulation {

void historian::begin() {
  if (run_.options.seed % 8 != 2 || run_.options.speed || run_.options.spike > 0) // not beside feed_readers
    return;
  checkers_.on_record = [this](partition_id partition, const partition::feed_out& f) { learn(partition, f); };
  work();
}

void historian::learn(partition_id partition, const partition::feed_out& f) {
  proto::FeedRecord record;
  record.ParseFromString(f.record);
  for (const auto& item : record.items())
    if (event_number event{item.event()}; event) {
      told_[event].emplace(item.index() != 0 ? item.index() : f.index, item.fact());
      wishes_[event] = {partition, std::chrono::seconds{event.value % 2 == 0 ? 8 : 3'600}};
    }
}

void historian::work() {
  run_.time.after(run_.dice.about(200 * ms), [this] {
    for (auto& node : home_.nodes())
      if (node.up())
        record(node);
    if (run_.stormy)
      work();
  });
}

void historian::record(sim_node& node) {
  std::map<partition_id, sluice::history::recorder::replica> replicas;
  for (const auto& [partition, r] : node.replicas())
    if (auto status = r->core().status(); status.applied > 0 && !run_.untrue.contains({node.id(), partition}))
      replicas[partition] = {status.applied, status.checkpoint, status.suspensions};
  auto& shelf = shelves_[node.id()];
  if (run_.dice.permille(50))
    shelf.lose_last(run_.dice.below(6));
  auto was_stormy = std::exchange(run_.stormy, false); // the power goes only within a node's own turn
  sluice::history::recorder recorder{node.disk(), shelf, node.config_of({0}).assigned};
  recorder.pass(wishes_, replicas, run_.wall());
  run_.stormy = was_stormy;
  for (const auto& [event, all] : recorder.stretches()) {
    if (all.size() > 1 && all[1].from < run_.wall() - wishes_.at(event).kept)
      run_.fail("history", "event " + std::to_string(event.value) + " keeps more than it should");
    if (!run_.stormy)
      for (const auto& s : all)
        check(shelf, s);
  }
}

void historian::check(const storage::shelf& shelf, const sluice::history::stretch& s) {
  facts again;
  sluice::history::replay replayed{shelf, s, s.until,
                                   [&](log_index version, const std::string& f) { again.emplace(version, f); }};
  const auto& told = told_[s.event];
  if (again != facts{told.upper_bound(s.first + s.index_shift), told.upper_bound(s.last + s.index_shift)})
    run_.fail("history", "event " + std::to_string(s.event.value) + " has other facts when entries " +
                             std::to_string(s.first + 1) + " to " + std::to_string(s.last) + " of partition " +
                             std::to_string(s.partition.value) + " are executed again");
}

} // namespace sluice::simulation
