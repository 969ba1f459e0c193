// Removes erased data from this node's data folder, whenever the catalogue begins a round of purges.
#pragma once

#include "services/privacy/context.hpp"
#include "services/privacy/purge_timing.hpp"

#include <atomic>
#include <chrono>
#include <set>
#include <stop_token>

namespace sluice::privacy {

/// `step` blocks, and is for one task queue. After a restart the round begins again, since only the catalogue records its end.
class purge_job {
public:
  purge_job(const context& node, std::atomic<bool>& stopping, std::stop_token stop)
      : node_{node}, stopping_{stopping}, stop_{std::move(stop)} {}

  /// Goes as far as it can. Call it once a second, and also after the delay that it returns.
  std::optional<milliseconds> step(bool is_rush);

  /// The last round for which this node's feeds are rewritten. Thread-safe.
  std::uint32_t rewritten() const { return rewritten_; }

private:
  using clock = std::chrono::steady_clock;

  enum class stage : std::uint8_t { rewrite, await_leaders, passivate, compact, report };

  struct purge {
    std::uint32_t round = 0;
    std::uint32_t before = 0; // the last round whose names this node cannot have
    clock::time_point began;
    stage at = stage::rewrite;
    std::set<event_number> events = {}; // with erasures since `before`
    std::size_t records = 0;            // that were rewritten
    clock::time_point warned = {};
    std::string snapshots = {}; // `installed_snapshots` before the feeds were last rewritten
    clock::time_point attempt_began = {};
    passivation_schedule passivation{clock::time_point{}};
  };

  /// These return what the purge waits for; empty: nothing.
  std::string advance(purge& p);
  std::string rewrite_feeds(purge& p);
  std::string await_leaders(const purge& p) const;
  std::string drop_derived_data(const purge& p);
  std::string compact();

  /// Changes whenever a replica installs a snapshot.
  std::string installed_snapshots() const;
  /// The first round that must be purged again because of a snapshot; empty: none.
  std::optional<std::uint32_t> round_to_repeat(const domain::erasure_ledger& ledger);
  bool has_replica(partition_id partition) const;

  const context& node_;
  std::atomic<bool>& stopping_;
  std::stop_token stop_; // ends the waits
  std::atomic<std::uint32_t> rewritten_{0};
  std::optional<purge> current_;
  std::uint32_t reported_ = 0;
  clock::time_point rests_until_{};
};

} // namespace sluice::privacy
