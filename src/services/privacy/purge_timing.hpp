// When the expensive steps of an erasure wait, and when a node repeats them.
#pragma once

#include "domain/model/privacy/erasure_ledger.hpp"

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

/// When to ask the partitions to passivate idle sessions: `inspect` lists an emptied session under its user id until then.
/// Each request takes up to 10,000 sessions that have been idle for a second, and a partition has at most 50,000.
class passivation_schedule {
public:
  using time_point = std::chrono::steady_clock::time_point;

  explicit passivation_schedule(time_point began) : due_{began + std::chrono::seconds{1}} {}

  /// True: send a request now.
  bool take_request(time_point now) {
    if (now < due_ || requests_left_ == 0)
      return false;
    --requests_left_;
    due_ = now + milliseconds{20};
    return true;
  }

  /// The time until the next step; nothing: the last request has had its time.
  std::optional<milliseconds> delay(time_point now) const {
    if (now >= due_ && requests_left_ == 0)
      return std::nullopt;
    return std::max(std::chrono::ceil<milliseconds>(due_ - now), milliseconds{0});
  }

private:
  time_point due_;
  int requests_left_ = 5;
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
