// How many commands a leader puts into an entry, and how long it waits before the next entry.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>

namespace sluice::partition {

/// The answers to an entry leave together when all of it is executed; meanwhile the next entry is written. With large
/// entries every client waits for the last command and the disk idles; with small ones each sync carries little. So an
/// entry takes about as many commands as can be executed during one sync: 40 holds on a disk that syncs in half a
/// millisecond, but every waiting command if they are joins or the disk is slow.
///
/// If more than twice as many commands wait, the entry takes half of them: at such a delay small entries gain nothing.
/// Without this rule a machine short of CPU makes ever smaller entries, since execution is slower there and each entry
/// has a fixed cost: three nodes on two cores handled 70 000 joins per second instead of 120 000.
///
/// Each entry wakes four threads, whatever its size. If the last entry had several commands, the next one waits until
/// it is full or until the last one is probably committed: 0.7 ms on an idle machine, up to 8 ms on a busy one. At half
/// the peak load a hold then takes 48 us of CPU instead of 63. A client that is alone never waits.
///
/// Up to three entries are in progress at a time, so that neither the disk nor the entities idle while another process
/// has the core (8 % more holds where client and node share two cores).
///
/// Owned by one partition core. Measured times are averaged over about eight entries.
class pace {
public:
  static constexpr std::size_t least = 32;  // commands an entry may take however slowly they are executed
  static constexpr std::size_t several = 4; // after an entry with fewer, the next begins when none is in progress
  static constexpr std::chrono::microseconds apart_min{700}, apart_max{8'000};
  static constexpr std::size_t under_way_max = 3;

  /// An entry with this many commands was proposed.
  void proposed(host_time at, log_index index, std::size_t commands) {
    if (!awaited_)
      awaited_ = {index, at};
    next_ = commands < several ? std::nullopt : std::optional{at + apart()};
  }

  /// Every entry up to `index` is committed.
  void committed(host_time at, log_index index) {
    if (!awaited_ || index < awaited_->index)
      return;
    smooth(commit_ns_, at - awaited_->since, 1);
    awaited_.reset();
  }

  /// This replica no longer leads, so its proposals may never be committed.
  void stopped() { awaited_.reset(); }

  /// When the next entry may begin even if it is not full; empty: as soon as no entry is in progress.
  std::optional<host_time> next() const { return next_; }

  bool may_begin(host_time now, std::size_t under_way) const { return next_ ? *next_ <= now : under_way == 0; }

  /// A write took this long on this replica's disk; 0: not known.
  void synced(std::chrono::microseconds took) {
    if (took.count() > 0)
      smooth(sync_ns_, took, 1);
  }

  void began(host_time at) { began_ = at; }

  void executed(host_time at, std::size_t commands) {
    if (commands > 0)
      smooth(command_ns_, at - began_, static_cast<std::int64_t>(commands));
  }

  /// The number of commands for the next entry: at most `most`, even if that is less than `least`.
  std::size_t entry_commands(std::size_t most, std::size_t waiting) const {
    if (command_ns_ <= 0)
      return most;
    auto fit = static_cast<std::size_t>(std::max(sync_ns_, shortest_sync_ns) / command_ns_);
    return std::min(most, std::max({least, fit, waiting / 2}));
  }

private:
  struct proposal {
    log_index index;
    host_time since;
  };

  static constexpr std::int64_t shortest_sync_ns = 500'000;

  std::chrono::microseconds apart() const {
    return std::clamp(std::chrono::microseconds{commit_ns_ / 1'000}, apart_min, apart_max);
  }

  static void smooth(std::int64_t& value, host_time::duration took, std::int64_t units) {
    auto sample = std::chrono::duration_cast<std::chrono::nanoseconds>(took).count() / units;
    value = value == 0 ? sample : value + (sample - value) / 8;
  }

  std::optional<host_time> next_;
  std::optional<proposal> awaited_; // the entry whose time to commit is being measured
  host_time began_{};
  std::int64_t sync_ns_ = 0;
  std::int64_t commit_ns_ = 0;
  std::int64_t command_ns_ = 0; // to execute one command
};

} // namespace sluice::partition
