// Where the simulated users come from: a few addresses in two networks, so that they exceed their allowances.
#pragma once

#include "sim/scene.hpp"

#include "base/core/hash/hash.hpp"
#include "domain/model/queue/client_id.hpp"

#include <string_view>

namespace sluice::simulation {

/// Half of the runs that are not upgraded have clients, allowances and removals. The checkers can then tell each entry's client.
inline bool has_clients(const scene& run) {
  const auto& p = run.settings;
  bool is_upgraded =
      p.level_4_from + p.level_5_from + p.level_6_from + p.level_7_from + p.level_8_from + p.level_9_from > 0;
  return !is_upgraded && run.level() >= domain::clients_level && mix(run.options.seed ^ 0xC11E) % 2 == 0;
}

/// Half of the users share one address.
inline domain::client_id origin_of(std::string_view user) {
  auto hash = static_cast<std::uint32_t>(mix(hash_of(user)));
  return hash % 2 == 0 ? domain::client_id{1, 0} : domain::client_id{1 + hash / 2 % 2, 1 + hash / 4 % 3};
}

} // namespace sluice::simulation
