// The checkpoints of one replica: its own, and those it copies from another replica.
#pragma once

#include "cluster/partition/config.hpp"
#include "cluster/partition/state.hpp"
#include "cluster/partition/types.hpp"

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace sluice::partition {

/// A checkpoint's number as the opaque manifest of a raft snapshot. Valid only in the store that has the checkpoint.
std::shared_ptr<const std::string> manifest_of(std::uint64_t checkpoint);
/// The number in a manifest; 0: there is none.
std::uint64_t checkpoint_in(const raft::snapshot_ref& ref);

/// A checkpoint is a cut between two entries. Its pieces are written under its own number, and one write puts it in
/// force: begin, collect until all entities have handed in their share, flushed, commit, committed. Owned by one
/// partition core.
class checkpoints {
public:
  struct point {
    std::uint64_t number = 0; // 0: there is none
    log_index index = 0;
    log_term term = 0;
  };

  checkpoints(const config& settings, const state& replicated, entity_table& entities)
      : config_{settings}, state_{replicated}, entities_{entities} {}

  /// What was found on disk. `attempts` is the highest number ever begun.
  void start(std::uint64_t in_force, std::uint64_t attempts, const std::vector<raft::entry>& log);

  const point& in_force() const { return in_force_; }

  bool is_taking() const { return taking_ != 0; }

  bool is_busy() const { return taking_ != 0 || fetching_ != 0 || fetch_wanted_; }

  /// Counts what a write does to the log on disk.
  void count(const raft::write& w);

  // ---- own ones ----

  /// Begin one at the next entry boundary, however little has changed.
  void force() { forced_ = true; }

  /// Like `force`, and that checkpoint keeps no log up to this entry.
  void trim_through(log_index index) {
    trim_through_ = index;
    force();
  }

  bool owes_trim() const { return trim_through_ > in_force_.index; }

  bool is_fetching() const { return fetching_ != 0 || fetch_wanted_; }

  /// `disputed`: the replicas' states differ, and it is not known yet which is wrong.
  bool is_due(bool disputed) const;
  /// `members`: the partition's, as of the last executed entry.
  void begin(const raft::membership& members, outputs& out);
  /// Asks entities for their share, a few at a time.
  void collect(outputs& out);
  /// What consensus has to hear when all pieces are durable; empty: this checkpoint is not the one awaited.
  std::optional<raft::snapshot_taken> flushed(std::uint64_t checkpoint);
  /// What goes into the write that puts it in force.
  checkpoint_commit commit(log_index kept_from);
  /// That write is durable. A fetch that waited for it begins.
  void committed(std::uint64_t checkpoint, outputs& out);

  // ---- groups that ended or moved away ----

  /// The next checkpoint deletes the group's records.
  void forget(event_number event) { forgotten_.push_back(event); }

  bool has_forgotten() const { return !forgotten_.empty(); }

  /// Whether a slot is back, or coming back, whose old pieces are still in the store. Execution waits until a
  /// checkpoint has deleted them.
  bool awaits_cleaning() const;

  // ---- another replica's ----

  /// Starts to fetch it. Its pieces are written like those of an own one: under a new number, made durable first.
  void fetch(const raft::fetch_snapshot& wanted, outputs& out);

  bool is_fetching(std::uint64_t checkpoint) const { return checkpoint == fetching_; }

  /// All of it is durable here; it is installed between two entries, when no entity is at work.
  void arrived(fetched f) { to_install_ = std::move(f); }

  void end_fetch() { fetching_ = 0; }

  bool has_arrived() const { return to_install_.has_value(); }

  fetched take_arrived();

  /// The replicated state was replaced by this checkpoint's.
  void installed(std::uint64_t checkpoint, log_term term) { in_force_ = {checkpoint, state_.applied, term}; }

  /// The number of a new, empty store.
  std::uint64_t begin_empty(outputs& out);

  /// The replicated state is deleted or replaced. An own checkpoint in progress never comes into force.
  void start_over();

private:
  log_index keep_from() const;

  const config& config_;
  const state& state_;
  entity_table& entities_;
  point in_force_;
  std::uint64_t attempts_ = 0;
  bool forced_ = false;
  log_index trim_through_ = 0;
  std::vector<event_number> forgotten_;                     // groups whose records the next checkpoint deletes
  std::size_t log_bytes_ = 0;                               // log written since the last cut
  std::deque<std::pair<log_index, std::size_t>> log_sizes_; // bytes of the log entries known to this process, by index

  // the own one in progress
  std::uint64_t taking_ = 0;                  // its number; 0: none
  raft::snapshot_ref taken_;                  // of which entry
  std::string taken_state_;                   // the replicated state at the cut
  std::vector<event_number> taken_forgotten_; // groups whose records it deletes
  bool is_complete_ = false;                  // all pieces are handed out
  bool committing_ = false;                   // the write that puts it in force is in progress

  // the one being fetched
  std::uint64_t fetching_ = 0; // its number here; 0: none
  std::optional<fetched> to_install_;
  std::optional<raft::fetch_snapshot> fetch_wanted_; // starts when the own checkpoint is in force
};

} // namespace sluice::partition
