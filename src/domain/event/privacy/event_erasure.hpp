// The event's side of an erasure. It is atomic, since all of it happens in one log entry:
//
//   superstep 1   the users leave the queue and the waiting lists; their sessions wake up
//   n             everything else in the entry is done; the event asks the sessions for their states
//   n + 2         the event renames the users whose sessions agreed, and writes the feed record
//   n + 3         the aliases' sessions take over the states, and party partners learn the aliases
//
// From superstep n on only names change, so no chain of messages begins there.
#pragma once

#include "domain/event/event_context.hpp"
#include "domain/event/owner_directory.hpp"
#include "domain/event/queue/event_queue.hpp"
#include "domain/event/waitlist/event_waitlists.hpp"

#include <memory>
#include <vector>

namespace sluice::domain {

/// Nothing here outlives a log entry, so nothing is checkpointed.
class event_erasure {
public:
  /// The components that store user ids.
  struct targets {
    event_queue& queue;
    event_waitlists& waitlists;
    owner_directory& owners;
    bool has_raffle_entrants;
  };

  /// Whether sessions have yet to hand over their states.
  bool is_in_progress() const { return attempt_ != nullptr; }

  static void start(event_context& ctx, const targets& in, const erase_users& c, event_phase phase,
                    wall_time last_sale);
  /// `is_busy`: the event is in the middle of another change.
  void resume(event_context& ctx, const targets& in, const deferred_erasure& t, bool is_busy);
  void collect(event_context& ctx, const targets& in, const session_released& t);

private:
  void finish(event_context& ctx, const targets& in);

  log_index entry_ = 0; // of the last erasure
  std::shared_ptr<const erasure_attempt> attempt_;
  std::vector<session_released> released_;
};

} // namespace sluice::domain
