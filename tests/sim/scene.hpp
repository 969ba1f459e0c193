// What everything in one run shares: its plan, its dice, its clock, and the verdict on it.
#pragma once

#include "sim/agenda.hpp"
#include "sim/plan.hpp"
#include "sim/tally.hpp"

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/payment/payment_types.hpp"

#include <algorithm>
#include <cstdio>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace sluice::simulation {

struct violation {
  std::string checker;
  std::string what;
};

/// Owned by one run; single-threaded.
class scene {
public:
  explicit scene(const run_options& run)
      : options{run}, settings{plan::of(run)}, dice{mix(run.seed ^ 0xD1CE)}, time{mix(run.seed ^ 0x71E)} {}

  const run_options& options;
  const plan settings;
  chance dice;
  agenda time;
  tally counts;
  bool stormy = true;                                                 // faults strike
  std::set<std::pair<node_id, partition_id>> untrue;                  // replicas whose state is not what their log says
  std::optional<std::pair<partition_id, partition_id>> stalled_notes; // from, to: lost until the storm ends
  std::set<event_number> faulty_events;            // whose entries were made to fail on every replica
  std::int64_t wall_offset_ms = 0;                 // of everybody
  std::map<node_id, std::int64_t> node_offsets_ms; // of one node's clock, beside that
  std::map<node_id, milliseconds> clock_errors;    // large, and corrected by the end of the storm
  milliseconds clock_error_max{};                  // the largest there was
  std::function<wall_time(node_id)> time_used;     // by a node's bridge and replicas

  micros packs_until = 0; // leaders hold commands back until then; see entry_packer

  bool is_packing() const { return time.now() < packs_until; }

  /// The right time.
  wall_time wall() const { return wall_time_from_ms(1'750'000'000'000 + wall_offset_ms + time.now() / ms); }

  /// What the clock of a node's machine shows.
  wall_time wall(node_id node) const {
    auto known = node_offsets_ms.find(node);
    auto wrong = clock_errors.find(node);
    return wall() + milliseconds{known == node_offsets_ms.end() ? 0 : known->second} +
           (wrong == clock_errors.end() ? milliseconds{0} : wrong->second);
  }

  /// The feature level that is active in the cluster.
  std::uint32_t level() const {
    auto now = time.now();
    auto active = now < settings.level_4_from   ? 3
                  : now < settings.level_5_from ? 4
                  : now < settings.level_6_from ? 5
                  : now < settings.level_7_from ? 6
                  : now < settings.level_8_from ? 7
                  : now < settings.level_9_from ? 8
                                                : domain::feature_level();
    return std::min(active, options.level_max);
  }

  /// Whether the cluster knows payment accounts, redirects and refunds as records by now.
  bool has_accounts_level() const { return level() >= domain::accounts_level; }

  /// The first violation stands and ends the run.
  void fail(std::string_view checker, std::string what) {
    if (violated_)
      return;
    say("VIOLATION " + std::string{checker} + ": " + what);
    violated_ = violation{std::string{checker}, std::move(what)};
  }

  bool failed() const { return violated_.has_value(); }

  const std::optional<violation>& violated() const { return violated_; }

  bool telling() const { return static_cast<bool>(options.trace); }

  /// Callers ask `telling()` before they put a line together.
  void say(const std::string& what) {
    if (!telling())
      return;
    char at[32];
    std::snprintf(at, sizeof at, "%11.6f ", static_cast<double>(time.now()) / 1e6);
    options.trace(at + what);
  }

  /// Strikes with the given chance, counted; never in the calm after the storm.
  bool strikes(fault f, std::uint64_t permille) { return strikes(f, permille, dice); }

  /// The same, drawn from a separate random stream.
  bool strikes(fault f, std::uint64_t permille, chance& stream) {
    if (!stormy || !stream.permille(permille))
      return false;
    ++counts[f];
    return true;
  }

private:
  std::optional<violation> violated_;
};

} // namespace sluice::simulation
