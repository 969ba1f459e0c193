// What other modules derive from the catalogue's list of erasures. The deadlines are those of docs/how-to/sell/personal-data.md.
#pragma once

#include "domain/model/privacy/erasure_ledger.hpp"
#include "domain/model/publications.hpp"

#include <algorithm>
#include <chrono>

namespace sluice::domain {

/// For the replacement of the names, and again for the purges.
constexpr std::chrono::hours erasure_stage_max{1};
/// An unanswered payment blocks an erasure for a week, and then ends by itself.
constexpr std::chrono::days erasure_blocked_max{8};

/// When an unfinished erasure is overdue in its present state.
inline wall_time deadline_of(const erasure& e) {
  if (e.round != 0)
    return e.purge_began + erasure_stage_max;
  return e.blocked > 0 ? e.requested + erasure_blocked_max : e.requested + erasure_stage_max;
}

/// The names of the members that have yet to purge for this erasure.
inline std::vector<std::string> awaited_nodes(const catalogue_update& catalogue, const erasure& e) {
  std::vector<std::string> names;
  for (const auto& node : catalogue.nodes)
    if (!e.is_finished() && node.has_data() && catalogue.erasures.purged_by(node.id) < e.round)
      names.push_back(node.name);
  return names;
}

/// Whether text that is stored now could escape an erasure. A blocked one cleans up again when it continues.
inline bool is_erasing(const erasure_ledger& ledger) {
  return std::ranges::any_of(ledger.all, [](const erasure& e) { return !e.is_finished() && e.blocked == 0; });
}

/// Changes whenever a node reports a purge or an erasure finishes. A copy of a feed record that was read under another value
/// may name somebody who is erased.
inline std::uint64_t purge_version(const erasure_ledger& ledger) {
  wall_time last_finished{};
  for (const auto& e : ledger.all)
    last_finished = std::max(last_finished, e.finished);
  auto version = static_cast<std::uint64_t>(to_ms(last_finished));
  for (const auto& report : ledger.purged)
    version += report.round;
  return version;
}

} // namespace sluice::domain
