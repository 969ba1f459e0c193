// Hosts a node's control::clock_agreement, in place of production's clock service.
#pragma once

#include "sim/scene.hpp"

#include "services/control/policy/clock_agreement.hpp"

namespace sluice::simulation {

class sim_node;

/// Owned by one life of a node. Samples respect cut links, and nodes that are down or frozen.
class clock_host {
public:
  clock_host(scene& run, sim_node& node);

  const control::clock_agreement& agreement() const { return agreement_; }

private:
  control::clock_reading read() const;
  void step();
  void ask(node_id peer);
  micros link_time();

  scene& run_;
  sim_node& node_;
  chance dice_;
  std::vector<node_id> peers_;
  control::clock_agreement agreement_;
};

} // namespace sluice::simulation
