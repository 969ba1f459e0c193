// Gathers what this node knows about its cluster from the connections, the router, the read models and the statuses.
#pragma once

#include "actors/cluster_router.hpp"
#include "actors/peer_desk.hpp"
#include "cluster/partition/core.hpp"
#include "platform/views/read_models.hpp"
#include "services/control/peer_network.hpp"
#include "services/control/policy/observation.hpp"
#include "sluice/peer.pb.h"

#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

namespace sluice::control {

using node_statuses = std::map<node_id, std::shared_ptr<const proto::NodeStatus>>;

/// Thread-safe. To give the policies a new input, add it to policy/observation.hpp and fill it in here.
class cluster_observer {
public:
  cluster_observer(node_id self, const peer_network& network, const actors::peer_desk& transport,
                   const actors::cluster_router& routes, const views::read_models& models)
      : self_{self}, network_{network}, transport_{transport}, routes_{routes}, models_{models} {}

  void set_own_status(proto::NodeStatus status);
  std::shared_ptr<const proto::NodeStatus> own_status() const;

  cluster_view view() const;
  /// The complete status of this node and of every other whose report is fresh.
  node_statuses fresh_statuses() const;
  /// The node's name, or its number if the catalogue does not list it.
  std::string name_of(node_id node) const;

private:
  node_id self_;
  const peer_network& network_;
  const actors::peer_desk& transport_;
  const actors::cluster_router& routes_;
  const views::read_models& models_;

  mutable std::mutex lock_;
  std::shared_ptr<const proto::NodeStatus> own_ = std::make_shared<const proto::NodeStatus>();
};

std::vector<local_replica> local_replicas(const std::vector<partition::status>& statuses);

/// Each partition's leader as the router knows it; 0: none.
std::vector<node_id> routed_leaders(const actors::cluster_router& routes);

} // namespace sluice::control
