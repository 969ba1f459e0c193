// The CAF actor that hosts one entity's machine. It only carries messages, and knows neither the leader nor the log.
#pragma once

#include "actors/entity_shell.hpp"
#include "actors/handles.hpp"
#include "actors/router.hpp"

namespace sluice::actors {

struct entity_state {
  static inline const char* name = "entity"; // shown in CAF's own log messages
  std::unique_ptr<entity_shell> shell;
};

/// `owner` is the actor of partition `home` and the only sender. Messages are handled in mailbox order, so a `save` has
/// everything delivered before it and nothing delivered after it. `owes_all`: see make_entity. `loaded_for`: the entry
/// that addresses it; 0: none.
entity_actor::behavior_type entity(entity_actor::stateful_pointer<entity_state> self, partition_actor owner,
                                   router* answers, partition_id home, entity_ref ref, loaded_pieces pieces,
                                   bool owes_all, log_index loaded_for);

} // namespace sluice::actors
