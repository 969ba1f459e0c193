// The bounded pools for slow reads of the store.
#pragma once

#include "actors/worker.hpp"

namespace sluice::actors {

/// Two nodes may each run a read that waits for the other's records. With one pool for both kinds of work, they would
/// deadlock until the calls time out.
struct read_pools {
  worker waiting_for_peers{"inspector"}; // reports and archives; they may call other nodes
  worker serving_peers{"facts"};         // pages of the feed; these must never wait for another node

  void stop() {
    waiting_for_peers.stop();
    serving_peers.stop();
  }
};

} // namespace sluice::actors
