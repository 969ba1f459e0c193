// Admission by stock: how many more people the free seats can serve, after those who are already admitted.
#pragma once

#include "domain/event/event_context.hpp"
#include "domain/event/queue/queue_conditions.hpp"
#include "domain/event/queue/waiting_room.hpp"

#include <cstdint>
#include <vector>

namespace sluice::domain {

bool admits_by_stock(const event_definition& d);

/// How many more people may enter, so that there are seats for everybody inside.
std::uint32_t people_to_admit(const waiting_room& room, const queue_conditions& sale, std::uint32_t level);

/// See `board_update::servable`.
std::uint32_t servable_entries(const waiting_room& room, const queue_conditions& sale, std::uint32_t level);

/// Part of `event_queue`. Finds out which of the admitted people already have seats, so that none are reserved for them.
class stock_admission {
public:
  explicit stock_admission(bool counts_seekers = false) : counts_seekers_{counts_seekers} {}

  /// Whether the sessions of all visits report who is served. Only this is checkpointed.
  bool counts_seekers() const { return counts_seekers_; }

  void clear();

  void note_stock_changed(log_index entry) { changed_in_ = entry; }

  void note_sold_out(log_index entry) { sold_out_in_ = entry; }

  /// Who lost the stock that became free is known only at the end of the entry, so people enter with the next one. So is
  /// whether a hold in a sold-out event lasts.
  bool defers_admission(const event_context& ctx) const {
    return (ctx.definition().admission.admit_by_stock || sold_out_in_ == ctx.entry()) && changed_in_ == ctx.entry();
  }

  void note_admitted(const event_context& ctx, ticket_number t);
  /// True: counting begins now, and the sessions of claimed visits need their terms again.
  bool start_counting(const event_context& ctx, waiting_room& room);
  /// Asks the sessions of those just admitted whether they already have seats.
  void ask_admitted(event_context& ctx, const waiting_room& room, bool has_owners);

private:
  bool counts_seekers_;
  log_index changed_in_ = 0;           // the last entry that changed the stock
  log_index sold_out_in_ = 0;          // the last entry that asked for a hold while the event was sold out
  std::vector<ticket_number> unasked_; // admitted in this superstep
};

} // namespace sluice::domain
