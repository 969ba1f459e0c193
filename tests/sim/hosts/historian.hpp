// Keeps the history of every event on every node, through crashes, lost disks and moves, and checks that executing it again gives
// the facts of the sale.
#pragma once

#include "platform/history/recorder.hpp"
#include "sim/checkers/checkers.hpp"
#include "sim/hosts/sim_cluster.hpp"
#include "support/memory_shelf.hpp"

namespace sluice::simulation {

/// Owned by one run; lasts as long.
class historian {
public:
  historian(scene& run, checkers& all, sim_cluster& home) : run_{run}, checkers_{all}, home_{home} {}

  void begin();

private:
  using facts = std::multimap<log_index, std::string>; // by the event's own count

  void learn(partition_id partition, const partition::feed_out& f);
  void work();
  void record(sim_node& node);
  void check(const storage::shelf& shelf, const sluice::history::stretch& s);

  scene& run_;
  checkers& checkers_;
  sim_cluster& home_;
  std::map<node_id, test::memory_shelf> shelves_;
  std::map<event_number, sluice::history::recorder::wish> wishes_;
  std::map<event_number, facts> told_;
};

} // namespace sluice::simulation
