// The scenario `stalled_move`: an event is renamed, moved and renamed again while its first message to the catalogue is held up.
#pragma once

#include "sim/clients/operator_client.hpp"
#include "sim/hosts/sim_cluster.hpp"
#include "sim/scene.hpp"

namespace sluice::simulation {

/// Owned by one run. It acts in the last seconds of the storm, so that no later definition hides a stale catalogue entry.
class stalled_move {
public:
  stalled_move(scene& run, sim_cluster& home, operator_client& operators)
      : run_{run}, home_{home}, operators_{operators} {}

  void begin();

private:
  void stall();
  void move(event_number event, partition_id from, partition_id to);

  scene& run_;
  sim_cluster& home_;
  operator_client& operators_;
};

} // namespace sluice::simulation
