// A removal or an erasure comes after all other messages of its event in the log entry, and no chain of messages comes near the
// partition's limit. Below feature level 6, every entry also stays within the limit of version 0.3.
#pragma once

#include "sim/scene.hpp"

#include "cluster/partition/types.hpp"

#include <map>

namespace sluice::simulation {

/// Owned by one replica.
class superstep_checker {
public:
  /// For every delivery to an entity. Also notes the longest chain in the run's tally.
  void check(scene& run, const partition::delivery& d);

private:
  /// Supersteps of the present entry; 0: none.
  struct progress {
    std::uint32_t decided = 0; // the first in which a removal or an erasure was decided
    std::uint32_t other = 0;   // the last with any other message
  };

  log_index index_ = 0;
  std::map<event_number, progress> events_;
};

} // namespace sluice::simulation
