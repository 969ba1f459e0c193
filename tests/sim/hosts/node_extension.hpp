// A part of a node's process that only some runs have.
#pragma once

#include "cluster/partition/core.hpp"

namespace sluice::simulation {

class sim_node;

class node_extension {
public:
  virtual ~node_extension() = default;

  /// Before its replicas start.
  virtual void on_boot(sim_node&) {}

  virtual void on_start(sim_node&, partition::config&, partition::start&) {}

  /// Before any of them is carried out.
  virtual void on_outputs(sim_node&, partition_id, const partition::core&, partition::outputs&) {}

  /// True: the delivery ends the process.
  virtual bool is_fatal(sim_node&, partition_id, const partition::delivery&) { return false; }
};

} // namespace sluice::simulation
