// Which entities are active, which have changed since the last checkpoint, and which have not yet handed in their share
// of the checkpoint in progress.
#pragma once

#include "cluster/partition/types.hpp"

#include <cstdint>
#include <list>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

namespace sluice::partition {

/// Owned by one partition core. Deterministic: no output depends on the order of a hash table.
///
/// A checkpoint is a cut between two entries and causes no pause. Each entity that changed before the cut owes its
/// share, the changed pieces. An entity hands it in before it receives newer messages; the others are asked a few at a
/// time. The record of a session passivated meanwhile stays here until a checkpoint in force has it. Events, blocks and
/// areas are larger: they are passivated only when the checkpoint in force has all of their state.
class entity_table {
public:
  struct limits {
    std::size_t active_sessions_max = 50'000;
    std::chrono::seconds idle{60};        // a session is passivated after this time without use
    std::chrono::seconds shared_idle{60}; // the same for events, blocks and areas
    // Changed ones wait for a checkpoint. It is worth taking for so many of them, or for one that has waited so long.
    std::size_t idle_changed_max = 32;
    std::chrono::seconds changed_idle{1'800};
    std::chrono::seconds checkpoint_pause{60}; // between any checkpoint and one that only frees memory or disk
  };

  explicit entity_table(const limits& settings) : limits_{settings} {}

  /// Prepares a delivery: fills in how to activate the entity, and first asks it for a share it owes. False: the entity
  /// is being passivated; try again when its record has arrived.
  bool prepare(host_time now, delivery& d, outputs& out);
  /// The same for questions and publications, which change nothing.
  bool prepare(host_time now, const entity_ref& of, activation& activate, kept_pieces& record);

  /// Passivates idle entities, and the least recently used sessions beyond `active_sessions_max`: per call at most
  /// `most` sessions and `most` others. `idle_session` replaces `limits::idle` when memory is short.
  void passivate_idle(host_time now, std::size_t most, outputs& out,
                      std::optional<std::chrono::seconds> idle_session = std::nullopt);

  /// An entity that was woken only to publish needs no idle time before it is passivated.
  void expire(const entity_ref& of);

  // ---- checkpoints ----

  /// Whether idle events, blocks and areas should get the checkpoint that lets them be passivated.
  bool wants_checkpoint(host_time now) const;

  /// Makes the cut: every entity that changed since the last one owes its share.
  void begin_checkpoint(std::uint64_t number, outputs& out);
  /// Asks more entities for their share, up to `most` at a time. Call until `checkpoint_complete`.
  void collect(std::size_t most, outputs& out);

  bool checkpoint_complete() const { return checkpoint_ != 0 && owed_.empty() && asked_ == 0; }

  /// True while some entities have not been asked for their share.
  bool owes() const { return !owed_.empty(); }

  /// The checkpoint is in force: drops the records that it has.
  void checkpoint_in_force();

  /// Adds a piece of an inactive entity that arrives from another partition.
  void adopt(const entity_ref& of, std::uint32_t piece, std::string bytes);

  /// Takes an entity's share, or the record it leaves when it is passivated.
  void accept(saved s, outputs& out);

  /// Removes the entities of a group that ended or moved away, after asking them for what they owe the checkpoint.
  void forget(event_number event, outputs& out);

  std::size_t active() const { return active_; }

  bool is_active(const entity_ref& of) const;

  std::size_t active_sessions() const { return recent_.size(); }

private:
  struct tracked {
    bool active = false;
    bool stopping = false;              // asked for its record, after which it ends
    bool dirty = false;                 // changed since the last cut
    bool owes = false;                  // its share was not requested yet; if stopping, its record is the share
    activation how = activation::fresh; // where the next activation loads it from
    kept_pieces record;                 // pieces newer than the checkpoint in force; with `kept`, empty means no state
    host_time used{};
    std::list<entity_ref>::iterator recent; // its place in recent_ or shared_; valid while active and not stopping
  };

  void passivate_idle_shared(host_time now, std::size_t most, outputs& out);
  void stop(const entity_ref& of, tracked& s, outputs& out);
  std::list<entity_ref>& recent_of(const entity_ref& of);
  void touch(host_time now, const entity_ref& of, tracked& s, activation& activate, kept_pieces& record);
  void ask_share(const entity_ref& of, tracked& s, outputs& out);
  void hand_in_record(const entity_ref& of, const tracked& s, outputs& out);

  limits limits_;
  std::unordered_map<entity_ref, tracked> entities_;
  std::list<entity_ref> recent_;  // active sessions, least recently used first
  std::list<entity_ref> shared_;  // other active entities, least recently used first
  std::vector<entity_ref> dirty_; // in the order they changed
  std::uint64_t checkpoint_ = 0;  // number of the one in progress; 0: none
  std::vector<entity_ref> owed_;  // entities to ask for their share; some may have been asked since
  std::vector<entity_ref> kept_;  // inactive entities to drop when the checkpoint is in force
  std::size_t asked_ = 0;         // shares asked for but not received
  std::set<entity_ref> orphans_;  // of removed groups: the record they leave is their share
  std::size_t active_ = 0;
};

} // namespace sluice::partition
