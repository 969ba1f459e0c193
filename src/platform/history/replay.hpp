// Executes a stretch of an event's history again. Nothing leaves it: no answer, no charge, no note.
#pragma once

#include "actors/entity_shell.hpp"
#include "cluster/partition/entry.hpp"
#include "platform/history/stretch.hpp"

#include <deque>

namespace sluice::history {

/// The stretch that has the state at that moment; null: none has. The last one must have read all of its partition's log.
const stretch* stretch_for(const std::deque<stretch>& all, wall_time at);

/// Unsynchronised. The stretch must stay on the shelf meanwhile.
class replay {
public:
  using on_fact = std::function<void(log_index version, const std::string& fact)>;

  /// Executes the entries up to and at that moment.
  replay(const storage::shelf& shelf, stretch of, wall_time until, const on_fact& told = {});

  /// One that did not exist yet is empty.
  actors::entity_shell& entity(const entity_ref& of);

private:
  /// False: the event was removed.
  bool execute(log_index version, partition::log_entry entry, const on_fact& told);

  const storage::shelf& shelf_;
  stretch of_;
  std::map<entity_ref, std::unique_ptr<actors::entity_shell>> entities_;
};

} // namespace sluice::history
