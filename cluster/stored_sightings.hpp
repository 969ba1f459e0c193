// The record in which a replica stores what it knows of the other replicas' progress: Sightings in raft.proto.
#pragma once

#include "cluster/raft/types.hpp"

#include <vector>

namespace sluice::wire {

struct stored_sightings {
  std::vector<raft::sighting> sightings;

  static void fields(auto& m, auto& f) { f(1, m.sightings); }
};

} // namespace sluice::wire
