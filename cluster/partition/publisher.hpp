// Has entities publish what bridges show, when a leader begins or a bridge has nothing yet.
#pragma once

#include "cluster/partition/entity_table.hpp"
#include "cluster/partition/state.hpp"
#include "cluster/partition/types.hpp"

#include <optional>
#include <set>

namespace sluice::partition {

/// Owned by one partition core. Active entities publish immediately; inactive ones are woken one at a time: waking a long
/// waiting room takes a core for tens of milliseconds, and dozens at once would block everyone else. Unless they are
/// used meanwhile, they are passivated again within a second, so an election does not fill the memory with idle events.
class publisher {
public:
  publisher(const state& replicated, entity_table& entities) : state_{replicated}, entities_{entities} {}

  /// Every entity is to publish, from the next entry boundary on.
  void begin() { due_ = true; }

  /// Between two entries.
  void run(const reading& now, outputs& out);

  /// The entity has done so.
  void done(const entity_ref& of);
  void forget(event_number event);

  /// This replica no longer leads.
  void stop() { asleep_.clear(); }

  void start_over();

private:
  bool ask(const reading& now, const entity_ref& of, outputs& out);

  const state& state_;
  entity_table& entities_;
  bool due_ = false;
  std::set<entity_ref> asleep_;     // inactive entities that must be woken for it
  std::optional<entity_ref> woken_; // the one woken last, until it has published
};

} // namespace sluice::partition
