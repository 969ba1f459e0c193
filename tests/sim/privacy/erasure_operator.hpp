// An operator who erases people at random moments, and in the end searches every disk for them.
#pragma once

#include "sim/clients/client.hpp"

#include <set>

namespace sluice::simulation {

/// Acts in one run of four, from feature level 5. Owned by one run.
class erasure_operator {
public:
  erasure_operator(scene& run, checkers& all, network& net, sim_cluster& home)
      : run_{run}, checkers_{all}, net_{net}, home_{home}, dice_{mix(run.options.seed ^ 0xE7A5E)} {}

  void begin();
  /// Call once every replica has a checkpoint of everything.
  void check_disks();

private:
  void think();
  void erase(event_number event);
  void trim_log();
  void check_state(sim_disk& disk, partition_id partition, const entity_ref& of);
  void check_reasons(const entity_ref& of, const domain::session_state& state);
  void check_feed(sim_disk& disk, partition_id partition);
  bool is_erased(event_number event, const std::string& name) const;

  scene& run_;
  checkers& checkers_;
  network& net_;
  sim_cluster& home_;
  chance dice_;
};

} // namespace sluice::simulation
