// A healthy cluster of three nodes, as node a observes it.
#pragma once

#include "platform/diagnosis/diagnose.hpp"

#include <string>
#include <vector>

namespace sluice::test {

/// Nodes a, b and c hold partitions 0 and 1, which a leads.
inline diagnosis::observation healthy_observation() {
  using ids = std::set<diagnosis::node_number>;
  diagnosis::observation o;
  o.readiness = {.node = "a", .has_keys = true, .has_leader = {true, true}};
  o.node.now = wall_time{std::chrono::days{20'000}};
  o.cluster.replication = 3;
  o.cluster.nodes = {{.id = 1, .name = "a", .address = "10.0.0.1:7080", .connected = ids{2, 3}},
                     {.id = 2, .name = "b", .address = "10.0.0.2:7080", .connected = ids{1, 3}},
                     {.id = 3, .name = "c", .address = "10.0.0.3:7080", .connected = ids{1, 2}}};
  for (std::uint32_t id = 0; id < 2; ++id)
    o.cluster.partitions.push_back(
        {.id = id,
         .leader = 1,
         .applied = 50,
         .first = 1,
         .last = 50,
         .voters = {1, 2, 3},
         .replicas = {{.node = 1, .applied = 50}, {.node = 2, .applied = 50}, {.node = 3, .applied = 50}}});
  return o;
}

inline std::vector<std::string> codes_of(const diagnosis::findings& all) {
  std::vector<std::string> codes;
  codes.reserve(all.size());
  for (const auto& f : all)
    codes.push_back(f.code);
  return codes;
}

} // namespace sluice::test
