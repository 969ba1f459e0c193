// What this program understands beyond what the first one did, and how a newer command is kept out of logs that older
// programs still read.
#pragma once

#include <cstdint>

namespace sluice::domain {

/// The newest level this program knows. Raised with every command or checkpoint field that older programs do not know:
///   1  the first
///   2  an event can be drained; operators' deeds are noted in the cluster's audit
///   3  an event can move to another partition
///   4  machines behave by the level of the entry they execute (`entry_time::level`): what they do otherwise from then on is
///      behind `at.now.level >= 4`, so that older entries, and older nodes beside this one, come to the same state
///   5  a buyer can cancel a reservation only until the event's `cancelUntil` (cancel_policy.hpp); a log's wall time
///      can fall (base/core/time/wall_correction.hpp); payment accounts, redirects, external checkout and refunds as records
///      (payment_types.hpp); the queue's rules of `queue_rules_level`
///   6  not released yet: deferred removals and erasures, final refusals, screened waiting lists, the index of owners, appeals
///      of disputes, and the erasure of free text
/// Logs hold such commands only once the level is active in the cluster (`activate_feature`), which needs every member to
/// know it. Alone in its file, so that a test can link a program of another level.
std::uint32_t feature_level();

/// From this level on, limits count per person across parties, admission by stock counts people, timeouts are suspended while
/// nobody can enter, and a changed schedule is announced.
constexpr std::uint32_t queue_rules_level = 5;

/// The level that a program needs to execute this command.
template <class Command>
std::uint32_t level_of(const Command& c) {
  if constexpr (requires { c.level(); })
    return c.level();
  else
    return 1;
}

} // namespace sluice::domain
