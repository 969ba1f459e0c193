// When the expensive steps of an erasure wait, and when a node repeats them.
#pragma once

#include "domain/privacy/erasure_ledger.hpp"

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>

namespace sluice::privacy {

/// The trim of the logs waits this long for a rush to pass, and then each node's purge does. See docs/how-to/sell/personal-data.md.
inline constexpr std::chrono::minutes rush_wait_max{15};

/// Unsynchronised.
class rush_meter {
public:
  /// Whether commands were executed at the rate of a sale since the last call.
  bool is_rush(std::uint64_t commands_total, std::chrono::steady_clock::time_point now) {
    constexpr milliseconds per_command{5};
    auto before = std::exchange(commands_, commands_total);
    auto since = std::exchange(counted_, now);
    return since && commands_total > before && std::cmp_greater(commands_total - before, (now - *since) / per_command);
  }

private:
  std::uint64_t commands_ = 0; // as of `counted_`
  std::optional<std::chrono::steady_clock::time_point> counted_;
};

/// The first round whose names a snapshot that has just been installed may have brought back, since its source had not purged.
/// Empty: none.
inline std::optional<std::uint32_t> first_round_at_risk(const domain::erasure_ledger& ledger, wall_time now) {
  constexpr std::chrono::hours transfer_max{1}; // the source may have finished since it sent the snapshot
  std::optional<std::uint32_t> first;
  for (const auto& e : ledger.all)
    if (ledger.round > 0 && (!e.is_finished() || now < e.finished + transfer_max))
      first = std::min(first.value_or(ledger.round), e.round == 0 ? ledger.round : e.round);
  return first;
}

} // namespace sluice::privacy
