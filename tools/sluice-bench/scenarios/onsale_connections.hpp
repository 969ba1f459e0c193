// The sockets of one client process, with the node of each. Keeps `progress::connections` current.
#pragma once

#include "base/core/hash/hash.hpp"
#include "sluice-bench/load/crowd_sockets.hpp"
#include "sluice-bench/scenarios/onsale_network.hpp"

namespace sluice::bench::onsale {

class node_connections : private crowd_sockets {
public:
  node_connections(const crowd_plan& plan, progress& run, std::size_t lanes, crowd_listener& listener)
      : crowd_sockets{lanes, plan.has_tls, listener}, plan_{plan}, run_{run}, nodes_(lanes), is_counted_(lanes) {}

  using crowd_sockets::is_open;
  using crowd_sockets::prioritise;
  using crowd_sockets::send;
  using crowd_sockets::serve;

  /// A load balancer chooses among the running nodes by the hash of a person's address.
  std::size_t node_for(const person& p) const {
    auto hash = mix(std::uint64_t{p.number} + 1);
    while (run_.is_killed[hash % plan_.nodes.size()])
      hash = mix(hash);
    return hash % plan_.nodes.size();
  }

  void connect(lane_number i, std::size_t node, std::uint32_t source) {
    nodes_[i] = static_cast<std::uint8_t>(node);
    open(i, plan_.nodes[node], {htonl(source)});
    recount(i);
  }

  void disconnect(lane_number i) {
    close(i);
    recount(i);
  }

  /// Call it after an answer or a loss, which may have closed the lane.
  void recount(lane_number i) {
    if (is_counted_[i] != is_open(i))
      run_.connections[nodes_[i]] += is_open(i) ? 1 : -1;
    is_counted_[i] = is_open(i);
  }

  loss cause_of_loss(lane_number i) const { return run_.is_killed[nodes_[i]] ? loss::node_killed : loss::unexplained; }

private:
  const crowd_plan& plan_;
  progress& run_;
  std::vector<std::uint8_t> nodes_; // by lane
  std::vector<bool> is_counted_;
};

} // namespace sluice::bench::onsale
